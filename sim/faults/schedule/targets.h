/* The nodes of the fault that begins now. */
#ifndef CONCLAVE_SIM_TARGETS_H
#define CONCLAVE_SIM_TARGETS_H

#include "sim/engine/world_state.h"

/* Fills the sets from the fault's selectors, and names their nodes in its row. */
void targets_select(struct world *w, struct fault_instance *instance);
/* The same for one node of a series; NODE_NONE: no node. */
void targets_take_node(struct world *w, struct fault_instance *instance, node_id node);

#endif
