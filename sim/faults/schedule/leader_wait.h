/* Faults with `wait_for_leader`. One that is due without a usable leader waits, and is due again
 * 1 ns after the cluster has one. So the winner's callback is complete, and a fault with `at` can
 * take its place in a shrunk scenario. Waiting draws no random number and makes no record. */
#ifndef CONCLAVE_SIM_LEADER_WAIT_H
#define CONCLAVE_SIM_LEADER_WAIT_H

#include "sim/engine/world_state.h"

/* The records that leader_wait_look() needs; 0 if no fault has the key. */
uint64_t leader_wait_interest(const struct world *w);

/* The fault of this specification is due. True: it must wait, because no leader is usable. */
bool leader_wait_defers(struct world *w, uint32_t spec);

/* Call this after the collector has got a record. If a leader is usable, the waiting faults are due
 * again, in the order in which they began to wait. */
void leader_wait_look(struct world *w);

#endif
