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
    cr_expect(score.misses && score.distance > 2);
    cr_expect_not(goals_judge(&untested, &untested, 1, true).misses);
}

Test(goal_distance, an_undecided_objective_is_neither_met_nor_missed)
{
    const struct goal_result now = {.state = GOAL_FAILS, .distance = 2},
                             open = {.state = GOAL_OPEN};
    const struct goal_score score = goals_judge(&now, &open, 1, true);
    cr_expect(score.is_open && !score.misses);
    cr_expect_float_eq(score.distance, DISTANCE_LEAST, 1e-9);
    cr_expect_float_eq(goals_judge(&now, &open, 1, false).distance, 0, 1e-9);
    cr_expect(distance_of_doubt(2, 3) <= 0
              && distance_of_doubt(2.9, 3) > distance_of_doubt(2.5, 3));
}

Test(goal_distance, the_smallest_change_wins_only_among_the_nearest)
{
    const struct goal_row rows[] = {{0.01, 0}, {0, 2}, {0, 1}, {0, 1}};
    const struct goal_row near[] = {{1, 2}, {1.02, 1}, {1.2, 0}}, out = {INFINITY, 0};
    cr_expect_eq(goals_choose(rows, 4), 2);
    cr_expect_eq(goals_choose(near, 3), 1);
    cr_expect_eq(goals_choose(&out, 1), 1);
    cr_expect(goals_gain(1, 0.9) && !goals_gain(1, 0.95));
}
