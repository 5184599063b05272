/* Cuts and holds between nodes. A cut loses messages; a hold delays them until it ends. */
#ifndef CONCLAVE_SIM_CONNECTIVITY_H
#define CONCLAVE_SIM_CONNECTIVITY_H

#include "sim/engine/world_state.h"

struct cut { /* words: from, then to, in world.cut_words at index * 2 * set_words */
    uint32_t occurrence;
    bool hold, ended;
    struct queue held; /* messages */
};

/* Like world_passes_both_ways(), but of the network alone: the nodes may be too busy to listen. */
bool connectivity_joins(const struct world *w, node_id a, node_id b);
/* The number of the first fault that cuts the link now; 0 if there is none. */
uint32_t connectivity_fault(const struct world *w, node_id from, node_id to);
/* The first hold that covers the link now, or NULL. */
struct cut *connectivity_hold(const struct world *w, node_id from, node_id to);
/* The index of the first cut that this occurrence of a fault made. Cuts are in the order of their
 * occurrences. If the occurrence made none, this is the index of the next later cut. */
uint32_t connectivity_first(const struct world *w, uint32_t occurrence);
/* The words of the cut's two sets of nodes: senders first, then receivers. */
const uint64_t *connectivity_words(const struct world *w, uint32_t cut);

#endif
