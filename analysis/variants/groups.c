#include "analysis/variants/groups.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/store/identity.h"
#include "analysis/store/inputs.h"
#include "analysis/store/numbering.h"
#include "analysis/store/places.h"
#include "analysis/store/stored_wording.h"
#include "analysis/store/sweep_plan.h"
#include "scenarios/language/diagnostic.h"
#include "scenarios/language/text/ascii.h"

/* ---- Reading --------------------------------------------------------------------------------- */

struct reading {
    struct run_groups *groups;
    struct identity_reader identities;
    struct selection equal_predecessor;
    int64_t predecessor;            /* its row */
    struct distinct configurations; /* `value` is the group of their runs */
    struct distinct keys;           /* one for each group, with the same number */
};

static const char *keep_text(struct run_groups *g, const char *text, size_t length)
{
    return distinct_entry(&g->texts, text, length)->text;
}

/* Remembers the files that the group's earlier runs did not use, unless one has changed. If the
 * seed draws settings, the runs of a group may use different files. */
static bool take_inputs(struct run_groups *groups, struct run_group *g, const char *inputs)
{
    struct arena arena = {};
    const bool are_same = inputs_changed(&arena, g->texts[GROUP_INPUTS], inputs) == NULL;
    if (are_same) {
        const char *all = inputs_join(&arena, g->texts[GROUP_INPUTS], inputs);
        g->texts[GROUP_INPUTS] = keep_text(groups, all, strlen(all));
    }
    arena_free(&arena);
    return are_same;
}

/* Finds the group with these contents, or adds it. A group whose runs used other contents of the
 * same files has the same key, except for `attempt`. */
static uint32_t find_group(struct reading *r, const struct run_group *new)
{
    struct run_groups *g = r->groups;
    struct {
        const char *texts[GROUP_INPUTS];
        uint64_t attempt;
    } key = {.attempt = 0};
    memcpy(key.texts, new->texts, sizeof key.texts);
    for (;; key.attempt++) {
        const uint32_t group = distinct_entry(&r->keys, &key, sizeof key)->number;
        if (group == g->count) {
            ARRAY_APPEND(NULL, g->groups, g->count, *new);
            return group;
        }
        if (take_inputs(g, &g->groups[group], new->texts[GROUP_INPUTS]))
            return group;
    }
}

static bool read_contents(struct reading *r, int64_t run, uint32_t *group)
{
    struct variant_identity own;
    if (!identity_of_run(&r->identities, run, &own))
        return false;
    const char *const texts[GROUP_TEXTS] = {
        [GROUP_SCENARIO] = own.scenario,
        [GROUP_SCENARIO_TEXT] = own.scenario_text,
        [GROUP_VARIANT] = own.variant,
        [GROUP_ALGORITHM] = own.algorithm,
        [GROUP_SETTINGS] = own.settings,
        [GROUP_VERSION] = own.version,
        [GROUP_INPUTS] = r->identities.row.inputs,
    };
    struct run_group new = {.drawn = r->identities.draw != NULL};
    for (int i = 0; i < GROUP_TEXTS; i++)
        new.texts[i] = keep_text(r->groups, texts[i], strlen(texts[i]));
    *group = find_group(r, &new);
    return true;
}

/* The last run that was added, if `run` has the same contents; or NULL. A sweep stores the seeds of
 * a variant one after another. */
static const struct grouped_run *equal_predecessor(struct reading *r, int64_t run)
{
    if (r->groups->run_count == 0)
        return NULL;
    const struct grouped_run *last = &r->groups->runs[r->groups->run_count - 1];
    if (r->groups->groups[last->group].drawn) /* the same value can be drawn or fixed */
        return NULL;
    selection_again(&r->equal_predecessor, run);
    return selection_next(&r->equal_predecessor) && r->predecessor == last->id ? last : NULL;
}

/* Reads the contents only once for each configuration, because they can be long. */
static bool group_of(struct reading *r, const struct listed_run *row, uint32_t *group)
{
    if (row->configuration == NO_NUMBER) {
        const struct grouped_run *equal = equal_predecessor(r, row->id);
        if (equal == NULL)
            return read_contents(r, row->id, group);
        *group = equal->group;
        return true;
    }
    const int64_t number = row->configuration;
    const uint32_t before = r->configurations.count;
    struct distinct_text *configuration
        = distinct_entry(&r->configurations, &number, sizeof number);
    if (r->configurations.count > before && !read_contents(r, row->id, &configuration->value))
        return false;
    *group = configuration->value;
    return true;
}

static void add_run(struct run_groups *g, const struct listed_run *row, uint32_t group)
{
    const struct grouped_run run = {.id = row->id,
                                    .seed = (uint64_t) row->seed,
                                    .trace_hash = strtoull(row->trace_hash, NULL, 16),
                                    .group = group};
    ARRAY_APPEND(NULL, g->runs, g->run_count, run);
}

static bool read_runs(struct database *database, struct run_groups *g, struct failure *failure)
{
    struct reading r = {.groups = g};
    identity_open(&r.identities, database, failure);
    r.equal_predecessor = select_equal_predecessor(database, 0, &r.predecessor, failure);
    struct listed_run run;
    struct selection runs = select_runs(database, &run, failure);
    bool good = true;
    while (good && selection_next(&runs)) {
        uint32_t group;
        good = group_of(&r, &run, &group);
        if (good)
            add_run(g, &run, group);
    }
    distinct_free(&r.configurations);
    distinct_free(&r.keys);
    bool read = identity_close(&r.identities);
    read = selection_close(&r.equal_predecessor) && read;
    read = selection_close(&runs) && read;
    return read && good;
}

/* ---- Runs that are stored twice -------------------------------------------------------------- */

static int by_content(const void *a, const void *b)
{
    const struct grouped_run *x = a, *y = b;
    if (x->group != y->group)
        return x->group < y->group ? -1 : 1;
    if (x->seed != y->seed)
        return x->seed < y->seed ? -1 : 1;
    if (x->trace_hash != y->trace_hash)
        return x->trace_hash < y->trace_hash ? -1 : 1;
    return (x->id > y->id) - (x->id < y->id);
}

static int by_id(const void *a, const void *b)
{
    const struct grouped_run *x = a, *y = b;
    return (x->id > y->id) - (x->id < y->id);
}

static void remove_duplicates(struct run_groups *g)
{
    size_t kept = 0;
    if (g->run_count == 0)
        return;
    qsort(g->runs, g->run_count, sizeof *g->runs, by_content);
    for (size_t i = 0; i < g->run_count; i++) {
        const struct grouped_run *last = kept == 0 ? NULL : &g->runs[kept - 1], *run = &g->runs[i];
        if (last != NULL && last->group == run->group && last->seed == run->seed
            && last->trace_hash == run->trace_hash)
            g->groups[run->group].twice++;
        else
            g->runs[kept++] = *run;
    }
    g->run_count = kept;
    qsort(g->runs, g->run_count, sizeof *g->runs, by_id);
    for (size_t i = 0; i < g->run_count; i++)
        g->groups[g->runs[i].group].runs++;
}

/* ---- Choosing -------------------------------------------------------------------------------- */

static bool is_called(const struct run_group *group, const char *name)
{
    return strcmp(group->name, name) == 0 || strcmp(group->texts[GROUP_VARIANT], name) == 0;
}

bool groups_fail_unknown(const struct run_groups *g, const char *name, struct failure *failure)
{
    const char **names = memory_array(g->count + 1, sizeof *names);
    for (uint32_t i = 0; i < g->count; i++)
        names[i] = g->groups[i].name;
    const char *near = nearest_name(name, strlen(name), names, g->count);
    failure_set_user(failure, "no variant is called `%s`; %s `%s`%s", name,
                     near == NULL ? "the first is" : "did you mean",
                     near != NULL    ? near
                     : g->count == 0 ? ""
                                     : names[0],
                     near == NULL ? "" : "?");
    free(names);
    return false;
}

/* Removes the groups for which `stays` is false, and their runs. */
static void remove_others(struct run_groups *g, const char *const *wanted,
                          bool (*stays)(const struct run_group *group, const char *const *wanted))
{
    uint32_t *places = memory_array(g->count + 1, sizeof *places), count = 0;
    for (uint32_t i = 0; i < g->count; i++) {
        const bool kept = stays(&g->groups[i], wanted);
        places[i] = kept ? count : GROUP_NONE;
        if (kept)
            g->groups[count++] = g->groups[i];
    }
    size_t kept = 0;
    for (size_t i = 0; i < g->run_count; i++)
        if (places[g->runs[i].group] != GROUP_NONE) {
            g->runs[kept] = g->runs[i];
            g->runs[kept++].group = places[g->runs[i].group];
        }
    g->count = count;
    g->run_count = kept;
    free(places);
}

static bool is_wanted(const struct run_group *group, const char *const *wanted)
{
    while (*wanted != NULL && !is_called(group, *wanted))
        wanted++;
    return *wanted != NULL;
}

static bool choose(struct run_groups *g, const char *const *wanted, struct failure *failure)
{
    for (const char *const *name = wanted; *name != NULL; name++) {
        uint32_t i = 0;
        while (i < g->count && !is_called(&g->groups[i], *name))
            i++;
        if (i == g->count)
            return groups_fail_unknown(g, *name, failure);
    }
    const uint32_t all = g->count;
    remove_others(g, wanted, is_wanted);
    g->is_selection = g->count < all;
    return true;
}

/* Whether the runs are more than a proof of `tune` that a cluster without faults stays calm. */
static bool has_faults(const struct run_group *group, const char *const *)
{
    const char *variant = group->texts[GROUP_VARIANT];
    const size_t length = strlen(variant), ending = strlen(GROUP_WITHOUT_FAULTS);
    return length < ending || strcmp(variant + length - ending, GROUP_WITHOUT_FAULTS) != 0
           || strstr(group->texts[GROUP_SETTINGS], "chaos.faults=0") == NULL;
}

/* Removes these proofs, because no outage of theirs compares with those of the others. */
static void remove_proofs(struct run_groups *g)
{
    uint32_t before = g->count, others = 0;
    for (uint32_t i = 0; i < g->count; i++)
        others += has_faults(&g->groups[i], NULL);
    if (others == 0)
        return;
    remove_others(g, NULL, has_faults);
    g->proofs = before - g->count;
}

/* ---- The groups ------------------------------------------------------------------------------ */

static bool have_distinct_variants(const struct run_groups *g)
{
    struct distinct seen = {0};
    bool are_distinct = true;
    for (uint32_t i = 0; are_distinct && i < g->count; i++) {
        const char *name = g->groups[i].texts[GROUP_VARIANT];
        are_distinct = *name != '\0' && distinct_entry(&seen, name, strlen(name))->value++ == 0;
    }
    distinct_free(&seen);
    return are_distinct;
}

/* After `--replace --variant`, the plan has only the new variants. The others were kept because
 * they come from the same files. */
static uint32_t count_kept(const struct run_groups *g, int64_t offset)
{
    bool *is_new = memory_array(g->count + 1, sizeof *is_new);
    for (size_t i = 0; i < g->run_count; i++)
        is_new[g->runs[i].group] |= g->runs[i].id > offset;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < g->count; i++)
        kept += !is_new[i];
    free(is_new);
    return kept;
}

struct placed_group {
    int64_t place;
    uint32_t number;
    struct run_group group;
};

static int by_place(const void *a, const void *b)
{
    const struct placed_group *x = a, *y = b;
    if (x->place != y->place)
        return x->place < y->place ? -1 : 1;
    return (x->number > y->number) - (x->number < y->number);
}

/* Gives replaced variants their earlier places. */
static bool restore_order(struct database *database, struct run_groups *g, struct failure *failure)
{
    struct placed_group *all = arena_array(&g->arena, g->count + 1, sizeof *all);
    uint32_t *numbers = arena_array(&g->arena, g->count + 1, sizeof *numbers);
    for (uint32_t i = 0; i < g->count; i++) {
        all[i] = (struct placed_group){.number = i, .group = g->groups[i]};
        if (!place_read(database, g->groups[i].texts[GROUP_VARIANT], &all[i].place))
            return failure_set(failure, "cannot read the order of the variants");
    }
    qsort(all, g->count, sizeof *all, by_place);
    for (uint32_t i = 0; i < g->count; i++) {
        g->groups[i] = all[i].group;
        numbers[all[i].number] = i;
    }
    for (size_t i = 0; i < g->run_count; i++)
        g->runs[i].group = numbers[g->runs[i].group];
    return true;
}

bool groups_read(struct database *database, const char *const *wanted, struct run_groups *g,
                 struct failure *failure)
{
    *g = (struct run_groups){0};
    struct sweep_plan plan;
    int64_t offset;
    if (!read_runs(database, g, failure) || !sweep_plan_of(database, &plan, failure)
        || !numbering_of(database, &offset, failure))
        return false;
    remove_duplicates(g);
    const bool are_of_one_sweep
        = plan.variant_count > 0 && plan.variant_count + count_kept(g, offset) == g->count;
    const bool are_distinct = have_distinct_variants(g);
    if (offset > 0 && are_distinct && !restore_order(database, g, failure))
        return false;
    groups_name(g, are_of_one_sweep && are_distinct);
    const bool chooses = wanted != NULL && *wanted != NULL && g->count > 0;
    if (!chooses)
        remove_proofs(g);
    else if (!choose(g, wanted, failure))
        return false;
    for (uint32_t i = 0; i < g->count; i++)
        g->twice += g->groups[i].twice;
    groups_shorten(g);
    return stored_wording_read(database, 0, &g->wording, failure);
}

void groups_free(struct run_groups *g)
{
    arena_free(&g->arena);
    free(g->groups);
    free(g->runs);
    distinct_free(&g->texts);
    distinct_free(&g->titles);
    *g = (struct run_groups){0};
}

int64_t groups_first_run(const struct run_groups *groups, uint32_t group)
{
    for (size_t i = 0; i < groups->run_count; i++)
        if (groups->runs[i].group == group)
            return groups->runs[i].id;
    return 0;
}

bool groups_differ_in_algorithm(const struct run_groups *g)
{
    for (uint32_t i = 1; i < g->count; i++)
        if (g->groups[i].texts[GROUP_ALGORITHM] != g->groups[0].texts[GROUP_ALGORITHM])
            return true;
    return false;
}

uint32_t groups_of(const struct run_groups *g, int64_t run)
{
    size_t low = 0, high = g->run_count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (g->runs[middle].id == run)
            return g->runs[middle].group;
        if (g->runs[middle].id < run)
            low = middle + 1;
        else
            high = middle;
    }
    return GROUP_NONE;
}

/* ---- Changed inputs -------------------------------------------------------------------------- */

/* An edit of the scenario leaves it the same one. */
static bool share_scenario(const struct run_group *a, const struct run_group *b)
{
    return a->texts[GROUP_SCENARIO] == b->texts[GROUP_SCENARIO];
}

static bool sets_base(const struct run_group *g)
{
    for (const char *at = g->texts[GROUP_SETTINGS]; *at != '\0'; at = line_after(at))
        if (starts_with(at, "extends="))
            return true;
    return false;
}

/* Scenarios or bases in two folders can have the same text, and read their own data under the same
 * name. Only two such scenarios give two named variants the same settings. */
static bool are_of_two_folders(const struct run_group *a, const struct run_group *b)
{
    const bool share_settings = a->texts[GROUP_SETTINGS] == b->texts[GROUP_SETTINGS];
    const bool are_named = *a->texts[GROUP_VARIANT] != '\0' && *b->texts[GROUP_VARIANT] != '\0';
    const bool set_bases = sets_base(a) && sets_base(b);
    return are_named && a->texts[GROUP_VARIANT] != b->texts[GROUP_VARIANT]
           && (share_settings || set_bases);
}

const char *groups_changed_input(const struct run_groups *groups, struct arena *arena)
{
    const char *changed = NULL;
    for (const struct run_group *a = groups->groups; a < groups->groups + groups->count; a++)
        for (const struct run_group *b = groups->groups; b < a; b++) {
            const char *own = a->texts[GROUP_INPUTS], *other = b->texts[GROUP_INPUTS];
            const char *name
                = own != other && share_scenario(a, b) ? inputs_changed(arena, other, own) : NULL;
            if (name != NULL && are_of_two_folders(a, b))
                return NULL;
            changed = changed != NULL ? changed : name;
        }
    return changed;
}
