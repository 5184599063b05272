#include "analysis/advice/cure/measure.h"

#include <math.h>

#include "analysis/base/builder.h"
#include "scenarios/language/systems/translation.h"

#define SEEDS 20u
#define SEEDS_MAX 80u /* for a rare harm */
#define SHARES 16u    /* of the budget; the runs of one candidate get one */
#define RUN_SHARES 8u /* a single run may take one of so many */
#define QUICK_CRASHES 6u
#define UNHEALTHY_SEEDS 2u
#define TRIAL_TIMEOUTS 16 /* about so long is a run of the testbed */
#define YEARS 8u
#define YEAR_REPEATS 8u

struct cure_run {
    struct harms harms;
    node_id leader; /* when the first fault begins */
    bool late;
    uint64_t failed;
    uint32_t faults;
    sim_ns open_for; /* the last fault still lasts at the end, and began so long before; or 0 */
};

/* ---- Runs ------------------------------------------------------------------------------------ */

struct collecting {
    struct cure_run *runs;
    unsigned count;
    sim_ns settled; /* the start is over */
    sim_ns cut_at;  /* above 0: a run had too many events */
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
    *run = (struct cure_run){harms_after_start(record, first < all->settled ? first : all->settled),
                             NODE_NONE, .faults = r->fault_count};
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

/* Adds runs until there are `count`, or until they have taken `budget` events. */
static bool run_seeds(struct cures *cures, const struct scenario *s, struct collecting *all,
                      unsigned count, uint64_t budget, struct failure *failure)
{
    const struct cure_request *r = &cures->request;
    const bool is_probe = cures->plan.seeds == 0;
    struct batch batch = {s,
                          {(r->seed != 0 ? r->seed : s->seed) + all->count, count - all->count},
                          .jobs = r->jobs,
                          .events_max = is_probe ? CURE_BUDGET_FULL / RUN_SHARES : CURE_BUDGET_FULL,
                          .budget = budget,
                          .finds_outlooks = true};
    const struct testbed *start = &cures->present->testbed;
    const double slower = (double) times_timeout(s) / (double) start->timeout;
    all->settled = (sim_ns) fmin(2 * slower * (double) start->settled, (double) s->duration / 2);
    const bool good = count <= all->count || batch_run(&batch, collect, all, failure);
    cures->events += batch.events;
    cures->runs += batch.runs;
    return good;
}

static bool run_candidate(struct cures *cures, struct cure *c, unsigned count, uint64_t budget,
                          struct failure *failure)
{
    if (c->runs == NULL)
        c->runs = arena_array(&cures->arena, SEEDS_MAX, sizeof *c->runs);
    if (c->measured == NULL)
        c->measured = cure_plan_apply(cures, c, 1);
    if (c->runs == NULL || c->measured == NULL)
        return failure_set(failure, "out of memory");
    struct collecting all = {c->runs, .count = c->run_count};
    const bool good = run_seeds(cures, c->measured, &all, count, budget, failure);
    c->run_count = all.count;
    if (all.cut_at > 0 && cures->plan.seeds == 0) {
        cures->plan.duration = c->measured->duration = all.cut_at;
        cures->plan.cut = true;
    }
    return good;
}

/* ---- Impacts --------------------------------------------------------------------------------- */

static bool led_before(const struct cures *cures, node_id leader)
{
    for (unsigned i = 0; i < cures->present->run_count; i++)
        if (cures->present->runs[i].leader == leader)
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
    const bool in_flight = lost->by_design && 2 * lost->runs < h->runs
                           && lost->longest < 1.5 * (double) cures->plan.interval / 1e9;
    impact->of[HARM_BROKEN_PROMISE] = (double) h->of[HARM_BROKEN_PROMISE].runs / runs;
    impact->of[HARM_STAYS_DOWN] = (double) h->of[HARM_STAYS_DOWN].runs / runs;
    impact->of[HARM_TWO_WRITERS] = h->of[HARM_TWO_WRITERS].seconds / runs;
    impact->of[HARM_LOST_WRITES] = in_flight ? 0 : lost->seconds / runs;
    impact->of[HARM_OUTAGE] = harms_time_down(h) / runs;
    impact->of[HARM_LEADER_CHANGES] = (double) h->of[HARM_LEADER_CHANGES].count / runs;
}

/* Leaves the figures of failovers as they are. A run does not count if other priorities have given it a leader
 * that the faults never met. If no run counts, the candidate has missed all faults. */
static struct harms sum_runs(const struct cures *cures, const struct cure *c,
                             const struct cure_run *runs, unsigned count, struct impact *impact)
{
    const bool moves = moves_leader(cures, c);
    struct harms sum = {0};
    double late = 0;
    impact->failed = 0;
    for (const struct cure_run *run = runs; run < runs + count; run++) {
        if (moves && !led_before(cures, run->leader))
            continue;
        harms_add(&sum, &run->harms);
        late += run->late || (c->waits && outlasts(c, run));
        impact->failed |= run->failed;
    }
    impact->late = sum.runs > 0 ? late / (double) sum.runs : INFINITY;
    if (sum.runs > 0)
        fill_impact(cures, &sum, impact);
    return sum;
}

/* Harms that the caller does not ask about can only speak against a change. */
static struct cure_verdict judge_asked(const struct cures *cures, struct impact before,
                                       struct impact after, bool waits)
{
    for (unsigned kind = 0; kind < HARM_OUTAGE && cures->request.only != 0; kind++)
        if ((cures->request.only & HARM_BIT(kind)) == 0 && after.of[kind] <= 1.5 * before.of[kind])
            before.of[kind] = after.of[kind] = 0;
    return cure_judge(&before, &after, &cures->weights, waits);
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

static bool try_failovers(struct cures *cures, struct cure *c, struct failure *failure)
{
    if (c->has_failovers)
        return true;
    c->has_failovers = true;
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
    return !c->testbed.elects
           || testbed_run(&c->testbed, &e, (struct seeds){1, UNHEALTHY_SEEDS}, note_unhealthy,
                          &c->impact, failure);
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
    c->impact.of[HARM_LEADER_CHANGES] = c->year.of[SCORE_CHANGES];
    return true;
}

bool cure_turn_to_year(struct cures *cures, struct failure *failure)
{
    cures->plan.as_year = true;
    cures->weights.steady = true;
    cures->weights.crashes = cures->request.failures;
    cures->weights.faults = INFINITY;
    cures->weights.least_gain = CURE_GAIN_MIN;
    return take_year(cures, cures->present, failure);
}

/* ---- Candidates ------------------------------------------------------------------------------ */

static unsigned few_seeds(const struct cures *cures)
{
    const unsigned all = cures->plan.seeds;
    return all <= 2 ? all : all / 4 > 2 ? all / 4 : 2;
}

/* Compares runs with the same ones of the present settings. *shown: these have the problem. */
static struct cure_verdict judge_first(const struct cures *cures, const struct cure *c,
                                       const struct cure_run *runs, unsigned count, bool *shown)
{
    const struct cure *present = cures->present;
    struct impact before = present->impact, after = present->impact;
    (void) sum_runs(cures, present, present->runs, count, &before);
    (void) sum_runs(cures, c, runs, count, &after);
    *shown = impact_problems(&before, &cures->weights)
             == impact_problems(&present->impact, &cures->weights);
    return judge_asked(cures, before, after, c->waits);
}

bool cure_examine(struct cures *cures, struct cure *c, bool screens, struct failure *failure)
{
    const struct cure *present = cures->present;
    const bool by_runs = !cures->plan.as_year;
    if (screens && by_runs && !cures->of_crash && !moves_leader(cures, c)) {
        bool shown;
        if (!run_candidate(cures, c, few_seeds(cures), 0, failure))
            return false;
        c->verdict = judge_first(cures, c, c->runs, few_seeds(cures), &shown);
        if (shown && c->verdict.left >= 1 - CURE_EQUAL)
            return true;
    }
    if (cures->of_crash && !try_failovers(cures, c, failure))
        return false;
    if (screens && cures->of_crash && isinf(c->impact.crash)) {
        c->verdict = (struct cure_verdict){RATING_NOTHING, .left = 1};
        return true;
    }
    if (by_runs ? !run_candidate(cures, c, cures->plan.seeds, 0, failure)
                : !take_year(cures, c, failure))
        return false;
    if (by_runs)
        c->harms = sum_runs(cures, c, c->runs, cures->plan.seeds, &c->impact);
    else
        c->impact.late = present->impact.late;
    if (!c->has_failovers)
        c->impact.crash = present->impact.crash;
    c->verdict = judge_asked(cures, present->impact, c->impact, c->waits);
    if (screens && c->verdict.rating < RATING_TRADE)
        return true;
    if (!try_failovers(cures, c, failure))
        return false;
    c->verdict = judge_asked(cures, present->impact, c->impact, c->waits);
    return true;
}

bool cure_try_longer(struct cures *cures, const struct cure *c, double factor, double *left,
                     struct failure *failure)
{
    const unsigned count = (few_seeds(cures) + cures->plan.seeds) / 2;
    struct collecting all = {.runs = arena_array(&cures->arena, count, sizeof *all.runs)};
    struct scenario *s = all.runs != NULL ? cure_plan_apply(cures, c, factor) : NULL;
    bool shown;
    const bool good = s == NULL ? failure_set(failure, "out of memory")
                                : run_seeds(cures, s, &all, count, 0, failure);
    if (good)
        *left = judge_first(cures, c, all.runs, count, &shown).left;
    scenario_free(s);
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
    const double span = cure_plan_span(&cures->plan, s), timeout = (double) times_timeout(s) / 1e9;
    cures->weights = (struct weights){
        .change_cost = (double) s->leader_change_cost / 1e9,
        .priced = price != NULL && !is_system_default(scenario_translation(s), key),
        .steady = span > 0,
        .asks_crash = cures->request.thorough && cures->present->testbed.elects,
        .crashes = span > 0 ? cures->request.failures * span / YEAR_SECONDS : 1,
        .least_gain = span > 0 ? CURE_GAIN_MIN * span / YEAR_SECONDS : timeout / 4};
    for (unsigned i = 0; i < cures->plan.seeds; i++)
        cures->weights.faults += (double) cures->present->runs[i].faults / cures->plan.seeds;
    /* One or two incidents in all runs together can be chance. */
    cures->weights.least_gain = fmax(cures->weights.least_gain, timeout / cures->plan.seeds);
}

bool cure_measure_present(struct cures *cures, struct failure *failure)
{
    struct cure *c = cures->present;
    const uint64_t share = cures->request.budget / SHARES;
    cures->plan = cure_plan_of(c->scenario);
    if (!cure_open_testbed(cures, c, failure) || !run_candidate(cures, c, 1, 0, failure))
        return false;
    cures->plan.seeds = 1;
    if (cures->events < share && !run_candidate(cures, c, SEEDS, share - cures->events, failure))
        return false;
    c->harms = sum_runs(cures, c, c->runs, c->run_count, &c->impact);
    if (is_rare(&c->harms) && !run_candidate(cures, c, SEEDS_MAX, share, failure))
        return false;
    c->harms = sum_runs(cures, c, c->runs, c->run_count, &c->impact);
    cures->plan.seeds = c->run_count;
    if (!try_failovers(cures, c, failure))
        return false;
    set_weights(cures);
    return true;
}
