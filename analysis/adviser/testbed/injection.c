#include "analysis/adviser/testbed/injection.h"

#include <inttypes.h>
#include <math.h>

#include "analysis/adviser/testbed/work.h"
#include "analysis/base/builder.h"
#include "analysis/record/leaderships.h"
#include "analysis/runner/repeat.h"
#include "scenarios/language/language.h"
#include "scenarios/language/text/units.h"
#include "sim/members.h"

#define WINDOW_TIMEOUTS 6
#define CALM_TIMEOUTS 4
#define PARSE_EVENTS 1500 /* the cost of parsing a scenario, in events */

static sim_ns rounded(sim_ns timeout, sim_ns time)
{
    sim_ns grain = 1;
    while (grain * 1000 < timeout)
        grain *= 10;
    return (time + grain - 1) / grain * grain;
}

sim_ns injection_round(const struct testbed *testbed, sim_ns time)
{
    return rounded(testbed->timeout, time);
}

/* A write that hangs counts as failed only after its timeout. */
static sim_ns window_of(const struct scenario *s, sim_ns timeout)
{
    return rounded(timeout,
                   sim_add(WINDOW_TIMEOUTS * timeout + work_warm_up(s), s->workload.timeout));
}

sim_ns injection_window(const struct testbed *testbed)
{
    return window_of(testbed->source, testbed->timeout);
}

sim_ns injection_interval(const struct testbed *testbed)
{
    return injection_round(testbed, testbed->interval);
}

static sim_ns at_least_a_period(const struct testbed *testbed, sim_ns time)
{
    return testbed->source->services > 0 && time < SERVICE_PERIOD ? SERVICE_PERIOD : time;
}

sim_ns injection_calm(const struct testbed *testbed)
{
    return injection_round(testbed, at_least_a_period(testbed, CALM_TIMEOUTS * testbed->timeout));
}

sim_ns injection_silence(const struct scenario *s)
{
    if (s->transport != TRANSPORT_TCP || !cluster_has_store(s))
        return 0;
    /* An idle connection is tested after one keep-alive, and closed after another. */
    const sim_ns timeout = times_timeout(s);
    return rounded(timeout, sim_add(sim_times(s->keep_alive, 2), timeout));
}

struct injection injection_plan(const struct testbed *testbed, const char *setup, sim_ns ready,
                                uint64_t seed, unsigned repeat)
{
    /* No stream of the run has this seed, so the phase is independent of the run. */
    struct rng stream = rng_stream(~seed, RNG_LINK, repeat, 0);
    const uint64_t phase
        = rng_below(&stream, (uint64_t) at_least_a_period(testbed, testbed->timeout));
    return (struct injection){.setup = setup,
                              .seed = seed,
                              .ready = ready,
                              .at = injection_round(testbed, ready + (sim_ns) phase),
                              .window = injection_round(testbed, 1)};
}

struct injection injection_of_leader(const struct testbed *testbed, sim_ns ready, const char *fault,
                                     sim_ns length, uint64_t seed)
{
    struct injection injection = injection_plan(testbed, "", ready, seed, 0);
    /* The fault begins a little after the injection starts to measure, because it also fails the
     * writes that are in flight. */
    const sim_ns delay = injection_round(testbed, testbed->timeout / 2);
    const sim_ns at = injection.at + delay;
    const sim_ns away = length > 0 ? length : case_restart_time(testbed->source);
    injection.fault = (struct injection_fault){fault, {at, at}, {away, away}};
    injection.window = injection_round(testbed, delay + length + testbed->timeout);
    return injection;
}

/* ---- The scenario ---------------------------------------------------------------------------- */

/* A window can end before the last fault: a replacement adds its new member later, and a cluster
 * can stay down from the planned step on. */
static sim_ns end_of(const struct injection *injection, const struct scenario *s, sim_ns timeout)
{
    const sim_ns end = sim_add(injection->at, injection->window);
    const sim_ns last
        = injection->failure != NULL
              ? case_last_fault_at(injection->failure, injection->ready, injection->at)
              : injection->at;
    return end >= last ? end : rounded(timeout, sim_add(last, window_of(s, timeout)));
}

static struct phrase range_text(struct sim_range range)
{
    if (range.min == range.max)
        return exact_time(range.min);
    return phrase_format("%s..%s", exact_time(range.min).text, exact_time(range.max).text);
}

/* Returns what must precede the next entry. */
static const char *write_fault(FILE *out, const char *separator, const struct injection_fault *f)
{
    if (f->what == NULL)
        return separator;
    fprintf(out, "%s{at: %s, %s", separator, range_text(f->at).text, f->what);
    if (f->lasting.max > 0)
        fprintf(out, ", for: %s", range_text(f->lasting).text);
    fputc('}', out);
    return ", ";
}

static const char *faults_of(const struct injection *injection, const struct scenario *s,
                             struct arena *arena)
{
    const char *setup = injection->setup != NULL ? injection->setup : "";
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fprintf(out, "[%s", setup);
    const char *separator = write_fault(out, *setup != '\0' ? ", " : "", &injection->preparation);
    separator = write_fault(out, separator, &injection->fault);
    if (injection->failure != NULL) {
        fputs(separator, out);
        case_write_faults(out, s, injection->failure, injection->ready, injection->at);
    }
    fputc(']', out);
    return builder_close(&b);
}

struct fix_changes injection_changes(const struct injection *injection, const struct scenario *s,
                                     struct arena *arena)
{
    const sim_ns timeout = times_timeout(s);
    const char *duration
        = arena_format(arena, "%s", exact_time(end_of(injection, s, timeout)).text);
    struct fix_changes c
        = {{{"faults", faults_of(injection, s, arena)}, {"duration", duration}}, 2};
    if (injection->load == LOAD_LIGHT || injection->load == LOAD_SPARSE) {
        const unsigned rate = injection->load == LOAD_LIGHT ? WRITES_TO_MEASURE : WRITES_TO_DETECT;
        writes_add(&c, s, rounded(timeout, writes_interval(s, rate)), arena);
    } else if (injection->load == LOAD_IDLE && s->workload.interval > 0) {
        writes_add(&c, s, 0, arena);
    }
    if (injection->failure != NULL && injection->failure->kind == CASE_REPLACEMENT
        && s->spares == 0)
        fix_changes_set(&c, "cluster.spares", "1");
    if (!injection->keeps_stalls)
        fix_changes_calm(&c, s);
    return c;
}

const char *injection_command(struct arena *arena, const struct testbed *testbed,
                              const struct injection *injection, const char *path)
{
    const struct fix_changes c = injection_changes(injection, testbed->source, arena);
    struct builder b;
    repeat_write(
        builder_open(&b, arena),
        &(struct repeat){testbed->source, path, .seed = &injection->seed, c.list, c.count});
    return builder_close(&b);
}

struct scenario *injection_scenario(const struct testbed *testbed,
                                    const struct injection *injection, struct failure *failure)
{
    struct arena arena = {0};
    const struct fix_changes c = injection_changes(injection, testbed->source, &arena);
    struct diagnostics wrong = {0};
    struct scenario *s = scenario_changed(testbed->source, c.list, c.count, &wrong);
    if (s == NULL)
        failure_set_user(failure, "the scenario cannot run with the faults %s: %s", c.list[0].value,
                         wrong.items[0].message);
    diagnostics_clear(&wrong);
    arena_free(&arena);
    return s;
}

/* ---- The run --------------------------------------------------------------------------------- */

static bool check_end(const struct run_record *record, struct failure *failure)
{
    return record->result.status == WORLD_ENDED
           || failure_set_user(failure,
                               "a trial with seed %" PRIu64 " did not reach its end (%s); "
                               "try the scenario with `conclave sweep` first",
                               record->result.seed, world_status_names[record->result.status]);
}

/* A failure also fails the writes in flight, so their outage begins earlier. If it happens during
 * the failover of a planned step, all of that outage counts, as in `run`. */
static sim_ns problems_begin(const struct injection *injection, const struct run_record *record)
{
    const struct scenario *s = record->scenario;
    const struct run_result *r = &record->result;
    const sim_ns way = sim_add(times_handover(s), s->workload.interval),
                 most = times_timeout(s) / 2;
    if (injection->failure == NULL)
        return injection->at;
    sim_ns begin = injection->at;
    for (uint32_t i = 1; i < r->outage_count; i++)
        if (r->outages[i].begin < begin && r->outages[i].end > begin && !r->outages[i].open)
            begin = r->outages[i].begin;
    return begin - (way < most ? way : most);
}

bool injection_observe(const struct injection *injection, const struct run_record *record,
                       const struct requirements *required, struct injection_result *result,
                       struct failure *failure)
{
    const struct run_result *r = &record->result;
    if (!check_end(record, failure))
        return false;
    *result = (struct injection_result){
        .injection = *injection,
        .problems = problems_of(record, problems_begin(injection, record)),
        .leader = leader_before(r, injection->at),
        .ends_with_leader = leader_before(r, r->ended_at) != NODE_NONE,
        .spare_votes = r->member_event_count > 0
                       && member_is_in(r->member_events[r->member_event_count - 1].set.voters,
                                       scenario_first_members(record->scenario)),
        .breaks_requirement = required != NULL && !requirements_are_met(required, record)};
    return true;
}

/* An injection must have the leader that starts_find() has seen with its seed, so it also needs the
 * priorities that this seed shuffles. */
static struct scenario *scenario_to_run(const struct testbed *testbed,
                                        const struct injection *injection, struct failure *failure)
{
    struct scenario *s = injection_scenario(testbed, injection, failure);
    if (s == NULL || !scenario_draws(s))
        return s;
    struct diagnostics wrong = {0};
    struct scenario *shuffled = scenario_of_seed(s, injection->seed, &wrong);
    if (shuffled == NULL)
        (void) run_failed(failure);
    diagnostics_clear(&wrong);
    scenario_free(s);
    return shuffled;
}

/* `calm`: see injection_wait(); 0: the run ends with its window. */
static bool run_trial(const struct testbed *testbed, const struct injection *injection, sim_ns calm,
                      struct run_record *record, struct failure *failure)
{
    *record = (struct run_record){0};
    if (!budget_spend(testbed->budget, PARSE_EVENTS, failure))
        return false;
    struct scenario *s = scenario_to_run(testbed, injection, failure);
    if (s == NULL)
        return false;
    const uint64_t memory = budget_memory_max(s);
    const struct worker_options options
        = {memory, .calm = calm > 0 ? &calm : NULL, .without_hash = true};
    struct worker *worker = worker_create_with(s, &options);
    const bool ran
        = worker != NULL
          && worker_run(worker, injection->seed, budget_events_max(testbed->budget), record);
    worker_free(worker);
    record->drawn = s;
    return ran ? budget_charge(testbed->budget, record, failure) && check_end(record, failure)
               : run_failed(failure);
}

bool injection_simulate(const struct testbed *testbed, const struct injection *injection,
                        struct run_record *record, struct failure *failure)
{
    return run_trial(testbed, injection, 0, record, failure);
}

/* The printed command can have a shorter duration, because `conclave run` extends it by itself. */
static sim_ns window_to_show(const struct testbed *testbed, const struct injection_result *result,
                             sim_ns end)
{
    const sim_ns enough = result->problems.of[PROBLEM_STAYS_DOWN].at + injection_window(testbed);
    const bool shortens = problems_worst(&result->problems) == PROBLEM_STAYS_DOWN && enough < end;
    return injection_round(testbed, (shortens ? enough : end) - result->injection.at);
}

bool injection_wait(const struct testbed *testbed, const struct injection *injection, sim_ns calm,
                    const struct requirements *required, struct injection_result *result,
                    struct failure *failure)
{
    struct run_record record;
    sim_assert(calm > 0);
    const bool good = run_trial(testbed, injection, calm, &record, failure)
                      && injection_observe(injection, &record, required, result, failure);
    if (good)
        result->injection.window = window_to_show(testbed, result, record.result.ended_at);
    run_record_free(&record);
    return good;
}

double injection_outage(const struct injection_result *result)
{
    const struct problem *h = &result->problems.of[PROBLEM_OUTAGE];
    return fmax(h->longest, h->remaining);
}
