#include "analysis/search/fuzz/search.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/runner/batch.h"
#include "analysis/search/shrink/goal.h"

#define ROUND 1024u /* scenarios whose results are in memory at once */
/* Some models need a hundred times as many events for a run as Raft does. */
#define EVENTS_BUDGET UINT64_C(400000000)

/* Each scenario of a model gets several seeds, which share the cost of reading it and of building
 * its world. */
static const struct {
    uint64_t runs, seeds;
} budgets[] = {[TARGET_MODEL] = {50000, 4},
               [TARGET_PROGRAM] = {300, 1},
               [TARGET_SERVER] = {100, 1},
               [TARGET_SLOW_STARTER] = {12, 1}};

uint64_t search_default_runs(const struct target *t)
{
    return t->kind >= TARGET_SERVER && !target_has_checks(t) ? 0 : budgets[t->kind].runs;
}

static const char *search_text(struct arena *arena, const struct search *s, struct sample sample)
{
    const struct strategy *strategy = strategies[strategy_of(s->target, sample.scenario)];
    return draft_scenario(arena, s->target, strategy, s->seed, sample.scenario);
}

struct suspect search_suspect(struct arena *arena, const struct search *s,
                              const struct sample *which)
{
    const struct coverage_of_runs *c = &s->done;
    const struct sample sample = *which;
    const bool is_bug = which == &c->failed;
    if (!sample.exists)
        return (struct suspect){0};
    return (struct suspect){.text = search_text(arena, s, sample),
                            .seed = sample.seed,
                            .check = is_bug ? c->check : NULL,
                            .remark = "the search was interrupted before it could shrink this run",
                            .signature = c->signature,
                            .problem = is_bug && c->assertion[0] != '\0' ? c->assertion : NULL,
                            .strategy = strategies[strategy_of(s->target, sample.scenario)]->name,
                            .run = sample.run,
                            .is_warning = !is_bug};
}

/* A violation that a broken assumption excuses is no bug. */
static bool is_excused(const struct run_record *record, const struct expectation *e)
{
    return run_record_broken(record) == 0 && record->result.invariants.violated != 0
           && expression_has_metric(e->expression, "safety_violations");
}

const struct expectation *search_failed_expectation(const struct run_record *record)
{
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++)
        if (record->expectations[i].truth == TRUTH_FALSE
            && !is_excused(record, &record->scenario->expectations[i]))
            return &record->scenario->expectations[i];
    return NULL;
}

bool search_knows(const struct search *s, const struct run_record *record)
{
    const uint64_t signature = suspect_signature(record);
    for (uint32_t i = 0; signature != 0 && i < s->known_count; i++)
        if (s->known[i] == signature)
            return true;
    return false;
}

/* ---- One scenario ---------------------------------------------------------------------------- */

/* Whether warm-ups began, and none of them finished. Then nobody has written. */
static bool only_warmed_up(const struct run_result *r)
{
    for (uint32_t i = 0; i < r->work_period_count; i++)
        if (r->work_periods[i].state != WORK_WARM_UP
            || r->work_periods[i].end_reason == WORK_END_ON_TIME)
            return false;
    return r->work_period_count > 0;
}

static uint32_t checked_properties(const struct target *t, const struct run_record *record)
{
    const struct run_result *r = &record->result;
    const struct workload *load = &record->scenario->workload;
    const bool writes = load->interval > 0 && !only_warmed_up(r);
    uint32_t unchecked = r->voided.promises;
    unchecked |= r->liveness_checks == 0 ? OF_LIVENESS : 0;
    unchecked |= !writes || load->guard != GUARD_FENCING ? FENCING_MONOTONIC : 0;
    unchecked |= load->kind != WORKLOAD_LOCK ? LOCK_TOKEN_INCREASES : 0;
    unchecked |= !writes || !r->knows_the_log ? WRITE_DURABILITY : 0;
    unchecked |= r->client.read_back != READ_BACK_COMPLETE ? WRITES_SURVIVE : 0;
    unchecked |= t->kind >= TARGET_SERVER ? LEGAL_CALLS : 0;
    return t->properties & ~unchecked;
}

static bool expects(const struct scenario *s, const char *metric)
{
    for (uint32_t i = 0; i < s->expectation_count; i++)
        if (expression_has_metric(s->expectations[i].expression, metric))
            return true;
    return false;
}

/* Whether a failed run may only have a gap in its log. A line that names a term is no such gap. */
static bool rests_on_hidden_role(const struct run_record *record)
{
    const struct violation_row *v = goal_violation(record, 0);
    const struct expectation *e = search_failed_expectation(record);
    if (v != NULL)
        return (v->property & OF_LIVENESS) != 0 && suspect_hidden_role(record) != NULL;
    return suspect_exit(record) == NULL && suspect_hidden_leader(record) != NULL
           && expression_has_metric(e->expression, "stuck_without_leader");
}

static void count_run(struct coverage_of_runs *c, const struct search *s,
                      const struct run_record *record, struct sample sample)
{
    const struct run_result *r = &record->result;
    const bool is_faithful = suspect_unsupported(record) == NULL;
    const bool has_started = suspect_failed_start(record) == NULL;
    const bool is_complete = run_record_is_complete(record) && is_faithful;
    const bool is_known = search_knows(s, record);
    c->runs++;
    c->repeats += is_known;
    c->events += r->events;
    c->faults += r->fault_count;
    c->elections += r->election_count;
    c->seconds += (double) r->ended_at / 1e9;
    c->led += r->leadership_count > 0;
    c->warming += only_warmed_up(r);
    c->unfinished += !is_complete && has_started && !is_known;
    if (is_complete && r->leadership_count > 0)
        c->properties |= checked_properties(s->target, record);
    c->exits += !has_started || suspect_exit(record) != NULL;
    /* The server file has passed the calibration. So a failed start comes from a fault, such as a
     * partition while the server joins. */
    if (!has_started && !c->failed_start.exists)
        c->failed_start = sample;
    if (!is_faithful && !c->unsupported.exists)
        c->unsupported = sample;
    const bool has_failed
        = search_failed_expectation(record) != NULL || suspect_exit(record) != NULL;
    if (!is_faithful || is_known || !has_failed)
        return;
    if (rests_on_hidden_role(record)) {
        c->doubted++;
    } else {
        c->failed = sample;
        c->check = suspect_check(record);
        c->signature = suspect_signature(record);
    }
}

struct round {
    struct search *search;
    uint64_t first; /* among the scenarios of this shard */
    size_t counted;
    struct coverage_of_runs results[ROUND];
};

static uint64_t scenario_number(const struct round *round, size_t task)
{
    return (round->first + task) * round->search->shard_count + round->search->shard;
}

static bool run_seeds(const struct search *s, const struct scenario *scenario, uint64_t number,
                      struct coverage_of_runs *c, struct failure *failure)
{
    const uint64_t seeds = budgets[s->target->kind].seeds;
    const struct worker_options options = {DRAFT_MEMORY_MAX, .without_hash = true};
    struct worker *worker = worker_create_with(scenario, &options);
    bool good = worker != NULL;
    if (good)
        worker_lend(worker);
    for (uint64_t i = 0; good && i < seeds && number * seeds + i < s->runs && !c->failed.exists;
         i++) {
        const struct sample sample = {true, number, scenario->seed + i, number * seeds + i + 1};
        struct run_record record;
        good = worker_run(worker, sample.seed, DRAFT_EVENTS_MAX, &record);
        if (good) {
            count_run(c, s, &record, sample);
        } else if (assertion_caught() != NULL) {
            (void) snprintf(c->assertion, sizeof c->assertion, "%s", assertion_caught());
            c->failed = sample;
            c->check = CHECK_ASSERTION;
            c->signature = suspect_hash_message(c->assertion);
            c->runs++;
            good = true;
        }
        run_record_free(&record);
    }
    c->checked_quorum = expects(scenario, "elected_without_quorum");
    c->checked_stuck = expects(scenario, "stuck_without_leader");
    worker_free(worker);
    return good || run_failed(failure);
}

static bool run_scenario(void *context, size_t task, struct failure *failure)
{
    struct round *round = context;
    const struct search *s = round->search;
    const uint64_t number = scenario_number(round, task);
    struct arena arena = {0};
    struct reading reading = {0};
    const char *text = search_text(&arena, s, (struct sample){.scenario = number});
    const bool good = reading_open(&reading, s->target, text, failure)
                      && run_seeds(s, reading.scenario, number, &round->results[task], failure);
    reading_close(&reading);
    arena_free(&arena);
    return good;
}

/* ---- All scenarios --------------------------------------------------------------------------- */

static bool is_over(const struct search *s)
{
    return s->done.failed.exists
           || (s->has_budget && s->done.events >= EVENTS_BUDGET / s->shard_count);
}

static bool count_scenario(void *context, size_t task)
{
    struct round *round = context;
    struct search *s = round->search;
    struct coverage_of_runs *sum = &s->done;
    const struct coverage_of_runs *c = &round->results[task];
    round->counted = task + 1;
    s->runs_of[strategy_of(s->target, scenario_number(round, task))] += c->runs;
    sum->runs += c->runs;
    sum->events += c->events;
    sum->faults += c->faults;
    sum->elections += c->elections;
    sum->led += c->led;
    sum->warming += c->warming;
    sum->unfinished += c->unfinished;
    sum->exits += c->exits;
    sum->seconds += c->seconds;
    sum->properties |= c->properties;
    sum->checked_quorum |= c->checked_quorum && c->runs > 0;
    sum->checked_stuck |= c->checked_stuck && c->runs > 0;
    sum->failed = c->failed;
    sum->check = c->check;
    sum->signature = c->signature;
    sum->repeats += c->repeats;
    memcpy(sum->assertion, c->assertion, sizeof sum->assertion);
    sum->doubted += c->doubted;
    if (!sum->unsupported.exists)
        sum->unsupported = c->unsupported;
    if (!sum->failed_start.exists)
        sum->failed_start = c->failed_start;
    if (progress_is_due(s->target->progress))
        progress_say(s->target->progress, "searching: %s of %s", phrase_count(sum->runs).text,
                     phrase_counted(s->runs / s->shard_count, "run").text);
    return !is_over(s);
}

static bool run_round(struct round *round, size_t count, struct failure *failure)
{
    const struct batch_tasks tasks
        = {run_scenario, round, count, round->search->jobs, .finish = count_scenario};
    round->counted = 0;
    memset(round->results, 0, count * sizeof *round->results);
    if (batch_run_tasks(&tasks, failure))
        return true;
    if (!interrupt_came())
        return false;
    failure_clear(failure);
    /* Another thread may have found a bug in a later scenario. */
    for (size_t task = round->counted; task < count && count_scenario(round, task); task++)
        continue;
    return true;
}

bool search_run(struct search *s, struct failure *failure)
{
    const uint64_t seeds = budgets[s->target->kind].seeds, all = (s->runs + seeds - 1) / seeds;
    const uint64_t mine = all > s->shard ? (all - s->shard - 1) / s->shard_count + 1 : 0;
    struct round *round = memory_array(1, sizeof *round);
    bool good = true;
    round->search = s;
    for (; good && round->first < mine && !is_over(s) && !interrupt_came(); round->first += ROUND)
        good = run_round(round, mine - round->first < ROUND ? mine - round->first : ROUND, failure);
    free(round);
    return good;
}
