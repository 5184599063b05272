#include "analysis/operate/advice/fix/measure.h"

#include <math.h>
#include <string.h>

#include "analysis/operate/advice/fix/retest.h"
#include "analysis/operate/advice/fix/runs.h"
#include "analysis/operate/advice/testbed/tolerance.h"
#include "scenarios/language/systems/translation.h"

#define SEEDS 20u
#define SEEDS_MAX 80u      /* for a rare problem */
#define SHARES 16u         /* of the budget; the runs of one candidate get one */
#define CANDIDATE_SHARES 4 /* at most, if a candidate is far busier than the present settings */
#define QUICK_CRASHES 6u
#define UNHEALTHY_SEEDS 2u
#define TRIAL_TIMEOUTS 16 /* approximate length of a testbed run */
#define RISK_PHASES 48u
#define CALM_OUTAGE_SHARE 0.01 /* of a run; a lossy network makes some writes fail */
#define YEARS 8u
#define YEAR_REPEATS 8u
#define YEAR_STORM 365 /* leader changes */

/* ---- Runs ------------------------------------------------------------------------------------ */

static struct fix_plan *plan_of(struct fix_search *search, unsigned load)
{
    return load == LOAD_WORSE ? &search->plan : &search->other_plan;
}

static bool run_candidate(struct fix_search *search, struct fix *c, unsigned load, unsigned count,
                          uint64_t budget, struct failure *failure)
{
    return fix_run_seeds(search, fix_plan_apply(search, plan_of(search, load), c, 1),
                         &c->samples[load], count, budget, failure);
}

/* ---- Failovers ------------------------------------------------------------------------------- */

static void count_trials(struct fix_search *search, const struct fix *c, uint64_t trials)
{
    search->events += trials * (uint64_t) (TRIAL_TIMEOUTS * c->testbed.events_per_timeout);
}

static bool note_unhealthy(void *context, const struct run_record *record)
{
    struct impact *impact = context;
    const struct problems problems = problems_of(record, 0);
    impact->stays_unhealthy |= problems_end_in_outage(record);
    impact->violates_invariant |= problems_have(&problems, PROBLEM_VIOLATION);
    return true;
}

bool fix_try_failovers(struct fix_search *search, struct fix *c, struct failure *failure)
{
    if (c->has_failovers)
        return true;
    if (!fix_open_testbed(search, c, failure)
        || !crash_measure(&c->testbed, search->request.thorough ? CRASHES_QUICK : QUICK_CRASHES,
                          &c->crash, failure))
        return false;
    c->impact.crash = c->crash.median;
    c->impact.violates_invariant = problems_have(&c->crash.problems, PROBLEM_VIOLATION);
    struct fault_spec unhealthy = *c->testbed.stalls[STALL_PAUSE];
    for (unhealthy.kind = 0; fault_kinds[unhealthy.kind]->effects != FAULT_SICKENS;)
        unhealthy.kind++;
    struct experiment e = testbed_single(&c->testbed, &unhealthy);
    e.duration += TRIAL_TIMEOUTS * c->testbed.timeout;
    e.writes = true;
    search->runs += c->crash.problems.runs;
    count_trials(search, c, c->crash.problems.runs + UNHEALTHY_SEEDS);
    c->has_failovers = !c->testbed.elects || c->scenario->algorithm->health_rule == NULL
                       || testbed_run(&c->testbed, &e, (struct seeds){1, UNHEALTHY_SEEDS},
                                      note_unhealthy, &c->impact, failure);
    return c->has_failovers;
}

bool fix_measure_risk(struct fix_search *search, struct fix *c, struct failure *failure)
{
    if (c->longest_pause > 0
        || times_timeout(c->scenario) >= times_timeout(search->request.scenario))
        return true;
    return fix_open_testbed(search, c, failure)
           && tolerance_longest(&c->testbed, c->testbed.stalls[STALL_PAUSE], RISK_PHASES,
                                &c->longest_pause, failure);
}

bool fix_tolerates_recordings(struct fix_search *search, struct fix *c, bool *holds,
                              struct failure *failure)
{
    const struct stalls *all = &search->stalls;
    const unsigned phases = tolerance_phases(&search->present->testbed);
    *holds = true;
    for (const struct stall_class *s = all->classes; s < all->classes + all->count; s++)
        if (s->use == STALL_DEMANDED && *holds
            && !tolerance_holds(&c->testbed, &s->fault, s->longest, phases, holds, failure))
            return false;
    return true;
}

/* ---- A year of stalls ------------------------------------------------------------------------ */

bool fix_weigh_year(struct fix_search *search, struct fix *c, struct failure *failure)
{
    const struct stall_sample sample = {search->request.failures, YEARS, YEAR_REPEATS};
    if (c->has_year)
        return true;
    if (!fix_open_testbed(search, c, failure))
        return false;
    const uint64_t runs = c->testbed.runs;
    /* More members have more machines that stall. */
    struct stalls stalls;
    const bool good = stalls_open(&stalls, c->scenario)
                          ? stalls_year(&stalls, &c->testbed, sample, &c->year, failure)
                          : failure_set(failure, "out of memory");
    stalls_close(&stalls);
    if (!good)
        return false;
    count_trials(search, c, c->testbed.runs - runs);
    c->has_year = true;
    return true;
}

bool fix_take_year(struct fix_search *search, struct fix *c, bool retests, struct failure *failure)
{
    if (!(retests ? fix_retest_year : fix_weigh_year)(search, c, failure))
        return false;
    memcpy(c->impact.of, c->year.of, sizeof c->impact.of);
    c->impact.of[PROBLEM_STAYS_DOWN] = !c->testbed.elects;
    c->impact.spurious = c->year.of[PROBLEM_LEADER_CHANGES];
    c->impact.reelects = true;
    return true;
}

bool fix_turn_to_year(struct fix_search *search, struct failure *failure)
{
    search->plan.as_year = true;
    search->weights.steady = true;
    search->weights.crashes = search->request.failures;
    search->weights.faults = INFINITY;
    search->weights.abnormal = 0;
    search->weights.at_any_cost = false;
    search->weights.calm_outage = 0;
    search->weights.storm = YEAR_STORM;
    search->weights.least_gain = FIX_GAIN_MIN;
    return fix_take_year(search, search->present, true, failure);
}

/* ---- Candidates ------------------------------------------------------------------------------ */

static unsigned few_seeds(const struct fix_plan *plan)
{
    if (plan->seeds <= 2)
        return plan->seeds;
    return plan->seeds / 4 > 2 ? plan->seeds / 4 : 2;
}

/* Compares runs with the same seeds of the present settings. *shown: those have the problem. */
static struct evaluation evaluate_first(const struct fix_search *search, const struct fix *c,
                                        const struct fix_sample *runs, unsigned count, bool *shown)
{
    const struct fix *present = search->present;
    struct impact before = present->impact, after = present->impact;
    (void) fix_sum_runs(search, present, &present->samples[LOAD_WORSE], count, &before);
    const struct problems problems = fix_sum_runs(search, c, runs, count, &after);
    *shown = impact_abnormal_problems(&before, &search->weights)
             == impact_abnormal_problems(&present->impact, &search->weights);
    return fix_evaluate_runs(search, c, &problems, before, after, &search->weights);
}

/* A fix must also work under the other load, and must not make that worse. */
static bool evaluate_other_load(struct fix_search *search, struct fix *c, struct failure *failure)
{
    const struct impact *before = &search->present->other_impact;
    const unsigned count = few_seeds(&search->other_plan);
    struct weights weights = search->weights;
    if (count == 0 || search->plan.as_year)
        return true;
    if (!run_candidate(search, c, LOAD_OTHER, count, 0, failure))
        return false;
    c->other_impact = c->impact;
    const struct problems problems
        = fix_sum_runs(search, c, &c->samples[LOAD_OTHER], count, &c->other_impact);
    weights.abnormal = impact_abnormal(before, &weights);
    const struct evaluation other
        = fix_evaluate_runs(search, c, &problems, *before, c->other_impact, &weights);
    if (other.rating == RATING_HARMFUL)
        c->evaluation.rating = RATING_HARMFUL;
    if ((impact_abnormal(&c->other_impact, &weights) & AVAILABILITY_PROBLEMS) != 0
        && !other.is_whole) {
        c->evaluation.is_whole = false;
        c->evaluation.left = fmax(c->evaluation.left, fmin(other.left, 1));
    }
    return true;
}

static double event_rate(const struct testbed *testbed)
{
    return (testbed->events_per_timeout + 1) / (double) testbed->timeout;
}

bool fix_check_cost(struct fix_search *search, struct fix *c, struct failure *failure)
{
    const double share = (double) search->request.budget / SHARES;
    const double present = (double) search->plan.events;
    if (search->weights.is_trial || search->plan.as_year || CANDIDATE_SHARES * present < share)
        return true;
    if (!fix_open_testbed(search, c, failure))
        return false;
    const double busier = event_rate(&c->testbed) / event_rate(&search->present->testbed);
    c->is_too_costly = busier * present > CANDIDATE_SHARES * fmax(share, present);
    search->spent |= c->is_too_costly;
    return true;
}

/* A problem that each run shows needs few runs to compare candidates, if the winner is retested. */
static unsigned seeds_to_compare(const struct fix_search *search)
{
    const struct problems *problems = &search->present->problems;
    const bool is_certain
        = search->problem < PROBLEM_COUNT && problems->of[search->problem].runs == problems->runs;
    const unsigned half = 2 * few_seeds(&search->plan);
    return search->request.is_retested && is_certain && half < search->plan.seeds
               ? half
               : search->plan.seeds;
}

bool fix_examine(struct fix_search *search, struct fix *c, bool screens, struct failure *failure)
{
    const struct fix *present = search->present;
    const struct fix_sample *sample = &c->samples[LOAD_WORSE];
    const bool by_runs = !search->plan.as_year;
    const bool is_screened = screens && by_runs && !fix_moves_leader(search, c);
    const unsigned seeds = is_screened ? seeds_to_compare(search) : search->plan.seeds;
    sim_assert(search->is_measured);
    if (is_screened) {
        bool shown;
        if (!run_candidate(search, c, LOAD_WORSE, few_seeds(&search->plan), 0, failure))
            return false;
        c->evaluation = evaluate_first(search, c, sample, few_seeds(&search->plan), &shown);
        if (shown && c->evaluation.left >= 1 - FIX_EQUAL)
            return true;
    }
    if (by_runs ? !run_candidate(search, c, LOAD_WORSE, seeds, 0, failure)
                : !fix_take_year(search, c, search->retests_years, failure))
        return false;
    if (by_runs)
        c->problems = fix_sum_runs(search, c, sample, sample->count, &c->impact);
    else
        c->impact.late = present->impact.late;
    if (!c->has_failovers)
        c->impact.crash = present->impact.crash;
    c->evaluation
        = fix_evaluate_runs(search, c, &c->problems, present->impact, c->impact, &search->weights);
    if (screens && c->evaluation.rating < RATING_TRADE_OFF)
        return true;
    if (!fix_try_failovers(search, c, failure))
        return false;
    c->evaluation
        = fix_evaluate_runs(search, c, &c->problems, present->impact, c->impact, &search->weights);
    /* In a few runs, the longest recorded stall can miss the leader. */
    if (c->waits && c->evaluation.is_whole && search->request.subject == SUBJECT_SCENARIO
        && !fix_tolerates_recordings(search, c, &c->evaluation.is_whole, failure))
        return false;
    return evaluate_other_load(search, c, failure);
}

bool fix_try_altered(struct fix_search *search, const struct fix *c, struct scenario *altered,
                     struct evaluation *evaluation, struct failure *failure)
{
    const unsigned count = (few_seeds(&search->plan) + search->plan.seeds) / 2;
    struct fix_sample sample = {0};
    bool shown;
    if (!fix_run_seeds(search, altered, &sample, count, 0, failure))
        return false;
    *evaluation = evaluate_first(search, c, &sample, count, &shown);
    return true;
}

/* ---- The present settings -------------------------------------------------------------------- */

static bool is_rare(const struct problems *problems)
{
    const enum problem_kind worst = problems_worst(problems);
    return worst < PROBLEM_COUNT && problems->of[worst].runs < FIX_EVIDENCE
           && problems->of[worst].runs < problems->runs;
}

static void set_weights(struct fix_search *search)
{
    const struct scenario *s = search->request.scenario;
    const struct yaml *key, *change_cost = yaml_find(scenario_tree(s), "leader_change_cost", &key);
    const struct fix_sample *sample = &search->present->samples[LOAD_WORSE];
    const enum fix_subject subject = search->request.subject;
    const double duration = (double) search->plan.duration / 1e9,
                 timeout = (double) times_timeout(s) / 1e9;
    const double span = subject == SUBJECT_CALM ? duration : fix_plan_span(&search->plan, s);
    const bool has_faults = subject != SUBJECT_CALM && has_any_fault(s);
    search->weights = (struct weights){
        .change_cost = (double) s->leader_change_cost / 1e9,
        .has_change_cost = change_cost != NULL && !is_system_default(scenario_translation(s), key),
        .steady = span > 0,
        .is_trial = subject == SUBJECT_TRIAL,
        .wants_all = search->request.thorough,
        .at_any_cost = !has_faults || range_place_of(&search->range, s) != RANGE_INSIDE,
        .calm_outage = subject == SUBJECT_CALM ? CALM_OUTAGE_SHARE * duration : 0,
        .only = search->request.only,
        .crashes = span > 0 ? search->request.failures * span / YEAR_SECONDS : 1,
        .least_gain = span > 0 ? FIX_GAIN_MIN * span / YEAR_SECONDS : timeout / 4};
    for (unsigned i = 0; i < sample->count; i++)
        search->weights.faults
            += (double) (sample->runs[i].faults + sample->runs[i].harmless) / sample->count;
    /* One or two incidents in all runs together are not significant. */
    search->weights.least_gain = fmax(search->weights.least_gain, timeout / search->plan.seeds);
}

static bool run_present(struct fix_search *search, unsigned load, struct impact *impact,
                        struct failure *failure)
{
    struct fix *c = search->present;
    const struct fix_sample *sample = &c->samples[load];
    struct fix_plan *plan = plan_of(search, load);
    const uint64_t share = search->request.budget / SHARES, before = search->events;
    if (!run_candidate(search, c, load, 1, 0, failure))
        return false;
    plan->is_truncated = sample->cut_at > 0;
    plan->duration = plan->is_truncated ? sample->cut_at : plan->duration;
    const uint64_t first = search->events - before;
    if (first < share && !run_candidate(search, c, load, SEEDS, share - first, failure))
        return false;
    const struct problems problems = fix_sum_runs(search, c, sample, sample->count, impact);
    if (is_rare(&problems) && !run_candidate(search, c, load, SEEDS_MAX, share, failure))
        return false;
    (void) fix_sum_runs(search, c, sample, sample->count, impact);
    plan->seeds = sample->count;
    plan->events = search->events - before;
    return true;
}

/* The worst abnormal problem that only one of the loads has decides, or else the lost time. */
static bool other_load_is_worse(const struct fix_search *search)
{
    const struct impact *written = &search->present->impact,
                        *other = &search->present->other_impact;
    const uint32_t of_other = impact_abnormal(other, &search->weights);
    const uint32_t differing = of_other ^ impact_abnormal(written, &search->weights);
    if (differing != 0)
        return (differing & (0 - differing) & of_other) != 0;
    return of_other != 0
           && impact_lost_time(other, &search->weights)
                  > CLEARLY_WORSE * impact_lost_time(written, &search->weights);
}

static void swap_loads(struct fix_search *search)
{
    struct fix *c = search->present;
    const struct fix_sample sample = c->samples[LOAD_WORSE];
    const struct fix_plan plan = search->plan;
    c->samples[LOAD_WORSE] = c->samples[LOAD_OTHER];
    c->samples[LOAD_OTHER] = sample;
    search->plan = search->other_plan;
    search->other_plan = plan;
    c->other_impact = c->impact;
}

bool fix_measure_present(struct fix_search *search, struct failure *failure)
{
    struct fix *c = search->present;
    const struct fix_sample *sample = &c->samples[LOAD_WORSE];
    const bool has_other_load
        = c->scenario->workload.kind == WORKLOAD_OPERATIONS
          && (search->request.thorough || search->request.subject == SUBJECT_CALM);
    if (!fix_open_testbed(search, c, failure))
        return false;
    search->plan = fix_plan_of(search, true);
    search->other_plan = fix_plan_of(search, false);
    if (!run_present(search, LOAD_WORSE, &c->impact, failure)
        || !fix_try_failovers(search, c, failure))
        return false;
    set_weights(search);
    c->other_impact = c->impact;
    if (has_other_load && !run_present(search, LOAD_OTHER, &c->other_impact, failure))
        return false;
    if (has_other_load && other_load_is_worse(search))
        swap_loads(search);
    c->problems = fix_sum_runs(search, c, sample, sample->count, &c->impact);
    set_weights(search);
    if (search->request.subject != SUBJECT_TRIAL)
        search->weights.abnormal = impact_abnormal(&c->impact, &search->weights);
    for (unsigned i = 0; i < sample->count && c->impact.overlaps > 0.5 && search->overlap.at == 0;
         i++)
        search->overlap = sample->runs[i].overlap;
    search->is_measured = true;
    return true;
}
