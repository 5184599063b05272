/* The last runs of a fix decide whether the answer may print it. */
#include "analysis/operate/advice/fix/retest.h"

#include <criterion/criterion.h>

#include "scenarios/language/language.h"

static struct problems runs_with(enum problem_kind kind, uint64_t runs, uint64_t count)
{
    struct problems problems = {.runs = 20};
    problems.of[kind] = (struct problem){.runs = runs, .count = count};
    return problems;
}

Test(retest, a_fix_must_hold_for_each_failure_of_its_finding)
{
    const struct problems before = runs_with(PROBLEM_STAYS_DOWN, 20, 20);
    const struct retest own
        = {.is_tried = true, .has_problem = true, .helps = true, .is_whole = true};
    struct retests all = {.problem = PROBLEM_STAYS_DOWN, .own = &own, .cases_before = &before};
    cr_assert_eq(retests_result(&all), RETEST_HOLDS);
    all.is_incomplete = true;
    cr_assert_eq(retests_result(&all), RETEST_UNTRIED);
    all.cases = runs_with(PROBLEM_STAYS_DOWN, 1, 1);
    cr_assert_eq(retests_result(&all), RETEST_NO_HELP);
}

Test(retest, a_new_severe_problem_in_the_scenario_refutes_a_fix_unless_it_is_lesser_and_by_design)
{
    struct retest written = {.is_tried = true,
                             .problems = runs_with(PROBLEM_LOST_WRITES, 20, 20),
                             .adds = PROBLEM_BIT(PROBLEM_LOST_WRITES)};
    struct retests all = {.problem = PROBLEM_STAYS_DOWN, .written = &written};
    cr_assert_eq(retests_result(&all), RETEST_ADDS_PROBLEM);
    written.problems.of[PROBLEM_LOST_WRITES].by_design = true;
    cr_assert_eq(retests_result(&all), RETEST_HOLDS);
    all.problem = PROBLEM_OUTAGE;
    cr_assert_eq(retests_result(&all), RETEST_ADDS_PROBLEM);
}

Test(retest, only_a_problem_that_recurs_in_the_runs_corrects_a_yearly_figure)
{
    const struct problems often = runs_with(PROBLEM_LEADER_CHANGES, 20, 200),
                          once = runs_with(PROBLEM_LEADER_CHANGES, 20, 20);
    cr_assert_float_eq(retest_changes_a_year(18, &often, 0.002), 100000, 1);
    cr_assert_float_eq(retest_changes_a_year(90000, &often, 0.002), 90000, 1);
    cr_assert_float_eq(retest_changes_a_year(18, &once, 0.002), 18, 1);
}

Test(retest, any_scenario_can_run_with_and_without_changes)
{
    static const char text[]
        = "{duration: 1m, system: keepalived, cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}, "
          "faults: [{every: 12s, for: 6s, crash: n1}]}";
    const struct fix_changes fix = {{{"keepalived.nopreempt", "true"}}, 1},
                             idle = {{{"keepalived.version", "3"}}, 1};
    struct diagnostics wrong = {0};
    struct failure failure = {0};
    struct retest r;
    struct document *d = document_open(&(struct source){"-", text, sizeof text - 1}, &wrong);
    struct scenario *s = document_scenario(d, NULL, NULL, 0, NULL, &wrong);
    cr_assert_not_null(s);
    struct budget budget = budget_of(s, 0);
    cr_assert(retest_scenario(s, &fix, &budget, 1, &r, &failure));
    cr_expect(r.is_tried && r.has_problem && r.helps && r.adds == 0);
    cr_assert(retest_scenario(s, &idle, &budget, 1, &r, &failure));
    cr_expect(r.is_tried && r.has_problem && !r.helps);
    budget.left = 0;
    cr_assert(retest_scenario(s, &fix, &budget, 1, &r, &failure));
    cr_expect(!r.is_tried);
    scenario_free(s);
    document_free(d);
    diagnostics_clear(&wrong);
}
