/* Makes the candidates of a search. */
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/explain/changes/moves.h"
#include "analysis/explain/changes/probes.h"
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

bool fix_with_changes(struct fix_search *search, const struct fix_changes *changes,
                      struct fix **made, struct failure *failure)
{
    const struct scenario *present = search->request.scenario;
    struct fix **last = &search->present;
    while (*last != NULL && !fix_changes_are_equal(&(*last)->changes, changes))
        last = &(*last)->next;
    struct scenario *s = *last == NULL ? change_apply(present, changes, &search->arena) : NULL;
    if (s != NULL && (*last = arena_take(&search->arena, sizeof **last)) != NULL) {
        **last = (struct fix){*changes, .waits = times_timeout(s) > times_timeout(present),
                              .scenario = s};
        crashes_add(search->request.crashes, &(*last)->changes, &(*last)->crash);
    } else {
        scenario_free(s);
    }
    *made = *last;
    return arena_check(&search->arena, failure);
}

bool fix_make(struct fix_search *search, const struct remedy *moves, struct fix **made,
              struct failure *failure)
{
    const struct remedy *remedies[REMEDY_PARTS_MAX] = {NULL};
    unsigned count = 0;
    for (const struct remedy *const *part = moves->parts; *part != NULL; part++)
        if ((*part)->factor == 0)
            remedies[count++] = *part;
    *made = NULL;
    if (count <= 2 && !fix_with_changes(search, &moves->changes, made, failure))
        return false;
    struct fix *c = *made;
    if (c != NULL && c->moves == NULL) {
        memcpy(c->remedies, remedies, sizeof c->remedies);
        c->moves = moves;
        c->is_scaled = moves->factor > 0;
    }
    return true;
}

bool fix_of_defaults(struct fix_search *search, struct fix **made, struct failure *failure)
{
    const struct remedy *defaults = search->suspects.defaults;
    *made = NULL;
    if (defaults != NULL && !fix_with_changes(search, &defaults->changes, made, failure))
        return false;
    if (*made != NULL && have_same_effect((*made)->scenario, search->present->scenario))
        *made = NULL;
    if (*made != NULL && (*made)->moves == NULL)
        (*made)->remedies[0] = defaults;
    return true;
}

static bool is_sensible(const struct fix_search *search, const struct fix *c)
{
    const struct scenario *present = search->request.scenario;
    /* The system's remedies are documented, and get trials, so a warning does not count. */
    if ((c->is_scaled || fix_causes(c) != NULL) && change_adds_warning(c->scenario, present))
        return false;
    return search->request.limit_count > 0 || times_timeout(c->scenario) == times_timeout(present)
           || range_place_of(&search->range, c->scenario) == RANGE_INSIDE;
}

bool fix_of_row(struct fix_search *search, const struct search *rows, struct search_row *row,
                struct failure *failure)
{
    struct fix *c;
    if (!fix_make(search, &row->remedy, &c, failure))
        return false;
    row->score.is_out = c == NULL || c->is_too_costly || !is_sensible(search, c);
    for (const struct search_row *other = &rows->present; !row->score.is_out && other != row;
         other = other->next)
        row->score.is_out
            = other->data != NULL
              && have_same_effect(((struct fix *) other->data)->scenario, c->scenario);
    row->data = row->score.is_out ? NULL : c;
    return true;
}

struct search fix_rows_of(struct fix_search *search)
{
    return (struct search){search->request.scenario, .steps = 2, .equal = FIX_EQUAL,
                           .arena = &search->arena, .present.data = search->present};
}

void fix_add_remedies(const struct fix_search *search, struct search *rows, enum remedy_kind kind,
                      uint32_t problems)
{
    for (const struct remedy *r = search->remedies.first; r != NULL; r = r->next)
        if (r->kind == kind && (r->meant_for & problems) != 0)
            search_add_move(rows, r);
}

bool fix_grows(const struct fix *fix)
{
    return fix->moves != NULL && fix->moves->kind == REMEDY_GROWS;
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

static bool follows_heartbeat(const struct fix_search *search)
{
    struct tune_setting timeout;
    return tune_setting_read(&timeout, search->request.scenario, "detection_timeout")
           && timeout.present.min == 0;
}

void fix_add_timeouts(struct fix_search *search, struct search *rows)
{
    static const double factors[] = {1.5, 2, 3, 5, 7, 10};
    const size_t each = sizeof factors / sizeof *factors;
    const struct timeout_range *range = &search->range;
    const double limit = tune_stretch_limit(&search->space);
    const double top = limit > 0 ? limit : range->longest / range->present;
    /* A vote needs two syncs, and a member can time out after half of its longest timeout. */
    const double vote = 4 * (double) times_usual_sync(search->request.scenario) / range->standard;
    const double bottom = limit > 0 ? 0 : fmax(range->shortest, vote) / range->present;
    if ((limit == 0 && is_at_upper_end(search)) || tune_timeout(&search->space) == NULL)
        return;
    /* Rarer heartbeats would use up a part of the longer timeout. They grow only with --vary, or if
     * the timeout follows from them. */
    const uint32_t group = search->space.dimensions[0].settings,
                   timeouts = tune_timeouts_of(&search->space);
    const bool keeps_heartbeat = limit == 0 && timeouts != 0 && !follows_heartbeat(search);
    for (size_t i = 0, is_last = top <= 1.05; !is_last && i < 4 * each; i++) {
        const size_t decade = i / each;
        const double factor = factors[i % each] * pow(10, (double) decade);
        is_last = factor > top / 1.1;
        const struct remedy r = tune_scale(&search->space, keeps_heartbeat ? timeouts : group,
                                           is_last ? top : factor, &search->arena);
        if (is_last || factor >= bottom)
            search_add_move(rows, remedies_add(&(struct remedies){.arena = &search->arena}, &r));
    }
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

const struct crash *fix_crash(const struct fix_search *search, const struct fix *c)
{
    const struct crashes *all = search->request.crashes;
    const struct crash *best = &c->crash;
    for (const struct crashes_entry *e = all != NULL ? all->first : NULL; e != NULL; e = e->next)
        if (fix_changes_are_equal(e->changes, &c->changes) && knows_more(e->sample, best))
            best = e->sample;
    return best;
}
