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

/* Loses or holds a message that `n` sends now, if a filter hits it. A loss wins over a hold. `sent`
 * is the number of the record of its sending. False: the message goes its usual way. */
bool filters_catch(struct world *w, const struct node *n, node_id to, unsigned kind,
                   const void *body, uint64_t sent);

#endif
