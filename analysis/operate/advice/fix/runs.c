#include "analysis/operate/advice/fix/runs.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/explain/election/cause.h"
#include "analysis/operate/advice/fix/measure.h"
#include "sim/cluster/times.h"

#define PROBE_SHARES 2u /* of the limit of a run; the other settings may need more events */
#define ENDS_PROCESS (FAULT_CRASHES | FAULT_SHUTS_DOWN)
#define ENDS_LEADERSHIP (ENDS_PROCESS | FAULT_SICKENS | FAULT_REMOVES)
#define FAILBACKS_MAX 2u   /* more are a recurring problem, which has a fix */
#define EARLIER_FAULTS 16u /* how many earlier faults are checked for an overlap */

/* ---- Problems that the faults of a run explain ----------------------------------------------- */

static bool leads_at(const struct run_result *r, node_id node, sim_ns at)
{
    for (uint32_t i = leaderships_begun(r, at + 1); i-- > 0;)
        if (r->leaderships[i].node == node)
            return r->leaderships[i].end >= at;
    return false;
}

static bool hits_leader(const struct run_result *r, const struct fault_row *f)
{
    for (uint32_t k = 0; k < f->target_count; k++)
        if (leads_at(r, r->fault_targets[f->target_begin + k], f->begin))
            return true;
    return false;
}

/* A follower that deposes the leader when it returns does so after the fault. */
static bool costs_leader(const struct run_result *r, const struct fault_row *f)
{
    for (uint32_t i = 1; i < r->outage_count && r->outages[i].begin < f->end; i++)
        if (r->outages[i].begin >= f->begin)
            return true;
    for (uint32_t i = 1; i < r->leadership_count && r->leaderships[i].begin < f->end; i++)
        if (r->leaderships[i].begin >= f->begin)
            return true;
    return false;
}

static bool explains_a_change(const struct run_result *r, const struct fault_row *f,
                              sim_ns longest_timeout)
{
    const bool is_long = f->end - f->begin > longest_timeout || f->end >= r->ended_at;
    const uint32_t effects = fault_kinds[f->kind]->effects;
    const bool stops_leader = (effects & ENDS_LEADERSHIP) != 0 && hits_leader(r, f);
    return (effects & FAULT_HANDS_OVER) != 0 || stops_leader || (is_long && costs_leader(r, f));
}

/* The number of leader changes that are normal in this run: one for each crash, stop or transfer of
 * the leader, and one for each other fault that is longer than `longest_timeout` and costs the
 * cluster its leader. A preferred member may also take over after the start, and after one or two
 * such faults. */
static uint32_t expected_leader_changes(const struct run_record *record, sim_ns longest_timeout)
{
    const struct run_result *r = &record->result;
    uint32_t faults = 0, takeovers = 0;
    for (uint32_t i = 0; i < r->fault_count; i++)
        faults += explains_a_change(r, &r->faults[i], longest_timeout);
    const uint32_t takeovers_max = 1 + (faults <= FAILBACKS_MAX ? faults : 0);
    for (uint32_t i = 0; i < r->election_count && takeovers < takeovers_max; i++)
        takeovers += r->elections[i].trigger == TRIGGER_TAKEOVER
                     && r->elections[i].outcome == ELECTION_WON;
    return faults + takeovers;
}

static bool is_restart(const struct run_result *r, const struct fault_row *f)
{
    const bool ends_process = (fault_kinds[f->kind]->effects & ENDS_PROCESS) != 0;
    return ends_process && f->target_count > 0 && f->end < r->ended_at;
}

static bool is_down_until(const struct run_result *r, sim_ns from, sim_ns until)
{
    for (uint32_t i = 1; i < r->outage_count; i++)
        if (r->outages[i].begin >= from && r->outages[i].begin < until
            && r->outages[i].end >= until)
            return true;
    return false;
}

static struct restart_overlap restart_overlap_of(const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const sim_ns failover = times_timeout(record->scenario);
    for (uint32_t i = 0; i < r->fault_count; i++) {
        const struct fault_row *later = &r->faults[i];
        for (uint32_t back = 1; back <= i && back <= EARLIER_FAULTS && is_restart(r, later);
             back++) {
            const struct fault_row *earlier = later - back;
            const sim_ns end = earlier->end < later->end ? earlier->end : later->end;
            if (is_restart(r, earlier) && end - later->begin > failover
                && is_down_until(r, later->begin, end))
                return (struct restart_overlap){r->fault_targets[earlier->target_begin],
                                                r->fault_targets[later->target_begin],
                                                later->begin};
        }
    }
    return (struct restart_overlap){0};
}

/* ---- Runs ------------------------------------------------------------------------------------ */

/* Leader changes before the first fault are part of the start. */
static struct problems problems_after_start(const struct run_record *record, sim_ns from)
{
    const struct problems all = problems_of(record, 0);
    struct problems later = problems_of(record, from);
    later.of[PROBLEM_VIOLATION] = all.of[PROBLEM_VIOLATION];
    if (record->result.harmless.time > 0) /* such outages have no times */
        later.of[PROBLEM_OUTAGE] = all.of[PROBLEM_OUTAGE];
    return later;
}

struct collector {
    struct fix_search *search;
    struct fix_sample *sample;
    sim_ns settled; /* the start is over */
    sim_ns setup;   /* of a trial */
};

static bool collect(void *context, const struct run_record *record)
{
    const struct collector *all = context;
    const struct timeout_range *range = &all->search->range;
    const struct run_result *r = &record->result;
    const struct scenario *s = record->scenario;
    sim_ns first = r->fault_count > 0 ? r->faults[0].begin : r->ended_at;
    const sim_ns started = first < all->settled ? first : all->settled;
    const sim_ns from = all->setup > started ? all->setup : started;
    struct fix_run run
        = {problems_after_start(record, from), NODE_NONE,
           .faults = r->fault_count,           .harmless = r->harmless.count,
           .measured = r->ended_at - from,     .overlap = restart_overlap_of(record)};
    const uint64_t changes = run.problems.of[PROBLEM_LEADER_CHANGES].count;
    const uint32_t expected
        = expected_leader_changes(record, (sim_ns) (range->longest * range->standard));
    run.spurious = changes > expected ? (uint32_t) (changes - expected) : 0;
    for (uint32_t i = 0; i < r->leadership_count && r->leaderships[i].begin <= first; i++)
        run.leader = r->leaderships[i].node;
    first = r->ended_at;
    for (uint32_t i = r->fault_count; i-- > 0;)
        if (r->faults[i].spec < s->fault_count + s->chaos.faults)
            first = r->faults[i].begin;
    if (r->fault_count > 0 && r->faults[r->fault_count - 1].end >= r->ended_at)
        run.open_for = r->ended_at - r->faults[r->fault_count - 1].begin;
    run.late = r->outage_count > 0 && (r->outages[0].open || r->outages[0].end > first);
    for (uint32_t i = 0; i < s->expectation_count && i < 64; i++)
        if (!s->expectations[i].sometimes && record->expectations[i].truth == TRUTH_FALSE)
            run.failed |= UINT64_C(1) << i;
    if (!run_record_is_complete(record))
        all->sample->cut_at = r->ended_at;
    return ARRAY_APPEND(&all->search->arena, all->sample->runs, all->sample->count, run);
}

bool fix_run_seeds(struct fix_search *search, struct scenario *s, struct fix_sample *sample,
                   unsigned count, uint64_t budget, struct failure *failure)
{
    const struct fix_request *r = &search->request;
    const struct testbed *start = &search->present->testbed;
    const bool is_trial = r->subject == SUBJECT_TRIAL;
    const bool is_probe = !search->is_measured && sample->count == 0 && !is_trial;
    const sim_ns calm = 0; /* selects the default */
    if (s == NULL)
        return failure_set(failure, "out of memory");
    const uint64_t seed = (r->seed != 0 ? r->seed : s->seed) + sample->skipped + sample->count;
    struct batch batch
        = {s,
           {seed, count - sample->count},
           .jobs = r->jobs,
           .events_max = is_probe ? budget_events_max(search->budget) / PROBE_SHARES : 0,
           .budget = budget,
           .finds_prognoses = !is_trial,
           .calm = is_trial ? &calm : NULL};
    const double slower = (double) times_timeout(s) / (double) start->timeout,
                 duration = (double) s->duration;
    struct collector all
        = {search, sample, (sim_ns) fmin(2 * slower * (double) start->settled, duration / 2),
           (sim_ns) ((double) r->setup * duration / (double) r->scenario->duration)};
    /* In a short scenario, the start can take more than half of the run. */
    if (slower == 1 && all.settled < start->settled)
        all.settled = start->settled;
    const bool good
        = arena_check(&search->arena, failure)
          && (count <= sample->count || budget_run(search->budget, &batch, collect, &all, failure));
    search->events += batch.events;
    search->runs += batch.runs;
    scenario_free(s);
    return good && arena_check(&search->arena, failure);
}

/* ---- Impacts --------------------------------------------------------------------------------- */

static bool led_before(const struct fix_search *search, node_id leader)
{
    const struct fix_sample *present = &search->present->samples[LOAD_WORSE];
    for (unsigned i = 0; i < present->count; i++)
        if (present->runs[i].leader == leader)
            return true;
    return false;
}

bool fix_moves_leader(const struct fix_search *search, const struct fix *c)
{
    for (node_id id = 0; id < search->present->scenario->nodes && id < c->scenario->nodes; id++)
        if (c->scenario->priorities[id] != search->present->scenario->priorities[id])
            return true;
    return false;
}

/* A timeout that has not expired at the end of the run has only postponed the failover. With many
 * faults, the last one does not matter. */
static bool outlasts(const struct fix *c, const struct fix_run *run)
{
    return run->faults < FIX_EVIDENCE && run->open_for > 0
           && run->open_for < 2 * times_timeout(c->scenario);
}

/* Without majority writes, any failover can lose the one write that is in flight. */
static bool loses_only_last_write(const struct fix_search *search, const struct problems *sum)
{
    const struct problem *lost = &sum->of[PROBLEM_LOST_WRITES];
    const sim_ns interval
        = search->plan.interval > 0 ? search->plan.interval : search->other_plan.interval;
    return lost->by_design && 2 * lost->runs < sum->runs
           && lost->longest < 1.5 * (double) interval / 1e9;
}

struct problems fix_sum_runs(const struct fix_search *search, const struct fix *c,
                             const struct fix_sample *sample, unsigned count, struct impact *impact)
{
    const bool moves = sample->skipped == 0 && fix_moves_leader(search, c);
    struct problems sum = {0};
    double late = 0, spurious = 0, longest = 0, overlaps = 0, measured = 0;
    impact->failed = 0;
    for (const struct fix_run *run = sample->runs; run < sample->runs + count; run++) {
        if (moves && !led_before(search, run->leader))
            continue;
        problems_add(&sum, &run->problems);
        late += run->late || (c->waits && outlasts(c, run));
        spurious += run->spurious;
        longest += fmax(run->problems.of[PROBLEM_OUTAGE].longest,
                        run->problems.of[PROBLEM_OUTAGE].remaining);
        overlaps += run->overlap.at > 0;
        measured += (double) run->measured / 1e9;
        impact->failed |= run->failed;
    }
    impact->late = sum.runs > 0 ? late / (double) sum.runs : INFINITY;
    impact->timeout = (double) times_timeout(c->scenario) / 1e9;
    if (sum.runs == 0)
        return sum;
    impact->spurious = spurious / (double) sum.runs;
    impact->longest = longest / (double) sum.runs;
    impact->overlaps = overlaps / (double) sum.runs;
    memcpy(impact->of, problem_sizes_of(&sum).of, sizeof impact->of);
    if (loses_only_last_write(search, &sum))
        impact->of[PROBLEM_LOST_WRITES] = 0;
    impact->reelects = sum.of[PROBLEM_LEADER_CHANGES].same_leader > 0;
    impact->down = measured > 0 ? problems_time_down(&sum) / measured : 0;
    impact->is_unstable = problems_are_unstable(&sum);
    return sum;
}

/* Problems that the caller did not ask about count only if they get worse. A problem that the
 * system accepts by design does not count against defaults that remove a worse one. */
struct evaluation fix_evaluate_runs(const struct fix_search *search, const struct fix *c,
                                    const struct problems *problems, struct impact before,
                                    struct impact after, const struct weights *weights)
{
    const bool restores = fix_causes(c) != NULL;
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE; kind++) {
        if (restores && kind > search->problem && problems->of[kind].by_design)
            before.of[kind] = after.of[kind] = 0;
        if (weights->only != 0 && (weights->only & PROBLEM_BIT(kind)) == 0
            && after.of[kind] <= CLEARLY_WORSE * before.of[kind])
            before.of[kind] = after.of[kind] = 0;
    }
    if (!fix_compares_failovers(search)) {
        before.crash = after.crash;
        before.stays_unhealthy = after.stays_unhealthy;
    }
    /* A value that removes a warning corrects a misconfiguration, even if it waits longer. */
    const bool corrects = c->remedies[0] != NULL && c->remedies[0]->kind == REMEDY_WARNED;
    struct evaluation v
        = fix_evaluate(&before, &after, weights, c->waits && !weights->is_trial && !corrects);
    if (v.rating == RATING_FIX && fix_allows_split_brain(search, c))
        v.rating = RATING_TRADE_OFF;
    return v;
}
