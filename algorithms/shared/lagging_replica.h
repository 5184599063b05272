/* Asynchronous replication: a master accepts writes and sends them to its replicas, which lag
 * behind. Used by systems whose leader does not wait for a majority.
 *
 * A replica always has a prefix of some master's data, so the position of its last write says
 * everything. If its data differ from those of its master, it throws them away, and copies the
 * master's. That is how acknowledged writes are lost. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_LAGGING_REPLICA_H
#define CONCLAVE_ALGORITHMS_SHARED_LAGGING_REPLICA_H

#include "sim/algorithm.h"

struct lagging_position { /* the last write that a node has; `term` is that of its master */
    uint64_t index, term;
};
struct lagging_ack { /* a replica tells what it has */
    struct lagging_position position;
    bool asks; /* the master answers, even if the replica has all writes */
};
struct lagging_writes { /* a master sends its last write; those before it come along */
    struct lagging_position position;
};
#define LAGGING_POSITION_FIELDS(type_)                                                             \
    MESSAGE_FIELD(type_, position.index, FIELD_UINT64),                                            \
        MESSAGE_FIELD(type_, position.term, FIELD_TERM)

/* What a master knows of a replica. The master has an array of them, by node; all are 0 when it
 * becomes master. */
struct lagging_replica {
    sim_ns heard_at; /* 0: has not connected */
    uint64_t index;  /* of the last write that the replica has acknowledged */
};

struct lagging_kinds { /* kinds of messages */
    unsigned ack, writes;
};

static inline bool lagging_is_same(struct lagging_position a, struct lagging_position b)
{
    return a.index == b.index && a.term == b.term;
}

/* The master of `term` accepts a write. The caller persists *position afterwards. */
void lagging_write(struct lagging_position *position, struct node *self, uint64_t term,
                   uint64_t operation);
/* Sends the last write to all connected replicas. */
void lagging_send(struct lagging_position position, struct node *self,
                  const struct lagging_kinds *kinds, const struct lagging_replica *replicas);
/* A replica has acknowledged writes. The master of `term` sends what the replica lacks, and commits
 * the writes that a majority has. */
void lagging_on_ack(struct lagging_position position, struct node *self, uint64_t term,
                    const struct lagging_kinds *kinds, struct lagging_replica *replicas,
                    node_id from, const struct lagging_ack *m);
/* The same for a master that has another rule for its commits: it only sends. */
void lagging_answer(struct lagging_position position, struct node *self, uint64_t term,
                    const struct lagging_kinds *kinds, struct lagging_replica *replicas,
                    node_id from, const struct lagging_ack *m);

#endif
