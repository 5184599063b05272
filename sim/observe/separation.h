/* Finds out whether a fault keeps two leaders apart. Their overlap is then no handover, however
 * short it is. */
#ifndef CONCLAVE_SIM_SEPARATION_H
#define CONCLAVE_SIM_SEPARATION_H

#include "sim/observe/collector_state.h"

/* Whether a fault separates two leaders now: one of them from
 * the store if the algorithm has one, and otherwise the two from each other. */
bool separation_between(const struct collector *c, const struct world *w, node_id one,
                        node_id other);
/* Whether it separates c->newer from any effective leader. There must be at least two. */
bool separation_exists(const struct collector *c, const struct world *w);

/* Takes a RECORD_LOST. Each member remembers one lost message, preferably a leader's. */
void separation_note_loss(struct collector *c, const struct record *r);
/* For a member that is about to step down: whether it is an effective leader, and the network has
 * lost a message that would have told it of another one. `begin` is that of the overlap. */
bool separation_delayed(const struct collector *c, const struct world *w, node_id node,
                        sim_ns begin);

#endif
