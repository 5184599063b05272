#include "analysis/operate/import/cluster.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "analysis/base/memory.h"
#include "analysis/operate/import/chosen.h"
#include "analysis/operate/import/fit.h"
#include "analysis/operate/import/misconfigurations.h"
#include "analysis/operate/import/replaced.h"
#include "analysis/operate/import/unread.h"
#include "sim/scenario.h"

static const char *file_of(const struct cluster *c, const struct item *item)
{
    if (item == NULL && c->election != NULL && c->election->participants != NULL)
        return c->election->participants->process.file->name;
    return item != NULL              ? item->file->name
           : c->input.file_count > 0 ? c->input.files[0]->name
                                     : "import";
}

void cluster_note(struct cluster *c, const struct item *item, const char *format, ...)
{
    char message[768] = "note: ";
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message + 6, sizeof message - 6, format, arguments);
    va_end(arguments);
    for (unsigned i = 0; i < c->input.notes->count; i++)
        if (strcmp(c->input.notes->items[i].message, message) == 0)
            return;
    diagnostics_add(c->input.notes, file_of(c, item), item != NULL ? item->line : 0, 0, NULL, 0,
                    NULL, "%s", message);
}

void cluster_note_gap(struct cluster *c, const struct item *item, const char *text)
{
    const unsigned index = c->input.notes->count;
    cluster_note(c, item, "%s", text);
    if (index < c->input.notes->count)
        c->is_gap[index] = true;
}

bool cluster_refuse(struct cluster *c, const struct item *item, const char *suggestion,
                    const char *format, ...)
{
    char message[768];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    if (c->request.rules != NULL && unread_render_suggestion(c) != NULL)
        suggestion = unread_render_suggestion(c);
    if (input_good(&c->input))
        diagnostics_add(c->input.wrong, file_of(c, item), item != NULL ? item->line : 0, 0, NULL, 0,
                        suggestion, "%s", message);
    c->input.refused = true;
    return false;
}

const char *clean_name(const char *name)
{
    const size_t length = strlen(name);
    for (size_t i = 0; i < length; i++)
        if (!isalnum((unsigned char) name[i]) && strchr("-_.:", name[i]) == NULL)
            return "";
    return length <= 128 ? name : "";
}

const char *member_label(const struct member *m)
{
    const bool number = m->name[strspn(m->name, "0123456789")] == '\0';
    return number && *m->host != '\0' && strcmp(m->host, "0.0.0.0") != 0 ? m->host : m->name;
}

uint32_t cluster_node(const struct cluster *c, const char *name)
{
    char *end = NULL;
    for (uint32_t i = 0; *name != '\0' && i < c->nodes.count; i++)
        if (strcasecmp(c->members[i].name, name) == 0 || is_same_host(c->members[i].host, name))
            return i;
    const unsigned long number = *name == 'n' ? strtoul(name + 1, &end, 10) : 0;
    return number > 0 && number <= c->nodes.count && *end == '\0' ? (uint32_t) number - 1
                                                                  : c->nodes.count;
}

const char *given_value(const struct cluster *c, const struct given *given)
{
    return given->value != NULL ? given->value : setting_default(&c->profile, given->setting);
}

/* Without a scenario, only notes can carry the misconfigurations. */
static void note_misconfigurations(struct cluster *c)
{
    const struct misconfigurations all = cluster_misconfigurations(c, PLACES_AS_GIVEN);
    for (uint32_t i = 0; i < all.count; i++)
        cluster_note(c, c->misfits[i].claims->item, "%s", all.list[i].says);
}

static bool read_all(struct cluster *c)
{
    struct scenario *scenario = arena_take(&c->arena, sizeof *scenario);
    scenario->file = c->request.output != NULL ? c->request.output : "scenario";
    scenario->inputs = "{}";
    c->reader
        = (struct reader){.arena = &c->arena, .diagnostics = c->input.wrong, .scenario = scenario};
    if (!input_read(&c->input, c->request.files, c->request.file_count) || !chosen_find(c)
        || !election_choose(c))
        return false;
    if (c->request.has_system != NULL)
        *c->request.has_system
            = c->election->participants != NULL || c->store != NULL || c->chosen[0] != NULL;
    replaced_drop_of_bases(c);
    if (!chosen_check(c) || !cluster_check_fit(c) || !cluster_check_startup(c))
        return false;
    cluster_note_questions(c);
    election_note_idle_files(c);
    if (!participants_check(c) || !cluster_find_members(c) || !cluster_read_settings(c)
        || !cluster_find_layout(c))
        return false;
    cluster_find_left_out(c);
    unread_find(c);
    cluster_note_unused(c);
    return input_good(&c->input);
}

struct cluster *cluster_read(const struct cluster_request *request, struct diagnostics *wrong,
                             struct diagnostics *notes)
{
    struct cluster *c = memory_array(1, sizeof *c);
    c->request = *request;
    c->input = (struct input){.arena = &c->arena,
                              .wrong = wrong,
                              .notes = notes,
                              .known = request->first,
                              .rules = request->rules};
    if (read_all(c))
        return c;
    note_misconfigurations(c);
    sim_assert(diagnostics_any(wrong));
    cluster_free(c);
    return NULL;
}

void cluster_free(struct cluster *c)
{
    if (c == NULL)
        return;
    scenario_free(c->scenario);
    document_free(c->document);
    arena_free(&c->arena);
    free(c);
}
