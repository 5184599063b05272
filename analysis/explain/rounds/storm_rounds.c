#include "analysis/explain/rounds/storm_rounds.h"

#include "sim/observe/storms.h"

const struct storm_row *storms_largest(const struct run_result *result)
{
    const struct storm_row *largest = NULL;
    for (uint32_t i = 0; i < result->storm_count; i++)
        if (largest == NULL || result->storms[i].rounds > largest->rounds)
            largest = &result->storms[i];
    return largest;
}

uint32_t storms_total_rounds(const struct run_result *result)
{
    uint32_t rounds = 0;
    for (uint32_t i = 0; i < result->storm_count; i++)
        rounds += result->storms[i].rounds;
    return rounds;
}

bool storms_mostly_fail(const struct run_result *result)
{
    uint64_t won = 0;
    for (uint32_t i = 0; i < result->storm_count; i++)
        won += result->storms[i].won;
    return 2 * won < storms_total_rounds(result);
}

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
