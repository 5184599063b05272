#include "sim/observe/split_brain.h"

#include "sim/cluster/times.h"

/* With fencing, the new leader's first write ends the overlap, so the two need no contact. */
static bool is_no_handover(const struct scenario *scenario, const struct overlap_row *overlap,
                           sim_ns handover)
{
    const bool is_kept_apart = overlap->separated && scenario->workload.guard != GUARD_FENCING;
    return is_kept_apart || overlap->end - overlap->begin > handover;
}

bool split_brain_is_overlap(const struct scenario *scenario, const struct overlap_row *overlap)
{
    return is_no_handover(scenario, overlap, times_handover(scenario));
}

bool split_brain_is_stale_write(const struct scenario *scenario, const struct run_result *result,
                                const struct stale_write_row *row)
{
    /* Fencing takes an old leader's write only before the first write of the new leader. And in a
     * plain handover, the last write of the old leader may still be on its way. */
    const struct workload *load = &scenario->workload;
    if (load->guard == GUARD_FENCING
        || row->end - row->begin
               <= sim_add(times_handover(scenario), distribution_upper(&load->duration)))
        return false;
    for (uint32_t i = 0; i < result->overlap_count && result->overlaps[i].begin <= row->end; i++)
        if (result->overlaps[i].end >= row->begin
            && split_brain_is_overlap(scenario, &result->overlaps[i]))
            return false;
    return true;
}

uint32_t split_brain_count(const struct scenario *scenario, const struct run_result *result)
{
    uint32_t count = 0;
    const sim_ns handover = result->overlap_count > 0 ? times_handover(scenario) : 0;
    for (uint32_t i = 0; i < result->overlap_count; i++)
        count += is_no_handover(scenario, &result->overlaps[i], handover);
    for (uint32_t i = 0; i < result->stale_write_count; i++)
        count += split_brain_is_stale_write(scenario, result, &result->stale_writes[i]);
    return count;
}
