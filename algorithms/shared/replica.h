/* Raft's elections among the nodes of a replicated store: terms, votes, and the comparison of logs
 * (Ongaro 2014, sections 3.4 and 3.6). The store decides what the nodes replicate, and how. The
 * store's state has a struct replica as its first member, and provides the functions of struct
 * replica_host. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_REPLICA_H
#define CONCLAVE_ALGORITHMS_SHARED_REPLICA_H

#include "sim/algorithm.h"

#define REPLICAS_MAX 32u

struct replica_ballot { /* part of the state that the store persists */
    uint64_t term, last_term, last_index;
    node_id voted_for;
};

struct replica_vote_request {
    uint64_t term, last_term, last_index;
};
struct replica_vote {
    uint64_t term;
    bool granted;
};

struct replica;
struct replica_host {
    unsigned vote_request, vote;              /* kinds of messages */
    unsigned election_timer, heartbeat_timer; /* timers */
    void (*persist)(struct replica *r, struct node *self);
    void (*lead)(struct replica *r, struct node *self);
    void (*deposed)(struct replica *r, struct node *self); /* its role is still ROLE_LEADER */
};

struct replica {
    const struct replica_host *host;
    struct replica_ballot *ballot;
    struct sim_range election_timeout;
    sim_ns heartbeat_interval;
    enum role role;
    node_id leader;
    uint32_t votes; /* one bit for each replica that voted for this one */
};
static_assert(REPLICAS_MAX <= 32, "`votes` needs one bit for each replica");

/* What is wrong with a store of this many nodes, as check() of an algorithm says it; or NULL. */
const char *replica_check_count(bool replicated, unsigned nodes);

/* Starts as a follower that knows no leader. Its election timer runs, unless it is the only
 * replica. `ballot` is the last durable one; if there is none, its voted_for is NODE_NONE. */
void replica_init(struct replica *r, struct node *self, struct replica_ballot *ballot);
/* Follows `leader` in `term`, which is at least its own term. NODE_NONE: it knows no leader. */
void replica_follow(struct replica *r, struct node *self, uint64_t term, node_id leader);
/* Becomes a candidate in the next term. */
void replica_stand(struct replica *r, struct node *self);
/* Draws a new election timeout. */
void replica_arm_election(struct replica *r, struct node *self);
void replica_on_vote_request(struct replica *r, struct node *self, node_id from,
                             const struct replica_vote_request *m);
void replica_on_vote(struct replica *r, struct node *self, node_id from,
                     const struct replica_vote *m);

/* `after_sync`: the messages leave only when everything that was persisted before is durable. */
void replica_send_to_others(struct node *self, unsigned kind, const void *body, bool after_sync);
/* The number of a store node among the store nodes, from 0. */
uint32_t replica_number(const struct node *self, node_id id);
bool replica_is_majority(const struct node *self, uint32_t count);
bool replica_is_alone(const struct node *self);
/* The term in which the replica leads; 0: it does not lead. */
uint64_t replica_led_term(const struct replica *r);
/* The highest index that a majority has reached. `matched` has one index for each replica. */
uint64_t replica_majority_index(const struct node *self, const uint64_t matched[REPLICAS_MAX]);

#endif
