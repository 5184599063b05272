#include "analysis/explain/outage/storm_rounds.h"

#include "sim/observe/storms.h"

static struct storm_rounds rounds_in(const struct run_result *result, struct sim_range time)
{
    struct storm_rounds found = {.count = 0};
    for (uint32_t i = 0; i < result->round_count && result->rounds[i].started <= time.max; i++) {
        if (result->rounds[i].started >= time.min) {
            time.min = result->rounds[i].started;
            found.rows = found.count++ == 0 ? &result->rounds[i] : found.rows;
        } else if (found.count > 0) {
            break; /* the rounds of two elections have overlapped */
        }
    }
    return found;
}

struct storm_rounds storm_rounds_in(const struct run_result *result, struct sim_range period)
{
    for (uint32_t i = 0; i < result->storm_count; i++) {
        const struct storm_row *storm = &result->storms[i];
        const struct sim_range both = {storm->begin > period.min ? storm->begin : period.min,
                                       storm->end < period.max ? storm->end : period.max};
        if (both.min >= both.max)
            continue;
        const struct storm_rounds found = rounds_in(result, both);
        if (found.count >= STORM_ROUNDS_MIN)
            return found;
    }
    return (struct storm_rounds){.count = 0};
}
