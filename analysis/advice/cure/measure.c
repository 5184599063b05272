#include "analysis/advice/cure/measure.h"

#include <math.h>

#include "analysis/advice/cure/retest.h"
#include "analysis/advice/cure/runs.h"
#include "analysis/advice/testbed/ride_out.h"
#include "scenarios/language/systems/translation.h"

#define SEEDS 20u
#define SEEDS_MAX 80u      /* for a rare harm */
#define SHARES 16u         /* of the budget; the runs of one candidate get one */
#define CANDIDATE_SHARES 4 /* at most, if a candidate is far busier than the present settings */
#define QUICK_CRASHES 6u
#define UNHEALTHY_SEEDS 2u
#define TRIAL_TIMEOUTS 16 /* about so long is a run of the testbed */
#define RISK_PHASES 48u
#define CALM_OUTAGE_SHARE 0.01 /* of a run; a lossy network makes some writes fail */
#define YEARS 8u
#define YEAR_REPEATS 8u
#define YEAR_STORM 365 /* changes of leader */

/* ---- Runs ------------------------------------------------------------------------------------ */

static struct cure_plan *plan_of(struct cures *cures, unsigned load)
{
    return load == LOAD_WORSE ? &cures->plan : &cures->other_plan;
}

static bool run_candidate(struct cures *cures, struct cure *c, unsigned load, unsigned count,
                          uint64_t budget, struct failure *failure)
{
    struct cure_sample *sample = &c->samples[load];
    struct cure_plan *plan = plan_of(cures, load);
    const bool is_probe = plan->seeds == 0 && cures->request.subject != SUBJECT_TRIAL;
    if (sample->runs == NULL)
        sample->runs = arena_array(&cures->arena, SEEDS_MAX, sizeof *sample->runs);
    if (sample->scenario == NULL)
        sample->scenario = cure_plan_apply(cures, plan, c, 1);
    if (sample->runs == NULL || sample->scenario == NULL)
        return failure_set(failure, "out of memory");
    struct cure_runs all = {sample->runs, .count = sample->count};
    const bool good
        = cure_run_seeds(cures, sample->scenario, &all, count, budget, is_probe, failure);
    sample->count = all.count;
    if (all.cut_at > 0) {
        plan->duration = sample->scenario->duration = all.cut_at;
        plan->cut = true;
    }
    return good;
}

/* ---- Failovers ------------------------------------------------------------------------------- */

static void count_trials(struct cures *cures, const struct cure *c, uint64_t trials)
{
    cures->events += trials * (uint64_t) (TRIAL_TIMEOUTS * c->testbed.events_per_timeout);
}

static bool note_unhealthy(void *context, const struct run_record *record)
{
    struct impact *impact = context;
    const struct harms harms = harms_of(record, 0);
    impact->stays_unhealthy |= harms_end_in_outage(record);
    impact->breaks_promise |= harms_have(&harms, HARM_BROKEN_PROMISE);
    return true;
}

bool cure_try_failovers(struct cures *cures, struct cure *c, struct failure *failure)
{
    if (c->has_failovers)
        return true;
    if (!cure_open_testbed(cures, c, failure)
        || !crash_measure(&c->testbed, cures->request.thorough ? CRASHES_QUICK : QUICK_CRASHES,
                          &c->crash, failure))
        return false;
    c->impact.crash = c->crash.usual;
    c->impact.breaks_promise = harms_have(&c->crash.harms, HARM_BROKEN_PROMISE);
    struct fault_spec unhealthy = *c->testbed.hiccups[HICCUP_PAUSE];
    for (unhealthy.kind = 0; fault_kinds[unhealthy.kind]->effects != FAULT_SICKENS;)
        unhealthy.kind++;
    struct experiment e = testbed_single(&c->testbed, &unhealthy);
    e.duration += TRIAL_TIMEOUTS * c->testbed.timeout;
    e.writes = true;
    cures->runs += c->crash.harms.runs;
    count_trials(cures, c, c->crash.harms.runs + UNHEALTHY_SEEDS);
    c->has_failovers = !c->testbed.elects || c->scenario->algorithm->health_rule == NULL
                       || testbed_run(&c->testbed, &e, (struct seeds){1, UNHEALTHY_SEEDS},
                                      note_unhealthy, &c->impact, failure);
    return c->has_failovers;
}

bool cure_measure_risk(struct cures *cures, struct cure *c, struct failure *failure)
{
    if (c->longest_pause > 0
        || times_timeout(c->scenario) >= times_timeout(cures->request.scenario))
        return true;
    return cure_open_testbed(cures, c, failure)
           && ride_out_longest(&c->testbed, c->testbed.hiccups[HICCUP_PAUSE], RISK_PHASES,
                               &c->longest_pause, failure);
}

bool cure_rides_out_recordings(struct cures *cures, struct cure *c, bool *holds,
                               struct failure *failure)
{
    const struct stalls *all = &cures->stalls;
    const unsigned phases = ride_out_phases(&cures->present->testbed);
    *holds = true;
    for (const struct stall_class *s = all->classes; s < all->classes + all->count; s++)
        if (s->use == STALL_DEMANDED && *holds
            && !ride_out_holds(&c->testbed, &s->fault, s->longest, phases, holds, failure))
            return false;
    return true;
}

/* ---- A year of hiccups ----------------------------------------------------------------------- */

bool cure_weigh_year(struct cures *cures, struct cure *c, struct failure *failure)
{
    const struct stall_sample sample = {cures->request.failures, YEARS, YEAR_REPEATS};
    if (c->has_year)
        return true;
    if (!cure_open_testbed(cures, c, failure))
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
    count_trials(cures, c, c->testbed.runs - runs);
    c->has_year = true;
    return true;
}

bool cure_take_year(struct cures *cures, struct cure *c, bool retests, struct failure *failure)
{
    if (!(retests ? cure_retest_year : cure_weigh_year)(cures, c, failure))
        return false;
    c->impact.of[HARM_BROKEN_PROMISE] = c->year.of[SCORE_BROKEN];
    c->impact.of[HARM_STAYS_DOWN] = !c->testbed.elects;
    c->impact.of[HARM_TWO_WRITERS] = c->year.of[SCORE_TWO_WRITERS];
    c->impact.of[HARM_LOST_WRITES] = c->year.of[SCORE_LOST_WRITES];
    c->impact.of[HARM_OUTAGE] = c->year.of[SCORE_OUTAGES];
    c->impact.of[HARM_LEADER_CHANGES] = c->impact.needless = c->year.of[SCORE_CHANGES];
    return true;
}

bool cure_turn_to_year(struct cures *cures, struct failure *failure)
{
    cures->plan.as_year = true;
    cures->weights.steady = true;
    cures->weights.crashes = cures->request.failures;
    cures->weights.faults = INFINITY;
    cures->weights.abnormal = 0;
    cures->weights.at_any_price = false;
    cures->weights.calm_outage = 0;
    cures->weights.storm = YEAR_STORM;
    cures->weights.least_gain = CURE_GAIN_MIN;
    return cure_take_year(cures, cures->present, true, failure);
}

/* ---- Candidates ------------------------------------------------------------------------------ */

static unsigned few_seeds(const struct cure_plan *plan)
{
    if (plan->seeds <= 2)
        return plan->seeds;
    return plan->seeds / 4 > 2 ? plan->seeds / 4 : 2;
}

/* Compares runs with the same ones of the present settings. *shown: these have the problem. */
static struct cure_verdict judge_first(const struct cures *cures, const struct cure *c,
                                       const struct cure_run *runs, unsigned count, bool *shown)
{
    const struct cure *present = cures->present;
    struct impact before = present->impact, after = present->impact;
    (void) cure_sum_runs(cures, present, present->samples[LOAD_WORSE].runs, count, &before);
    const struct harms harms = cure_sum_runs(cures, c, runs, count, &after);
    *shown = impact_problems(&before, &cures->weights)
             == impact_problems(&present->impact, &cures->weights);
    return cure_judge_runs(cures, c, &harms, before, after, &cures->weights);
}

/* A cure must also cure the cluster under the other load, and must not make it worse there. */
static bool judge_other_load(struct cures *cures, struct cure *c, struct failure *failure)
{
    const struct impact *before = &cures->present->other_impact;
    const unsigned count = few_seeds(&cures->other_plan);
    struct weights weights = cures->weights;
    if (count == 0 || cures->plan.as_year)
        return true;
    if (!run_candidate(cures, c, LOAD_OTHER, count, 0, failure))
        return false;
    c->other_impact = c->impact;
    const struct harms harms
        = cure_sum_runs(cures, c, c->samples[LOAD_OTHER].runs, count, &c->other_impact);
    weights.abnormal = impact_abnormal(before, &weights);
    const struct cure_verdict other
        = cure_judge_runs(cures, c, &harms, *before, c->other_impact, &weights);
    if (other.rating == RATING_HARMFUL)
        c->verdict.rating = RATING_HARMFUL;
    if ((impact_abnormal(&c->other_impact, &weights) & UNREST) != 0 && !other.is_whole) {
        c->verdict.is_whole = false;
        c->verdict.left = fmax(c->verdict.left, fmin(other.left, 1));
    }
    return true;
}

static double event_rate(const struct testbed *testbed)
{
    return (testbed->events_per_timeout + 1) / (double) testbed->timeout;
}

bool cure_check_cost(struct cures *cures, struct cure *c, struct failure *failure)
{
    const double share = (double) cures->request.budget / SHARES;
    const double present = (double) cures->plan.events;
    if (cures->weights.is_trial || cures->plan.as_year || CANDIDATE_SHARES * present < share)
        return true;
    if (!cure_open_testbed(cures, c, failure))
        return false;
    const double busier = event_rate(&c->testbed) / event_rate(&cures->present->testbed);
    c->is_too_costly = busier * present > CANDIDATE_SHARES * fmax(share, present);
    cures->spent |= c->is_too_costly;
    return true;
}

/* A harm that each run shows needs few runs to compare candidates, if the winner is retested. */
static unsigned seeds_to_compare(const struct cures *cures)
{
    const struct harms *harms = &cures->present->harms;
    const bool is_certain
        = cures->problem < HARM_COUNT && harms->of[cures->problem].runs == harms->runs;
    const unsigned half = 2 * few_seeds(&cures->plan);
    return cures->request.is_retested && is_certain && half < cures->plan.seeds ? half
                                                                                : cures->plan.seeds;
}

bool cure_examine(struct cures *cures, struct cure *c, bool screens, struct failure *failure)
{
    const struct cure *present = cures->present;
    const struct cure_sample *sample = &c->samples[LOAD_WORSE];
    const bool by_runs = !cures->plan.as_year;
    const bool is_screened = screens && by_runs && !cure_moves_leader(cures, c);
    const unsigned seeds = is_screened ? seeds_to_compare(cures) : cures->plan.seeds;
    sim_assert(cures->is_measured);
    if (is_screened) {
        bool shown;
        if (!run_candidate(cures, c, LOAD_WORSE, few_seeds(&cures->plan), 0, failure))
            return false;
        c->verdict = judge_first(cures, c, sample->runs, few_seeds(&cures->plan), &shown);
        if (shown && c->verdict.left >= 1 - CURE_EQUAL)
            return true;
    }
    if (by_runs ? !run_candidate(cures, c, LOAD_WORSE, seeds, 0, failure)
                : !cure_take_year(cures, c, cures->doubts_years, failure))
        return false;
    if (by_runs)
        c->harms = cure_sum_runs(cures, c, sample->runs, sample->count, &c->impact);
    else
        c->impact.late = present->impact.late;
    if (!c->has_failovers)
        c->impact.crash = present->impact.crash;
    c->verdict = cure_judge_runs(cures, c, &c->harms, present->impact, c->impact, &cures->weights);
    if (screens && c->verdict.rating < RATING_TRADE)
        return true;
    if (!cure_try_failovers(cures, c, failure))
        return false;
    c->verdict = cure_judge_runs(cures, c, &c->harms, present->impact, c->impact, &cures->weights);
    /* In a few runs, the longest recorded stall can miss the leader. */
    if (c->waits && c->verdict.is_whole && cures->request.subject == SUBJECT_SCENARIO
        && !cure_rides_out_recordings(cures, c, &c->verdict.is_whole, failure))
        return false;
    return judge_other_load(cures, c, failure);
}

bool cure_try_altered(struct cures *cures, const struct cure *c, struct scenario *altered,
                      struct cure_verdict *verdict, struct failure *failure)
{
    const unsigned count = (few_seeds(&cures->plan) + cures->plan.seeds) / 2;
    struct cure_runs all = {.runs = arena_array(&cures->arena, count, sizeof *all.runs)};
    bool shown;
    const bool good = altered == NULL || cures->arena.failed
                          ? failure_set(failure, "out of memory")
                          : cure_run_seeds(cures, altered, &all, count, 0, false, failure);
    if (good)
        *verdict = judge_first(cures, c, all.runs, count, &shown);
    scenario_free(altered);
    return good;
}

/* ---- The present settings -------------------------------------------------------------------- */

static bool is_rare(const struct harms *harms)
{
    const enum harm_kind worst = harms_worst(harms);
    return worst < HARM_COUNT && harms->of[worst].runs < CURE_EVIDENCE
           && harms->of[worst].runs < harms->runs;
}

static void set_weights(struct cures *cures)
{
    const struct scenario *s = cures->request.scenario;
    const struct yaml *key, *price = yaml_find(scenario_tree(s), "leader_change_cost", &key);
    const struct cure_sample *sample = &cures->present->samples[LOAD_WORSE];
    const enum cure_subject subject = cures->request.subject;
    const double duration = (double) cures->plan.duration / 1e9,
                 timeout = (double) times_timeout(s) / 1e9;
    const double span = subject == SUBJECT_CALM ? duration : cure_plan_span(&cures->plan, s);
    const bool has_faults
        = subject != SUBJECT_CALM && s->fault_count + s->chaos.faults + s->hiccup_count > 0;
    cures->weights = (struct weights){
        .change_cost = (double) s->leader_change_cost / 1e9,
        .priced = price != NULL && !is_system_default(scenario_translation(s), key),
        .steady = span > 0,
        .is_trial = subject == SUBJECT_TRIAL,
        .wants_all = cures->request.thorough,
        .at_any_price = !has_faults || range_place_of(&cures->range, s) != RANGE_INSIDE,
        .calm_outage = subject == SUBJECT_CALM ? CALM_OUTAGE_SHARE * duration : 0,
        .only = cures->request.only,
        .crashes = span > 0 ? cures->request.failures * span / YEAR_SECONDS : 1,
        .least_gain = span > 0 ? CURE_GAIN_MIN * span / YEAR_SECONDS : timeout / 4};
    for (unsigned i = 0; i < sample->count; i++)
        cures->weights.faults
            += (double) (sample->runs[i].faults + sample->runs[i].harmless) / sample->count;
    /* One or two incidents in all runs together can be chance. */
    cures->weights.least_gain = fmax(cures->weights.least_gain, timeout / cures->plan.seeds);
}

static bool run_present(struct cures *cures, unsigned load, struct impact *impact,
                        struct failure *failure)
{
    struct cure *c = cures->present;
    const struct cure_sample *sample = &c->samples[load];
    struct cure_plan *plan = plan_of(cures, load);
    const uint64_t share = cures->request.budget / SHARES, before = cures->events;
    if (!run_candidate(cures, c, load, 1, 0, failure))
        return false;
    plan->seeds = 1;
    const uint64_t first = cures->events - before;
    if (first < share && !run_candidate(cures, c, load, SEEDS, share - first, failure))
        return false;
    const struct harms harms = cure_sum_runs(cures, c, sample->runs, sample->count, impact);
    if (is_rare(&harms) && !run_candidate(cures, c, load, SEEDS_MAX, share, failure))
        return false;
    (void) cure_sum_runs(cures, c, sample->runs, sample->count, impact);
    plan->seeds = sample->count;
    plan->events = cures->events - before;
    return true;
}

/* The worst abnormal harm that only one of the loads has decides, or else the lost time. */
static bool other_load_is_worse(const struct cures *cures)
{
    const struct impact *written = &cures->present->impact, *other = &cures->present->other_impact;
    const uint32_t of_other = impact_abnormal(other, &cures->weights);
    const uint32_t differing = of_other ^ impact_abnormal(written, &cures->weights);
    if (differing != 0)
        return (differing & (0 - differing) & of_other) != 0;
    return of_other != 0
           && impact_lost_time(other, &cures->weights)
                  > CLEARLY_WORSE * impact_lost_time(written, &cures->weights);
}

static void swap_loads(struct cures *cures)
{
    struct cure *c = cures->present;
    const struct cure_sample sample = c->samples[LOAD_WORSE];
    const struct cure_plan plan = cures->plan;
    c->samples[LOAD_WORSE] = c->samples[LOAD_OTHER];
    c->samples[LOAD_OTHER] = sample;
    cures->plan = cures->other_plan;
    cures->other_plan = plan;
    c->other_impact = c->impact;
}

bool cure_measure_present(struct cures *cures, struct failure *failure)
{
    struct cure *c = cures->present;
    const struct cure_sample *sample = &c->samples[LOAD_WORSE];
    const bool has_other_load
        = c->scenario->workload.kind == WORKLOAD_OPERATIONS
          && (cures->request.thorough || cures->request.subject == SUBJECT_CALM);
    if (!cure_open_testbed(cures, c, failure))
        return false;
    cures->plan = cure_plan_of(cures, true);
    cures->other_plan = cure_plan_of(cures, false);
    if (!run_present(cures, LOAD_WORSE, &c->impact, failure)
        || !cure_try_failovers(cures, c, failure))
        return false;
    set_weights(cures);
    c->other_impact = c->impact;
    if (has_other_load && !run_present(cures, LOAD_OTHER, &c->other_impact, failure))
        return false;
    if (has_other_load && other_load_is_worse(cures))
        swap_loads(cures);
    c->harms = cure_sum_runs(cures, c, sample->runs, sample->count, &c->impact);
    set_weights(cures);
    if (cures->request.subject != SUBJECT_TRIAL)
        cures->weights.abnormal = impact_abnormal(&c->impact, &cures->weights);
    for (unsigned i = 0; i < sample->count && c->impact.overlaps > 0.5 && cures->overlap.at == 0;
         i++)
        cures->overlap = sample->runs[i].overlap;
    cures->is_measured = true;
    return true;
}
