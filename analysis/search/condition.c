#include "analysis/search/condition.h"

#include "sim/metrics.h"

#define METRICS_MAX 256u

/* The rest of the scenario could have raised any metric, so `elections == 0` shows nothing. */
static bool shows_before_limit(const struct expression *e, const struct run_result *result)
{
    struct metric_value so_far[METRICS_MAX];
    sim_assert(metric_count() <= METRICS_MAX);
    for (uint32_t i = 0; i < metric_count(); i++) {
        so_far[i] = result->metrics[i];
        so_far[i].unbounded = true;
    }
    return expression_shows(e, so_far);
}

static bool shows(const struct expression *e, const struct run_result *result)
{
    if (result->status == WORLD_EVENT_LIMIT || result->status == WORLD_OUT_OF_MEMORY)
        return expression_shows(e, result->metrics) && shows_before_limit(e, result);
    return result->status < WORLD_UNSUPPORTED && expression_shows(e, result->metrics);
}

static bool could_show_later(struct search_condition c, const struct metric_value *metrics)
{
    for (const struct expression_part *part = c.first; part != NULL; part = part->next)
        if (expression_evaluate(part->expression, metrics) == TRUTH_UNDECIDED)
            return expression_evaluate(c.expression, metrics) != TRUTH_FALSE;
    return false;
}

enum truth search_condition_in(struct search_condition condition, const struct run_result *result)
{
    if (shows(condition.expression, result))
        return TRUTH_TRUE;
    if (result->status != WORLD_ENDED || could_show_later(condition, result->metrics))
        return TRUTH_UNDECIDED;
    return TRUTH_FALSE;
}
