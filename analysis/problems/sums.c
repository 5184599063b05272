#include "analysis/problems/sums.h"

#include <math.h>

#include "analysis/record/labels.h"
#include "analysis/record/work.h"
#include "scenarios/language/read/guard.h"
#include "sim/cluster/times.h"
#include "sim/faults/fault.h"
#include "sim/metrics.h"
#include "sim/observe/storms.h"

/* `conclave describe summary` states these limits, and those of the header. */
#define OUTAGE_TIMEOUTS_MAX 3
#define OUTAGE_MARGIN SECOND

static double seconds(sim_ns time)
{
    return (double) time / 1e9;
}

struct incidence incidence_of(uint64_t count, double worst, uint64_t seed)
{
    if (count == 0)
        return (struct incidence){0};
    return (struct incidence){1, count, worst, seed};
}

static struct incidence counted(double count, uint64_t seed)
{
    return incidence_of((uint64_t) count, count, seed);
}

/* ---- One run --------------------------------------------------------------------------------- */

static bool count_storm(void *context, const struct storm_row *storm)
{
    struct problem_sums *p = context;
    p->storms.count++;
    if (storm->rounds > p->largest_storm.rounds)
        p->largest_storm = *storm;
    return true;
}

static void find_storms(struct problem_sums *p, const struct run_record *record, sim_ns timeout)
{
    const struct run_result *r = &record->result;
    if (r->status != WORLD_OUT_OF_MEMORY || r->storm_count > 0) /* else rounds may be missing */
        (void) storms_each(record->scenario, r, timeout, count_storm, p);
    p->storms = incidence_of(p->storms.count, p->largest_storm.rounds, r->seed);
}

bool problem_is_degradation(uint32_t fault_kind)
{
    return (fault_kinds[fault_kind]->effects
            & (FAULT_LOSES | FAULT_DELAYS | FAULT_STALLS | FAULT_DEFERS))
           != 0;
}

static void find_outages(struct problem_sums *p, const struct run_result *r)
{
    p->downtime = metric_of_run(r, "downtime.total")->lo;
    if (r->outage_count > 1 || p->downtime > 0)
        p->outages = (struct incidence){1, r->outage_count - 1,
                                        metric_of_run(r, "downtime.max")->lo, r->seed};
    p->stalls = r->harmless.outages;
    p->has_stalls = p->stalls > 0;
    p->availability = metric_of_run(r, "availability")->lo;
    p->never_led = result_never_led(r);
    p->startup_time = seconds(r->outages[0].end);
    const struct metric_value *writes = metric_of_run(r, "write_outage.total");
    if (writes->defined) {
        p->runs_timing_writes = 1;
        p->write_outage = writes->lo;
        p->write_outage_is_open = metric_is_open(metric_of_run(r, "write_outage.max"));
        p->longest_write_outage = metric_of_run(r, "write_outage.max")->lo;
    }
    for (uint32_t i = 0; i < r->fault_count; i++)
        p->has_degradation
            |= r->faults[i].miss == MISS_NONE && problem_is_degradation(r->faults[i].kind);
}

static void find_work(struct problem_sums *p, const struct run_result *r)
{
    for (uint32_t i = 1; i < r->outage_count && r->work_period_count > 0; i++) {
        struct work_delays walk = {r, .rest = {r->outages[i].begin, r->outages[i].end}};
        while (work_next_delay(&walk)) {
            double *sum = walk.period->state == WORK_HANG ? &p->hang_time : &p->warm_up_time;
            *sum += seconds(walk.time.max - walk.time.min);
        }
    }
    p->watchdog_kills = r->watchdog_kill_count;
    for (uint32_t i = 0; i < r->watchdog_kill_count; i++)
        p->kills_in_warm_up += r->watchdog_kills[i].state == WORK_WARM_UP;
}

/* Every start and every ordinary failover includes one warm-up. */
static double longest_warm_up(const struct run_result *r)
{
    double longest = 0;
    for (uint32_t i = 0; i < r->work_period_count; i++)
        if (work_has_warmed_up(&r->work_periods[i]))
            longest = fmax(longest, seconds(r->work_periods[i].end - r->work_periods[i].begin));
    return longest;
}

/* The rest of a run that ended early could have been calm. */
static double full_length(const struct run_record *record)
{
    return fmax(seconds(record->result.ended_at), seconds(scenario_end(record->scenario)));
}

static double outage_limit(sim_ns timeout)
{
    return seconds(sim_add(sim_times(timeout, OUTAGE_TIMEOUTS_MAX), OUTAGE_MARGIN));
}

static void mark_downtime(struct problem_sums *p, const struct run_record *record,
                          const struct problems *problems, sim_ns timeout)
{
    const struct run_result *r = &record->result;
    const struct problem *all = &problems->of[PROBLEM_OUTAGE],
                         *down = &problems->of[PROBLEM_STAYS_DOWN];
    const double warm_up = longest_warm_up(r), limit = outage_limit(timeout) + warm_up;
    /* Every start takes one of the run's own timeouts. */
    const bool starts_slowly
        = p->startup_time - warm_up > outage_limit(times_timeout(record->scenario));
    p->slow_starts = incidence_of(!result_never_led(r) && starts_slowly, p->startup_time, r->seed);
    const double longest = fmax(fmax(all->longest, all->remaining), down->remaining);
    /* A write outage ends only with the client's next write. */
    const double interval = seconds(record->scenario->workload.interval);
    const bool is_long = fmax(p->outages.worst, longest - interval) > limit;
    const bool adds_up = problems_time_down(problems) - problems_longest_failover(record)
                         > OUTAGE_SHARE_MAX * full_length(record);
    const bool stays_down = down->runs > 0 || result_never_led(r);
    p->outage_limit = is_long ? limit : 0;
    p->outages_add_up = adds_up && !is_long;
    const uint64_t count = all->count + down->count + p->slow_starts.count;
    if (is_long || adds_up || stays_down || p->slow_starts.runs > 0) /* stalls may leave no count */
        p->marked_outages
            = incidence_of(count > 0 ? count : 1, fmax(longest, p->slow_starts.worst), r->seed);
}

uint32_t problem_marked_false_failovers(const struct run_result *result)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < result->election_count; i++)
        count += result->elections[i].false_failover == FALSE_FAILOVER_UNASKED;
    return count;
}

static void mark_changes(struct problem_sums *p, const struct run_result *r)
{
    const uint32_t unasked = problem_marked_false_failovers(r);
    p->marked_false_failovers = counted(unasked, r->seed);
    const double flapping = metric_of_run(r, "flapping")->lo;
    p->flapping = counted(flapping, r->seed);
    p->marked_changes = counted(fmax(flapping, unasked), r->seed);
}

/* Whether an expectation about one of these metrics has not passed. */
static bool fails_for(const struct run_record *record, const char *const *metrics)
{
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++) {
        const struct expectation *e = &record->scenario->expectations[i];
        if (e->sometimes || e->step != 0 || record->expectations[i].truth == TRUTH_TRUE)
            continue;
        for (const char *const *name = metrics; *name != NULL; name++)
            if (expression_has_metric(e->expression, *name))
                return true;
    }
    return false;
}

static void find_allowed(struct problem_sums *p, const struct run_record *record,
                         const struct problems *problems)
{
    static const char *const of_split_brain[] = {"split_brain",
                                                 "leader_overlaps",
                                                 "leader_overlap_time",
                                                 "stale_writes",
                                                 "effective_split_brain_time",
                                                 NULL};
    static const char *const of_double_grants[] = {"double_grants", "double_grant_time", NULL};
    static const char *const of_lost_writes[] = {"lost_writes", NULL};
    if (problems_have(problems, PROBLEM_VIOLATION))
        return; /* the run fails anyway */
    p->allows_split_brain
        = problems_have(problems, PROBLEM_SPLIT_BRAIN) && !fails_for(record, of_split_brain);
    p->allows_double_grants = p->double_grants.runs > 0 && !fails_for(record, of_double_grants);
    p->allows_lost_writes = p->lost_writes.runs > 0 && !fails_for(record, of_lost_writes);
}

/* Users expect that of any lease in a store, also if its defaults do not guarantee it. */
static bool lacks_exclusive_lease(const struct scenario *s)
{
    const struct algorithm *a = s->algorithm;
    const bool has_lease = (a->promises & LEASE_EXCLUSIVE) != 0 || s->services > 0;
    return has_lease && a->promises_with != NULL
           && (a->promises_with(s->config, s->nodes) & LEASE_EXCLUSIVE) == 0;
}

void problem_sums_cover(struct problem_sums *p, struct invariant_coverage coverage)
{
    p->runs_with_safety = coverage.has_safety;
    p->liveness[coverage.liveness] = 1;
    p->liveness_time[coverage.liveness] = coverage.time;
}

struct invariant_coverage problem_sums_coverage(const struct problem_sums *p)
{
    enum liveness_state state = LIVENESS_STATE_COUNT - 1;
    while (state > 0 && p->liveness[state] == 0)
        state--;
    return (struct invariant_coverage){p->runs_with_safety > 0, state, p->liveness_time[state]};
}

bool problems_skip_quorum(const struct scenario *s)
{
    const struct workload *load = &s->workload;
    const bool guard_decides = load->interval > 0 && load->acknowledged_by == ACKNOWLEDGED_BY_AUTO;
    return guard_decides && load->guard != GUARD_QUORUM && guard_default(s) == GUARD_QUORUM;
}

struct problem_sums problem_sums_of(const struct run_record *record,
                                    const struct problems *problems)
{
    return problem_sums_with_timeout(record, problems, times_timeout(record->scenario));
}

struct problem_sums problem_sums_with_timeout(const struct run_record *record,
                                              const struct problems *problems, sim_ns timeout)
{
    const struct run_result *r = &record->result;
    struct problem_sums p = {.runs = 1};
    p.skips_quorum = problems_skip_quorum(record->scenario);
    p.ended_early = incidence_of(r->status != WORLD_ENDED, seconds(r->ended_at), r->seed);
    problem_sums_cover(&p, r->coverage);
    p.excused = excused_of(r->invariants, r->seed);
    if (r->outage_count == 0)
        return p; /* the run had no memory to begin */
    find_storms(&p, record, timeout);
    find_outages(&p, r);
    find_work(&p, r);
    p.spurious = counted(metric_of_run(r, "spurious_elections")->lo, r->seed);
    p.false_failovers = counted(metric_of_run(r, "false_failovers")->lo, r->seed);
    /* A scripted test makes its outages and leader changes on purpose. */
    if (record->scenario->step_count == 0) {
        mark_downtime(&p, record, problems, timeout);
        mark_changes(&p, r);
    }
    p.hides_split_brain = !metric_of_run(r, "split_brain")->defined;
    p.stale_leader_time = metric_of_run(r, "leader_overlap_time")->lo
                          - metric_of_run(r, "effective_split_brain_time")->lo;
    if (!problems_have(problems, PROBLEM_SPLIT_BRAIN))
        p.handover_time = metric_of_run(r, "effective_split_brain_time")->lo;
    p.double_grants = counted(metric_of_run(r, "double_grants")->lo, r->seed);
    p.runs_checking_writes = metric_of_run(r, "lost_writes")->defined;
    p.lost_writes = counted(metric_of_run(r, "lost_writes")->lo, r->seed);
    p.stale_writes = counted(metric_of_run(r, "stale_writes")->lo, r->seed);
    p.lacks_exclusive_lease = lacks_exclusive_lease(record->scenario);
    find_allowed(&p, record, problems);
    return p;
}

/* ---- Many runs ------------------------------------------------------------------------------- */

/* True: `more` has the new worst run. */
static bool add(struct incidence *all, const struct incidence *more)
{
    const bool is_worst = more->runs > 0 && (all->runs == 0 || more->worst > all->worst);
    if (is_worst) {
        all->worst = more->worst;
        all->seed = more->seed;
    }
    all->runs += more->runs;
    all->count += more->count;
    return is_worst;
}

void problem_sums_add(struct problem_sums *all, const struct problem_sums *more)
{
    all->runs += more->runs;
    if (add(&all->storms, &more->storms))
        all->largest_storm = more->largest_storm;
    (void) add(&all->outages, &more->outages);
    (void) add(&all->slow_starts, &more->slow_starts);
    (void) add(&all->marked_outages, &more->marked_outages);
    (void) add(&all->marked_changes, &more->marked_changes);
    (void) add(&all->flapping, &more->flapping);
    (void) add(&all->spurious, &more->spurious);
    (void) add(&all->false_failovers, &more->false_failovers);
    (void) add(&all->marked_false_failovers, &more->marked_false_failovers);
    (void) add(&all->ended_early, &more->ended_early);
    (void) add(&all->double_grants, &more->double_grants);
    (void) add(&all->lost_writes, &more->lost_writes);
    (void) add(&all->stale_writes, &more->stale_writes);
    if (all->outage_limit == 0
        || (more->outage_limit > 0 && more->outage_limit < all->outage_limit))
        all->outage_limit = more->outage_limit;
    all->is_stored |= more->is_stored;
    all->outages_add_up |= more->outages_add_up;
    all->lacks_exclusive_lease |= more->lacks_exclusive_lease;
    all->never_led += more->never_led;
    all->downtime += more->downtime;
    all->availability += more->availability;
    all->startup_time += more->startup_time;
    all->runs_timing_writes += more->runs_timing_writes;
    all->write_outage += more->write_outage;
    all->longest_write_outage = fmax(all->longest_write_outage, more->longest_write_outage);
    all->write_outage_is_open |= more->write_outage_is_open;
    all->has_degradation |= more->has_degradation;
    all->hides_split_brain |= more->hides_split_brain;
    all->skips_quorum |= more->skips_quorum;
    all->stale_leader_time += more->stale_leader_time;
    all->stalls += more->stalls;
    all->warm_up_time += more->warm_up_time;
    all->hang_time += more->hang_time;
    all->watchdog_kills += more->watchdog_kills;
    all->kills_in_warm_up += more->kills_in_warm_up;
    all->has_stalls |= more->has_stalls;
    all->handover_time += more->handover_time;
    all->runs_checking_writes += more->runs_checking_writes;
    all->runs_with_safety += more->runs_with_safety;
    for (unsigned state = 0; state < LIVENESS_STATE_COUNT; state++) {
        all->liveness[state] += more->liveness[state];
        if (more->liveness_time[state] > all->liveness_time[state])
            all->liveness_time[state] = more->liveness_time[state];
    }
    excused_add(&all->excused, &more->excused);
    all->allows_split_brain |= more->allows_split_brain;
    all->allows_double_grants |= more->allows_double_grants;
    all->allows_lost_writes |= more->allows_lost_writes;
}

bool problem_sums_lack_downtime(const struct problem_sums *sums)
{
    return sums->never_led > 0 || sums->runs == 0;
}
