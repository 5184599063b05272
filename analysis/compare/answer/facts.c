#include "analysis/compare/answer/facts.h"

#include <string.h>

#include "sim/observe/metric_traits.h"

#define WRITES_GAP 1.0 /* s per run; a smaller excess of write outages is not shown */

static bool all_have_failure_timeout(const struct contenders *c)
{
    for (size_t i = 0; i < c->count; i++)
        if (c->all[i].traits.failure_timeout == 0)
            return false;
    return true;
}

static uint64_t count_only_late_runs(const struct contender *c)
{
    uint64_t count = 0;
    for (const struct scores *run = c->runs; run < c->runs + c->run_count; run++)
        count += run->of[SCORE_LATE_WRITES] > 0 && run->of[SCORE_SPLIT_BRAIN] == 0;
    return count;
}

/* Late and lost writes have their own marks, and can be the same writes. */
static uint64_t count_stale_runs(const struct contender *c)
{
    uint64_t count = 0;
    for (const struct scores *run = c->runs; run < c->runs + c->run_count; run++)
        count += run->of[SCORE_STALE_WRITES]
                 > run->of[SCORE_LATE_WRITES] + run->of[SCORE_LOST_WRITES];
    return count;
}

static struct variant_facts facts_of(const struct contender *c)
{
    const double runs = (double) c->run_count;
    return (struct variant_facts){
        .missed = untested_missed_runs(&c->untested),
        .ended_early = c->untested.ended_early,
        .timeout
        = c->traits.failure_timeout > 0 ? c->traits.failure_timeout : c->traits.least_timeout,
        .conditions = c->fingerprint.conditions,
        .overlap_time = runs * contender_mean(c, SCORE_SPLIT_BRAIN),
        .late_writes = runs * contender_mean(c, SCORE_LATE_WRITES),
        .late_runs = contender_runs_with(c, SCORE_LATE_WRITES),
        .only_late_runs = count_only_late_runs(c),
        .stale_runs = count_stale_runs(c),
        .double_grant_runs = contender_runs_with(c, SCORE_DOUBLE_GRANTS),
        .false_failover_runs = contender_runs_with(c, SCORE_FALSE_FAILOVERS),
        .flapping_runs = contender_runs_with(c, SCORE_FLAPPING),
        .counts_lost_writes
        = c->sums.runs > 0 ? c->sums.runs_checking_writes > 0 : c->traits.replicates,
        .defect = defect_of(c),
        .idle_runs = untested_idle_runs(&c->untested)};
}

/* Different timeouts can decide more than the algorithms do. */
static bool hides_timeouts(const struct answer *a, const struct contenders *all)
{
    const bool uses_failure_timeout = all_have_failure_timeout(all);
    const struct variant_facts *facts = a->facts;
    const char *key = uses_failure_timeout ? "failure_timeout=" : "timeout=";
    bool differ = false, are_named = uses_failure_timeout || !all->differ_in_algorithm;
    for (size_t i = 0; i < all->count; i++) {
        differ |= facts[i].timeout != facts[0].timeout;
        are_named &= strstr(all->all[i].name, key) != NULL;
    }
    return differ && !are_named;
}

static void sum_up_facts(struct answer *a, size_t count)
{
    bool loses_writes = false, all_count_losses = true;
    for (size_t i = 0; i < count; i++) {
        const bool loses = problems_have(&a->problems[i], PROBLEM_LOST_WRITES);
        loses_writes |= loses;
        all_count_losses &= loses || a->facts[i].counts_lost_writes;
    }
    a->measures_losses_unequally = loses_writes && !all_count_losses;
}

/* Downtime hides writes that fail under a usable leader, as with a stalled disk. */
static bool writes_suffer_more(const struct contenders *all)
{
    for (const struct contender *c = all->all; c < all->all + all->count; c++) {
        const struct problems *h = &c->problems;
        const bool is_known = h->of_writes && c->sums.runs == h->runs;
        if (is_known
            && problems_time_down(h) > 2 * c->sums.downtime + WRITES_GAP * (double) h->runs)
            return true;
    }
    return false;
}

bool facts_prefer_write_outage(const struct contenders *all)
{
    return contenders_write_outside(all) || writes_suffer_more(all);
}

/* The writes during an overlap only repeat its duration. But a time cannot be compared with a
 * count, so they are shown if a run under the same conditions had nothing but late writes. */
static bool shows_late_writes(const struct variant_facts *facts, size_t count, size_t group)
{
    for (size_t i = 0; facts[group].late_runs > 0 && i < count; i++)
        if (facts[i].conditions == facts[group].conditions && facts[i].only_late_runs > 0)
            return true;
    return false;
}

void facts_gather(struct arena *arena, const struct contenders *all, struct answer *a)
{
    const size_t count = all->count;
    struct problems *problems = arena_array(arena, count, sizeof *problems);
    struct problem_sums *sums = arena_array(arena, count, sizeof *sums);
    struct variant_facts *facts = arena_array(arena, count, sizeof *facts);
    a->needs_runs = arena_array(arena, count, sizeof *a->needs_runs);
    for (size_t i = 0; i < count; i++) {
        const struct contender *c = &all->all[i];
        a->needs_runs[i] = a->checks.results[i] != CHECK_FAILED
                           && objectives_need_runs(&a->checks.objectives[i]);
        problems[i] = c->problems;
        sums[i] = c->sums;
        facts[i] = facts_of(c);
        facts[i].rate = a->checks.objectives[i].rate;
    }
    for (size_t i = 0; i < count; i++)
        facts[i].shows_late_writes = shows_late_writes(facts, count, i);
    a->shows_write_outage = facts_prefer_write_outage(all);
    a->problems = problems;
    a->sums = sums;
    a->facts = facts;
    a->study = all->study;
    a->hides_timeouts
        = a->study.kind != STUDY_OF_ELECTION && all->doubt == NULL && hides_timeouts(a, all);
    sum_up_facts(a, count);
}

static bool ranks_before(const struct answer *answer, const struct table *t, uint32_t a, uint32_t b)
{
    const enum exclusion of_a = answer->outcome.standings[a].out,
                         of_b = answer->outcome.standings[b].out;
    const double x = t->rows[a].estimate, y = t->rows[b].estimate;
    if (of_a != of_b)
        return of_a < of_b;
    if (x != y)
        return t->metric->less_is_better == (x < y);
    return a < b;
}

void facts_rank(struct answer *a, const struct table *t)
{
    for (uint32_t i = 0; i < a->count; i++)
        for (uint32_t k = 0; k < i; k++)
            a->facts[ranks_before(a, t, k, i) ? i : k].rank++;
}

bool facts_show_no_outage(const struct answer *a, const struct table *t, uint32_t group)
{
    const bool lacks_value = t->rows[group].runs > 0 && t->rows[group].count == 0;
    const bool is_observed
        = a->problems[group].of_writes || !metric_has_flag(t->metric, METRIC_OF_WRITES);
    const bool had_leader
        = a->sums[group].never_led == 0 && a->facts[group].defect != DEFECT_NO_LEADER;
    return metric_is_outage(t->metric) && lacks_value && is_observed && had_leader;
}

uint64_t answer_runs_without_effect(const struct answer *a, const struct run_groups *groups,
                                    uint32_t group)
{
    const struct variant_facts *facts = &a->facts[group];
    const uint64_t runs = groups->groups[group].runs;
    if (facts->ended_early == runs)
        return 0;
    return facts->idle_runs > facts->missed ? facts->idle_runs : facts->missed;
}

bool answer_lacks_downtime(const struct answer *a, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (problem_sums_lack_downtime(&a->sums[i]))
            return true;
    return false;
}

bool answer_has_old_runs(const struct answer *a, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (a->sums[i].runs == 0)
            return true;
    return false;
}

const char *facts_outage_metric(const struct answer *a, uint32_t count)
{
    if (answer_has_old_runs(a, count))
        return "availability";
    return a->shows_write_outage ? "write_outage.total" : "downtime.total";
}

bool answer_hides_lost_writes(const struct answer *a, uint32_t count, uint32_t group)
{
    if (a->facts[group].counts_lost_writes
        || problems_have(&a->problems[group], PROBLEM_LOST_WRITES))
        return false;
    for (uint32_t i = 0; i < count; i++)
        if (a->facts[i].conditions == a->facts[group].conditions
            && problems_have(&a->problems[i], PROBLEM_LOST_WRITES))
            return true;
    return false;
}

struct text_list answer_costs(const struct answer *a)
{
    const bool is_of_failures = a->study.kind == STUDY_OF_MESSAGES && curves_are_named(&a->grid);
    if (is_of_failures)
        return (struct text_list){0};
    return a->study.costs;
}
