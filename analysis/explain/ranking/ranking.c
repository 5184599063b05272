#include "analysis/explain/ranking/ranking.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/base/memory.h"
#include "analysis/explain/history/faults.h"
#include "analysis/explain/outage/explain.h"
#include "analysis/explain/ranking/nearness.h"
#include "analysis/explain/rounds/storm_rounds.h"
#include "analysis/problems/needed.h"
#include "analysis/problems/sums.h"
#include "analysis/record/labels.h"
#include "analysis/record/origins.h"
#include "analysis/record/time_scale.h"

#define RANKED_OF_PROGRAM_MAX 6u /* each costs a run of real processes */
/* Other seeds are tried only if the events suffice for a few of them. */
#define OTHER_SEEDS_MIN 3u
#define OTHER_SEEDS_MAX 20u
#define OTHER_SEEDS_EVENTS_MAX (COUNTERFACTUAL_EVENTS_MAX / 10)
#define CHANCE_DEVIATIONS 2 /* standard deviations by which two random counts often differ */
static_assert(RANKED_MAX <= 32, "an attribution has a bit for each entry");

const enum measure measures_worst_first[MEASURE_COUNT] = {
    MEASURE_CONDITION,       MEASURE_STORM_ROUNDS, MEASURE_DOWNTIME, MEASURE_MARKED_FALSE_FAILOVERS,
    MEASURE_FALSE_FAILOVERS, MEASURE_ELECTIONS};

struct search {
    struct counterfactuals runs;
    const struct ranking_condition *condition;
    struct ranking *ranking;
    bool has_control;
    struct cost control;                  /* of the run without any fault */
    const struct run_result *control_run; /* or NULL */
};

/* ---- Costs ----------------------------------------------------------------------------------- */

static struct cost cost_of(const struct search *s, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const struct problems problems = problems_of(record, 0);
    struct cost cost = {0};
    cost.of[MEASURE_CONDITION]
        = s->condition != NULL && s->condition->holds(s->condition->context, record);
    cost.of[MEASURE_DOWNTIME] = llround(problems_time_down(&problems) * 1e9);
    if (s->ranking->includes_start && !r->outages[0].open) /* else `problems` includes it */
        cost.of[MEASURE_DOWNTIME] += r->outages[0].end;
    cost.of[MEASURE_STORM_ROUNDS] = storms_total_rounds(r);
    cost.of[MEASURE_ELECTIONS] = elections_counted(r, false);
    cost.of[MEASURE_FALSE_FAILOVERS] = llround(metric_of_run(r, "false_failovers")->lo);
    cost.of[MEASURE_MARKED_FALSE_FAILOVERS] = problem_marked_false_failovers(r);
    return cost;
}

static bool is_zero(const struct cost *cost)
{
    for (unsigned m = 0; m < MEASURE_COUNT; m++)
        if (cost->of[m] != 0)
            return false;
    return true;
}

/* False: the counterfactual run has no result. */
static bool cost_without(struct search *s, struct omission omission, struct cost *cost)
{
    const struct run_record *record = counterfactual_record(&s->runs, omission);
    if (record != NULL)
        *cost = cost_of(s, record);
    return record != NULL;
}

/* ---- Entries --------------------------------------------------------------------------------- */

static int by_exposure(const void *a, const void *b)
{
    const struct ranked_entry *x = a, *y = b;
    if (x->exposure != y->exposure)
        return x->exposure < y->exposure ? 1 : -1;
    return x->spec < y->spec ? -1 : 1;
}

static int by_cost(const void *a, const void *b)
{
    const struct ranked_entry *x = a, *y = b;
    for (unsigned m = 0; m < MEASURE_COUNT; m++)
        if (x->saved.of[m] != y->saved.of[m])
            return x->saved.of[m] < y->saved.of[m] ? 1 : -1;
    return by_exposure(a, b);
}

/* `entries` has a place for each spec. Returns the number of entries that took effect, which come
 * first, in the order in which to test them. */
static uint32_t list_entries(const struct search *s, struct ranked_entry *entries)
{
    const struct run_record *record = s->runs.record;
    const struct run_result *r = &record->result;
    const uint32_t first_outage = s->ranking->includes_start ? 0 : 1;
    struct outage_cursor of_leader = {record, first_outage, r->outage_count};
    struct outage_cursor of_writes = {record, r->outage_count, outage_total(record)};
    for (uint32_t i = 0; i < r->fault_count; i++) {
        struct ranked_entry *e = &entries[fault_entry(record->scenario, r->faults[i].spec)];
        if (r->faults[i].miss != MISS_NONE)
            continue;
        if (e->fault_count++ == 0)
            e->first_fault = i;
        const struct sim_range influence = influence_of(record, i);
        e->exposure = sim_add(e->exposure, downtime_within(&of_leader, influence));
        e->exposure = sim_add(e->exposure, downtime_within(&of_writes, influence));
    }
    uint32_t count = 0;
    for (uint32_t spec = 0; spec < fault_spec_count(record->scenario); spec++) {
        struct ranked_entry e = entries[spec];
        const bool has_harmless_stalls = entry_has_harmless_stalls(record, spec);
        e.spec = spec;
        e.first_fault = e.fault_count > 0 ? e.first_fault : NO_FAULT;
        e.is_remote = !has_harmless_stalls && e.exposure == 0 && of_writes.end > first_outage;
        if (e.fault_count > 0 || has_harmless_stalls)
            entries[count++] = e;
    }
    qsort(entries, count, sizeof *entries, by_exposure);
    return count;
}

static void test_entry(struct search *s, struct ranked_entry entry)
{
    struct ranking *r = s->ranking;
    const uint32_t most
        = plugin_runs_program(s->runs.record->scenario) ? RANKED_OF_PROGRAM_MAX : RANKED_MAX;
    struct cost left;
    if (r->count + r->untested >= most
        || !cost_without(s, (struct omission){OMIT_ENTRIES, entry.spec, NO_FAULT}, &left)) {
        r->untested++;
        return;
    }
    for (unsigned m = 0; m < MEASURE_COUNT; m++)
        entry.saved.of[m] = r->whole.of[m] - left.of[m];
    entry.near = nearness_of(s->runs.record, &entry, r);
    r->entries[r->count++] = entry;
}

/* Long runs soon exhaust the budget, so test the likeliest entry and the control first. */
static void test_entries(struct search *s, const struct ranked_entry *entries, uint32_t count)
{
    struct ranking *r = s->ranking;
    s->control = r->whole;
    s->has_control = true;
    if (count == 0)
        return;
    test_entry(s, entries[0]);
    const struct omission all = {.kind = OMIT_ALL};
    s->has_control = cost_without(s, all, &s->control);
    s->control_run = counterfactual_result(&s->runs, all);
    for (uint32_t i = 1; i < count; i++)
        test_entry(s, entries[i]);
    qsort(r->entries, r->count, sizeof *r->entries, by_cost);
}

/* ---- Attribution ----------------------------------------------------------------------------- */

static bool is_most(int64_t part, int64_t whole)
{
    return part > whole / 2;
}

/* The variance of the difference of two Poisson counts is their sum. */
static bool is_significant(int64_t whole, int64_t left)
{
    return (double) (whole - left) > CHANCE_DEVIATIONS * sqrt((double) (whole + left));
}

static bool are_near(const struct run_record *record, const struct ranked_entry *a,
                     const struct ranked_entry *b)
{
    for (uint32_t i = 0; i < record->result.fault_count; i++)
        if (ranked_entry_has(b, record, i)
            && ranked_entry_overlap(a, record, influence_of(record, i)) > 0)
            return true;
    return false;
}

/* Whether the run without the entry lacks little more than the entry's own outages. */
static bool acts_directly(const struct ranked_entry *e)
{
    return e->exposure > 0 && e->saved.of[MEASURE_ELECTIONS] <= e->fault_count
           && e->saved.of[MEASURE_DOWNTIME] / 3 <= e->exposure;
}

static bool are_apart(const struct search *s, uint32_t entries)
{
    const struct ranked_entry *first = NULL;
    bool is_far = false, are_direct = true;
    for (uint32_t i = 0; i < s->ranking->count; i++) {
        const struct ranked_entry *e = &s->ranking->entries[i];
        if ((entries >> i & 1) == 0)
            continue;
        is_far |= first != NULL && !are_near(s->runs.record, first, e);
        are_direct &= acts_directly(e);
        first = first != NULL ? first : e;
    }
    return is_far && !are_direct;
}

/* The begin of the last fault before the condition without whose entry it does not hold; or 0. */
static sim_ns trigger_time(const struct search *s)
{
    const struct run_record *record = s->runs.record;
    const struct run_result *r = &record->result;
    sim_ns last = 0;
    for (uint32_t i = 0; i < r->fault_count && r->faults[i].begin <= s->condition->begins_at; i++)
        for (const struct ranked_entry *e = s->ranking->entries;
             e < s->ranking->entries + s->ranking->count; e++)
            if (e->saved.of[MEASURE_CONDITION] > 0 && ranked_entry_has(e, record, i))
                last = r->faults[i].begin;
    return last;
}

/* The cluster takes a timeout to recover from a fault. Some effects outlast their fault. */
static bool is_in_force(const struct run_record *record, uint32_t fault, sim_ns at)
{
    const struct run_result *r = &record->result;
    return fault_does(r, fault, FAULT_ADJUSTS | FAULT_ERASES | FAULT_CHANGES_MEMBERS)
           || sim_add(fault_end(r, fault), time_scale_timeout(record->scenario)) >= at;
}

/* Whether the entry had faults before this time, and none of them was still in force. `entry` is a
 * result of fault_entry(). */
static bool entry_was_over(const struct run_record *record, uint32_t entry, sim_ns at)
{
    const struct run_result *r = &record->result;
    bool had_begun = false;
    for (uint32_t i = 0; i < r->fault_count && r->faults[i].begin <= at; i++) {
        if (r->faults[i].miss != MISS_NONE
            || fault_entry(record->scenario, r->faults[i].spec) != entry)
            continue;
        if (is_in_force(record, i, at))
            return false;
        had_begun = true;
    }
    return had_begun;
}

/* The measure by which an entry is near the problem or remote from it. */
static enum measure measure_behind(const struct search *s, enum measure m)
{
    return m == MEASURE_CONDITION ? s->condition->measure : m;
}

static bool counts_incidents(enum measure m)
{
    return m == MEASURE_STORM_ROUNDS || m == MEASURE_FALSE_FAILOVERS
           || m == MEASURE_MARKED_FALSE_FAILOVERS;
}

/* A crash is near its own outage, but can be minutes away from every false failover or storm. */
static bool is_remote_from(const struct search *s, const struct ranked_entry *e, enum measure m)
{
    const enum measure behind = measure_behind(s, m);
    if (!counts_incidents(behind))
        return e->is_remote;
    return s->ranking->whole.of[behind] > 0 && e->near.of[behind] == 0;
}

/* Omitting a fault also changes who leads later, and the random timing. Either can be a true cause,
 * and one seed cannot tell, so such entries keep the blame, with a caveat. */
static bool are_all_remote(const struct search *s, uint32_t entries, enum measure m)
{
    for (uint32_t i = 0; i < s->ranking->count; i++)
        if ((entries >> i & 1) != 0 && !is_remote_from(s, &s->ranking->entries[i], m))
            return false;
    return entries != 0;
}

static struct attribution find_needed(const struct search *s, enum measure m)
{
    const struct ranking *r = s->ranking;
    const bool is_timed = m == MEASURE_CONDITION && s->condition->begins_at > 0;
    const sim_ns trigger = is_timed ? trigger_time(s) : 0;
    struct removal removals[RANKED_MAX] = {0};
    for (uint32_t i = 0; i < r->count; i++) {
        const struct ranked_entry *e = &r->entries[i];
        removals[i] = (struct removal){
            (double) r->whole.of[m], (double) (r->whole.of[m] - e->saved.of[m]), .is_tested = true,
            .is_remote
            = is_timed ? entry_was_over(s->runs.record, e->spec, trigger) : e->is_remote};
    }
    struct attribution a = {.entries = needed_faults(removals, r->count)};
    for (uint32_t i = 0; i < r->count; i++) {
        if ((a.entries >> i & 1) == 0)
            continue;
        const int64_t left = r->whole.of[m] - r->entries[i].saved.of[m];
        a.kind = a.kind == ATTRIBUTION_NONE ? ATTRIBUTION_ONE : ATTRIBUTION_TOGETHER;
        a.left = left > a.left ? left : a.left;
    }
    a.are_apart = !is_timed && are_apart(s, a.entries);
    return a;
}

/* The entry that saves the most; or no entry and the control, if none saves anything. */
static struct attribution find_costliest(const struct search *s, enum measure m)
{
    const struct ranking *r = s->ranking;
    struct attribution a = {ATTRIBUTION_SEVERAL, .left = s->control.of[m]};
    int64_t most = 0;
    for (uint32_t i = 0; i < r->count; i++)
        if (r->entries[i].saved.of[m] > most) {
            most = r->entries[i].saved.of[m];
            a = (struct attribution){is_most(most, r->whole.of[m]) ? ATTRIBUTION_ONE
                                                                   : ATTRIBUTION_SEVERAL,
                                     1u << i, .left = r->whole.of[m] - most};
        }
    return a;
}

/* Two faults at the same time can hide each other's cost. Tests the two entries with the largest
 * exposure among those that save less than a quarter. */
static bool find_either(struct search *s, enum measure m, struct attribution *a)
{
    const struct ranking *r = s->ranking;
    const struct ranked_entry *first = NULL, *second = NULL;
    for (const struct ranked_entry *e = r->entries; e < r->entries + r->count; e++) {
        if (e->saved.of[m] > r->whole.of[m] / 4)
            continue;
        if (first == NULL || by_exposure(e, first) < 0) {
            second = first;
            first = e;
        } else if (second == NULL || by_exposure(e, second) < 0) {
            second = e;
        }
    }
    struct cost left;
    if (second == NULL
        || !cost_without(s, (struct omission){OMIT_ENTRIES, first->spec, second->spec}, &left)
        || !is_most(r->whole.of[m] - left.of[m], r->whole.of[m]))
        return false;
    *a = (struct attribution){ATTRIBUTION_EITHER,
                              1u << (first - r->entries) | 1u << (second - r->entries),
                              .left = left.of[m]};
    return true;
}

static struct attribution attribute(struct search *s, enum measure m)
{
    const int64_t whole = s->ranking->whole.of[m];
    if (whole == 0)
        return (struct attribution){.kind = ATTRIBUTION_NONE};
    if (s->has_control && !is_most(whole - s->control.of[m], whole))
        return (struct attribution){ATTRIBUTION_NO_FAULT, .left = s->control.of[m]};
    struct attribution a = find_needed(s, m);
    if (a.entries != 0)
        return a;
    a = find_costliest(s, m);
    if (a.kind == ATTRIBUTION_ONE || find_either(s, m, &a) || s->has_control)
        return a;
    return (struct attribution){.kind = ATTRIBUTION_UNTESTED};
}

const struct storm_row *ranking_earlier_storm(const struct ranking *ranking,
                                              const struct run_result *result, uint32_t entries)
{
    const struct storm_row *largest = storms_largest(result);
    if (largest == NULL || entries == 0)
        return NULL;
    for (uint32_t i = 0; i < ranking->count; i++) {
        const uint32_t fault = ranking->entries[i].first_fault;
        const bool had_begun = fault == NO_FAULT || result->faults[fault].begin <= largest->begin;
        if ((entries >> i & 1) != 0 && had_begun)
            return NULL;
    }
    return largest;
}

/* A fault cannot cause what began before it. But a storm also absorbs single rounds that precede
 * it, so the run without faults must have the same storm. */
static void check_order(const struct search *s)
{
    struct attribution *a = &s->ranking->of[MEASURE_STORM_ROUNDS];
    const struct storm_row *storm
        = ranking_earlier_storm(s->ranking, &s->runs.record->result, a->entries);
    if (storm == NULL || s->control_run == NULL)
        return;
    for (uint32_t i = 0; i < s->control_run->storm_count; i++)
        if (s->control_run->storms[i].begin == storm->begin)
            *a = (struct attribution){ATTRIBUTION_EARLIER,
                                      .left = s->control.of[MEASURE_STORM_ROUNDS]};
}

static bool blames_faults(const struct attribution *a)
{
    return a->entries != 0 || a->kind == ATTRIBUTION_SEVERAL;
}

bool ranking_idle_run_has(const struct expression *expression, bool is_unwanted)
{
    if (expression == NULL)
        return false;
    struct metric_value *idle = memory_array(metric_count(), sizeof *idle);
    for (uint32_t i = 0; i < metric_count(); i++) {
        /* A share such as the availability is 1 if nothing happens; all else is 0. */
        const bool is_full = metric_infos[i].unit == UNIT_RATIO && !metric_infos[i].less_is_better;
        const double value = is_full ? 1 : 0;
        idle[i] = (struct metric_value){.defined = true, .lo = value, .hi = value};
    }
    const bool holds = expression_shows(expression, idle);
    free(idle);
    return holds == is_unwanted;
}

/* `elections == 1` fails with four crashes, and without any, but for opposite reasons. With two
 * crashes, the runs without one of them show the cause. */
static void check_idle(const struct search *s)
{
    struct attribution *a = &s->ranking->of[MEASURE_CONDITION];
    if (a->kind != ATTRIBUTION_NO_FAULT || !s->condition->holds_in_idle_run)
        return;
    const struct attribution needed = find_needed(s, MEASURE_CONDITION);
    if (needed.entries != 0) {
        *a = needed;
        return;
    }
    for (unsigned m = 0; m < MEASURE_COUNT; m++)
        if (blames_faults(&s->ranking->of[m]))
            a->kind = ATTRIBUTION_IDLE;
}

bool ranking_find(const struct run_record *record, const struct ranking_condition *condition,
                  struct ranking *ranking, struct failure *failure)
{
    *ranking = (struct ranking){.count = 0};
    if (record->scenario->step_count > 0 || !run_record_is_complete(record))
        return true;
    struct search s = {{.record = record}, condition, ranking, .has_control = false};
    const struct problems problems = problems_of(record, 0);
    ranking->includes_start
        = record->result.outages[0].open || problem_sums_of(record, &problems).slow_starts.runs > 0;
    ranking->whole = cost_of(&s, record);
    if (is_zero(&ranking->whole))
        return true;
    struct ranked_entry *entries
        = memory_array(fault_spec_count(record->scenario) + 1, sizeof *entries);
    test_entries(&s, entries, list_entries(&s, entries));
    for (unsigned m = 0; m < MEASURE_COUNT; m++)
        ranking->of[m] = attribute(&s, m);
    check_order(&s);
    check_idle(&s);
    for (unsigned m = 0; m < MEASURE_COUNT; m++)
        ranking->of[m].are_remote = are_all_remote(&s, ranking->of[m].entries, m);
    free(entries);
    return counterfactuals_close(&s.runs, failure);
}

static bool has_problem(const void *kind, const struct run_record *record)
{
    const struct problems problems = problems_of(record, 0);
    return problems_have(&problems, *(const enum problem_kind *) kind);
}

bool ranking_find_of_safety(const struct run_record *record, enum problem_kind kind,
                            struct ranking *ranking, struct failure *failure)
{
    const struct ranking_condition condition
        = {has_problem, &kind, .begins_at = problems_of(record, 0).of[kind].at};
    return ranking_find(record, &condition, ranking, failure);
}

bool ranking_blames(const struct ranking *ranking, enum measure measure,
                    const struct run_record *record, uint32_t fault)
{
    for (uint32_t i = 0; i < ranking->count; i++)
        if ((ranking->of[measure].entries >> i & 1) != 0
            && ranked_entry_has(&ranking->entries[i], record, fault))
            return true;
    return false;
}

void ranking_check_chance(struct ranking *ranking, enum measure measure)
{
    const int64_t whole = ranking->whole.of[measure], left = ranking->of[measure].left;
    if (!blames_faults(&ranking->of[measure]) || is_significant(whole, left))
        return;
    ranking->of[measure] = (struct attribution){.kind = ATTRIBUTION_CHANCE};
    if (blames_faults(&ranking->of[MEASURE_CONDITION]))
        ranking->of[MEASURE_CONDITION] = ranking->of[measure];
}

bool ranking_try_other_seeds(const struct run_record *record,
                             const struct ranking_condition *condition, enum measure measure,
                             struct ranking *ranking, struct failure *failure)
{
    const bool is_cheap = !plugin_runs_program(record->scenario)
                          && record->result.events <= OTHER_SEEDS_EVENTS_MAX / OTHER_SEEDS_MIN;
    const bool proves_nothing
        = measure == MEASURE_CONDITION && condition != NULL && condition->holds_in_idle_run;
    if (!blames_faults(&ranking->of[measure]) || !is_cheap || proves_nothing)
        return true;
    const int64_t whole = ranking->whole.of[measure];
    struct run_record other = *record;
    struct other_seeds found = {.measure = measure};
    uint64_t events = 0;
    for (unsigned i = 0; i < OTHER_SEEDS_MAX && events < OTHER_SEEDS_EVENTS_MAX; i++) {
        struct search s = {{.record = &other}, condition, ranking, .has_control = false};
        struct cost cost;
        other.result.seed++;
        struct diagnostics refusal = {0};
        struct scenario *drawn = scenario_of_seed(record->scenario, other.result.seed, &refusal);
        diagnostics_clear(&refusal);
        if (drawn == NULL)
            continue;
        other.scenario = drawn;
        if (cost_without(&s, (struct omission){.kind = OMIT_ALL}, &cost)) {
            found.runs++;
            found.problem_runs += !is_most(whole - cost.of[measure], whole);
        }
        events += s.runs.events;
        const bool good = counterfactuals_close(&s.runs, failure);
        scenario_free(drawn);
        if (!good)
            return false;
    }
    if (found.runs >= OTHER_SEEDS_MIN)
        ranking->other_seeds = found;
    return true;
}

struct measuring {
    const struct search *search;
    enum measure measure;
};

static int64_t size_in(const void *context, const struct run_record *record)
{
    const struct measuring *m = context;
    return cost_of(m->search, record).of[m->measure];
}

bool ranking_find_contributors(struct arena *arena, const struct run_record *record,
                               const struct ranking_condition *condition, enum measure measure,
                               struct ranking *ranking, struct failure *failure)
{
    struct attribution *a = &ranking->of[measure];
    if (!blames_faults(a) && !attribution_needs_no_fault(a))
        return true;
    const struct search s = {.condition = condition, .ranking = ranking};
    const struct contributor_question question
        = {size_in, &(struct measuring){&s, measure},
           .keeps_faults = blames_faults(a) && !other_seeds_need_no_fault(&ranking->other_seeds),
           .is_of_safety = measure == MEASURE_CONDITION && condition->is_of_safety};
    return contributors_find(arena, record, question, &a->contributors, failure);
}

const struct ranked_entry *ranking_cause(const struct ranking *ranking, enum measure measure)
{
    const struct ranked_entry *found = NULL;
    const struct attribution *a = &ranking->of[measure];
    for (uint32_t i = 0; i < ranking->count; i++) {
        const struct ranked_entry *e = &ranking->entries[i];
        const bool is_better = found == NULL || (a->are_apart && e->exposure > found->exposure);
        if ((a->entries >> i & 1) != 0 && is_better)
            found = e;
    }
    return found;
}
