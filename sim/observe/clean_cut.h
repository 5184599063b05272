/* Whether what is outside of the healthy majority leaves that in peace. */
#ifndef CONCLAVE_SIM_CLEAN_CUT_H
#define CONCLAVE_SIM_CLEAN_CUT_H

#include "sim/world.h"

/* Whether messages go both ways between them, now. */
bool are_joined(const struct world *w, node_id a, node_id b);

/* Each member outside of the core is down, or wholly cut off from it, or wholly with it; and those
 * that are with it are with each other. `total` counts services, too. */
bool clean_cut(const struct world *w, uint32_t members, uint32_t total);

/* No member outside of the core has a slow or lossy link to another, or joined with one in one
 * direction alone. */
bool links_are_whole(const struct world *w, uint32_t members);

#endif
