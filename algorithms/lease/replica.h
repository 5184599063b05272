/* A store node: alone, or one of several that replicate the lease by Raft. */
#ifndef CONCLAVE_ALGORITHMS_LEASE_REPLICA_H
#define CONCLAVE_ALGORITHMS_LEASE_REPLICA_H

#include "algorithms/lease/store.h"
#include "algorithms/shared/object_store.h"

struct replica_durable {
    struct lease_object object; /* as of the last entry of `ballot` */
    struct replica_ballot ballot;
};

struct replica_append {
    uint64_t term, index;
    struct lease_object object;
};

struct lease_replica {
    struct object_store shared; /* comes first */
    struct replica_durable durable;
    bool is_alone;
    /* Only for the view: when this node saw the last write, plus the lease duration; 0: it has seen
     * none since its start. Candidates count from their own reads, and so wait longer. */
    sim_ns expires_at;
    uint64_t seen_version;
};

void lease_replica_start(struct lease_replica *r, struct node *self,
                         const struct lease_config *config, const struct replica_durable *durable);
void lease_replica_on_message(struct lease_replica *r, struct node *self,
                              const struct message *message);
/* The store's leader shows the holder of the lease, and its expiry. */
struct node_view lease_replica_view(const struct lease_replica *r);

#endif
