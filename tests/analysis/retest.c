/* The last runs of a cure decide whether the answer may print it. */
#include "analysis/operate/advice/fix/retest.h"

#include <criterion/criterion.h>

#include "scenarios/language/language.h"

static struct harms runs_with(enum harm_kind kind, uint64_t runs, uint64_t count)
{
    struct harms harms = {.runs = 20};
    harms.of[kind] = (struct harm){.runs = runs, .count = count};
    return harms;
}

Test(retest, a_fix_must_hold_for_each_failure_of_its_finding)
{
    const struct harms before = runs_with(HARM_STAYS_DOWN, 20, 20);
    const struct retest own
        = {.is_tried = true, .has_problem = true, .helps = true, .is_whole = true};
    struct retests all = {.harm = HARM_STAYS_DOWN, .own = &own, .cases_before = &before};
    cr_assert_eq(retests_result(&all), RETEST_HOLDS);
    all.is_incomplete = true;
    cr_assert_eq(retests_result(&all), RETEST_UNTRIED);
    all.cases = runs_with(HARM_STAYS_DOWN, 1, 1);
    cr_assert_eq(retests_result(&all), RETEST_NO_HELP);
}

Test(retest, a_new_severe_harm_in_the_scenario_refutes_a_fix_unless_it_is_lesser_and_by_design)
{
    struct retest written = {.is_tried = true,
                             .harms = runs_with(HARM_LOST_WRITES, 20, 20),
                             .adds = HARM_BIT(HARM_LOST_WRITES)};
    struct retests all = {.harm = HARM_STAYS_DOWN, .written = &written};
    cr_assert_eq(retests_result(&all), RETEST_ADDS_HARM);
    written.harms.of[HARM_LOST_WRITES].by_design = true;
    cr_assert_eq(retests_result(&all), RETEST_HOLDS);
    all.harm = HARM_OUTAGE;
    cr_assert_eq(retests_result(&all), RETEST_ADDS_HARM);
}

Test(retest, only_a_harm_that_recurs_in_the_runs_corrects_a_yearly_figure)
{
    const struct harms often = runs_with(HARM_LEADER_CHANGES, 20, 200),
                       once = runs_with(HARM_LEADER_CHANGES, 20, 20);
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
