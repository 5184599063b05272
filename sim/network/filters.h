/* Faults with `only`: they lose or hold some kinds of message, and leave the links connected. */
#ifndef CONCLAVE_SIM_FILTERS_H
#define CONCLAVE_SIM_FILTERS_H

#include "sim/engine/world_state.h"

struct filter {
    const struct fault_arguments *arguments;
    uint32_t occurrence, slot; /* of the fault */
    uint32_t effect;           /* FAULT_CUTS, FAULT_HOLDS or FAULT_LOSES */
    bool kinds[UINT8_MAX + 1]; /* by kind of message: the filter hits it */
    struct rng luck;           /* of FAULT_LOSES */
    struct queue held;         /* of FAULT_HOLDS */
};

struct packet;

/* Whether a filter loses a message that is sent now; if so, fills in *lost. Each filter draws on
 * its own. */
bool filters_lose(struct world *w, node_id from, node_id to, unsigned kind, struct packet *lost);
/* The oldest filter that holds such a message now, or NULL. */
struct filter *filters_hold(const struct world *w, node_id from, node_id to, unsigned kind);

#endif
