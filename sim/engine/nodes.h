/* The memory of the nodes of a new world. */
#ifndef CONCLAVE_SIM_NODES_H
#define CONCLAVE_SIM_NODES_H

#include "sim/engine/world_state.h"

/* False when memory is out. world_destroy() releases it all. */
bool nodes_create(struct world *w);

#endif
