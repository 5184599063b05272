/* A node of the store: it grants, renews and expires the lock. */
#ifndef CONCLAVE_ALGORITHMS_LOCK_STORE_H
#define CONCLAVE_ALGORITHMS_LOCK_STORE_H

#include "algorithms/lock/incident.h"
#include "algorithms/lock/lock.h"
#include "algorithms/lock/queue.h"
#include "algorithms/lock/relay.h"

struct stored_lock {
    uint64_t owner;
    uint64_t token; /* the number of acquisitions */
    sim_ns ttl, lock_delay;
    sim_ns until;        /* the end of the TTL or of the lock delay, on the deciding node's clock */
    uint64_t revoked_in; /* the store's term; with the token, it identifies a lock delay */
    node_id holder;
    bool delayed; /* nobody holds it, and nobody gets it yet */
    bool watched;
    bool relayed; /* some clients listen only to their own server */
};
static_assert(sizeof(struct stored_lock) <= OBJECT_SIZE_MAX, "the shared store replicates it");

struct lock_append {
    uint64_t term, index;
    struct stored_lock lock;
};

struct lock_durable {
    struct replica_ballot ballot;
    struct stored_lock lock;
};

struct seen_delay {
    uint64_t token, revoked_in;
    sim_ns since; /* on this node's clock */
};

struct lock_store {
    struct object_store shared; /* comes first */
    const struct lock_config *config;
    struct lock_durable durable;
    struct lock_incident incident;
    sim_ns heard_at[REPLICAS_MAX]; /* of a leader: the last answer of each node, or its election */
    struct seen_delay delay;
    struct lock_relay relay;
    struct lock_queue queue;
    bool is_alone;
    bool is_half_open; /* the lock's connection has no client any more, so no request owns it */
};

/* `durable` is NULL if the disk is empty. */
void lock_store_start(struct lock_store *s, struct node *self, const struct lock_config *config,
                      const struct lock_durable *durable);
void lock_store_on_message(struct lock_store *s, struct node *self, const struct message *m);
void lock_store_on_timer(struct lock_store *s, struct node *self, enum lock_timer timer);
void lock_store_on_disconnect(struct lock_store *s, struct node *self, node_id peer);
struct lock_report lock_store_report(const struct lock_store *s);

#endif
