#include "analysis/run/case.h"

#include <inttypes.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/run/screen.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/summary.h"
#include "analysis/verdict/test_cases.h"

static const char *repeat_all(const struct run_sums *sums, const struct suite_case *c)
{
    struct builder b;
    FILE *out = builder_open(&b, sums->arena);
    repeat_write(out, &(struct repeat){.scenario = sums->scenario});
    fprintf(out, " --seeds %" PRIu64 "..%" PRIu64, c->seeds.first, c->seeds.first + c->runs - 1);
    return builder_close(&b);
}

/* No single run is to blame, so the command repeats all of them. */
static void blame_all(const struct run_sums *sums, const char *detail, struct suite_case *c)
{
    if (*c->command != '\0')
        return;
    c->detail = detail;
    c->command = c->detail_command = repeat_all(sums, c);
}

/* ---- Runs and expectations ------------------------------------------------------------------- */

static void add_failed_runs(const struct failed_runs *f, struct suite_case *c)
{
    if (f->count == 0)
        return;
    if (c->failed_runs == 0)
        c->command = f->command;
    if (f->detail != NULL && *c->detail == '\0') {
        c->detail = f->detail;
        c->detail_command = f->detail_command;
    }
    c->failed_runs += f->count;
    c->setup_failures += f->setup_failures;
}

/* Why the test fails, although no single run is to blame. */
static const char *gap_lines(struct arena *arena, const struct checked_variant *v)
{
    const struct untested *untested = &v->ledger->untested;
    if (untested_is_incomplete(untested))
        return arena_format(arena, "%s\n", untested_words(arena, untested, UNTESTED_ALL));
    struct builder b;
    FILE *out = builder_open(&b, arena);
    const struct phrase runs = phrase_counted(untested->runs, "run");
    if (configuration_note_exists(&untested->configuration))
        fprintf(out, "%s\n", untested->configuration.text);
    if (untested_never_hit(untested))
        fprintf(out, "%s\n", untested_words(arena, untested, UNTESTED_MISSES));
    for (size_t i = 0; i < v->ledger->goal_count; i++) {
        const struct checked_goal *goal = &v->goals[i];
        if (goal->is_untested)
            fprintf(out, "None of %s tested `%s`: %s.\n", runs.text, goal->text, goal->skipped);
    }
    return builder_close(&b);
}

static void describe_goals(const struct run_sums *sums, struct suite_case *c)
{
    for (size_t i = 0; i < sums->ledger->goal_count; i++) {
        const struct checked_goal *goal = &c->checks.variants->goals[i];
        if (checked_goal_blames_runs(goal) && sums->worst[i].exists) {
            failed_goal_count(sums->arena, &goal->tally, &sums->worst[i].goal);
            ARRAY_APPEND(sums->arena, c->goals, c->goal_count, sums->worst[i].goal);
        }
    }
}

/* ---- Objectives ------------------------------------------------------------------------------ */

static void describe_objectives(const struct run_sums *sums, struct suite_case *c)
{
    struct arena *arena = sums->arena;
    c->objectives = *c->checks.objectives;
    for (size_t i = 0; i < c->objectives.count; i++) {
        const struct objective_verdict *v = &c->objectives.all[i];
        if (v->result == OBJECTIVE_FAIL)
            ARRAY_APPEND(arena, c->goals, c->goal_count,
                         failed_objective(arena, sums->scenario, v));
    }
    const enum objective_result worst = objectives_worst(&c->objectives);
    c->was_stopped = sums->is_auto && c->checks.variants->has_failed;
    if (worst == OBJECTIVE_FAIL || (worst != OBJECTIVE_PASS && !c->checks.skips_objectives))
        blame_all(sums, worst == OBJECTIVE_FAIL ? "" : "An objective is undecided.\n", c);
}

/* ---- The case -------------------------------------------------------------------------------- */

static void make_tests(const struct run_sums *sums, struct suite_case *c)
{
    const struct scenario *s = sums->scenario;
    const struct case_texts texts = {
        .classname = arena_format(sums->arena, "%s", *s->variant == '\0' ? s->title : s->variant),
        .caveats = caveats_text(sums->arena, c->caveats),
        .command = repeat_all(sums, c),
        .gap_command = sums->gap_command,
        .scenario = s,
        .events_max = sums->request->events_max};
    c->tests = (struct junit){.arena = sums->arena};
    test_cases_add(&c->tests, &c->checks, 0, &texts);
    for (size_t i = 0; i < c->goal_count; i++)
        failed_goal_describe(&c->tests, 0, &c->goals[i]);
}

static bool explain_goals(const struct run_sums *sums, struct suite_case *c,
                          struct failure *failure)
{
    const struct pool_options limits
        = {.events_max = sums->request->events_max, .memory_max = sums->request->memory_max};
    struct arena *arena = sums->arena;
    c->goal_lines = "";
    for (size_t i = 0; i < c->goal_count; i++) {
        if (!c->goals[i].has_seed)
            c->goals[i].command = repeat_all(sums, c);
        if (i < FAILED_GOALS_EXPLAINED
            && !failed_goal_repeat(arena, sums->scenario, &limits, &c->goals[i], failure))
            return false;
        c->goal_lines
            = arena_format(arena, "%s%s", c->goal_lines, failed_goal_lines(arena, c->goals, i));
    }
    return true;
}

bool case_describe(struct run_sums *sums, bool is_brief, struct suite_case *c,
                   struct failure *failure)
{
    struct arena *arena = sums->arena;
    const struct scenario *scenario = sums->scenario;
    c->checks = run_sums_judge(sums, arena);
    c->outcome = c->checks.failure == NULL ? SUITE_PASSED : SUITE_FAILED;
    describe_goals(sums, c);
    add_failed_runs(&sums->failed, c);
    const bool is_rejected = c->checks.is_untested;
    if (is_rejected && (sums->is_single_run || untested_misses_too_often(&sums->ledger->untested)))
        add_failed_runs(&sums->doubtful, c);
    if (is_rejected)
        blame_all(sums, gap_lines(arena, c->checks.variants), c);
    describe_objectives(sums, c);

    c->summary_heading = summary_title(arena, scenario);
    c->heading = screen_heading(arena, scenario, c->seeds.first, c->seeds.first + c->runs - 1);
    if (sums->extended > 0)
        c->heading = arena_format(
            arena, "%s\n%s extended beyond %s to show the effects of a fault.", c->heading,
            phrase_counted(sums->extended, "run").text, phrase_time(scenario_end(scenario)).text);
    c->summary = problem_table_of(arena, &scenario->wording, &sums->problems, &sums->summary);
    c->caveats = caveats_of_invariants(arena, &c->summary.excused);
    if (c->outcome == SUITE_PASSED) {
        c->detail = untested_words(arena, &sums->ledger->untested,
                                   UNTESTED_MISSES | UNTESTED_ENDED_EARLY | UNTESTED_CLIENT
                                       | UNTESTED_TAIL);
        c->caveats = caveats_of(arena, scenario, &c->summary);
        c->bounding_runs
            = c->runs > 1 || scenario_expect_count(scenario) > 0 ? c->checks.bounding_runs : 0;
    }
    if (!explain_goals(sums, c, failure))
        return false;
    const struct verdict_input input = {scenario,
                                        &c->checks,
                                        &c->summary,
                                        c->caveats.notes,
                                        is_brief,
                                        .goals = c->goals,
                                        .goal_count = c->goal_count,
                                        .incidents = c->detail,
                                        .command = c->detail_command,
                                        .was_stopped = c->was_stopped};
    c->verdict = run_verdict_of(arena, &input);
    if (sums->request->junit != NULL)
        make_tests(sums, c);
    if (sums->request->quiet && c->outcome == SUITE_PASSED)
        c->caveats.notes = caveats_join_notes(arena, c->caveats.notes,
                                              caveats_tail_notes(arena, &sums->ledger->untested));
    return true;
}
