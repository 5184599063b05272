/* A race of equal members for a key in a store. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_RACE_H
#define CONCLAVE_ALGORITHMS_SHARED_RACE_H

#include "sim/algorithm.h"

/* Whether the seed breaks ties. Where it draws no phases, the scenario decides the order. */
static inline bool race_is_drawn(struct node *self)
{
    return node_phase(self, SIM_FOREVER) != 0;
}

/* How long a member waits before it enters the race: less than a microsecond. With equal latencies,
 * the store would otherwise always serve the member with the lowest number first. */
static inline sim_ns race_delay(struct node *self)
{
    if (!race_is_drawn(self))
        return 0;
    return node_random_range(self, (struct sim_range) {1, MICROSECOND - 1});
}

#endif
