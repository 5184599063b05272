/* The phase of periodic events that no algorithm controls. Nodes draw theirs with node_phase(). */
#ifndef CONCLAVE_SIM_ENGINE_PHASE_H
#define CONCLAVE_SIM_ENGINE_PHASE_H

#include "sim/engine/world_state.h"

/* Each has its own stream; 0 is that of node_phase(). */
enum phase_owner : uint8_t { PHASE_OF_WRITES = 1, PHASE_OF_KEEP_ALIVE };

static inline bool phases_are_drawn(const struct world *w)
{
    return w->scenario->phases == PHASES_DRAWN && w->scenario->campaigns != CAMPAIGNS_MANUAL;
}

/* How much of its first period has already passed: at least 0, and less than `period`. The same
 * throughout a run; 0 unless the scenario draws all phases. */
static inline sim_ns phase_outside_nodes(const struct world *w, enum phase_owner owner,
                                         sim_ns period)
{
    sim_assert(period > 0);
    if (!phases_are_drawn(w))
        return 0;
    struct rng r = rng_stream(w->seed, RNG_PHASE, 0, owner);
    return rng_between(&r, 0, period - 1);
}

#endif
