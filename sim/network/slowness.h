/* What slow nodes do to the latency of a link. conditions.h has the factor of one node. */
#ifndef CONCLAVE_SIM_SLOWNESS_H
#define CONCLAVE_SIM_SLOWNESS_H

#include "sim/engine/world_state.h"

/* Whether the fault has ended that set a condition or slowed a node. */
static inline bool conditions_have_ended(const struct world *w, uint32_t occurrence)
{
    return schedule_row(w, occurrence)->end != SIM_FOREVER;
}

static inline sim_ns slowness_times(sim_ns time, uint32_t thousandths)
{
    return thousandths == 1000 ? time : sim_times(time, thousandths) / 1000;
}

/* Multiplies a latency by the factor of each fault that slows either end of the link. A fault that
 * slows both ends counts once. */
sim_ns slowness_multiply(const struct world *w, node_id from, node_id to, sim_ns latency);
static inline sim_ns slowness_apply(const struct world *w, node_id from, node_id to, sim_ns latency)
{
    return w->slows.count == 0 ? latency : slowness_multiply(w, from, to, latency);
}

/* Whether either end of the link is slower than usual. */
static inline bool slowness_delays(const struct world *w, node_id from, node_id to)
{
    return conditions_slowness(w, &w->nodes[from]) > 1000
           || conditions_slowness(w, &w->nodes[to]) > 1000;
}

#endif
