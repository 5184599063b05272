#include "analysis/suite/sums.h"

#include <inttypes.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/summary.h"
#include "sim/steps/step.h"

/* ---- Runs that do not pass ------------------------------------------------------------------- */

static const char *repeat_run(const struct run_sums *sums, const struct run_record *record)
{
    return ledger_repeat(sums->arena, sums->ledger, record->scenario, record->result.seed,
                         sums->events_max);
}

/* Then the run's own lines say what has happened. */
static bool is_broken_off(const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.step_count; i++)
        if (record->result.steps[i].outcome != STEP_PASSED)
            return true;
    return record->result.status != WORLD_ENDED;
}

static void note_detail(struct run_sums *sums, const struct run_record *record,
                        struct failed_runs *f)
{
    struct builder b;
    FILE *out = builder_open(&b, sums->arena);
    summary_print_incidents(record, out);
    if (!run_record_failed(record))
        summary_print_untested(
            record, UNTESTED_NEVER_LED | UNTESTED_OPEN | UNTESTED_CLIENT | UNTESTED_CONFIGURATION,
            sums->arena, out);
    f->detail = builder_close(&b);
    f->detail_command = repeat_run(sums, record);
}

/* The detail is that of the first run that breaks the rule, or else of the first that could not set
 * up. */
static void count_failure(struct run_sums *sums, const struct run_record *record,
                          struct failed_runs *f)
{
    const bool is_broken = run_record_broken(record) > 0;
    const bool is_setup = steps_failed_in_setup(record->scenario, &record->result) && !is_broken;
    const bool comes_first = is_setup ? f->count == 0 : f->count == f->setup_failures;
    const bool has_detail = is_broken || is_broken_off(record) || !run_record_failed(record);
    if (comes_first) {
        f->command = repeat_run(sums, record);
        f->detail = NULL;
    }
    if (has_detail && f->detail == NULL)
        note_detail(sums, record, f);
    f->count++;
    f->setup_failures += is_setup;
}

static void note_failure(struct run_sums *sums, const struct run_record *record,
                         const struct untested *untested)
{
    const bool is_flawed = untested_has_flawed_run(untested);
    const bool is_only_run = sums->is_decided && sums->wanted == 1;
    if (is_flawed && sums->gap_command == NULL)
        sums->gap_command = repeat_run(sums, record);
    if (run_record_failed(record) || (sums->has_goals && is_flawed))
        count_failure(sums, record, &sums->failed);
    else if (sums->has_goals && (is_only_run || untested->counted_misses > 0))
        count_failure(sums, record, &sums->doubtful);
}

/* The value is taken at once, because the run of a program cannot be repeated for it. */
static void note_worst(struct run_sums *sums, const struct run_record *record, uint32_t i)
{
    const struct expectation *e = &record->scenario->expectations[i];
    if (e->sometimes || e->step != 0 || record->expectations[i].truth == TRUTH_TRUE)
        return;
    const struct ledger_goal *goal = ledger_goal(sums->ledger, e->text, false);
    if (goal->tally.worst_seed != record->result.seed)
        return;
    while (sums->worst_count < sums->ledger->goal_count)
        ARRAY_APPEND(sums->arena, sums->worst, sums->worst_count, (struct failed_goal){0});
    struct failed_goal *own = &sums->worst[goal - sums->ledger->goals];
    *own = failed_expectation(sums->arena, sums->scenario, e->text, record->result.seed);
    failed_goal_measure(sums->arena, record, own);
}

/* ---- All runs -------------------------------------------------------------------------------- */

void run_sums_add(struct run_sums *sums, const struct run_record *record)
{
    const struct untested untested = ledger_add(sums->ledger, record);
    const struct problems problems = problems_of(record, 0);
    const struct problem_sums summary = problem_sums_of(record, &problems);
    problems_add(&sums->problems, &problems);
    problem_sums_add(&sums->summary, &summary);
    if (sums->objectives.objectives.count > 0)
        objective_runs_add(&sums->objectives, record);
    distributions_add(&sums->distributions, record);
    sums->events += record->result.events;
    sums->extended += record->is_extended;
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++)
        note_worst(sums, record, i);
    if (sums->ledger->keeps_details)
        note_failure(sums, record, &untested);
}

void run_sums_list_failed_goals(struct run_sums *sums)
{
    struct arena *arena = sums->arena;
    const struct ledger *ledger = sums->ledger;
    for (size_t i = 0; i < ledger->goal_count; i++) {
        const struct checked_goal *goal = &sums->checks.variants->goals[i];
        /* What a failed step or a limit has cut short has no cause of its own. */
        const bool is_cut_short
            = goal->is_cut_short || (goal->tally.failed == 0 && ledger->untested.ended_early > 0);
        if (goal->kind != EXPECTED_ALWAYS || !checked_goal_blames_runs(goal) || is_cut_short)
            continue;
        struct failed_goal own
            = i < sums->worst_count && sums->worst[i].has_seed
                  ? sums->worst[i]
                  : failed_expectation(arena, sums->scenario, goal->text, goal->tally.worst_seed);
        failed_goal_count(arena, &goal->tally, &own);
        ARRAY_APPEND(arena, sums->goals, sums->goal_count, own);
    }
    const struct objective_verdicts *objectives = sums->checks.objectives;
    for (size_t i = 0; i < objectives->count; i++) {
        if (objectives->all[i].result != OBJECTIVE_FAIL)
            continue;
        struct failed_goal own = failed_objective(arena, sums->scenario, &objectives->all[i]);
        if (!own.has_seed)
            own.command = run_sums_repeat(sums);
        ARRAY_APPEND(arena, sums->goals, sums->goal_count, own);
    }
}

const char *run_sums_repeat(const struct run_sums *sums)
{
    const uint64_t first = sums->first_seed, runs = sums->ledger->runs;
    /* --seed would skip an undecided objective. */
    if (runs == 1 && (sums->checks.skips_objectives || !sums->checks.is_undecided))
        return ledger_repeat(sums->arena, sums->ledger, sums->scenario, first, sums->events_max);
    struct builder b;
    FILE *out = builder_open(&b, sums->arena);
    repeat_write(out, &(struct repeat){.scenario = sums->scenario});
    fprintf(out, " --seeds %" PRIu64 "..%" PRIu64, first, first + runs - 1);
    return builder_close(&b);
}

struct caveats run_sums_caveats(const struct run_sums *sums)
{
    if (sums->checks.failure != NULL)
        return caveats_of_invariants(sums->arena, &sums->table.excused);
    return caveats_of(sums->arena, sums->scenario, &sums->table);
}

void run_sums_put(struct json *j, const struct run_sums *sums)
{
    problem_table_write_json(j, &sums->table);
    untested_put(j, &sums->ledger->untested);
    json_begin(j, "failed_goals", '[');
    for (size_t i = 0; i < sums->goal_count; i++)
        failed_goal_put(j, &sums->goals[i]);
    json_end(j, ']');
}
