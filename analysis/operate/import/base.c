#include "analysis/operate/import/base.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/operate/import/election.h"
#include "analysis/operate/import/folder.h"
#include "analysis/operate/import/import.h"
#include "analysis/operate/import/unread.h"
#include "analysis/operate/import/write.h"
#include "scenarios/language/read/merge.h"
#include "scenarios/language/systems/system.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/units.h"

#define NOTE "note: "

/* The configurations among the bases of one scenario. */
struct reading {
    struct reader *r;
    const struct configuration_request *request;
    struct bases *bases;
    struct base *configurations[EXTENDS_FILES_MAX];
    const char *paths[EXTENDS_FILES_MAX];
    struct cluster_request wanted;
    struct diagnostics wrong, notes;
    bool has_system;
};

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
    while (item != NULL && item->variable != NULL
           && strcmp(item->variable->value, item->value) == 0)
        item = item->variable; /* the line to edit */
    node->line = node->column = 0;
    node->uses_anchors = true; /* its text has comments, which no stored setting may take */
    for (unsigned i = 0; item != NULL && i < input->file_count; i++)
        if (item->file == input->files[i]) {
            node->source = &p->files[i];
            node->line = item->line;
        }
}

static const struct yaml *placed(const struct placing *p, const struct yaml *node)
{
    struct yaml *copy = arena_take(p->arena, sizeof *copy);
    struct yaml_entry *entries = arena_array(p->arena, node->count, sizeof *entries);
    *copy = *node;
    copy->entries = entries;
    place(p, copy);
    for (uint32_t i = 0; i < node->count; i++) {
        const struct yaml_entry *e = &node->entries[i];
        entries[i]
            = (struct yaml_entry){e->key != NULL ? placed(p, e->key) : NULL, placed(p, e->value)};
    }
    return copy;
}

/* The index of the base that gave the value. The first one gives what no single file does. */
static unsigned argument_of(const struct placing *p, const struct yaml *value)
{
    return value->source == p->whole ? 0
                                     : p->cluster->input.files[value->source - p->files]->argument;
}

/* The values of one base, so that a scenario between two configurations wins over the first only.
 * An empty section stays out, because null would remove that of an earlier base. */
static const struct yaml *part_of(const struct placing *p, const struct yaml *map,
                                  unsigned argument)
{
    const struct yaml *part = map;
    for (uint32_t i = 0; i < map->count; i++) {
        const struct yaml *key = map->entries[i].key, *value = map->entries[i].value;
        const bool is_map = value->kind == YAML_MAP;
        value = is_map ? part_of(p, value, argument) : value;
        const bool is_own = argument_of(p, value) == argument || strcmp(key->text, "system") == 0;
        const bool stays = is_map ? value->count > 0 : is_own && !yaml_is_empty(value);
        part = stays ? merge_set(p->arena, part, (struct yaml_entry){key, value})
                     : yaml_without(p->arena, part, key->text);
    }
    return part;
}

static const struct yaml *stated_tree(struct reader *r, struct cluster *c, const char *name,
                                      struct placing *p)
{
    struct source *whole = arena_take(r->arena, sizeof *whole);
    *p = (struct placing){r->arena, c, cluster_write_stated(c), whole,
                          arena_array(r->arena, c->input.file_count, sizeof *p->files)};
    const size_t length = strlen(p->stated.text);
    *whole = (struct source){name, arena_text(r->arena, p->stated.text, length), length};
    for (unsigned i = 0; i < c->input.file_count; i++)
        p->files[i] = (struct source){arena_format(r->arena, "%s", c->input.files[i]->name),
                                      whole->text, length};
    const struct yaml *root = yaml_read(r->arena, whole, 0, r->diagnostics);
    return root == NULL ? NULL : placed(p, root);
}

/* A number that `import` infers must not replace one that a scenario or the command line states. */
static const struct yaml *without_inferred_nodes(const struct reading *g, const struct cluster *c,
                                                 const struct yaml *root)
{
    const struct yaml *own
        = yaml_find(yaml_find(g->request->scenario, "cluster", NULL), "nodes", NULL);
    const bool is_asked = c->request.nodes > 0 && c->nodes.item == NULL;
    if (!is_asked && !(c->nodes_guessed && own != NULL))
        return root;
    const struct yaml *key, *cluster = yaml_find(root, "cluster", &key);
    cluster = yaml_without(g->r->arena, cluster, "nodes");
    return merge_set(g->r->arena, root, (struct yaml_entry){key, cluster});
}

static bool take_values(struct reading *g, struct cluster *c)
{
    struct arena *arena = g->r->arena;
    struct placing p;
    const struct yaml *root = stated_tree(g->r, c, g->paths[0], &p);
    if (root == NULL)
        return false;
    root = without_inferred_nodes(g, c, root);
    const struct yaml *values = yaml_without(arena, root, "observed");
    for (unsigned i = 0; i < g->wanted.file_count; i++)
        g->configurations[i]->root = part_of(&p, values, i);
    const struct yaml *observed = root->count > values->count ? root : NULL;
    for (uint32_t i = 0; observed != NULL && i < values->count; i++)
        observed = yaml_without(arena, observed, values->entries[i].key->text);
    g->bases->observed = observed;
    return true;
}

/* ---- Messages -------------------------------------------------------------------------------- */

static bool refuse_base(const struct reading *g)
{
    const struct base *base = g->configurations[g->wanted.file_count - 1];
    complain(g->r, base->path,
             "to take settings from any file, add `system: NAME` and `configuration: {read: "
             "{SETTING: NAME}}`; `conclave import` says more about a configuration",
             "the base `%.200s` is neither a scenario nor a configuration of %.80s", base->name,
             g->wanted.system != NULL ? g->wanted.system : "a known system");
    return false;
}

/* The messages of `import` can quote their file, which here a stranger may have chosen. Once a
 * system is found, they quote only its settings. */
static bool may_show(const struct reading *g, const struct diagnostic *d)
{
    bool is_of_base = false;
    for (unsigned i = 0; i < g->wanted.file_count; i++)
        is_of_base |= bases_cover(g->configurations[i]->identity, d->file);
    const bool is_of_scenario = d->line_text != NULL || (!is_of_base && d->line == 0);
    return is_of_scenario || g->has_system
           || (is_of_base && import_recognise_file(d->file) != NULL);
}

/* A suggestion of `import` speaks of its options. */
static const char *suggestion_of(struct arena *arena, const char *suggestion)
{
    if (suggestion != NULL && strstr(suggestion, "--nodes") != NULL)
        return arena_format(arena, "%s; in a scenario, that is `cluster.nodes`", suggestion);
    if (suggestion != NULL && strstr(suggestion, "--system") != NULL)
        return arena_format(arena, "%s; in a scenario, that is `system`", suggestion);
    return suggestion;
}

static void pass_on(const struct reading *g)
{
    struct reader *r = g->r;
    const unsigned before = r->diagnostics->count;
    for (const struct diagnostic *d = g->wrong.items; d < g->wrong.items + g->wrong.count; d++)
        if (may_show(g, d))
            diagnostics_add(r->diagnostics, d->file, d->line, d->column, NULL, 0,
                            suggestion_of(r->arena, d->suggestion), "%s", d->message);
    if (r->diagnostics->count == before)
        (void) refuse_base(g);
}

static bool is_of_unread(const struct cluster *c, const char *text)
{
    for (uint32_t i = 0; i < c->unread_count; i++)
        if (strcmp(c->unread[i].text, text) == 0)
            return true;
    return false;
}

/* The name for `ignore` follows in brackets, unless the text has it. */
static void write_unread(FILE *out, const struct unread *u)
{
    fprintf(out, "%s:%u: %s", u->item->file->name, u->item->line, u->text);
    if (strstr(u->text, u->name) == NULL)
        fprintf(out, " [%s]", u->name);
}

static const char *notes_of(const struct reading *g, const struct cluster *c, bool only_gaps)
{
    struct builder b;
    FILE *out = builder_open(&b, g->r->arena);
    for (size_t i = 0; i < c->unread_count; i++) {
        write_unread(out, &c->unread[i]);
        fputc('\n', out);
    }
    for (unsigned i = 0; i < g->notes.count; i++) {
        const struct diagnostic *d = &g->notes.items[i];
        const char *text = d->message + (starts_with(d->message, NOTE) ? strlen(NOTE) : 0);
        if ((c->is_gap[i] || !only_gaps) && !is_of_unread(c, text))
            fprintf(out, "%s%s: %s\n", d->file,
                    d->line > 0 ? phrase_format(":%u", d->line).text : "", text);
    }
    return builder_close(&b);
}

/* NULL if only questions are open that `observed` has, too. */
static const char *unread_words(struct arena *arena, const struct cluster *c)
{
    bool has_own_reason = false;
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs("The configuration was not tested completely:", out);
    for (uint32_t i = 0; i < c->unread_count; i++) {
        const struct unread *u = &c->unread[i];
        has_own_reason |= !u->yields_to_observed;
        fputs(i == 0 ? " " : "\n", out);
        write_unread(out, u);
        fputc('.', out);
    }
    const char *text = builder_close(&b);
    return has_own_reason ? text : NULL;
}

/* Whether the key stands in a scenario over which the item's base wins. */
static bool comes_before(const struct reading *g, const struct yaml *key, const struct item *item)
{
    for (const struct base *b = g->bases->all; b < g->configurations[item->file->argument]; b++)
        if (!b->is_configuration && b->root->source == key->source)
            return true;
    return false;
}

/* A value of the scenario hides all edits of the real one. Beside `read`, that cannot be meant. */
static void note_hidden_values(const struct reading *g, struct cluster *c)
{
    const struct yaml *section = yaml_find(g->request->scenario, c->profile.system.name, NULL);
    for (uint32_t i = 0; section != NULL && section->kind == YAML_MAP && i < section->count; i++) {
        const struct yaml *key = section->entries[i].key;
        const struct yaml_entry *setting = setting_named(&c->profile, key->text);
        const struct item *item
            = setting != NULL ? c->given[setting - c->profile.settings->entries].item : NULL;
        if (item == NULL || item->file->text == NULL || comes_before(g, key, item))
            continue;
        const char *text = arena_format(&c->arena, "%s:%u replaces this value of `%s`",
                                        key->source->name, key->line, key->text);
        if (item->is_chosen)
            unread_add(c, (struct unread){item, key->text, .text = text});
        else
            cluster_note_gap(c, item, text);
    }
}

static void take_notes(struct reading *g, struct cluster *c)
{
    note_hidden_values(g, c);
    /* `import` lists these settings in its summary, which the user of a base never sees. */
    for (uint32_t i = 0; i < c->left_out_count; i++) {
        const struct left_out *setting = &c->left_out[i];
        cluster_note_gap(c, setting->item,
                         arena_format(&c->arena, "Conclave has no model of `%s`: %s", setting->name,
                                      setting->effect));
    }
    g->bases->notes = notes_of(g, c, false);
    g->bases->gaps = notes_of(g, c, true);
    g->bases->unread = unread_words(g->r->arena, c);
    if (c->unread_count > 0)
        g->bases->fix = arena_format(g->r->arena, "%s", unread_suggestion(c));
}

/* ---- Reading --------------------------------------------------------------------------------- */

/* A link in a folder must not lead where a path must not. */
static bool check_folder(struct reader *r, const struct base *base)
{
    struct failure failure = {0};
    struct paths files = {0};
    bool good = folder_expand(&files, base->name, ENVIRONMENT_FILE, r->arena, &failure);
    if (!good)
        complain(r, base->path, NULL, "%s", failure_text(&failure));
    failure_clear(&failure);
    for (unsigned i = 0; good && i < files.count; i++)
        good = bases_allow(r, base, files.list[i]);
    return good;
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
static uint32_t nodes_of(const char *text)
{
    uint64_t count;
    const char *why;
    const bool is_count = read_count(text, strlen(text), &count, &why);
    return is_count && count <= limit_infos[LIMIT_NODES].most ? (uint32_t) count : 0;
}

/* Completes the request with the values of the scenario and of the command line. */
static void add_fallbacks(struct reading *g)
{
    struct arena *arena = g->r->arena;
    const struct yaml *root = g->request->scenario;
    struct override *all = NULL;
    unsigned count = 0;
    for (uint32_t i = 0; root != NULL && i < root->count; i++) {
        const struct yaml *key = root->entries[i].key, *section = root->entries[i].value;
        if (section->kind == YAML_SCALAR)
            ARRAY_APPEND(arena, all, count, (struct override){key->text, section->text});
        for (uint32_t k = 0; section->kind == YAML_MAP && k < section->count; k++) {
            const struct yaml_entry *e = &section->entries[k];
            const char *name = arena_format(arena, "%s.%s", key->text, e->key->text);
            if (e->value->kind == YAML_SCALAR)
                ARRAY_APPEND(arena, all, count, (struct override){name, e->value->text});
        }
    }
    for (unsigned i = 0; i < g->request->change_count; i++)
        ARRAY_APPEND(arena, all, count, g->request->changes[i]);
    for (unsigned i = 0; i < count; i++) {
        if (g->request->last.nodes == NULL && strcmp(all[i].key, "cluster.nodes") == 0)
            g->wanted.nodes = nodes_of(all[i].value);
        if (g->request->last.system == NULL && strcmp(all[i].key, "system") == 0)
            g->wanted.system = all[i].value;
    }
    g->wanted.fallbacks = all;
    g->wanted.fallback_count = count;
    g->bases->needs_changes = g->request->change_count > 0;
}

/* NULL: g->wrong says why. */
static struct cluster *read_cluster(struct reading *g)
{
    diagnostics_clear(&g->wrong);
    diagnostics_clear(&g->notes);
    struct cluster *c = cluster_read(&g->wanted, &g->wrong, &g->notes);
    if (c != NULL && cluster_write(c, &(struct scenario_parts){0}) && !diagnostics_any(&g->wrong))
        return c;
    cluster_free(c);
    return NULL;
}

static bool take_cluster(struct reading *g, struct cluster *c)
{
    if (!g->has_system)
        return refuse_base(g);
    if (c->unreachable != NULL) {
        diagnostics_add(g->r->diagnostics, c->unreachable->file->name, c->unreachable->line, 0,
                        NULL, 0, NULL,
                        "members have the same address and port, so no quorum can form");
        return false;
    }
    take_notes(g, c);
    return take_values(g, c);
}

bool import_as_base(struct reader *r, const struct configuration_request *request,
                    struct bases *bases)
{
    const struct yaml *system = request->last.system, *nodes = request->last.nodes;
    struct reading g = {r, request, .bases = bases};
    g.wanted = (struct cluster_request){.files = g.paths,
                                        .system = system != NULL ? system->text : NULL,
                                        .nodes = nodes != NULL ? nodes_of(nodes->text) : 0,
                                        .output = system != NULL ? system->source->name : NULL,
                                        .rules = bases->rules,
                                        .has_system = &g.has_system};
    if (system != NULL && !knows_system(r, system))
        return false;
    for (struct base *base = bases->all; base < bases->all + bases->count; base++) {
        if (!base->is_configuration)
            continue;
        if (base->file == NULL && !check_folder(r, base))
            return false;
        g.configurations[g.wanted.file_count] = base;
        g.paths[g.wanted.file_count++] = base->name;
    }
    /* Files that stand alone are read once for all variants of a sweep. */
    struct cluster *c = read_cluster(&g);
    if (c == NULL) {
        add_fallbacks(&g);
        c = read_cluster(&g);
    }
    if (c == NULL)
        pass_on(&g);
    const bool good = c != NULL && take_cluster(&g, c);
    cluster_free(c);
    diagnostics_clear(&g.wrong);
    diagnostics_clear(&g.notes);
    return good;
}
