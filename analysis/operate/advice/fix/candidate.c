/* Makes the candidates of a search. */
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/operate/advice/fix/measure.h"
#include "scenarios/language/advice/intervals.h"
#include "sim/cluster/needs.h"

static bool have_same_layout(const struct scenario *a, const struct scenario *b)
{
    if (a->nodes != b->nodes || a->services != b->services || a->host_count != b->host_count)
        return false;
    return memcmp(a->priorities, b->priorities, a->nodes * sizeof *a->priorities) == 0
           && memcmp(a->region_of, b->region_of, (a->nodes + a->services) * sizeof *a->region_of)
                  == 0;
}

/* Systems round and clamp their settings, so different values can have the same effect. */
static bool have_same_effect(const struct scenario *a, const struct scenario *b)
{
    const uint32_t all = a->nodes + a->services;
    const bool same_guard
        = a->workload.guard == b->workload.guard
          && workload_asks_majority(&a->workload) == workload_asks_majority(&b->workload);
    if (a->algorithm->config_size != b->algorithm->config_size || !same_guard
        || !have_same_layout(a, b))
        return false;
    for (node_id id = 0; id < all; id++)
        if (memcmp(a->configs[id], b->configs[id], a->algorithm->config_size) != 0
            || (a->host_count > 0 && a->host_of[id] != b->host_of[id]))
            return false;
    return true;
}

static bool add_remedy(struct fix *c, const struct remedy *remedy)
{
    if (c->remedies[1] != NULL || c->remedies[0] == remedy)
        return false;
    c->remedies[c->remedies[0] != NULL] = remedy;
    for (unsigned i = 0; i < remedy->changes.count; i++)
        if (!fix_changes_add(&c->changes, remedy->changes.list[i]))
            return false;
    return true;
}

static bool add_timeouts(struct fix_search *search, struct fix *c, const struct tune_point *point)
{
    char values[TUNE_SETTINGS_MAX][TUNE_VALUE_MAX];
    struct override changes[TUNE_SETTINGS_MAX];
    const int count = tune_changes(&search->space, point, values, changes);
    c->point = *point;
    for (int i = 0; i < count; i++) {
        changes[i].value = builder_format(&search->arena, "%s", changes[i].value);
        if (!fix_changes_add(&c->changes, changes[i]))
            return false;
    }
    return count >= 0;
}

static bool is_moved(const struct tune_point *point)
{
    for (unsigned i = 0; i < TUNE_SETTINGS_MAX; i++)
        if (point->steps[i] != 0)
            return true;
    return point->stretch > 0;
}

bool fix_make(struct fix_search *search, const struct fix *base, const struct remedy *remedy,
              const struct tune_point *point, struct fix **made, struct failure *failure)
{
    const struct scenario *present = search->request.scenario;
    struct fix c = {0}, **last = &search->present;
    bool fits = true;
    *made = NULL;
    for (unsigned i = 0; base != NULL && i < 2 && base->remedies[i] != NULL; i++)
        fits = fits && add_remedy(&c, base->remedies[i]);
    fits = fits && (remedy == NULL || add_remedy(&c, remedy));
    if (point == NULL && base != NULL && is_moved(&base->point))
        point = &base->point;
    if (!fits || (point != NULL && !add_timeouts(search, &c, point)) || search->arena.failed)
        return arena_check(&search->arena, failure);
    c.scenario = change_apply(present, &c.changes, &search->arena);
    if (c.scenario == NULL)
        return c.changes.count > 0 ? arena_check(&search->arena, failure)
                                   : failure_set(failure, "out of memory");
    while (*last != NULL && !have_same_effect((*last)->scenario, c.scenario))
        last = &(*last)->next;
    c.waits = times_timeout(c.scenario) > times_timeout(present);
    /* Only new timeouts are refused for a warning. Remedies are documented, and get trials. */
    const bool is_new_point = *last == NULL && point != NULL && c.changes.count > 0;
    const bool warned
        = is_new_point && change_adds_warning(c.scenario, base != NULL ? base->scenario : present);
    if (*last == NULL && !warned && (*last = arena_take(&search->arena, sizeof c)) != NULL) {
        **last = c;
        crashes_add(search->request.crashes, &(*last)->changes, &(*last)->crash);
    } else {
        scenario_free(c.scenario);
    }
    *made = *last;
    return arena_check(&search->arena, failure);
}

static struct fix *find_changes(struct fix *c, const struct fix_changes *changes)
{
    while (c != NULL && !fix_changes_are_equal(&c->changes, changes))
        c = c->next;
    return c;
}

bool fix_with_changes(struct fix_search *search, const struct fix_changes *changes,
                      struct fix **made, struct failure *failure)
{
    const struct scenario *present = search->request.scenario;
    *made = find_changes(search->present, changes);
    if (*made == NULL)
        *made = find_changes(search->others, changes);
    if (*made != NULL)
        return true;
    struct scenario *s = change_apply(present, changes, &search->arena);
    *made = s != NULL ? arena_take(&search->arena, sizeof **made) : NULL;
    if (*made == NULL) {
        scenario_free(s);
        return arena_check(&search->arena, failure);
    }
    **made = (struct fix){*changes, .waits = times_timeout(s) > times_timeout(present),
                          .scenario = s, .impact = search->present->impact, .next = search->others};
    search->others = *made;
    return true;
}

void fix_close_list(struct fix *first)
{
    for (struct fix *c = first; c != NULL; c = c->next) {
        testbed_close(&c->testbed);
        for (unsigned load = 0; load < LOAD_COUNT; load++)
            scenario_free(c->samples[load].scenario);
        scenario_free(c->scenario);
    }
}

bool fix_is_sensible(const struct fix_search *search, const struct fix *c)
{
    const struct scenario *present = search->request.scenario;
    if (fix_causes(c) != NULL && change_adds_warning(c->scenario, present))
        return false;
    return search->request.limit_count > 0 || times_timeout(c->scenario) == times_timeout(present)
           || range_place_of(&search->range, c->scenario) == RANGE_INSIDE;
}

bool fix_grows(const struct fix *fix)
{
    return fix->remedies[0] != NULL && fix->remedies[0]->kind == REMEDY_GROWS;
}

bool fix_compares_failovers(const struct fix_search *search)
{
    return search->is_measured && member_with_other_interval(search->request.scenario) == NODE_NONE;
}

bool fix_allows_split_brain(const struct fix_search *search, const struct fix *c)
{
    for (unsigned i = 0; i < 2 && c->remedies[i] != NULL; i++)
        if (remedy_allows_split_brain(c->remedies[i]))
            return true;
    /* A leader without its store can have another safeguard, as in Patroni's failsafe mode. */
    const enum leader_need was = needs_of(search->request.scenario).what;
    const bool had_quorum = was != NEEDS_NOBODY && was != NEEDS_STORE;
    return had_quorum && needs_of(c->scenario).what == NEEDS_NOBODY;
}

bool fix_weakens(const struct fix *fix)
{
    return fix->remedies[0] != NULL && fix->remedies[0]->kind == REMEDY_WEAKENS;
}

const struct fix_changes *fix_causes(const struct fix *fix)
{
    for (unsigned i = 0; i < 2 && fix->remedies[i] != NULL; i++)
        if (fix->remedies[i]->replaced.count > 0)
            return &fix->remedies[i]->replaced;
    return NULL;
}

bool fix_open_testbed(struct fix_search *search, struct fix *c, struct failure *failure)
{
    if (c->testbed.scenario != NULL
        || testbed_open(&c->testbed, c->scenario, search->request.jobs, search->budget, failure))
        return true;
    testbed_close(&c->testbed);
    return false;
}

/* A member's timeout can grow a little less than its setting. A step for the remainder would be
 * rounded up, so each repeated `tune` would move the end of the range further. */
static bool is_at_upper_end(const struct fix_search *search)
{
    const struct timeout_range *range = &search->range;
    const struct tune_setting *timeout = tune_timeout(&search->space);
    return timeout != NULL && 1.05 * timeout->of_default >= range->longest
           && 1.25 * range->present >= range->longest;
}

unsigned fix_list_steps(const struct fix_search *search, struct tune_point steps[FIX_STEPS_MAX])
{
    static const double factors[] = {1.5, 2, 3, 5, 7, 10};
    const size_t each = sizeof factors / sizeof *factors;
    const struct timeout_range *range = &search->range;
    const double limit = tune_stretch_limit(&search->space);
    const double top = limit > 0 ? limit : range->longest / range->present;
    /* A vote needs two syncs, and a member can time out after half of its longest timeout. */
    const double vote = 4 * (double) times_usual_sync(search->request.scenario) / range->standard;
    const double bottom = limit > 0 ? 0 : fmax(range->shortest, vote) / range->present;
    unsigned count = 0;
    if (limit == 0 && is_at_upper_end(search))
        return 0;
    for (size_t i = 0; top > 1.05 && tune_timeout(&search->space) != NULL && count < FIX_STEPS_MAX;
         i++) {
        const size_t decade = i / each;
        const double factor = factors[i % each] * pow(10, (double) decade);
        const bool last = factor > top / 1.1;
        if (last || factor >= bottom)
            steps[count++] = (struct tune_point){.stretch = last ? top : factor};
        if (last)
            break;
    }
    return count;
}

/* ---- Failover samples of several searches ---------------------------------------------------- */

struct crashes_entry {
    const struct fix_changes *changes;
    const struct crash *sample;
    struct crashes_entry *next;
};

void crashes_add(struct crashes *all, const struct fix_changes *changes, const struct crash *sample)
{
    static const struct fix_changes none;
    struct crashes_entry *entry = all != NULL ? arena_take(all->arena, sizeof *entry) : NULL;
    if (entry == NULL)
        return;
    *entry = (struct crashes_entry){changes != NULL ? changes : &none, sample, all->first};
    all->first = entry;
}

/* A sample ends early when the cluster stays down, and that result overrides a larger sample. */
static bool knows_more(const struct crash *a, const struct crash *b)
{
    if (crash_stays_down(a) != crash_stays_down(b))
        return crash_stays_down(a);
    return a->problems.runs > b->problems.runs;
}

/* The largest sample for these changes; `own` if none is larger, or if `all` is NULL. */
static const struct crash *crashes_best(const struct crashes *all,
                                        const struct fix_changes *changes, const struct crash *own)
{
    for (const struct crashes_entry *e = all != NULL ? all->first : NULL; e != NULL; e = e->next)
        if (fix_changes_are_equal(e->changes, changes) && knows_more(e->sample, own))
            own = e->sample;
    return own;
}

const struct crash *fix_crash(const struct fix_search *search, const struct fix *c)
{
    return crashes_best(search->request.crashes, &c->changes, &c->crash);
}
