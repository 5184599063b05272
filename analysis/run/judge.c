#include "analysis/run/judge.h"

#include <inttypes.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/compare/objectives/checks.h"
#include "analysis/compare/variants/gaps.h"
#include "analysis/run/seed_lines.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/heading.h"

static const char *repeat_all(const struct run_sums *sums, const struct suite_case *c)
{
    struct builder b;
    FILE *out = builder_open(&b, sums->arena);
    repeat_write(out, &(struct repeat){.scenario = sums->scenario});
    fprintf(out, " --seeds %" PRIu64 "..%" PRIu64 "%s", c->seeds.first,
            c->seeds.first + c->runs - 1, sums->request->strict ? " --strict" : "");
    return builder_close(&b);
}

/* No single run is to blame, so the command repeats all of them. */
static void fail_together(const struct run_sums *sums, const char *detail, const char *reason,
                          struct suite_case *c)
{
    if (c->outcome == SUITE_FAILED)
        return;
    c->outcome = SUITE_FAILED;
    c->detail = detail;
    c->reason = reason;
    c->command = c->detail_command = repeat_all(sums, c);
}

/* ---- Runs and expectations ------------------------------------------------------------------- */

/* Returns whether that leaves nothing against the runs that ended during an outage. */
static bool excuse_open_outages(struct run_sums *sums)
{
    bool are_excused = true;
    for (uint32_t i = 0; i < sums->scenario->expectation_count; i++) {
        struct expectation_sums *own = &sums->expectations[i];
        if (!run_sums_excuse(sums, i)) {
            are_excused &= own->cut_off == 0 || sums->scenario->expectations[i].sometimes;
            continue;
        }
        tally_excuse(&own->tally);
        own->has_worst = false;
        struct junit_case *test = junit_find(&sums->tests, sums->scenario->expectations[i].text);
        if (test != NULL)
            test->failure = NULL;
    }
    (sums->is_auto ? gaps_excuse : gaps_excuse_open)(&sums->untested, &sums->problems);
    const bool gaps_count = sums->request->strict && !sums->is_auto;
    return are_excused && !(gaps_count && sums->untested.incomplete > 0);
}

static void add_failed_runs(const struct failed_runs *f, struct suite_case *c)
{
    if (f->count == 0)
        return;
    if (c->failed_runs == 0)
        c->command = f->command;
    if (f->detail != NULL && *c->detail == '\0') {
        c->detail = f->detail;
        c->reason = f->reason;
        c->detail_command = f->detail_command;
    }
    c->outcome = SUITE_FAILED;
    c->failed_runs += f->count;
    c->setup_failures += f->setup_failures;
}

static void judge_gaps(const struct run_sums *sums, const struct tally *tallies,
                       struct suite_case *c)
{
    const bool skips = seeds_skip_expectation(sums->scenario, tallies);
    if (!sums->request->strict)
        return;
    if (sums->untested.incomplete > 0)
        fail_together(sums,
                      arena_format(sums->arena, "--strict: %s\n",
                                   untested_words(sums->arena, &sums->untested, UNTESTED_ALL)),
                      STRICT_REASON, c);
    if (skips || untested_any(&sums->untested))
        fail_together(sums,
                      seeds_strict_lines(sums->arena, sums->scenario, &sums->untested, tallies),
                      STRICT_REASON, c);
}

/* The fewest runs that passed an expectation; 0 if the scenario has none that each run must pass.
 */
static uint64_t bounding_runs(const struct scenario *scenario, const struct tally *tallies)
{
    uint64_t fewest = UINT64_MAX;
    for (uint32_t i = 0; i < scenario->expectation_count; i++)
        if (!scenario->expectations[i].sometimes && tallies[i].shown < fewest)
            fewest = tallies[i].shown;
    return fewest == UINT64_MAX ? 0 : fewest;
}

/* ---- Objectives ------------------------------------------------------------------------------ */

static void judge_objectives(const struct run_sums *sums, struct judge_style style,
                             struct suite_case *c)
{
    struct arena *arena = sums->arena;
    struct objective_verdicts others = {0};
    c->objectives = objectives_judge(arena, &sums->objectives);
    for (size_t i = 0; i < c->objectives.count; i++) {
        const struct objective_verdict *v = &c->objectives.all[i];
        if (v->result == OBJECTIVE_FAIL)
            ARRAY_APPEND(arena, c->goals, c->goal_count,
                         failed_objective(arena, sums->scenario, v));
        else
            ARRAY_APPEND(arena, others.all, others.count, *v);
    }
    const enum objective_result worst = objectives_worst(&c->objectives);
    const bool strict = sums->request->strict;
    c->was_stopped = sums->is_auto && (c->failed_runs > 0 || worst == OBJECTIVE_FAIL);
    enum objective_result shown = OBJECTIVE_PASS;
    if (!style.shows_all && c->goal_count > 0)
        shown = c->was_stopped ? OBJECTIVE_NOT_TESTED : OBJECTIVE_TOO_FEW_RUNS;
    struct builder b;
    objectives_print(builder_open(&b, arena), style.palette, arena, &others, shown);
    c->objective_lines = builder_close(&b);
    if (objective_fails(worst, strict))
        fail_together(sums, worst == OBJECTIVE_FAIL ? "" : "--strict: an objective is undecided.\n",
                      checks_objective_failure(arena, &c->objectives, 1, strict), c);
}

/* ---- The case -------------------------------------------------------------------------------- */

static void add_gaps(const struct run_sums *sums, const char *all, struct junit *tests)
{
    if (!untested_any(&sums->untested))
        return;
    const char *words = untested_words(sums->arena, &sums->untested, UNTESTED_ALL);
    junit_add(tests, (struct junit_case){
                         sums->tests.cases[0].classname, JUNIT_UNTESTED,
                         .failure = sums->untested.ended_early > 0 ? words : NULL, .skipped = words,
                         .command = sums->gap_command != NULL ? sums->gap_command : all});
}

static void make_tests(struct run_sums *sums, const struct tally *tallies, struct suite_case *c)
{
    struct junit *tests = &c->tests;
    const bool strict = sums->request->strict, has_gaps = untested_any(&sums->untested);
    const char *classname = sums->tests.cases[0].classname, *all = repeat_all(sums, c);
    *tests = (struct junit){.arena = sums->arena};
    /* An outage that has failed a goal is the news, and not that it lasted to the end. */
    const bool is_only_open = sums->untested.missed == 0 && sums->untested.ended_early == 0;
    const bool are_gaps_last = c->goal_count > 0 && sums->untested.open > 0 && is_only_open;
    if (!are_gaps_last)
        add_gaps(sums, all, tests);
    const size_t of_invariants = tests->count;
    for (size_t i = 0; i < sums->tests.count; i++)
        junit_add(tests, sums->tests.cases[i]);
    if (are_gaps_last)
        add_gaps(sums, all, tests);
    if (strict && (has_gaps || seeds_skip_expectation(sums->scenario, tallies)))
        junit_make_strict(tests);
    /* An objective that lacks runs only because another goal has failed is no second failure. */
    tests->strict = strict && !c->was_stopped;
    objectives_add_cases(tests, &c->objectives, classname, all);
    for (size_t i = 0; i < c->goal_count; i++)
        failed_goal_describe(tests, 0, &c->goals[i]);
    caveats_describe(tests, of_invariants, c->caveats);
}

static bool explain_goals(const struct run_sums *sums, struct judge_style style,
                          struct suite_case *c, struct failure *failure)
{
    const struct pool_options limits
        = {.events_max = sums->request->events_max, .memory_max = sums->request->memory_max};
    struct arena *arena = sums->arena;
    c->goal_lines = c->plain_goal_lines = "";
    for (size_t i = 0; i < c->goal_count; i++) {
        if (!c->goals[i].has_seed)
            c->goals[i].command = repeat_all(sums, c);
        if (i < FAILED_GOALS_EXPLAINED
            && !failed_goal_repeat(arena, sums->scenario, &limits, &c->goals[i], failure))
            return false;
        c->goal_lines = arena_format(arena, "%s%s", c->goal_lines,
                                     failed_goal_lines(arena, style.palette, c->goals, i));
        c->plain_goal_lines = arena_format(arena, "%s%s", c->plain_goal_lines,
                                           failed_goal_lines(arena, palette(false), c->goals, i));
    }
    return true;
}

bool judge_case(struct run_sums *sums, struct judge_style style, struct suite_case *c,
                struct failure *failure)
{
    struct arena *arena = sums->arena;
    const struct scenario *scenario = sums->scenario;
    struct tally *tallies = arena_array(arena, scenario->expectation_count, sizeof *tallies);
    add_failed_runs(&sums->failed, c);
    if (!excuse_open_outages(sums))
        add_failed_runs(&sums->cut_off, c);
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        struct expectation_sums *own = &sums->expectations[i];
        tallies[i] = own->tally;
        if (!own->has_worst)
            continue;
        failed_goal_count(arena, &own->tally, &own->worst);
        ARRAY_APPEND(arena, c->goals, c->goal_count, own->worst);
    }
    judge_gaps(sums, tallies, c);
    judge_objectives(sums, style, c);

    struct builder b;
    heading_print(builder_open(&b, arena), scenario, c->runs, c->seeds.first,
                  c->seeds.first + c->runs - 1);
    c->heading = builder_close(&b);
    c->summary = problem_table_of(arena, &scenario->wording, &sums->problems, &sums->summary);
    c->expectations
        = seeds_expectation_lines(arena, style.palette, style.shows_all, scenario, tallies);
    c->untested = seeds_untested_lines(arena, scenario, &sums->untested, tallies);
    c->has_goals = suite_has_checks(scenario) || c->objectives.count > 0;
    c->caveats = caveats_of_invariants(arena, &c->summary.excused);
    if (c->outcome == SUITE_PASSED) {
        c->detail = c->untested;
        c->caveats = caveats_of(arena, scenario, &c->summary);
        c->bounding_runs = c->runs > 1 || scenario_expect_count(scenario) > 0
                               ? bounding_runs(scenario, tallies)
                               : 0;
    }
    if (!explain_goals(sums, style, c, failure))
        return false;
    if (sums->tests.count > 0)
        make_tests(sums, tallies, c);
    return true;
}
