#include "analysis/runner/each_fault.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "scenarios/language/read/merge.h"
#include "scenarios/language/read/reader.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/yaml_path.h"

#define NO_ENTRY UINT32_MAX

struct dividing {
    const struct scenario *scenario;
    const struct yaml *list; /* the value of `faults` */
    struct arena *arena;
    uint32_t *heads; /* by entry: the entry that gives its failure the name */
};

static const struct yaml *value_in(const struct scenario *s, uint32_t fault, const char *key)
{
    return yaml_find(fault_in_tree(scenario_tree(s), s, fault), key, NULL);
}

static const char *text_of(struct arena *arena, const struct yaml *value)
{
    if (value->kind == YAML_SCALAR)
        return value->text;
    struct builder b;
    yaml_write(builder_open(&b, arena), value);
    return builder_close(&b);
}

const char *each_fault_label(struct arena *arena, const struct scenario *s, uint32_t fault)
{
    sim_assert(fault < s->fault_count);
    if (s->faults[fault].name != NULL)
        return arena_format(arena, "%s", s->faults[fault].name);
    const char *kind = fault_kinds[s->faults[fault].kind]->name;
    const struct yaml *target = value_in(s, fault, kind);
    if (target == NULL)
        return kind;
    const char *label = arena_format(arena, "%s %s", kind, text_of(arena, target));
    return strlen(label) <= limit_infos[LIMIT_FAULT_NAME].most ? label : kind;
}

/* ---- Entries that belong together ------------------------------------------------------------ */

static bool selects(const struct selector *selector, enum selector_kind kind)
{
    for (uint32_t i = 0; i < selector->count; i++)
        if (selector->items[i].kind == kind)
            return true;
    return false;
}

/* Whether `earlier` can make the nodes that `f` works on: nodes that are down, or learners. */
static bool prepares(const struct fault_spec *earlier, const struct fault_spec *f)
{
    const uint32_t own = fault_kinds[f->kind]->effects, other = fault_kinds[earlier->kind]->effects;
    const struct selector *target = &f->arguments.target;
    const bool takes_down
        = (other & (FAULT_CRASHES | FAULT_SHUTS_DOWN)) != 0 && (other & FAULT_STARTS) == 0;
    if (own == FAULT_STARTS || selects(target, SELECTOR_CRASHED))
        return takes_down;
    const bool needs_learner = own == FAULT_PROMOTES || selects(target, SELECTOR_LEARNER);
    return needs_learner && (other & FAULT_ADDS) != 0;
}

static bool have_one_name(const struct fault_spec *a, const struct fault_spec *b)
{
    return a->name != NULL && b->name != NULL && strcmp(a->name, b->name) == 0;
}

static enum exit_status ask_for_name(const struct dividing *d, uint32_t entry, uint32_t other)
{
    const struct yaml *at = d->list->entries[entry].value;
    struct diagnostics wrong = {0};
    size_t length;
    const char *line = yaml_line(at->source, at->begin, &length);
    diagnostics_add(&wrong, at->source->name, at->line, at->column, line, length,
                    "give the entries that belong together the same `name`",
                    "--each-fault cannot run this `%s` alone: it needs another entry, such as `%s`",
                    fault_kinds[d->scenario->faults[entry].kind]->name,
                    each_fault_label(d->arena, d->scenario, other));
    diagnostics_print(&wrong, text_err());
    diagnostics_clear(&wrong);
    return EXIT_USAGE;
}

/* An entry without a name joins the only failure that prepares it. Between several, only the user
 * can decide. A fault with `for` ends by itself, so it counts only if there is no other one. */
static enum exit_status join_needed(const struct dividing *d, uint32_t entry)
{
    const struct fault_spec *faults = d->scenario->faults;
    uint32_t found = NO_ENTRY;
    bool is_unclear = false;
    for (uint32_t i = 0; i < d->list->count; i++) {
        if (i == entry || !prepares(&faults[i], &faults[entry]))
            continue;
        if (d->heads[i] == d->heads[entry])
            return EXIT_WELL;
        if (found == NO_ENTRY || (faults[found].has_for && !faults[i].has_for)) {
            found = i;
            is_unclear = false;
        } else if (faults[found].has_for == faults[i].has_for) {
            is_unclear |= d->heads[i] != d->heads[found];
        }
    }
    if (found == NO_ENTRY)
        return EXIT_WELL; /* then the whole scenario does not prepare it either */
    if (is_unclear || faults[entry].name != NULL)
        return ask_for_name(d, entry, found);
    const uint32_t old = d->heads[entry], head = d->heads[found];
    for (uint32_t i = 0; i < d->list->count; i++)
        d->heads[i] = d->heads[i] == old ? head : d->heads[i];
    return EXIT_WELL;
}

static enum exit_status find_heads(const struct dividing *d)
{
    const struct fault_spec *faults = d->scenario->faults;
    enum exit_status status = EXIT_WELL;
    for (uint32_t i = 0; i < d->list->count; i++)
        while (d->heads[i] < i && !have_one_name(&faults[d->heads[i]], &faults[i]))
            d->heads[i]++;
    for (uint32_t i = 0; status == EXIT_WELL && i < d->list->count; i++)
        status = join_needed(d, i);
    return status;
}

/* ---- Failures -------------------------------------------------------------------------------- */

/* What tells two entries of the same kind and target apart. Each level adds to the one before. */
enum detail { DETAIL_LENGTH, DETAIL_ENTRY, DETAIL_COUNT };

static const char *with_detail(const struct dividing *d, const char *name, uint32_t entry,
                               enum detail detail)
{
    if (detail == DETAIL_ENTRY)
        return arena_format(d->arena, "%s (faults.%" PRIu32 ")", name, entry);
    const struct yaml *length = value_in(d->scenario, entry, "for");
    return length == NULL ? name
                          : arena_format(d->arena, "%s for %s", name, text_of(d->arena, length));
}

/* By entry. Only the names of heads count. NULL: the arena has failed. */
static const char **distinct_names(const struct dividing *d)
{
    const uint32_t count = d->list->count;
    const char **names = (const char **) arena_array(d->arena, count, sizeof *names);
    bool *is_shared = arena_array(d->arena, count, sizeof *is_shared);
    for (uint32_t i = 0; i < count; i++)
        names[i] = each_fault_label(d->arena, d->scenario, i);
    for (enum detail detail = DETAIL_LENGTH; detail < DETAIL_COUNT; detail++) {
        memset(is_shared, 0, count * sizeof *is_shared);
        for (uint32_t i = 0; i < count; i++)
            for (uint32_t k = 0; k < count; k++)
                is_shared[i] |= k != i && d->heads[k] == k && strcmp(names[i], names[k]) == 0;
        for (uint32_t i = 0; i < count; i++)
            if (is_shared[i] && d->scenario->faults[i].name == NULL)
                names[i] = with_detail(d, names[i], i, detail);
    }
    return names;
}

static const char *entries_of(const struct dividing *d, uint32_t head)
{
    struct builder b;
    FILE *out = builder_open(&b, d->arena);
    for (uint32_t i = 0, written = 0; i < d->list->count; i++)
        if (d->heads[i] == head) {
            fputs(written++ == 0 ? "[" : ", ", out);
            yaml_write(out, d->list->entries[i].value);
        }
    fputc(']', out);
    return builder_close(&b);
}

/* The failures would keep the values that one seed has drawn. */
static const char *drawn_fault_key(const struct scenario *s)
{
    const struct yaml *draws = yaml_find(scenario_tree(s), "draw", NULL);
    for (uint32_t i = 0; draws != NULL && i < draws->count; i++) {
        const char *key = draws->entries[i].key->text;
        if (path_is_within(key, "faults") || strcmp(key, ADD_FAULTS_KEY) == 0)
            return key;
    }
    return NULL;
}

enum exit_status each_fault_divide(const struct scenario *s, struct arena *arena,
                                   struct lone_failures *failures)
{
    char limit[LIMIT_TEXT_MAX];
    struct dividing d = {s, yaml_find(scenario_tree(s), "faults", NULL), .arena = arena};
    *failures = (struct lone_failures){0};
    if (d.list == NULL || d.list->count == 0)
        return cli_fail(EXIT_USAGE, "%s: --each-fault needs entries under `faults`", s->file);
    if (d.list->count > limit_infos[LIMIT_EACH_FAULT].most)
        return cli_fail(EXIT_USAGE, "%s: %s", s->file, limit_write(limit, LIMIT_EACH_FAULT));
    if (drawn_fault_key(s) != NULL)
        return cli_fail(EXIT_USAGE, "%s: --each-fault needs fixed entries, but `draw` sets `%s`",
                        s->file, drawn_fault_key(s));
    d.heads = arena_array(arena, d.list->count, sizeof *d.heads);
    const enum exit_status status = find_heads(&d);
    if (status != EXIT_WELL)
        return status;
    const char **names = distinct_names(&d);
    for (uint32_t i = 0; i < d.list->count; i++) {
        if (d.heads[i] != i)
            continue;
        const struct lone_failure failure = {names[i], {"faults", entries_of(&d, i)}};
        ARRAY_APPEND(arena, failures->all, failures->count, failure);
    }
    return EXIT_WELL;
}
