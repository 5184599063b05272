/* What importance sampling needs of a world: it sees and replaces random draws, begins the stalls
 * itself, and continues a run with other random numbers. */
#ifndef CONCLAVE_SIM_SAMPLER_H
#define CONCLAVE_SIM_SAMPLER_H

#include "sim/world.h"

enum draw_purpose : uint8_t {
    DRAW_MESSAGE,        /* a datagram, or the first packet of a message */
    DRAW_RETRANSMISSION, /* any other packet that an end of a connection sends by itself */
    DRAW_ANSWER,         /* the answer to a packet, while a connection repairs a loss */
    DRAW_SYNC            /* a write to a disk */
};

/* A packet or a sync that the world has just drawn. */
struct sampled_draw {
    enum draw_purpose purpose;
    node_id from, to; /* of a sync: both are the node */
    const struct distribution *lengths;
    uint32_t thousandths; /* slow nodes multiply each length by this */
    uint64_t loss;        /* the chance that it is lost, in parts of 2^32 */
    /* The sampler can replace these: */
    sim_ns length;
    bool is_lost;
};

struct sampler {
    void *context;
    void (*on_draw)(void *context, struct sampled_draw *draw);
    bool sees_packets; /* else only syncs, and messages keep their fast path */
};

/* Starts the run again with this sampler, which must outlive the world. From then on, the sources
 * of `hiccups` do nothing by themselves. The draws keep their distributions, but not their
 * values. */
void world_use_sampler(struct world *w, const struct sampler *sampler, uint64_t seed);
/* All later draws of the run come from this seed. */
void world_reseed(struct world *w, uint64_t seed);
/* Begins an occurrence of a fault or a stall now, between two events. `spec` is as in struct
 * fault_row. `length` is above 0, or SIM_FOREVER. `stream` draws the nodes. */
void world_begin_fault(struct world *w, uint32_t spec, sim_ns length, struct rng *stream);

/* The row of the latest election, or NULL. It is valid until the next event. */
const struct election_row *world_last_election(const struct world *w);
/* Nodes with the same number have the same rules for their links. */
uint32_t world_link_class(const struct world *w, node_id node);

#endif
