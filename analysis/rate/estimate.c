#include "analysis/rate/estimate.h"

#include <math.h>

#include "analysis/rate/sources.h"
#include "analysis/rate/words.h"
#include "analysis/rate/writes.h"
#include "analysis/runner/batch.h"
#include "scenarios/language/text/units.h"

#define RUN_TIMEOUTS_MIN 100 /* a shorter run would mostly test the start */
#define RUN_DAYS_MAX 30
#define RUN_EVENTS 250000u    /* a round has runs of about this size */
#define RUN_EVENTS_MIN 10000u /* what a run costs at least, so that every budget ends */
#define RUN_EVENTS_MAX 2000000u
#define ROUND_RUNS_MAX 16u
#define DRAWS_PER_EVENT 4    /* so many draws of a stall take at most the time of one event */
#define EXTRA_DAYS_MAX 3650  /* from then on, only plain runs can add anything */
#define PHASE_DAYS_MAX 36500 /* fits into a sim_ns */

#define PART_SEEDS (UINT64_C(1) << 32) /* between the runs of one trial */

/* One run, or several short ones, and what they have shown. */
struct trial {
    bool is_extra;
    uint64_t seed, draws_max;
    sim_ns duration, phase;
    struct rate found;
};

struct round {
    const struct everyday *everyday;
    struct trial trials[ROUND_RUNS_MAX];
    size_t count;
    bool has_extra; /* the estimate has runs with extra stalls, if not in every round */
};

static double days_of(sim_ns time)
{
    return (double) time / DAY;
}

/* ---- One run --------------------------------------------------------------------------------- */

/* A cluster without a leader has no false failover, and that says nothing good about it. */
static sim_ns time_with_leader(const struct run_result *r)
{
    if (r->outage_count == 0 || result_never_led(r))
        return 0;
    const struct outage_row *last = &r->outages[r->outage_count - 1];
    return (last->open ? last->begin : r->ended_at) - r->outages[0].end;
}

/* False if one selector cannot say whom the stall hits. */
static bool find_target(const struct scenario *s, const struct fault_spec *f, bool hits_leader,
                        enum stall_target *target)
{
    const struct selector *nodes = &f->arguments.target;
    const bool is_simple
        = (fault_kinds[f->kind]->effects & (FAULT_PAUSES | FAULT_STALLS | FAULT_CUTS)) != 0
          && f->arguments.direction == DIRECTION_BOTH && f->arguments.only.count == 0;
    if (!is_simple || nodes->count == 0)
        return false;
    const struct selector_item first = nodes->items[0];
    if (first.kind == SELECTOR_STORE || (first.kind == SELECTOR_NODE && first.index >= s->nodes))
        *target = STALL_OF_STORE;
    else if (first.kind == SELECTOR_ALL || (nodes->count >= s->nodes && s->nodes > 1))
        *target = STALL_OF_ALL;
    else
        *target = hits_leader ? STALL_OF_LEADER : STALL_OF_FOLLOWER;
    return true;
}

static void keep_longer(struct rate_example *kept, const struct rate_example *other)
{
    if (other->length <= kept->length)
        return;
    kept->length = other->length;
    kept->fault = other->fault;
    kept->target = other->target;
}

/* Returns whether a long stall explains the false failover. */
static bool take_suspect(const struct everyday *e, const struct run_sources *sources,
                         struct election_suspect suspect, struct rate *found)
{
    if (suspect.length == 0 || suspect.spec < e->lasting_count)
        return false;
    const uint32_t origin = sources->origins[suspect.spec - e->lasting_count];
    const struct hiccup_source *h = &e->sources[origin];
    const bool is_long = suspect.length > e->long_stall && everyday_boosts(e, origin);
    if (suspect.length <= e->long_delay) /* too short to be blamed without a test */
        return is_long;
    struct rate_example example = {.length = suspect.length, .fault = h->fault.kind};
    if (everyday_is_one_time(e, origin)) {
        found->daily_count++;
        found->daily_entry = h->entry - e->first_fault_entry;
    } else if (find_target(e->written, &h->fault, suspect.hits_leader, &example.target)) {
        keep_longer(&found->example, &example);
    }
    return is_long;
}

static void take_result(const struct everyday *e, const struct run_sources *sources,
                        const struct run_result *r, struct trial *t)
{
    struct rate_runs *runs = t->is_extra ? &t->found.extra : &t->found.plain;
    const double own_days = days_of(time_with_leader(r));
    /* The stalls that came after the end of the run, or of its last leader, have tested nothing. */
    const bool has_ended_early
        = 2 * time_with_leader(r) < sources->duration || r->status != WORLD_ENDED;
    const double share = has_ended_early ? own_days / days_of(sources->duration) : 1;
    runs->events += (r->events > RUN_EVENTS_MIN ? r->events : RUN_EVENTS_MIN)
                    + sources->draws / DRAWS_PER_EVENT;
    runs->simulated_days += days_of(r->ended_at);
    runs->days += share * sources->extra_days + (sources->has_all_written ? own_days : 0);
    for (uint32_t i = 0; i < r->election_count; i++) {
        if (r->elections[i].false_failover == FALSE_FAILOVER_NONE)
            continue;
        runs->count++;
        const bool is_of_long_stall = take_suspect(e, sources, r->elections[i].suspect, &t->found);
        t->found.other_count += !t->is_extra && !is_of_long_stall;
    }
}

static bool run_part(const struct everyday *e, const struct run_sources *sources, uint64_t seed,
                     struct trial *t)
{
    struct scenario *scenario
        = everyday_scenario(e, seed, sources->duration, sources->all, sources->count);
    struct worker *worker = worker_create_with(
        scenario, &(struct worker_options){MEMORY_MAX_DEFAULT, .without_hash = true});
    struct run_record record = {0};
    if (worker != NULL)
        worker_lend(worker);
    const bool ran = worker != NULL && worker_run(worker, seed, RUN_EVENTS_MAX, &record);
    if (ran)
        take_result(e, sources, &record.result, t);
    run_record_free(&record);
    worker_free(worker);
    scenario_free(scenario);
    return ran;
}

/* After a one-time stall, the trial goes on with a fresh cluster and another seed. */
static bool run_trial(void *context, size_t number, struct failure *failure)
{
    struct round *round = context;
    const struct everyday *e = round->everyday;
    struct trial *t = &round->trials[number];
    (t->is_extra ? &t->found.extra : &t->found.plain)->runs = 1;
    for (uint64_t seed = t->seed;; seed += PART_SEEDS) {
        struct arena arena = {0};
        const struct run_sources sources
            = t->is_extra ? sources_extra(e, t->duration, seed, t->draws_max, &arena)
                          : sources_plain(e, t->duration, t->phase, &arena);
        const bool ran = run_part(e, &sources, seed, t);
        arena_free(&arena);
        t->duration -= sources.duration;
        t->draws_max -= sources.draws;
        if (!ran || !sources.ends_with_one_time_stall || t->duration <= 0)
            return ran || run_failed(failure);
    }
}

/* ---- One round ------------------------------------------------------------------------------- */

/* The duration of a run with so many events, as the earlier runs of its kind have shown. */
static sim_ns duration_for(const struct everyday *e, const struct rate_runs *earlier,
                           uint64_t events)
{
    const sim_ns least = sim_times(e->timeout, RUN_TIMEOUTS_MIN);
    const double days = earlier->runs == 0
                            ? 0
                            : earlier->simulated_days * (double) events / (double) earlier->events;
    const sim_ns wanted = (sim_ns) (fmin(days, RUN_DAYS_MAX) * DAY);
    return wanted > least ? wanted : least;
}

/* An even number, so that a round can have as many runs of one kind as of the other. */
static size_t runs_for(const struct everyday *e, const struct rate_runs *plain, uint64_t events)
{
    if (plain->simulated_days <= 0)
        return 2;
    const double shortest
        = days_of(duration_for(e, plain, 0)) * (double) plain->events / plain->simulated_days;
    const size_t pairs = (size_t) ((double) events / fmax(shortest, RUN_EVENTS) / 2);
    return pairs == 0 ? 2 : 2 * (pairs < ROUND_RUNS_MAX / 2 ? pairs : ROUND_RUNS_MAX / 2);
}

static void plan_round(struct round *round, const struct rate *rate, struct rate_limit limit)
{
    const bool has_extra = round->has_extra && rate->extra.days < EXTRA_DAYS_MAX;
    const struct everyday *e = round->everyday;
    const size_t runs = runs_for(e, &rate->plain, rate_round_events(rate));
    const uint64_t events = rate_round_events(rate) / runs;
    const uint64_t plain_events
        = has_extra ? (uint64_t) ((double) events * rate_plain_length(rate, limit)) : events;
    sim_ns phase = (sim_ns) (fmod(rate->plain.simulated_days, PHASE_DAYS_MAX) * DAY);
    round->count = 0;
    for (size_t i = 0; i < runs; i++) {
        const bool is_extra = has_extra && i % 2 == 1;
        if (!is_extra && plain_events == 0)
            continue;
        struct trial *t = &round->trials[round->count++];
        *t = (struct trial){.is_extra = is_extra,
                            .seed = rate->plain.runs + rate->extra.runs + round->count,
                            .draws_max = events * DRAWS_PER_EVENT,
                            .phase = phase};
        t->duration = is_extra ? duration_for(e, &rate->extra, events)
                               : duration_for(e, &rate->plain, plain_events);
        phase = t->is_extra ? phase : sim_add(phase, t->duration);
    }
}

static void add_runs(struct rate_runs *all, const struct rate_runs *more)
{
    all->runs += more->runs;
    all->events += more->events;
    all->count += more->count;
    all->simulated_days += more->simulated_days;
    all->days += more->days;
}

static void add_round(struct rate *rate, const struct round *round)
{
    for (const struct trial *t = round->trials; t < round->trials + round->count; t++) {
        add_runs(&rate->plain, &t->found.plain);
        add_runs(&rate->extra, &t->found.extra);
        /* Without extra stalls, all false failovers have the same days. */
        rate->other_count += round->has_extra ? t->found.other_count : 0;
        rate->daily_count += t->found.daily_count;
        if (t->found.daily_count > 0)
            rate->daily_entry = t->found.daily_entry;
        if (rate->example.kind == EXAMPLE_UNSOUGHT)
            keep_longer(&rate->example, &t->found.example);
    }
}

/* Without writes, a stalled disk would pass with any timeout. NULL: it needs or allows none. */
static struct scenario *with_missing_writes(const struct scenario *scenario)
{
    if (!scenario_lacks_writes(scenario))
        return NULL;
    char interval[UNIT_TEXT_MAX];
    struct diagnostics wrong = {0};
    write_duration(interval, writes_interval(scenario, WRITES_TO_DETECT));
    struct scenario *changed
        = scenario_changed(scenario, &(struct override){"workload.interval", interval}, 1, &wrong);
    diagnostics_clear(&wrong);
    return changed;
}

bool rate_estimate(struct rate *rate, const struct scenario *scenario, struct rate_test test,
                   struct rate_work work, struct failure *failure)
{
    if (rate_is_enough(rate, test) || !everyday_exists(scenario))
        return true;
    struct everyday everyday;
    struct scenario *with_writes = with_missing_writes(scenario);
    everyday_open(&everyday, with_writes != NULL ? with_writes : scenario);
    struct round round = {.everyday = &everyday, .has_extra = sources_want_extra(&everyday)};
    struct progress progress = progress_begin(work.is_quiet);
    bool good = true;
    while (good && !rate_is_enough(rate, test)) {
        plan_round(&round, rate, test.limit);
        good = batch_run_tasks(
            &(struct batch_tasks){run_trial, &round, round.count, .jobs = work.jobs}, failure);
        if (!good)
            break;
        add_round(rate, &round);
        rate->daily_entries = everyday.daily_entries;
        rate->has_other_causes = everyday_has_other_causes(&everyday);
        rate->recorded_days = everyday.recorded_days;
        rate->is_undisturbed
            = everyday_is_calm(&everyday) && rate_count(rate) == 0 && rate_days(rate) > 0;
        if (progress_is_due(&progress))
            progress_say(&progress, "estimating the false failovers at a timeout of %s: %s",
                         phrase_time(everyday.timeout).text, rate_cell(rate).text);
    }
    progress_end(&progress);
    everyday_close(&everyday);
    scenario_free(with_writes);
    return good;
}
