/* Faults that wait for a leader. With `wait_for_leader: true`, a fault waits for a usable leader.
 * Without that key, a one-time fault that names `leader` or `leader_region` waits for an acting
 * one, so a second fault can still hit a leader that the first one has isolated. A restart does
 * not wait.
 *
 * A waiting fault is due again 1 ns after the cluster has such a leader. So the winner's callback
 * is complete, and a fault with `at` can take its place in a shrunk scenario. Waiting draws no
 * random number and makes no record. */
#ifndef CONCLAVE_SIM_LEADER_WAIT_H
#define CONCLAVE_SIM_LEADER_WAIT_H

#include "sim/engine/world_state.h"

/* The records that leader_wait_look() needs; 0 if no fault can wait. */
uint64_t leader_wait_interest(const struct world *w);

/* The fault of this specification is due. One-time faults with the same fixed `at` mean the same
 * leader, even if the first of them crashes or pauses it. The caller clears `shared_leader.applies`
 * when the fault has begun, or waits. */
void leader_wait_share(struct world *w, uint32_t spec);

/* Call this next. True: it must wait, because it lacks its leader. */
bool leader_wait_defers(struct world *w, uint32_t spec);

/* Call this after the collector has got a record. The waiting faults that have their leader now
 * are due again, in the order in which they began to wait. */
void leader_wait_look(struct world *w);

#endif
