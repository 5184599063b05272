#include "analysis/harm/problems.h"

#include <math.h>
#include <string.h>

#include "sim/cluster/times.h"
#include "sim/metrics.h"

static double seconds(sim_ns time)
{
    return (double) time / 1e9;
}

static const struct metric_value *metric(const struct run_result *r, const char *name)
{
    return &r->metrics[metric_find(name, strlen(name))];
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

static void find_storms(struct problem_sums *p, const struct run_result *r)
{
    for (uint32_t i = 0; i < r->storm_count; i++)
        if (r->storms[i].rounds > p->largest_storm.rounds)
            p->largest_storm = r->storms[i];
    p->storms = incidence_of(r->storm_count, p->largest_storm.rounds, r->seed);
}

static void find_outages(struct problem_sums *p, const struct run_result *r)
{
    sim_ns sum = r->harmless.outage_time, longest = r->harmless.outage_max;
    for (uint32_t i = 1; i < r->outage_count; i++) {
        const sim_ns length = r->outages[i].end - r->outages[i].begin;
        sum += length;
        longest = length > longest ? length : longest;
    }
    if (r->outage_count > 1 || sum > 0)
        p->outages = (struct incidence){1, r->outage_count - 1, seconds(longest), r->seed};
    p->downtime = seconds(sum);
    p->availability = metric(r, "availability")->lo;
}

static sim_ns plain_failover_max(const struct scenario *s)
{
    const sim_ns attempt = sim_add(times_timeout(s), times_usual_sync(s));
    return sim_add(sim_times(attempt, PLAIN_FAILOVER_TIMEOUTS), times_handover(s));
}

static void find_unexplained_outages(struct problem_sums *p, const struct run_record *record,
                                     const struct harms *harms)
{
    const struct run_result *r = &record->result;
    const struct workload *load = &record->scenario->workload;
    const struct harm *all = &harms->of[HARM_OUTAGE], *down = &harms->of[HARM_STAYS_DOWN];
    const sim_ns plain = plain_failover_max(record->scenario);
    uint64_t count = r->outages[0].end > plain || result_never_led(r);
    double longest = count > 0 ? seconds(r->outages[0].end) : 0;
    if (!result_never_led(r))
        p->slow_starts = incidence_of(count, longest, r->seed);
    for (uint32_t i = 1; i < r->outage_count; i++) {
        const struct outage_row *o = &r->outages[i];
        const bool is_spurious = o->cause == OUTAGE_TIMEOUT || o->cause == OUTAGE_LEASE;
        if (is_spurious || o->end - o->begin > plain) {
            count++;
            longest = fmax(longest, seconds(o->end - o->begin));
        }
    }
    /* Writes can also fail under a usable leader. */
    const double worst = fmax(fmax(all->longest, all->remaining), down->remaining);
    const bool is_long = worst > seconds(sim_add(plain, sim_add(load->interval, load->timeout)));
    if (count == 0 && (is_long || down->runs > 0)) {
        count = 1;
        longest = worst;
    }
    p->unexplained_outages = incidence_of(count, longest, r->seed);
}

/* A fault explains two changes: the failover, and the return of the old leader. Hiccups explain
 * none, because a cluster should keep its leader through them. */
static void find_unexplained_changes(struct problem_sums *p, const struct run_record *record,
                                     const struct harms *harms)
{
    const struct run_result *r = &record->result;
    uint64_t faults = 0;
    for (uint32_t i = 0; i < r->election_count; i++)
        p->spurious_changes += r->elections[i].outcome == ELECTION_WON
                               && r->elections[i].trigger == TRIGGER_TIMEOUT;
    for (uint32_t i = 0; i < r->fault_count; i++)
        if (r->faults[i].miss == MISS_NONE
            && fault_entry_of(record->scenario, r->faults[i].spec).list != ENTRY_HICCUPS)
            faults += r->faults[i].target_count > 0 ? r->faults[i].target_count : 1;
    const double changes = (double) harms->of[HARM_LEADER_CHANGES].count;
    const double without_fault
        = fmax((double) p->spurious_changes, metric(r, "hiccup_elections")->lo);
    p->unexplained_changes = counted(fmax(without_fault, changes - 2 * (double) faults), r->seed);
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
                         const struct harms *harms)
{
    static const char *const of_split_brain[]
        = {"split_brain",  "split_brain_events",         "split_brain_time",
           "stale_writes", "effective_split_brain_time", NULL};
    static const char *const of_lost_writes[] = {"lost_writes", NULL};
    if (harms_have(harms, HARM_BROKEN_PROMISE))
        return; /* the run fails anyway */
    p->allows_split_brain
        = harms_have(harms, HARM_TWO_WRITERS) && !fails_for(record, of_split_brain);
    p->allows_lost_writes = p->lost_writes.runs > 0 && !fails_for(record, of_lost_writes);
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

struct problem_sums problem_sums_of(const struct run_record *record, const struct harms *harms)
{
    const struct run_result *r = &record->result;
    struct problem_sums p = {.runs = 1};
    problem_sums_cover(&p, r->coverage);
    if (r->outage_count == 0)
        return p; /* the run had no memory to begin */
    find_storms(&p, r);
    find_outages(&p, r);
    /* A scripted test makes its outages and leader changes on purpose. */
    if (record->scenario->step_count == 0) {
        find_unexplained_outages(&p, record, harms);
        find_unexplained_changes(&p, record, harms);
    }
    p.stale_leader_time
        = metric(r, "split_brain_time")->lo - metric(r, "effective_split_brain_time")->lo;
    p.double_grants = counted(metric(r, "double_grants")->lo, r->seed);
    p.runs_checking_writes = metric(r, "lost_writes")->defined;
    p.lost_writes = counted(metric(r, "lost_writes")->lo, r->seed);
    find_allowed(&p, record, harms);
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
    (void) add(&all->unexplained_outages, &more->unexplained_outages);
    (void) add(&all->unexplained_changes, &more->unexplained_changes);
    (void) add(&all->double_grants, &more->double_grants);
    (void) add(&all->lost_writes, &more->lost_writes);
    all->downtime += more->downtime;
    all->availability += more->availability;
    all->spurious_changes += more->spurious_changes;
    all->stale_leader_time += more->stale_leader_time;
    all->runs_checking_writes += more->runs_checking_writes;
    all->runs_with_safety += more->runs_with_safety;
    for (unsigned state = 0; state < LIVENESS_STATE_COUNT; state++) {
        all->liveness[state] += more->liveness[state];
        if (more->liveness_time[state] > all->liveness_time[state])
            all->liveness_time[state] = more->liveness_time[state];
    }
    all->allows_split_brain |= more->allows_split_brain;
    all->allows_lost_writes |= more->allows_lost_writes;
}
