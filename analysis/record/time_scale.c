#include "analysis/record/time_scale.h"

#define NEAR_TIMEOUTS 4

sim_ns time_scale_timeout(const struct scenario *s)
{
    return s->algorithm->patience == NULL ? SECOND : s->algorithm->patience(s->config, s->nodes);
}

sim_ns time_scale_reach(const struct scenario *scenario)
{
    return sim_times(time_scale_timeout(scenario), NEAR_TIMEOUTS);
}
