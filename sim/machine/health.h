/* What the engine asks about hangs. sim/faults/fault.h says how they begin and end. */
#ifndef CONCLAVE_SIM_HEALTH_H
#define CONCLAVE_SIM_HEALTH_H

#include "sim/engine/world_state.h"

/* The number of the oldest fault that makes the node's work hang, as in record.fault; or 0. */
uint32_t health_hang_of(const struct node *n);
/* The node's process has ended, and with it its hangs. */
void health_process_ended(struct world *w, const struct node *n);

#endif
