#include "analysis/run/sums.h"

#include <math.h>

#include "analysis/base/builder.h"
#include "analysis/compare/variants/gaps.h"
#include "analysis/runner/summary/summary.h"
#include "sim/steps/step.h"

void run_sums_open(struct run_sums *sums)
{
    sums->objectives.objectives = scenario_objectives(sums->arena, sums->scenario);
    sums->objectives.is_sequential = sums->is_auto;
    sums->expectations
        = arena_array(sums->arena, sums->scenario->expectation_count, sizeof *sums->expectations);
    sums->tests.arena = sums->arena;
}

void run_sums_close(struct run_sums *sums)
{
    objective_runs_free(&sums->objectives);
}

/* ---- Runs that do not pass ------------------------------------------------------------------- */

/* Then the run's own lines say what has happened. */
static bool is_broken_off(const struct run_record *record)
{
    for (uint32_t i = 0; i < record->result.step_count; i++)
        if (record->result.steps[i].outcome != STEP_PASSED)
            return true;
    return record->result.status != WORLD_ENDED;
}

static bool has_false_expectation(const struct run_record *record)
{
    for (uint32_t i = 0; i < record->scenario->expectation_count; i++)
        if (!record->scenario->expectations[i].sometimes
            && record->expectations[i].truth == TRUTH_FALSE)
            return true;
    return false;
}

static void note_detail(struct run_sums *sums, const struct run_record *record,
                        struct failed_runs *f)
{
    struct builder b;
    FILE *out = builder_open(&b, sums->arena);
    summary_print_incidents(record, out);
    if (!run_record_failed(record))
        summary_print_strict(
            record, UNTESTED_NEVER_LED | UNTESTED_OPEN | UNTESTED_CLIENT | UNTESTED_CONFIGURATION,
            sums->arena, out);
    f->detail = builder_close(&b);
    f->reason = run_record_failed(record) ? summary_failure(sums->arena, record) : STRICT_REASON;
    f->detail_command = run_repeat_command(sums->arena, sums->request, record);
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
        f->command = run_repeat_command(sums->arena, sums->request, record);
        f->detail = NULL;
    }
    if (has_detail && f->detail == NULL)
        note_detail(sums, record, f);
    f->count++;
    f->setup_failures += is_setup;
}

static void note_worst(struct run_sums *sums, const struct run_record *record, uint32_t i)
{
    const struct expectation *e = &record->scenario->expectations[i];
    struct expectation_sums *own = &sums->expectations[i];
    const enum truth truth = record->expectations[i].truth;
    const bool is_false = truth == TRUTH_FALSE;
    if (e->sometimes || e->step != 0 || truth == TRUTH_TRUE || (!is_false && is_broken_off(record)))
        return;
    double margin;
    if (!expression_margin(e->expression, record->result.metrics, &margin))
        margin = (double) INFINITY;
    const bool is_worse = is_false == own->is_false ? margin < own->margin : is_false;
    if (own->has_worst && !is_worse)
        return;
    own->has_worst = true;
    own->is_false = is_false;
    own->margin = margin;
    own->worst = failed_expectation(sums->arena, sums->scenario, i, record->result.seed);
    failed_goal_measure(sums->arena, record, &own->worst);
}

/* ---- All runs -------------------------------------------------------------------------------- */

static void add_tests(struct run_sums *sums, const struct run_record *record)
{
    struct arena arena = {0};
    const char *command = run_repeat_command(&arena, sums->request, record);
    const struct junit tests = summary_junit(record, &(struct untested){0}, command, false, &arena);
    junit_merge(&sums->tests, &tests);
    arena_free(&arena);
}

static void add_to_summary(struct run_sums *sums, const struct run_record *record)
{
    const struct problems problems = problems_of(record, 0);
    const struct problem_sums summary = problem_sums_of(record, &problems);
    problems_add(&sums->problems, &problems);
    problem_sums_add(&sums->summary, &summary);
    objective_runs_add(&sums->objectives, record);
    sums->events += record->result.events;
}

void run_sums_add(struct run_sums *sums, const struct run_record *record)
{
    const struct untested untested = untested_of(record);
    untested_add(&sums->untested, &untested);
    if (untested.incomplete > 0 && sums->gap_command == NULL)
        sums->gap_command = run_repeat_command(sums->arena, sums->request, record);
    add_to_summary(sums, record);
    /* A seed can draw other steps than the scenario has. */
    for (uint32_t i = 0;
         i < record->scenario->expectation_count && i < sums->scenario->expectation_count; i++) {
        tally_add_expectation(&sums->expectations[i].tally, record, i);
        sums->expectations[i].cut_off
            += untested.open > 0 && record->expectations[i].truth == TRUTH_UNDECIDED;
        note_worst(sums, record, i);
    }
    if (sums->request->junit != NULL)
        add_tests(sums, record);
    /* With `--runs auto`, only all runs together show whether a gap is too frequent. */
    const bool is_own_gap = sums->is_single_run || (untested.incomplete > 0 && !sums->is_auto);
    if (summary_passes(record, sums->request->strict && is_own_gap))
        return;
    const bool has_failed
        = run_record_broken(record) > 0 || is_broken_off(record) || has_false_expectation(record);
    count_failure(sums, record, untested.open > 0 && !has_failed ? &sums->cut_off : &sums->failed);
}

bool run_sums_excuse(const struct run_sums *sums, uint32_t index)
{
    const struct expectation_sums *own = &sums->expectations[index];
    const bool are_cut_off = own->cut_off > 0 && own->cut_off == own->tally.failures;
    const bool others_pass = !sums->scenario->expectations[index].sometimes && own->tally.shown > 0;
    return are_cut_off && others_pass
           && gaps_end_as_usual(&sums->untested, &sums->problems, sums->is_auto);
}

bool run_sums_have_failed(const struct run_sums *sums)
{
    bool has_failed = sums->failed.count > 0;
    for (uint32_t i = 0; i < sums->scenario->expectation_count; i++)
        has_failed |= !sums->scenario->expectations[i].sometimes
                      && sums->expectations[i].tally.failures > 0 && !run_sums_excuse(sums, i);
    return has_failed;
}
