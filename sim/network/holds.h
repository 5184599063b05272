/* Messages that a hold keeps back, with or without `only`. A message waits until no hold covers it,
 * and never arrives before its latency has passed. */
#ifndef CONCLAVE_SIM_HOLDS_H
#define CONCLAVE_SIM_HOLDS_H

#include "sim/engine/world_state.h"

struct hold {            /* valid until a fault begins or ends */
    struct queue *queue; /* of its messages, in the order of their sending */
    uint32_t fault;      /* its number */
};

#define NO_HOLD ((struct hold){NULL, 0})

/* One of the holds that cover such a message now, or NO_HOLD. */
struct hold holds_find(const struct world *w, node_id from, node_id to, unsigned kind);
static inline struct hold holds_on_message(const struct world *w, node_id from, node_id to,
                                           unsigned kind)
{
    return w->hold_count + w->filters.count == 0 ? NO_HOLD : holds_find(w, from, to, kind);
}

/* Keeps a parcel that is sent now, and that would arrive at `due`. */
void holds_keep(struct world *w, struct hold hold, uint32_t slot, sim_ns due);
/* Empties the queue of a hold that has ended: each message goes on, or to another hold. */
void holds_release(struct world *w, struct queue *held);

#endif
