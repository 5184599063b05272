/* A race of equal members for a key in a store. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_RACE_H
#define CONCLAVE_ALGORITHMS_SHARED_RACE_H

#include "sim/algorithm.h"

/* How long a member waits before it enters the race: less than a microsecond. With equal latencies,
 * the store would otherwise always serve the member with the lowest number first. It is 0 where
 * node_phase() is, because the scenario then decides the order. */
static inline sim_ns race_delay(struct node *self)
{
    if (node_phase(self, SIM_FOREVER) == 0)
        return 0;
    return node_random_range(self, (struct sim_range) {1, MICROSECOND - 1});
}

#endif
