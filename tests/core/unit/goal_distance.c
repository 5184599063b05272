/* The judge of goals, as a pure function. */
#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/explain/changes/distance.h"

/* In a run with a longest outage of 20 s, 3 elections, and no other value. */
static double distance_of(const char *text, bool wanted)
{
    struct diagnostics wrong = {0};
    struct expression *e
        = expression_parse(text, strlen(text), "-", 1, 1, text, strlen(text), &wrong);
    struct metric_value *metrics = calloc(metric_count(), sizeof *metrics);
    cr_assert(e != NULL && metrics != NULL, "%s", text);
    metrics[metric_find("downtime.max", 12)]
        = (struct metric_value){.defined = true, .lo = 20, .hi = 20};
    metrics[metric_find("elections", 9)] = (struct metric_value){.defined = true, .lo = 3, .hi = 3};
    const double distance = distance_of_expression(e, wanted, metrics);
    free(metrics);
    expression_free(e);
    return distance;
}

#define expect_distance(text, wanted, value)                                                       \
    cr_expect_float_eq(distance_of(text, wanted), value, 1e-9, "%s", text)

Test(goal_distance, a_failure_counts_by_its_share_of_the_limit)
{
    expect_distance("downtime.max < 30s", true, 0);
    expect_distance("downtime.max < 20s", true, 0.1);
    expect_distance("downtime.max < 10s", true, 0.1 + log(2));
    expect_distance("10s > downtime.max", true, 0.1 + log(2));
    expect_distance("elections == 0", true, 0.1 + log(4));
    expect_distance("elections != 3", true, 1);
    expect_distance("failover_time.max < 1s", true, 0);
}

Test(goal_distance, and_adds_and_or_takes_the_least)
{
    expect_distance("downtime.max < 10s and elections == 0", true, 0.2 + log(8));
    expect_distance("downtime.max < 10s or elections == 0", true, 0.1 + log(2));
    expect_distance("not (downtime.max > 10s or elections > 0)", true, 0.2 + log(8));
}

Test(goal_distance, an_unwanted_condition_is_removed_by_its_nearest_part)
{
    expect_distance("downtime.max > 10s and elections > 0", false, 0.1 + log(2));
    expect_distance("downtime.max > 30s", false, 0);
    expect_distance("failover_time.max > 1s", false, 0);
}

Test(goal_distance, leaving_nothing_to_measure_is_worse_than_failing)
{
    const struct goal_result now = {.state = GOAL_FAILS, .distance = 2}, untested = {0};
    const struct goal_score score = goals_judge(&now, &untested, 1, true);
    cr_expect(score.missed == 1 && score.distance > 2);
    cr_expect_eq(goals_judge(&untested, &untested, 1, true).missed, 0);
}

Test(goal_distance, an_undecided_objective_is_neither_met_nor_missed)
{
    const struct goal_result now = {.state = GOAL_FAILS, .distance = 2},
                             open = {.state = GOAL_OPEN};
    const struct goal_score score = goals_judge(&now, &open, 1, true);
    cr_expect(score.is_open && score.missed == 0);
    cr_expect_float_eq(score.distance, DISTANCE_LEAST, 1e-9);
    cr_expect_float_eq(goals_judge(&now, &open, 1, false).distance, 0, 1e-9);
    cr_expect(distance_of_doubt(2, 2.9, 3) <= 0 && distance_of_doubt(0, 9, 3) <= 0);
    cr_expect_float_eq(distance_of_doubt(2.5, 3.5, 3), DISTANCE_LEAST / 2, 1e-9);
    cr_expect_float_eq(distance_of_doubt(2, INFINITY, 3), DISTANCE_LEAST, 1e-9);
}

Test(goal_distance, a_smaller_change_must_be_about_as_near)
{
    cr_expect(goals_are_near(1.05, 1, 0) && !goals_are_near(1.2, 1, 0));
    cr_expect(goals_are_near(9.1, 9, FIX_EQUAL) && !goals_are_near(9.2, 9, FIX_EQUAL));
    cr_expect_not(goals_are_near(0.01, 0, FIX_EQUAL), "only a solution is as good as a solution");
}

Test(goal_distance, a_fix_comes_before_a_partial_one_and_that_before_a_trade_off)
{
    static const struct problem_effect best_first[] = {
        {0.1, .is_gone = true, .is_halved = true, .helps = true},
        {0.2, .is_halved = true, .helps = true},
        {0.5, .is_halved = true, .helps = true},
        {0, .is_gone = true, .is_halved = true, .helps = true, .has_drawback = true},
        {0.4, .is_halved = true, .helps = true, .has_drawback = true},
        {1, .helps = true},
        {.left = 0.7},
        {.left = 1},
    };
    double last = -1;
    for (size_t i = 0; i < sizeof best_first / sizeof *best_first; i++) {
        const struct goal_score score = goals_judge_problem(best_first[i]);
        cr_expect_gt(score.distance + score.cost, last + FIX_EQUAL, "effect %zu", i);
        cr_expect_eq(score.missed == 0, best_first[i].is_gone);
        last = score.distance + score.cost;
    }
}
