/* Why a node is down, is paused, or hangs. For each of these states, struct node_faults lists the
 * faults that cause it, the oldest first. The node is in the state while its list is not empty. */
#ifndef CONCLAVE_SIM_CAUSES_H
#define CONCLAVE_SIM_CAUSES_H

#include "sim/engine/world_state.h"

/* Adds the fault that begins now. Call node_parts_divide_faults() before you take the list. */
void causes_add(struct world *w, struct queue *causes);
/* Removes the fault that ends now. False: the list did not have it. */
bool causes_remove(struct world *w, struct queue *causes);
/* Removes all faults. They last on, but no longer apply to this node. */
void causes_clear(struct world *w, struct queue *causes);
/* Removes all faults from a list of this node, and ends those that apply to no other node. */
void causes_end(struct world *w, struct queue *causes, node_id node);
/* Ends the oldest faults whose time is over in this instant, ahead of their events. */
void causes_end_due(struct world *w, const struct queue *causes);

/* The number of the oldest fault, as in record.fault; 0: the list is empty. */
uint32_t causes_oldest(const struct world *w, const struct queue *causes);
/* Whether one of the faults has no end, like a crash without `for`. */
bool causes_are_permanent(const struct world *w, const struct queue *causes);

#endif
