#include "analysis/adviser/result.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/adviser/testbed/injection.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/record/leaderships.h"
#include "analysis/statistics/decision.h"
#include "analysis/statistics/estimate.h"
#include "sim/assert.h"
#include "sim/cluster/times.h"
#include "sim/observe/storms.h"

#define TRACE 1e-9 /* the amount of a problem that took no time */

/* The events of a result, in units of its share of the budget. An objective can need thousands of
 * runs, and the runs of a standard failure are short. */
static const double event_shares[]
    = {[DEPTH_GLANCE] = 0.01, [DEPTH_SCREEN] = 0.075, [DEPTH_SAMPLE] = 0.4, [DEPTH_VERIFY] = 1.25};
#define OBJECTIVE_SHARES 8
#define FAILURE_SHARE 0.15

struct running {
    const struct result_job *job;
    struct counting counting;
    uint64_t events_max; /* of the result; a batch's own limit leaves out the continued runs */
};

struct trial_result *result_create(const struct bench *bench)
{
    struct trial_result *result = arena_take(bench->arena, sizeof *result);
    result->counts = arena_array(bench->arena, bench->symptoms.capacity, sizeof *result->counts);
    return result;
}

void result_close(struct trial_result *result)
{
    goal_sample_free(&result->goals);
}

void result_reset(struct trial_result *result, const struct bench *bench)
{
    const enum depth depth = result->depth;
    result_close(result);
    *result = *result_create(bench);
    result->depth = depth;
}

/* ---- One run --------------------------------------------------------------------------------- */

void count_add(struct count *count, double amount)
{
    count->runs++;
    count->failing += amount > 0;
    count->touched += amount > 0;
    count->amount += (amount - count->amount) / (double) count->runs;
}

/* The same, but the run has only a trace of the symptom, unless it `fails`. */
static void count_add_trace(struct count *count, double amount, bool fails)
{
    count_add(count, amount);
    count->failing -= amount > 0 && !fails;
}

void result_take_problems(struct trial_result *result, const struct problems *problems)
{
    static const enum problem_kind kinds[] = {[SYMPTOM_VIOLATION] = PROBLEM_VIOLATION,
                                              [SYMPTOM_SPLIT_BRAIN] = PROBLEM_SPLIT_BRAIN,
                                              [SYMPTOM_LOST_WRITES] = PROBLEM_LOST_WRITES,
                                              [SYMPTOM_STAYS_DOWN] = PROBLEM_STAYS_DOWN};
    const struct problem_sizes sizes = problem_sizes_of(problems);
    result->problems = *problems;
    for (unsigned i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const uint64_t failing = problems->of[kinds[i]].runs;
        const double amount = failing > 0 ? fmax(sizes.of[kinds[i]], TRACE) : 0;
        result->counts[i] = (struct count){problems->runs, failing, failing, .amount = amount};
    }
}

static double longest_outage(const struct problems *problems)
{
    return fmax(problems->of[PROBLEM_OUTAGE].longest, problems->of[PROBLEM_OUTAGE].remaining);
}

/* The start is no outage, unless faults have made it longer than `slow` seconds. */
static double delay_of_start(const struct run_result *r, double slow)
{
    const bool is_disturbed = faults_precede_leaders(r) && r->leadership_count > 0;
    const double start = is_disturbed ? (double) r->leaderships[0].begin / 1e9 : 0;
    return start > slow ? start : 0;
}

/* In seconds. Crashes excuse their failovers, unless they recur so often that these add up. */
static double downtime_allowed(const struct running *x, const struct run_record *record,
                               struct election_causes causes)
{
    const double duration = (double) record->scenario->duration / 1e9;
    const double failover = MARGIN_FACTOR * x->job->bench->usual_failover;
    return LOST_SHARE * x->counting.stretch * duration + failover * (double) causes.excused
           + fmin(failover * (double) causes.repeated,
                  fmax(OFTEN_SHARE * duration, MUCH * failover))
           + causes.store_outage;
}

/* A successor that needs several timeouts is a trace of the problem: its elections often fail. */
static void count_successor(const struct running *x, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const sim_ns crash = x->counting.crash_at;
    uint32_t next = 0;
    while (next < r->leadership_count && r->leaderships[next].begin < crash)
        next++;
    const sim_ns won = next < r->leadership_count ? r->leaderships[next].begin : SIM_FOREVER;
    const bool is_missing = won >= record->scenario->duration;
    const bool is_late = (double) (won - crash) > MUCH * (double) x->job->pace->timeout;
    count_add_trace(&x->job->result->counts[SYMPTOM_NO_SUCCESSOR], is_missing || is_late,
                    is_missing);
}

static bool count_storm(void *count, const struct storm_row *)
{
    ++*(uint32_t *) count;
    return true;
}

/* A shorter timeout has a shorter gap, which would only cut the same series into pieces. */
static uint32_t storms_of(const struct bench *bench, const struct run_record *record)
{
    uint32_t count = record->result.storm_count;
    const sim_ns present = times_timeout(bench->scenario);
    if (count == 0 && times_timeout(record->scenario) < present)
        (void) storms_each(record->scenario, &record->result, present, count_storm, &count);
    return count;
}

static void add_storms(struct storm_sums *sums, const struct run_result *r)
{
    if (r->storm_count == 0)
        return;
    uint64_t wins = 0;
    for (uint32_t i = 0; i < r->storm_count; i++) {
        sums->rounds += r->storms[i].rounds;
        wins += r->storms[i].won;
    }
    const uint64_t false_failovers = (uint64_t) metric_of_run(r, "false_failovers")->lo;
    sums->runs++;
    sums->wins += wins;
    sums->other_false_failovers += false_failovers > wins ? false_failovers - wins : 0;
}

static void count_scenario(const struct running *x, const struct run_record *record,
                           const struct problems *problems)
{
    const struct bench *bench = x->job->bench;
    struct count *counts = x->job->result->counts;
    const struct election_causes causes = election_causes_of(record, bench->scenario);
    count_add(&counts[SYMPTOM_STORM], storms_of(bench, record));
    add_storms(&x->job->result->storms, &record->result);
    count_add(&counts[SYMPTOM_STORE], (double) causes.of_store);
    if (x->counting.crash_at > 0)
        count_successor(x, record);

    /* Aim: elect only if the leader is gone. One takeover in a run is normal. */
    count_add_trace(&counts[SYMPTOM_CHANGES], (double) causes.unforced, causes.unforced > 1);

    /* Aim: never say "keep" if the service often stops for long, or for much of the time. */
    const double slow = MUCH * bench->usual_failover, start = delay_of_start(&record->result, slow);
    const double total = problems_time_down(problems) + start;
    const double allowed = downtime_allowed(x, record, causes);
    const bool is_long
        = fmax(longest_outage(problems), start) > fmax(LONG_TIME / 1e9, slow) + causes.store_outage;
    struct count *outages = &counts[SYMPTOM_LONG_OUTAGE];
    outages->runs++;
    outages->touched += is_long || total > allowed;
    outages->amount += (total - outages->amount) / (double) outages->runs;
    /* A failover is long now and then. Without one, a clear excess counts even if it is rare. */
    x->job->result->unexcused_runs
        += (is_long || total > MARGIN_FACTOR * allowed) && causes.excused + causes.repeated == 0;
    const bool is_often = (double) outages->touched > OFTEN_SHARE * (double) outages->runs;
    outages->failing = is_often ? outages->touched : x->job->result->unexcused_runs;
}

/* A standard failure takes the leader away on purpose. In the scenario, the rate judges the
 * recurring stalls of the leader. A single stall also counts in its own runs: a cluster that
 * settles, as etcd does with its drawn timeouts, can have a low rate and still fail over there. */
static void count_false_failovers(const struct running *x, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    struct count *counts = x->job->result->counts;
    double asked = 0, unasked = 0, left_to_rate = 0;
    for (uint32_t i = 0; i < r->election_count; i++) {
        const struct election_row *e = &r->elections[i];
        asked += e->false_failover == FALSE_FAILOVER_ASKED;
        if (e->false_failover != FALSE_FAILOVER_UNASKED)
            continue;
        unasked++;
        left_to_rate += x->counting.is_scenario && election_is_left_to_rate(record->scenario, e);
    }
    count_add(&counts[SYMPTOM_FALSE_FAILOVERS], unasked - left_to_rate);
    if (x->counting.is_scenario) {
        count_add(&counts[SYMPTOM_SINGLE_STALL], asked);
        count_add(&x->job->result->unasked, unasked);
    }
}

static void note_summary(const struct running *x, const struct run_record *record)
{
    struct trial_result *result = x->job->result;
    struct arena arena = {0};
    const struct problem_table summary = problem_table_of_run(&arena, record);
    for (unsigned i = 0; i < summary.problem_count; i++) {
        const enum problem_topic topic = summary.rows[i].topic;
        if (result->marks[topic] == 0)
            result->marked_seeds[topic] = record->result.seed;
        result->marks[topic]++;
    }
    arena_free(&arena);
}

/* A fault that has waited for a late start can hit one of the start's several leaders. */
static bool has_untested_faults(const struct run_result *r)
{
    for (uint32_t i = 0; i < r->miss_count; i++)
        if (r->misses[i].reason == MISS_STARTING)
            return true;
    return faults_precede_leaders(r);
}

static void note_faults(struct trial_result *result, const struct run_record *record)
{
    uint64_t met = 0;
    for (uint32_t i = 0; i < record->result.fault_count; i++) {
        const struct fault_row *f = &record->result.faults[i];
        if (f->spec >= record->scenario->fault_count || f->spec >= FAULT_BITS
            || (met >> f->spec & 1) != 0)
            continue;
        met |= UINT64_C(1) << f->spec;
        node_id leader = leader_before(&record->result, f->begin);
        if (leader == NODE_NONE)
            leader = holder_before(&record->result, f->begin);
        struct leader_vote *vote = &result->leaders[f->spec];
        if (vote->margin == 0 || vote->node == leader)
            *vote = (struct leader_vote){leader, vote->margin + 1};
        else
            vote->margin--;
    }
    result->faults_met |= met;
}

static uint64_t digest_with(uint64_t digest, const struct run_record *record,
                            const struct problems *problems)
{
    const uint64_t prime = 1000003;
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        digest = digest * prime + problems->of[kind].count;
    return digest * prime + record->result.events;
}

static bool add_run(void *context, const struct run_record *record)
{
    const struct running *x = context;
    struct bench *bench = x->job->bench;
    struct trial_result *result = x->job->result;
    if (!budget_overdraw(bench->budget, record, x->job->failure))
        return false;
    bench->runs++;
    result->events += budget_cost_of(record);
    count_add(&result->counts[SYMPTOM_TOO_BUSY], !run_record_is_complete(record));
    if (!run_record_is_complete(record))
        return false;

    result->seconds += (double) record->result.ended_at / 1e9;
    result->unled_runs += has_untested_faults(&record->result);
    struct problems all = result->problems;
    const struct problems own = problems_of(record, 0);
    result->lacks_store |= problems_have(&own, PROBLEM_STAYS_DOWN) && record->has_lost_store;
    if (x->counting.is_blip)
        count_add(&result->counts[SYMPTOM_FALSE_FAILOVERS],
                  (double) own.of[PROBLEM_LEADER_CHANGES].count);
    else
        count_false_failovers(x, record);
    if (x->counting.is_scenario) {
        const struct untested untested = untested_of(record);
        untested_add(&result->untested, &untested);
        count_scenario(x, record, &own);
        note_summary(x, record);
        note_faults(result, record);
    } else {
        const double outage = fmax(longest_outage(&own), (double) own.longer.last_outage / 1e9);
        result->outages[result->seeds.count]
            = problems_have(&own, PROBLEM_STAYS_DOWN) ? (double) INFINITY : outage;
    }
    if (x->counting.is_scenario || x->counting.has_goals)
        goal_sample_add(&result->goals, &bench->symptoms.goals, record);
    for (uint32_t i = 0; i < metric_count(); i++) {
        result->metrics[i].sum
            += record->result.metrics[i].defined ? record->result.metrics[i].lo : 0;
        result->metrics[i].runs += record->result.metrics[i].defined;
    }
    if (result->seeds.count < SCREEN_RUNS)
        result->digest = digest_with(result->digest, record, &own);
    problems_add(&all, &own);
    result_take_problems(result, &all);
    result->seeds.count++;
    return result->events < x->events_max;
}

/* ---- All runs -------------------------------------------------------------------------------- */

/* An objective goes by its estimate, once there are more than a few runs. */
static struct count count_of_goal(const struct symptom *s, struct goal_result r, enum depth depth)
{
    if (s->goal->kind == USER_OBJECTIVE) {
        const bool fails = depth <= DEPTH_SCREEN ? r.state == GOAL_FAILS : r.is_beyond;
        const bool is_close = depth == DEPTH_VERIFY && r.state == GOAL_OPEN;
        const uint64_t failing = fails ? r.runs : 0, touched = is_close ? r.runs : failing;
        return (struct count){r.runs, failing, touched, .amount = r.has_value ? r.worst : fails};
    }
    /* Runs without a failover say nothing about a goal on it. The crash of the leader does. */
    const bool is_open = r.state == GOAL_OPEN && (r.measured > 0 || !s->is_of_failover);
    return (struct count){r.runs, r.failed, is_open ? r.undecided : r.failed,
                          (double) r.failed / fmax((double) r.runs, 1), is_open};
}

static void count_all_runs(const struct running *x)
{
    const struct symptoms *symptoms = &x->job->bench->symptoms;
    struct trial_result *result = x->job->result;
    goal_sample_judge(&result->goals, &symptoms->goals);
    for (unsigned i = 0; i < symptoms->goals.count; i++) {
        const struct symptom *symptom = &symptoms->all[SYMPTOM_FIRST_GOAL + i];
        if (x->counting.is_scenario || (x->counting.has_goals && symptom->is_of_failover))
            result->counts[SYMPTOM_FIRST_GOAL + i]
                = count_of_goal(symptom, goal_sample_result(&result->goals, i), x->job->depth);
    }
    if (x->counting.slow > 0)
        result_count_slow(result, x->counting.slow);
}

static bool has_open_objective(const struct trial_result *result, const struct symptoms *symptoms)
{
    for (unsigned i = 0; i < symptoms->goals.count; i++)
        if (symptoms->goals.all[i].kind == USER_OBJECTIVE
            && result->counts[SYMPTOM_FIRST_GOAL + i].runs > 0
            && goal_sample_result(&result->goals, i).state == GOAL_OPEN)
            return true;
    return false;
}

uint64_t result_run_events(const struct budget *budget)
{
    return budget->total / RESULT_SHARES / 2;
}

static bool run_up_to(struct running *x, const struct scenario *s, uint64_t runs, double shares)
{
    struct bench *bench = x->job->bench;
    struct trial_result *result = x->job->result;
    const uint64_t events = (uint64_t) (shares * (double) bench->budget->total / RESULT_SHARES);
    if (result->seeds.count >= runs || result->events >= events
        || result->counts[SYMPTOM_TOO_BUSY].failing > 0)
        return true;
    double *outages
        = x->counting.is_scenario ? NULL : arena_array(bench->arena, runs, sizeof(double));
    for (uint64_t i = 0; outages != NULL && i < result->seeds.count; i++)
        outages[i] = result->outages[i];
    result->outages = outages;
    x->events_max = events;
    /* Threads take time to start, and a glance often ends with its first run. */
    const bool is_long
        = runs > SCREEN_RUNS || (x->counting.is_scenario && x->job->depth > DEPTH_GLANCE);
    struct batch batch = {s,
                          {result->seeds.first + result->seeds.count, runs - result->seeds.count},
                          is_long ? bench->jobs : 1,
                          result_run_events(bench->budget),
                          budget_memory_max(s),
                          events - result->events,
                          .without_hash = true,
                          .finds_prognoses = true};
    return batch_run(&batch, add_run, x, x->job->failure) && !x->job->failure->set;
}

/* A large cluster or a program has a smaller budget, and --budget gives a larger one. */
static uint64_t runs_of(enum depth depth, const struct budget *budget)
{
    const double factor = budget_factor(budget);
    switch (depth) {
    case DEPTH_NONE:
    case DEPTH_GLANCE:
    case DEPTH_SCREEN:
        return SCREEN_RUNS;
    case DEPTH_SAMPLE:
        return (uint64_t) fmax(SCREEN_RUNS, SAMPLE_RUNS * fmin(factor, 1));
    case DEPTH_VERIFY:
        return (uint64_t) fmax(SCREEN_RUNS, VERIFY_RUNS * factor);
    }
    sim_unreachable();
}

struct scenario *result_scenario(const struct result_job *job, const struct fix_changes *changes)
{
    struct scenario *s = change_apply(job->scenario, changes);
    if (s != NULL && job->alter != NULL)
        job->alter(job->alter_context, s);
    return s;
}

bool result_run(const struct result_job *job, const struct scenario *s, struct counting counting)
{
    struct running x = {job, .counting = counting};
    struct trial_result *result = job->result;
    const struct symptoms *symptoms = &job->bench->symptoms;
    uint64_t runs = runs_of(job->depth, job->bench->budget);
    double shares = event_shares[job->depth] * (counting.is_scenario ? 1 : FAILURE_SHARE);
    if (result->metrics == NULL)
        result->metrics = arena_array(job->bench->arena, metric_count(), sizeof *result->metrics);
    result->seeds.first = job->depth == DEPTH_VERIFY ? FRESH_SEED : 1;
    result->goals.objective_runs.is_sequential = job->depth == DEPTH_VERIFY;
    for (;;) {
        const uint64_t before = result->seeds.count;
        if (!run_up_to(&x, s, runs, shares))
            return false;
        count_all_runs(&x);
        /* Slow failovers are expensive, so the small share can end before it shows their rate. */
        if (job->depth == DEPTH_VERIFY && shares < event_shares[DEPTH_VERIFY]
            && result_may_be_slow(result)) {
            shares = event_shares[DEPTH_VERIFY];
            continue;
        }
        /* The runs double as with `--runs auto`. */
        runs = runs < SEQUENCE_FIRST_LOOK ? SEQUENCE_FIRST_LOOK : 2 * runs;
        shares = OBJECTIVE_SHARES;
        const bool can_go_on = result->seeds.count > before && runs <= SEQUENCE_RUNS_MAX;
        if (job->depth != DEPTH_VERIFY || !can_go_on || !has_open_objective(result, symptoms))
            return true;
    }
}

bool result_run_injection(const struct result_job *job, const struct injection *injection,
                          struct counting counting)
{
    job->result->set = injection_changes(injection, job->scenario, job->bench->arena);
    if (job->scenario->expectation_count > 0)
        fix_changes_set(&job->result->set, "expect", "[]");
    struct scenario *s = result_scenario(job, &job->result->set);
    const bool good = s == NULL || result_run(job, s, counting);
    scenario_free(s);
    return good;
}

void result_forget_goals(const struct result_job *job)
{
    for (unsigned i = 0; i < job->bench->symptoms.goals.count; i++)
        job->result->counts[SYMPTOM_FIRST_GOAL + i] = (struct count){0};
}

/* ---- Values ---------------------------------------------------------------------------------- */

node_id result_leader_at(const struct trial_result *result, unsigned entry)
{
    sim_assert(entry < FAULT_BITS);
    const struct leader_vote vote = result->leaders[entry];
    return 2 * (uint64_t) vote.margin > result->problems.runs ? vote.node : NODE_NONE;
}

double result_downtime(const struct trial_result *result)
{
    const struct problems *all = &result->problems;
    return all->runs > 0 ? problems_time_down(all) / (double) all->runs : (double) NAN;
}

double result_leader_changes(const struct trial_result *result)
{
    static const char name[] = "leader_changes";
    return result_mean(result, &metric_infos[metric_find(name, sizeof name - 1)]);
}

double result_mean(const struct trial_result *result, const struct metric_info *metric)
{
    const struct metric_sum *all
        = result->metrics != NULL ? &result->metrics[metric - metric_infos] : NULL;
    return all != NULL && all->runs > 0 ? all->sum / (double) all->runs : (double) NAN;
}

double result_failover(const struct trial_result *result)
{
    const uint64_t count = result->outages != NULL ? result->seeds.count : 0;
    if (count == 0)
        return NAN;
    qsort(result->outages, count, sizeof *result->outages, seconds_ascending);
    return result->outages[count / 2];
}

/* The median alone would hide an election that is fast at the first attempt, but often needs a slow
 * second one. */
void result_count_slow(struct trial_result *result, double limit)
{
    const double failover = result_failover(result); /* sorts the outages */
    if (!isfinite(failover))
        return;
    const double longest_fast = failover > limit ? limit : fmax(limit, MUCH * failover);
    const uint64_t runs = result->seeds.count;
    uint64_t fast = 0, slow = 0;
    for (uint64_t i = 0; i < runs; i++) {
        fast += result->outages[i] <= longest_fast;
        slow += result->outages[i] > longest_fast && isfinite(result->outages[i]);
    }
    const struct estimate share = estimate_share(slow, runs, Z_FIXED);
    struct count *count = &result->counts[SYMPTOM_SLOW];
    if (failover > limit || share.low > OFTEN_SHARE)
        *count = (struct count){runs, slow, slow, .amount = result->outages[fast + slow / 2]};
    else
        *count = (struct count){runs, 0, share.high > OFTEN_SHARE ? slow : 0, .amount = failover};
}

bool result_may_be_slow(const struct trial_result *result)
{
    return result->counts != NULL
           && result->counts[SYMPTOM_SLOW].touched > result->counts[SYMPTOM_SLOW].failing;
}
