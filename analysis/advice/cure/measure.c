#include "analysis/advice/cure/measure.h"

#include <math.h>

#include "analysis/advice/testbed/ride_out.h"
#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"

#define SEEDS 20u
#define SEEDS_MAX 80u      /* for a rare harm */
#define SHARES 16u         /* of the budget; the runs of one candidate get one */
#define PROBE_SHARES 2u    /* of the limit of a run; the other settings may need more events */
#define CANDIDATE_SHARES 4 /* at most, if a candidate is far busier than the present settings */
#define QUICK_CRASHES 6u
#define UNHEALTHY_SEEDS 2u
#define TRIAL_TIMEOUTS 16 /* about so long is a run of the testbed */
#define RISK_PHASES 48u
#define CALM_OUTAGE_SHARE 0.01 /* of a run; a lossy network makes some writes fail */
#define CLEARLY_WORSE 1.5
#define YEARS 8u
#define YEAR_REPEATS 8u

struct cure_run {
    struct harms harms;
    node_id leader; /* when the first fault begins */
    bool late;
    uint64_t failed;
    uint32_t faults;
    uint32_t needless; /* changes of leader */
    uint64_t harmless; /* hiccups that have no rows */
    struct restart_overlap overlap;
    sim_ns open_for; /* the last fault still lasts at the end, and began so long before; or 0 */
};

/* ---- Runs ------------------------------------------------------------------------------------ */

struct collecting {
    struct cure_run *runs;
    unsigned count;
    sim_ns longest_timeout; /* of the sensible ones */
    sim_ns settled;         /* the start is over */
    sim_ns setup;           /* of a trial */
    sim_ns cut_at;          /* above 0: a run had too many events */
};

/* Members that hand the leadership around until the first fault are only starting. */
static struct harms harms_after_start(const struct run_record *record, sim_ns from)
{
    const struct harms all = harms_of(record, 0);
    struct harms later = harms_of(record, from);
    later.of[HARM_BROKEN_PROMISE] = all.of[HARM_BROKEN_PROMISE];
    if (record->result.harmless.time > 0) /* such outages have no times */
        later.of[HARM_OUTAGE] = all.of[HARM_OUTAGE];
    return later;
}

static bool collect(void *context, const struct run_record *record)
{
    struct collecting *all = context;
    const struct run_result *r = &record->result;
    const struct scenario *s = record->scenario;
    struct cure_run *run = &all->runs[all->count++];
    sim_ns first = r->fault_count > 0 ? r->faults[0].begin : r->ended_at;
    const sim_ns started = first < all->settled ? first : all->settled;
    *run = (struct cure_run){harms_after_start(record, all->setup > started ? all->setup : started),
                             NODE_NONE, .faults = r->fault_count, .harmless = r->harmless.count,
                             .overlap = excuses_find_overlap(record)};
    const uint64_t changes = run->harms.of[HARM_LEADER_CHANGES].count;
    const uint32_t excused = excuses_count(record, all->longest_timeout);
    run->needless = changes > excused ? (uint32_t) (changes - excused) : 0;
    for (uint32_t i = 0; i < r->leadership_count && r->leaderships[i].begin <= first; i++)
        run->leader = r->leaderships[i].node;
    first = r->ended_at;
    for (uint32_t i = r->fault_count; i-- > 0;)
        if (r->faults[i].spec < s->fault_count + s->chaos.faults)
            first = r->faults[i].begin;
    if (r->fault_count > 0 && r->faults[r->fault_count - 1].end >= r->ended_at)
        run->open_for = r->ended_at - r->faults[r->fault_count - 1].begin;
    run->late = r->outage_count > 0 && (r->outages[0].open || r->outages[0].end > first);
    for (uint32_t i = 0; i < s->expectation_count && i < 64; i++)
        if (!s->expectations[i].sometimes && record->expectations[i].truth == TRUTH_FALSE)
            run->failed |= UINT64_C(1) << i;
    if (!run_record_is_complete(record))
        all->cut_at = r->ended_at;
    return true;
}

/* Adds runs until there are `count`, or until they have taken `budget` events. The first run of a
 * plan may end early, and shows how long the others can be. */
static bool run_seeds(struct cures *cures, const struct scenario *s, struct collecting *all,
                      unsigned count, uint64_t budget, bool is_probe, struct failure *failure)
{
    const struct cure_request *r = &cures->request;
    const struct testbed *start = &cures->present->testbed;
    const double slower = (double) times_timeout(s) / (double) start->timeout;
    const sim_ns calm = 0; /* the usual time */
    if (count <= all->count)
        return true;
    struct batch batch
        = {s,
           {(r->seed != 0 ? r->seed : s->seed) + all->count, count - all->count},
           .jobs = r->jobs,
           .events_max = is_probe ? budget_events_max(cures->budget) / PROBE_SHARES : 0,
           .budget = budget,
           .finds_outlooks = r->subject != SUBJECT_TRIAL,
           .calm = r->subject == SUBJECT_TRIAL ? &calm : NULL};
    all->settled = (sim_ns) fmin(2 * slower * (double) start->settled, (double) s->duration / 2);
    /* In a short scenario, the start can take more than half of the run. */
    if (slower == 1 && all->settled < start->settled)
        all->settled = start->settled;
    all->setup
        = (sim_ns) ((double) r->setup * (double) s->duration / (double) r->scenario->duration);
    all->longest_timeout = (sim_ns) (cures->range.longest * cures->range.standard);
    const bool good = budget_run(cures->budget, &batch, collect, all, failure);
    cures->events += batch.events;
    cures->runs += batch.runs;
    return good;
}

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
    struct collecting all = {sample->runs, .count = sample->count};
    const bool good = run_seeds(cures, sample->scenario, &all, count, budget, is_probe, failure);
    sample->count = all.count;
    if (all.cut_at > 0) {
        plan->duration = sample->scenario->duration = all.cut_at;
        plan->cut = true;
    }
    return good;
}

/* ---- Impacts --------------------------------------------------------------------------------- */

static bool led_before(const struct cures *cures, node_id leader)
{
    const struct cure_sample *present = &cures->present->samples[LOAD_WORSE];
    for (unsigned i = 0; i < present->count; i++)
        if (present->runs[i].leader == leader)
            return true;
    return false;
}

static bool moves_leader(const struct cures *cures, const struct cure *c)
{
    for (node_id id = 0; id < cures->present->scenario->nodes && id < c->scenario->nodes; id++)
        if (c->scenario->priorities[id] != cures->present->scenario->priorities[id])
            return true;
    return false;
}

/* A timeout that has not expired when the run ends has only put the failover off. Among many
 * faults, the last one does not decide. */
static bool outlasts(const struct cure *c, const struct cure_run *run)
{
    return run->faults < CURE_EVIDENCE && run->open_for > 0
           && run->open_for < 2 * times_timeout(c->scenario);
}

static void fill_impact(const struct cures *cures, const struct harms *h, struct impact *impact)
{
    const double runs = (double) h->runs;
    const struct harm *lost = &h->of[HARM_LOST_WRITES];
    /* Without a majority, any failover can lose the one write that is on its way. */
    const bool in_flight
        = lost->by_design && 2 * lost->runs < h->runs
          && lost->longest < 1.5
                                 * (double) (cures->plan.interval > 0 ? cures->plan.interval
                                                                      : cures->other_plan.interval)
                                 / 1e9;
    impact->of[HARM_BROKEN_PROMISE] = (double) h->of[HARM_BROKEN_PROMISE].runs / runs;
    impact->of[HARM_STAYS_DOWN] = (double) h->of[HARM_STAYS_DOWN].runs / runs;
    impact->of[HARM_TWO_WRITERS] = h->of[HARM_TWO_WRITERS].seconds / runs;
    impact->of[HARM_LOST_WRITES] = in_flight ? 0 : lost->seconds / runs;
    impact->of[HARM_OUTAGE] = harms_time_down(h) / runs;
    impact->of[HARM_LEADER_CHANGES] = (double) h->of[HARM_LEADER_CHANGES].count / runs;
}

/* Leaves the figures of failovers as they are. A run does not count if other priorities have given
 * it a leader that the faults never met. If no run counts, the candidate has missed all faults. */
static struct harms sum_runs(const struct cures *cures, const struct cure *c,
                             const struct cure_run *runs, unsigned count, struct impact *impact)
{
    const bool moves = moves_leader(cures, c);
    struct harms sum = {0};
    double late = 0, needless = 0, longest = 0, overlaps = 0;
    impact->failed = 0;
    for (const struct cure_run *run = runs; run < runs + count; run++) {
        if (moves && !led_before(cures, run->leader))
            continue;
        harms_add(&sum, &run->harms);
        late += run->late || (c->waits && outlasts(c, run));
        needless += run->needless;
        longest += fmax(run->harms.of[HARM_OUTAGE].longest, run->harms.of[HARM_OUTAGE].remaining);
        overlaps += run->overlap.at > 0;
        impact->failed |= run->failed;
    }
    impact->late = sum.runs > 0 ? late / (double) sum.runs : INFINITY;
    impact->timeout = (double) times_timeout(c->scenario) / 1e9;
    if (sum.runs == 0)
        return sum;
    impact->needless = needless / (double) sum.runs;
    impact->longest = longest / (double) sum.runs;
    impact->overlaps = overlaps / (double) sum.runs;
    fill_impact(cures, &sum, impact);
    return sum;
}

/* Harms that the caller does not ask about can only speak against a change. What the system accepts
 * by design does not speak against its defaults, if these remove something worse. */
static struct cure_verdict judge(const struct cures *cures, const struct cure *c,
                                 const struct harms *harms, struct impact before,
                                 struct impact after, const struct weights *weights)
{
    const bool restores = cure_culprits(c) != NULL;
    for (unsigned kind = 0; kind < HARM_OUTAGE; kind++) {
        if (restores && kind > cures->problem && harms->of[kind].by_design)
            before.of[kind] = after.of[kind] = 0;
        if (weights->only != 0 && (weights->only & HARM_BIT(kind)) == 0
            && after.of[kind] <= CLEARLY_WORSE * before.of[kind])
            before.of[kind] = after.of[kind] = 0;
    }
    /* A value that ends a warning corrects a mistake. It does not just outlast the faults. */
    const bool corrects = c->remedies[0] != NULL && c->remedies[0]->kind == REMEDY_WARNED;
    return cure_judge(&before, &after, weights, c->waits && !weights->is_trial && !corrects);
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
    if (!stalls_year(&cures->stalls, &c->testbed, sample, &c->year, failure))
        return false;
    count_trials(cures, c, c->testbed.runs - runs);
    c->has_year = true;
    return true;
}

static bool take_year(struct cures *cures, struct cure *c, struct failure *failure)
{
    if (!cure_weigh_year(cures, c, failure))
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
    cures->weights.least_gain = CURE_GAIN_MIN;
    return take_year(cures, cures->present, failure);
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
    (void) sum_runs(cures, present, present->samples[LOAD_WORSE].runs, count, &before);
    const struct harms harms = sum_runs(cures, c, runs, count, &after);
    *shown = impact_problems(&before, &cures->weights)
             == impact_problems(&present->impact, &cures->weights);
    return judge(cures, c, &harms, before, after, &cures->weights);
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
        = sum_runs(cures, c, c->samples[LOAD_OTHER].runs, count, &c->other_impact);
    weights.abnormal = impact_abnormal(before, &weights);
    const struct cure_verdict other = judge(cures, c, &harms, *before, c->other_impact, &weights);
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

bool cure_examine(struct cures *cures, struct cure *c, bool screens, struct failure *failure)
{
    const struct cure *present = cures->present;
    const struct cure_sample *sample = &c->samples[LOAD_WORSE];
    const bool by_runs = !cures->plan.as_year;
    sim_assert(cures->is_measured);
    if (screens && by_runs && !moves_leader(cures, c)) {
        bool shown;
        if (!run_candidate(cures, c, LOAD_WORSE, few_seeds(&cures->plan), 0, failure))
            return false;
        c->verdict = judge_first(cures, c, sample->runs, few_seeds(&cures->plan), &shown);
        if (shown && c->verdict.left >= 1 - CURE_EQUAL)
            return true;
    }
    if (by_runs ? !run_candidate(cures, c, LOAD_WORSE, cures->plan.seeds, 0, failure)
                : !take_year(cures, c, failure))
        return false;
    if (by_runs)
        c->harms = sum_runs(cures, c, sample->runs, cures->plan.seeds, &c->impact);
    else
        c->impact.late = present->impact.late;
    if (!c->has_failovers)
        c->impact.crash = present->impact.crash;
    c->verdict = judge(cures, c, &c->harms, present->impact, c->impact, &cures->weights);
    if (screens && c->verdict.rating < RATING_TRADE)
        return true;
    if (!cure_try_failovers(cures, c, failure))
        return false;
    c->verdict = judge(cures, c, &c->harms, present->impact, c->impact, &cures->weights);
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
    struct collecting all = {.runs = arena_array(&cures->arena, count, sizeof *all.runs)};
    bool shown;
    const bool good = altered == NULL || cures->arena.failed
                          ? failure_set(failure, "out of memory")
                          : run_seeds(cures, altered, &all, count, 0, false, failure);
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
    const struct harms harms = sum_runs(cures, c, sample->runs, sample->count, impact);
    if (is_rare(&harms) && !run_candidate(cures, c, load, SEEDS_MAX, share, failure))
        return false;
    (void) sum_runs(cures, c, sample->runs, sample->count, impact);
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
    c->harms = sum_runs(cures, c, sample->runs, sample->count, &c->impact);
    set_weights(cures);
    if (cures->request.subject != SUBJECT_TRIAL)
        cures->weights.abnormal = impact_abnormal(&c->impact, &cures->weights);
    for (unsigned i = 0; i < sample->count && c->impact.overlaps > 0.5 && cures->overlap.at == 0;
         i++)
        cures->overlap = sample->runs[i].overlap;
    cures->is_measured = true;
    return true;
}
