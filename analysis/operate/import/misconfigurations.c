#include "analysis/operate/import/misconfigurations.h"

#include <ctype.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/join.h"
#include "analysis/operate/import/fit.h"
#include "analysis/operate/import/own_files.h"
#include "sim/assert.h"

#define NEW_CLUSTER "these members are meant to form one new cluster"

static const char *rule_text(const struct misfit *m, const char *key)
{
    const struct yaml *value = yaml_find(m->rule, key, NULL);
    return value != NULL ? value->text : NULL;
}

/* The name that the member gives itself; "" if it has none, or if another member has it, too. */
static const char *own_name(const struct cluster *c, const struct misfit *m, const struct claim *of)
{
    const char *name = NULL;
    for (unsigned pass = 0; pass < 2; pass++)
        for (const struct claim *claim = m->claims; claim < m->claims + m->count; claim++) {
            const struct item *item
                = claim->participant != NULL
                      ? profile_finds(&c->profile, "own_name", &claim->participant->process, NULL)
                      : NULL;
            if (pass == 0 && claim == of)
                name = item != NULL ? clean_name(item->value) : "";
            else if (pass == 1 && claim != of && item != NULL && strcmp(item->value, name) == 0)
                return "";
        }
    return name == NULL || path_matches("#", name) || strcmp(name, "0.0.0.0") == 0 ? "" : name;
}

static const char *label_of(struct cluster *c, const struct misfit *m, const struct claim *claim)
{
    const struct process *p = claim->participant != NULL ? &claim->participant->process : NULL;
    if (*own_name(c, m, claim) != '\0')
        return own_name(c, m, claim);
    if (p != NULL && p->kind == PROCESS_CONTAINER && *clean_name(p->name) != '\0')
        return p->name;
    const char *file = input_short_name(&c->input, claim->item->file);
    for (const struct claim *other = m->claims; other < m->claims + m->count; other++)
        if (other != claim && other->item->file == claim->item->file)
            return arena_format(&c->arena, "%s:%u", file, claim->item->line);
    /* In lb2/keepalived.conf, the folder names the member. */
    const char *folder = text_copy(&c->arena, file, strcspn(file, "/"));
    return path_matches("#", folder) || *folder == '\0' || *folder == '.' ? file : folder;
}

static void write_members(FILE *out, const struct misconfiguration_words *members, uint32_t first)
{
    for (uint32_t i = first; i < members->count; i++)
        fprintf(out, "%s%s", join_separator(i - first, members->count - first, " and "),
                members->list[i]);
}

static const char *setting_name(struct cluster *c, const struct misfit *m)
{
    if (rule_text(m, "say") != NULL)
        return rule_text(m, "say");
    const struct claim *set = m->claims, *end = m->claims + m->count;
    while (set < end && set->is_default)
        set++;
    return arena_format(&c->arena, "`%s`", set < end ? clean_name(set->item->name) : m->form);
}

/* What is wrong with the files of a single member. It follows "has". */
static const char *own_fault(struct cluster *c, const struct misfit *m)
{
    const char *name = setting_name(c, m), *at = rule_text(m, "at");
    if (m->test == FIT_REQUIRED)
        return arena_format(&c->arena, "no %s", name);
    if (m->test == FIT_CONFLICTING)
        return name;
    if (m->test == FIT_SCHEMES)
        return arena_format(&c->arena, "a name in %s that is not in `%s`", name, or_empty(at));
    return arena_format(&c->arena, "no entry with the same %s%s in the list of members", name,
                        at != NULL ? arena_format(&c->arena, " and `%s`", at) : "");
}

static const char *clause_of(struct cluster *c, const struct misfit *m,
                             const struct misconfiguration_words *members)
{
    const char *name = setting_name(c, m), *provided = rule_text(m, "provided");
    struct builder b;
    FILE *out = builder_open(&b, &c->arena);
    if (provided != NULL || rule_text(m, "if_new") != NULL)
        fprintf(out, "if %s, ", provided != NULL ? provided : NEW_CLUSTER);
    if (m->test == FIT_EQUAL) {
        fprintf(out, "%s must be the same for all, but %s %s ", name, members->list[0],
                m->claims->is_default ? "does not set it, unlike" : "differs from");
        write_members(out, members, 1);
    } else if (m->test == FIT_DIFFERENT) {
        fprintf(out, "each member needs its own %s, but ", name);
        write_members(out, members, 0);
        fputs(m->claims->is_default ? " have its default" : " have the same", out);
    } else if (is_test_of_own_files(m->test)) {
        write_members(out, members, 0);
        fprintf(out, " %s %s", members->count > 1 ? "have" : "has", own_fault(c, m));
    } else {
        write_members(out, members, 0);
        fprintf(out, " %s %s%s%s, but the members are on several machines",
                members->count > 1 ? "have" : "has",
                m->test == FIT_LOCAL_IF ? "" : "a loopback address in ", name,
                m->claims->is_default ? " (its default)" : "");
    }
    return builder_close(&b);
}

static struct misconfiguration describe(struct cluster *c, const struct misfit *m,
                                        enum place_form form)
{
    const char **members = arena_array(&c->arena, m->count, sizeof *members);
    const char **places = arena_array(&c->arena, m->count, sizeof *places);
    for (uint32_t i = 0; i < m->count; i++) {
        const struct item *item = m->claims[i].item;
        members[i] = label_of(c, m, &m->claims[i]);
        places[i] = arena_format(&c->arena, "%s:%u",
                                 form == PLACES_SHORT ? input_short_name(&c->input, item->file)
                                                      : item->file->name,
                                 item->line);
    }
    struct misconfiguration misconfiguration
        = {m->kind, "", {members, m->count}, {places, m->count}, NULL};
    misconfiguration.says = clause_of(c, m, &misconfiguration.members);
    return misconfiguration;
}

struct misconfigurations cluster_misconfigurations(struct cluster *c, enum place_form form)
{
    struct misconfiguration *list = arena_array(&c->arena, c->misfit_count + 1, sizeof *list);
    for (uint32_t i = 0; i < c->misfit_count; i++)
        list[i] = describe(c, &c->misfits[i], form);
    return (struct misconfigurations){list, c->misfit_count};
}

bool cluster_check_startup(struct cluster *c)
{
    const struct misfit *m = c->fatal_misfit;
    if (m == NULL)
        return true;
    const struct item *item = m->claims->item, whole_file = {.file = item->file};
    const bool is_absent = m->test == FIT_REQUIRED;
    return cluster_refuse(
        c, is_absent ? &whole_file : item,
        is_absent ? "add the line, or give the file or the flag that has it" : NULL,
        "%s does not start, because this member has %s", c->profile.system.name, own_fault(c, m));
}

void cluster_ask(struct cluster *c, struct unread asked)
{
    const char *before = c->open_questions, *question = asked.text;
    const struct item *item = asked.item;
    if (*question == '\0' || unread_is_ignored(c, asked.name))
        return;
    unread_add(c, asked);
    cluster_note_gap(c, item, question);
    c->open_questions
        = arena_format(&c->arena, "%s%s%c%s (%s:%u).", or_empty(before), before != NULL ? " " : "",
                       toupper((unsigned char) *question), question + 1,
                       input_short_name(&c->input, item->file), item->line);
}

static void ask(struct cluster *c, const struct item *item, const char *name, const char *question)
{
    cluster_ask(c, (struct unread){item, name, question, .yields_to_observed = true});
}

void cluster_note_questions(struct cluster *c)
{
    /* Each has the words before and after the name of the setting. */
    static const char *const questions[][2] = {
        [DOUBT_ABSENT] = {"does another file, a flag or a variable set ", ""},
        [DOUBT_VARIABLE] = {"do the variables for ", " have the same value"},
        [DOUBT_HOST_NAME] = {"do the names in ", " mean the same machine"},
        [DOUBT_COPY] = {"is one of the files with the same ", " an unused copy, to be left out"},
    };
    for (uint32_t i = 0; i < c->question_count; i++) {
        const struct misfit *m = &c->questions[i];
        const struct claim *unsure = m->claims;
        while (unsure->doubt == DOUBT_NONE && unsure + 1 < m->claims + m->count)
            unsure++;
        sim_assert(unsure->doubt != DOUBT_NONE);
        const struct misconfiguration misconfiguration = describe(c, m, PLACES_AS_GIVEN);
        ask(c, unsure->item, m->form,
            arena_format(&c->arena, "%s%s%s? Otherwise this is a misconfiguration: %s",
                         questions[unsure->doubt][0], setting_name(c, m),
                         questions[unsure->doubt][1], misconfiguration.says));
    }
    const struct yaml *rules = profile_key(&c->profile, "questions");
    for (uint32_t i = 0; i < rules->count; i++) {
        const struct yaml_entry *rule = &rules->entries[i];
        const struct yaml *does = yaml_find(rule->value, "does", NULL);
        const struct item *item
            = election_finds(c, c->election, &c->profile, rule->key->text, rule->value);
        if (item != NULL)
            ask(c, item, rule->key->text, or_empty((does != NULL ? does : rule->value)->text));
    }
}
