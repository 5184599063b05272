#include "analysis/record/leaderships.h"

uint32_t leaderships_begun(const struct run_result *result, sim_ns at)
{
    uint32_t low = 0, high = result->leadership_count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (result->leaderships[middle].begin < at)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

node_id leader_before(const struct run_result *result, sim_ns at)
{
    for (uint32_t i = leaderships_begun(result, at); i-- > 0;)
        if (result->leaderships[i].end >= at)
            return result->leaderships[i].node;
    return NODE_NONE;
}

node_id holder_before(const struct run_result *result, sim_ns at)
{
    const uint32_t count = leaderships_begun(result, at);
    return count == 0 ? NODE_NONE : result->leaderships[count - 1].node;
}

const struct leadership_row *leadership_before(const struct run_result *result,
                                               const struct election_row *row)
{
    for (uint32_t i = leaderships_begun(result, row->started); i-- > 0;) {
        const struct leadership_row *l = &result->leaderships[i];
        if (l->node == row->previous_leader)
            return l;
    }
    return NULL;
}

bool leadership_was_given_up(const struct leadership_row *l, sim_ns at)
{
    return l->end <= at
           && (l->end_reason == LEADERSHIP_LOST_QUORUM
               || l->end_reason == LEADERSHIP_LEASE_EXPIRED);
}

bool leader_gave_up_by(const struct run_result *result, sim_ns at)
{
    for (uint32_t i = 0; i < result->leadership_count; i++)
        if (leadership_was_given_up(&result->leaderships[i], at))
            return true;
    return false;
}
