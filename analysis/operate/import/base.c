#include "analysis/operate/import/base.h"

#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/folder.h"
#include "analysis/operate/import/import.h"
#include "analysis/operate/import/write.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"

#define NOTE "note: "

/* ---- The tree -------------------------------------------------------------------------------- */

/* Gives the stated keys the places of their items. Messages then show no line of the configuration,
 * which can hold a password. */
struct placing {
    struct arena *arena;
    const struct cluster *cluster;
    struct stated stated;
    const struct source *whole; /* for what no single item gives */
    struct source *files;       /* by file of the cluster; each has the text of `whole` */
};

static void place(const struct placing *p, struct yaml *node)
{
    const struct input *input = &p->cluster->input;
    const struct item *item
        = node->line <= p->stated.line_count ? p->stated.origins[node->line] : NULL;
    node->line = node->column = 0;
    node->uses_anchors = true; /* its text has comments, which no stored setting may take */
    for (unsigned i = 0; item != NULL && i < input->file_count; i++)
        if (item->file == input->files[i]) {
            node->source = &p->files[i];
            node->line = item->line;
        }
}

/* NULL if there is no memory. */
static const struct yaml *placed(const struct placing *p, const struct yaml *node)
{
    struct yaml *copy = arena_take(p->arena, sizeof *copy);
    struct yaml_entry *entries = arena_array(p->arena, node->count, sizeof *entries);
    if (copy == NULL || entries == NULL)
        return NULL;
    *copy = *node;
    copy->entries = entries;
    place(p, copy);
    for (uint32_t i = 0; i < node->count; i++) {
        const struct yaml_entry *e = &node->entries[i];
        entries[i]
            = (struct yaml_entry){e->key != NULL ? placed(p, e->key) : NULL, placed(p, e->value)};
    }
    return p->arena->failed ? NULL : copy;
}

static const struct yaml *stated_tree(struct reader *r, struct cluster *c, const char *name)
{
    struct source *whole = arena_take(r->arena, sizeof *whole);
    const struct placing p = {r->arena, c, cluster_write_stated(c), whole,
                              arena_array(r->arena, c->input.file_count, sizeof *p.files)};
    r->arena->failed |= c->arena.failed;
    if (r->arena->failed)
        return NULL;
    const size_t length = strlen(p.stated.text);
    *whole = (struct source){name, arena_text(r->arena, p.stated.text, length), length};
    for (unsigned i = 0; i < c->input.file_count; i++)
        p.files[i] = (struct source){builder_format(r->arena, "%s", c->input.files[i]->name),
                                     whole->text, length};
    const struct yaml *root
        = r->arena->failed ? NULL : yaml_read(r->arena, whole, 0, r->diagnostics);
    return root == NULL ? NULL : placed(&p, root);
}

static bool take_cluster(struct reader *r, const struct configuration_request *request,
                         struct cluster *c, struct base *into)
{
    if (c->election->participants == NULL && c->store == NULL)
        return bases_refuse(r, request);
    if (c->unreachable != NULL) {
        diagnostics_add(r->diagnostics, c->unreachable->file->name, c->unreachable->line, 0, NULL,
                        0, NULL, "members have the same address and port, so no quorum can form");
        return false;
    }
    const struct yaml *root = stated_tree(r, c, request->name);
    if (root == NULL)
        return false;
    into->root = yaml_without(r->arena, root, "observed");
    /* A section without a stated value is null, which would remove that of an earlier base. */
    for (uint32_t i = 0; into->root != NULL && i < root->count; i++)
        if (yaml_is_empty(root->entries[i].value))
            into->root = yaml_without(r->arena, into->root, root->entries[i].key->text);
    into->observed = yaml_find(root, "observed", NULL) != NULL ? root : NULL;
    for (uint32_t i = 0; into->observed != NULL && i < root->count; i++)
        if (strcmp(root->entries[i].key->text, "observed") != 0)
            into->observed = yaml_without(r->arena, into->observed, root->entries[i].key->text);
    return !r->arena->failed;
}

/* ---- Reading --------------------------------------------------------------------------------- */

/* Lists the files of a folder. A link among them must not lead where a path must not. */
static bool list_folder(struct reader *r, const struct configuration_request *request,
                        struct paths *files)
{
    struct failure failure = {0};
    bool good = folder_expand(files, request->name, ENVIRONMENT_FILE, r->arena, &failure);
    r->arena->failed |= !good && !failure.user;
    if (!good && failure.user)
        complain(r, request->asked->path, NULL, "%s", failure_text(&failure));
    failure_clear(&failure);
    for (unsigned i = 0; good && i < files->count; i++)
        good = bases_allow(r, request, files->list[i]);
    return good;
}

/* The messages of `import` can quote their file, which here a stranger may have chosen. */
static bool may_show(struct reader *r, const struct configuration_request *request,
                     struct paths folder, const struct diagnostic *d)
{
    const struct source *file = request->file;
    if (file != NULL)
        return import_recognise(file->text, file->length, &r->arena->failed) != NULL;
    struct failure failure = {0};
    bool is_configuration = false;
    for (unsigned i = 0; i < folder.count; i++)
        if (strcmp(folder.list[i], d->file) == 0)
            is_configuration = import_recognise_file(d->file, &failure) != NULL;
    r->arena->failed |= failure.set && !failure.user;
    failure_clear(&failure);
    return is_configuration;
}

/* A remedy of `import` speaks of its options. */
static const char *remedy_of(struct arena *arena, const char *remedy)
{
    if (remedy != NULL && strstr(remedy, "--nodes") != NULL)
        return builder_format(arena, "%s; in a scenario, that is `cluster.nodes`", remedy);
    if (remedy != NULL && strstr(remedy, "--system") != NULL)
        return builder_format(arena, "%s; in a scenario, that is `system`", remedy);
    return remedy;
}

static void pass_on(struct reader *r, const struct configuration_request *request,
                    struct paths folder, const struct diagnostics *wrong)
{
    const unsigned before = r->diagnostics->count;
    for (const struct diagnostic *d = wrong->items; d < wrong->items + wrong->count; d++)
        if (may_show(r, request, folder, d))
            diagnostics_add(r->diagnostics, d->file, d->line, d->column, NULL, 0,
                            remedy_of(r->arena, d->suggestion), "%s", d->message);
    r->arena->failed |= wrong->out_of_memory;
    if (r->diagnostics->count == before && !wrong->out_of_memory)
        (void) bases_refuse(r, request);
}

/* `is_wanted` selects among the notes; NULL: all. */
static const char *notes_of(struct reader *r, const struct configuration_request *request,
                            struct paths folder, const struct diagnostics *notes,
                            const bool *is_wanted)
{
    struct builder b;
    FILE *out = builder_open(&b, r->arena);
    for (const struct diagnostic *d = notes->items; d < notes->items + notes->count; d++)
        if ((is_wanted == NULL || is_wanted[d - notes->items]) && may_show(r, request, folder, d))
            fprintf(out, "%s%s: %s\n", d->file,
                    d->line > 0 ? phrase_format(":%u", d->line).text : "",
                    d->message + (starts_with(d->message, NOTE) ? strlen(NOTE) : 0));
    r->arena->failed |= notes->out_of_memory;
    return builder_close(&b);
}

/* `import` lists these settings in its summary, which the user of a base never sees. */
static void note_left_out(struct cluster *c)
{
    for (uint32_t i = 0; i < c->left_out_count; i++) {
        const struct left_out *setting = &c->left_out[i];
        cluster_note_gap(c, setting->item,
                         builder_format(&c->arena, "Conclave has no model of `%s`: %s",
                                        setting->name, setting->effect));
    }
}

static const char *unread_place(struct arena *arena, const struct cluster *c)
{
    FOR_EACH_PARTICIPANT (participant, c->election) {
        const struct item *item
            = participant->role <= PARTICIPANT_UNSTATED ? participant_unread(participant) : NULL;
        if (item != NULL)
            return builder_format(arena, "%s:%u", item->file->name, item->line);
    }
    return NULL;
}

/* So that a wrong `system` is reported where it stands. */
static bool knows_system(const struct reader *r, const struct yaml *name)
{
    struct system system;
    struct scenario owner = {.file = name->source->name, .inputs = "{}"};
    struct reader own = {.arena = r->arena, .diagnostics = r->diagnostics, .scenario = &owner};
    return system_open(&own, name, &system);
}

/* 0 for a wrong value, which the reader of the scenario reports. */
static uint32_t nodes_of(const struct yaml *nodes)
{
    uint64_t count;
    const char *why;
    const bool is_count = nodes != NULL && read_count(nodes->text, nodes->length, &count, &why);
    return is_count && count <= limit_infos[LIMIT_NODES].most ? (uint32_t) count : 0;
}

bool import_as_base(struct reader *r, const struct configuration_request *request,
                    struct base *into)
{
    const struct yaml *system = request->asked->system;
    const struct cluster_request wanted = {.files = &request->name,
                                           .file_count = 1,
                                           .first = request->file,
                                           .system = system != NULL ? system->text : NULL,
                                           .nodes = nodes_of(request->asked->nodes),
                                           .output = system != NULL ? system->source->name : NULL};
    struct paths folder = {0};
    if (system != NULL && !knows_system(r, system))
        return false;
    if (request->file == NULL && !list_folder(r, request, &folder))
        return false;
    struct diagnostics wrong = {0}, notes = {0};
    struct cluster *c = cluster_read(&wanted, &wrong, &notes);
    const bool is_read
        = c != NULL && cluster_write(c, &(struct scenario_parts){0}) && !diagnostics_any(&wrong);
    wrong.out_of_memory |= !is_read && !diagnostics_any(&wrong);
    if (!is_read)
        pass_on(r, request, folder, &wrong);
    const bool good = is_read && take_cluster(r, request, c, into);
    if (good) {
        note_left_out(c);
        r->arena->failed |= c->arena.failed;
        into->notes = notes_of(r, request, folder, &notes, NULL);
        into->gaps = notes_of(r, request, folder, &notes, c->is_gap);
        into->unread = unread_place(r->arena, c);
    }
    cluster_free(c);
    diagnostics_clear(&wrong);
    diagnostics_clear(&notes);
    return good;
}
