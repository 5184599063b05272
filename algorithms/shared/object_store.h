/* A store of one small object that several nodes replicate by Raft.
 *
 * The log is compacted to its last entry. Each entry carries the object after all operations so
 * far, AppendEntries sends the newest entry, and a new leader begins with an entry of its own term.
 * Elections, terms, votes and the comparison of logs are Raft's (replica.h). Sending the whole
 * state replaces the repair of logs in Ongaro 2014, section 3.5. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_OBJECT_STORE_H
#define CONCLAVE_ALGORITHMS_SHARED_OBJECT_STORE_H

#include "algorithms/shared/replica.h"

#define REPLICA_PENDING_MAX 32u
#define OBJECT_SIZE_MAX 72u /* of the object, and of an answer */

enum store_kind { STORE_SINGLE, STORE_REPLICATED };
extern const char *const object_store_words[];

/* The options of a config struct that has members with these names. */
#define OBJECT_STORE_OPTIONS(type_)                                                                \
    FIELD_WORDS(type_, store, FIELD_CHOICE, "single", object_store_words,                          \
                "single: one node stores the lease; replicated: several nodes store it and "       \
                "replicate it by Raft",                                                            \
                NULL),                                                                             \
        FIELD(type_, store_nodes, FIELD_COUNT, "0",                                                \
              "number of store nodes: 1 for a single store, up to 32 for a replicated one; "       \
              "0: 1 or 3",                                                                         \
              NULL),                                                                               \
        FIELD(type_, store_election_timeout, FIELD_RANGE, "1000ms..1999ms",                        \
              "silence of the leader after which a node of a replicated store becomes candidate",  \
              "etcd: --election-timeout 1000, randomized"),                                        \
        FIELD(type_, store_heartbeat_interval, FIELD_DURATION, "100ms",                            \
              "time between two heartbeats of a replicated store's leader",                        \
              "etcd: --heartbeat-interval 100")

/* The number of nodes that these options mean. */
unsigned object_store_nodes(uint32_t store, uint32_t store_nodes);
/* As check() of an algorithm, for these options. */
const char *object_store_check(uint32_t store, uint32_t store_nodes,
                               struct sim_range election_timeout, sim_ns heartbeat_interval,
                               const char **option);

struct replica_append_response {
    uint64_t term;
    uint64_t index; /* last entry of `term` on the sender's disk; 0: none */
};

extern const struct field object_store_vote_request_fields[3], object_store_vote_fields[2],
    object_store_append_response_fields[2];

/* Four rows of a table of messages. `append_` has `uint64_t term, index` and the object. */
#define OBJECT_STORE_MESSAGES(append_, append_fields_)                                             \
    MESSAGE("StoreRequestVote", struct replica_vote_request, object_store_vote_request_fields,     \
            false),                                                                                \
        MESSAGE("StoreRequestVoteResponse", struct replica_vote, object_store_vote_fields, false), \
        MESSAGE("StoreAppendEntries", append_, append_fields_, false),                             \
        MESSAGE("StoreAppendEntriesResponse", struct replica_append_response,                      \
                object_store_append_response_fields, false)

struct object_host {
    struct replica_host raft;         /* comes first; its lead() and deposed() call those below */
    unsigned append, append_response; /* kinds of messages */
    size_t object_size, answer_size;
    /* Gets the bytes from object_store_commit(). Not `committed`: the outcome is unknown. */
    void (*answer)(struct node *self, node_id client, const void *answer, bool committed);
};

struct replica_pending { /* a request; its answer is sent when its entry is committed */
    uint64_t index;
    unsigned char answer[OBJECT_SIZE_MAX];
    node_id client;
};

struct object_store {
    struct replica raft; /* comes first; its host is part of a struct object_host */
    void *object;        /* in the durable state; as of the last entry */
    uint64_t matched[REPLICAS_MAX];
    uint32_t pending_count;
    struct replica_pending pending[REPLICA_PENDING_MAX];
};

void object_store_lead(struct replica *raft, struct node *self);
void object_store_deposed(struct replica *raft, struct node *self);
/* Whether this node leads, and has room for `count` more answers. */
bool object_store_accepts(const struct object_store *s, uint32_t count);
/* Replicates the present object, and answers when a majority has it. Reads need this too: a
 * committed entry shows that this node still led when the request came. */
void object_store_commit(struct object_store *s, struct node *self, node_id client,
                         const void *answer);
/* Replicates the present object of a leader that has changed it without a request. */
void object_store_replicate(struct object_store *s, struct node *self);
/* For the four messages and the two timers of the host. */
void object_store_on_message(struct object_store *s, struct node *self, const struct message *m);
void object_store_on_timer(struct object_store *s, struct node *self, unsigned timer);

#endif
