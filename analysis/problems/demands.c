#include "analysis/problems/demands.h"

#include <float.h>
#include <math.h>
#include <string.h>

#include "scenarios/language/expression/expression.h"
#include "sim/assert.h"
#include "sim/observe/metric_traits.h"
#include "sim/scenario.h"

#define METRICS_MAX 256u

/* With any other flag, a metric can lack a value, or be constant, even in a run with a failover. */
#define FLAGS_OF_FAILOVER_LIMITS                                                                   \
    (METRIC_NEEDS_ELECTION | METRIC_IS_QUOTIENT | METRIC_SUMS_TIME | METRIC_SUMS_OUTAGES           \
     | METRIC_IS_AVAILABILITY | METRIC_GAINS_FROM_SPLIT_BRAIN | METRIC_MIXES_ELECTIONS)

/* All runs whose metrics lie in these intervals. */
struct possible_runs {
    struct metric_value metrics[METRICS_MAX];
};

static struct possible_runs any_run(void)
{
    struct possible_runs runs = {0};
    sim_assert(metric_count() <= METRICS_MAX);
    for (uint32_t i = 0; i < metric_count(); i++)
        runs.metrics[i] = (struct metric_value){true, true, 0, (double) INFINITY};
    return runs;
}

static struct metric_value exactly(double value)
{
    return (struct metric_value){.defined = true, .lo = value, .hi = value};
}

static struct metric_value *metric_of(struct possible_runs *runs, const char *name)
{
    const uint32_t metric = metric_find(name, strlen(name));
    sim_assert(metric < metric_count());
    return &runs->metrics[metric];
}

static struct possible_runs runs_with_failover(void)
{
    struct possible_runs runs = any_run();
    metric_of(&runs, "elections")->lo = 1;
    metric_of(&runs, "elections_per_hour")->lo = DBL_MIN;
    metric_of(&runs, "leader_changes")->lo = 1;
    return runs;
}

/* `otherwise` is the answer for a text that is no expression. */
static bool is_false_in(const struct possible_runs *runs, const char *goal, bool otherwise)
{
    struct diagnostics ignored = {0};
    struct expression *e = expression_parse(goal, strlen(goal), "", 0, 0, NULL, 0, &ignored);
    const bool is_false
        = e != NULL ? expression_evaluate(e, runs->metrics) == TRUTH_FALSE : otherwise;
    expression_free(e);
    diagnostics_clear(&ignored);
    return is_false;
}

bool goal_needs_problem(const char *goal, unsigned subjects)
{
    struct possible_runs runs = any_run();
    for (uint32_t i = 0; i < metric_count(); i++)
        if ((metric_traits_of(&metric_infos[i]).subject & subjects) != 0)
            runs.metrics[i] = exactly(metric_infos[i].unit == UNIT_RATIO ? 1 : 0);
    return is_false_in(&runs, goal, false);
}

bool goal_allows_staying_down(const char *goal)
{
    struct possible_runs runs = any_run();
    *metric_of(&runs, "stays_down") = exactly(1);
    return metric_stem_is_in(goal, "stays_down") && !is_false_in(&runs, goal, true);
}

bool goal_forbids_failover(const char *goal)
{
    const struct possible_runs runs = runs_with_failover();
    return is_false_in(&runs, goal, false);
}

bool scenario_forbids_failover(const struct scenario *scenario)
{
    const struct possible_runs runs = runs_with_failover();
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *e = &scenario->expectations[i];
        if (!e->sometimes && e->step == 0
            && expression_evaluate(e->expression, runs.metrics) == TRUTH_FALSE)
            return true;
    }
    return false;
}

/* A lower limit asks for a failover, and an instant one breaks it. */
bool goal_limits_failover(const char *goal)
{
    const unsigned flags = metric_traits_in(goal).flags;
    if ((flags & METRIC_NEEDS_ELECTION) == 0 || (flags & ~(unsigned) FLAGS_OF_FAILOVER_LIMITS) != 0)
        return false;
    struct possible_runs runs = any_run();
    for (uint32_t i = 0; i < metric_count(); i++)
        if (metric_has_flag(&metric_infos[i], METRIC_NEEDS_ELECTION))
            runs.metrics[i] = exactly(0);
    return !is_false_in(&runs, goal, true);
}
