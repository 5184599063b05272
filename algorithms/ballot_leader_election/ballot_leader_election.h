/* Ballot leader election of Omni-Paxos: options, messages and state (Ng, Haridi and Carbone,
 * "Omni-Paxos: Breaking the Barriers of Partial Connectivity", EuroSys 2023, sections 4 and 5;
 * ble.rs of its artifact; haraldng/omnipaxos 0.2.2). */
#ifndef CONCLAVE_ALGORITHMS_BALLOT_LEADER_ELECTION_H
#define CONCLAVE_ALGORITHMS_BALLOT_LEADER_ELECTION_H

#include "algorithms/shared/circuit_breaker.h"
#include "algorithms/shared/quorum.h"

extern const struct algorithm ballot_leader_election_algorithm;

/* Whether a server that misses the leader asks its neighbours (library.c), or not (artifact.c). */
enum ble_takeover : uint32_t { TAKEOVER_AGREED, TAKEOVER_ALONE };

struct ble_config {
    sim_ns heartbeat_delay;
    enum ble_takeover takeover;
    struct breaker_options breaker;
    struct quorum_option quorum;
};

enum ble_message {
    BLE_HEARTBEAT_REQUEST,
    BLE_HEARTBEAT_REPLY, /* of the artifact */
    BLE_PREPARE,
    BLE_PROMISE,
    BLE_HEARTBEAT_STATUS, /* the library's HeartbeatReply */
    BLE_MESSAGE_COUNT
};
enum ble_timer { BLE_TIMER_ROUND };

struct heartbeat_request {
    uint32_t round;
};
struct heartbeat_reply { /* the ballot is (n, sender) */
    uint64_t n;
    uint32_t round;
    bool candidate; /* it reached a majority in its last round */
};
struct heartbeat_status { /* the own ballot is (n, sender), the leader's is (leader_n, leader) */
    uint64_t n, leader_n;
    node_id leader;
    uint32_t round;
    bool happy; /* at the end of its last round, it did not miss the leader */
};

struct prepare { /* the leader's ballot is (n, sender) */
    uint64_t n;
};
struct promise { /* to follow no lower ballot than (n, receiver) */
    uint64_t n;
};

struct ballot { /* ordered by n, then by place; pid NODE_NONE: no ballot, lower than all others */
    uint64_t n;
    node_id pid;
    uint32_t place; /* of pid among all servers, by priority and then by id; the lowest is 0 */
};

struct ble_durable {
    uint64_t n;         /* of the own ballot; only the artifact's rule reads it after a restart */
    struct ballot seen; /* the highest ballot of a leader; it has promised to follow no lower one */
};

struct ble {
    const struct ble_config *config;
    struct ble_durable durable;
    struct ballot top; /* the highest ballot that a reply of this round showed */
    node_id self, leader;
    uint32_t count, round, place;
    uint64_t quorum;
    uint64_t reached; /* votes of the servers that replied in this round, and of this one */
    bool candidate;   /* artifact: it reached a majority in its last round */

    /* Library: */
    struct ballot believed; /* the leader's ballot, according to the heartbeats */
    uint64_t followers; /* votes of the servers in `reached` that know no higher ballot than its own
                         */
    uint64_t promises;  /* votes of the servers that have promised the own ballot */
    bool happy;         /* it does not miss the leader */
    bool top_happy;     /* the server with the ballot `top` is happy */
    bool any_happy;     /* a server that replied in this round is happy, */
    bool higher_happy;  /* and it follows a higher ballot than this server's own */
    bool prepares;      /* it has sent Prepare for its ballot, and has promised no higher one */
    bool leads;         /* and a majority has promised (Phase::Accept) */

    struct circuit_breaker breaker;
    uint64_t sets[]; /* servers that replied in this round, and that promised the leader's ballot */
};

static inline size_t ble_set_words(unsigned nodes)
{
    return (nodes + 63) / 64;
}
static inline uint64_t *ble_replied(struct ble *b)
{
    return b->sets;
}
static inline uint64_t *ble_promised(struct ble *b)
{
    return b->sets + ble_set_words(b->count);
}
static inline bool ble_set_has(const uint64_t *set, node_id id)
{
    return (set[id / 64] >> (id % 64) & 1) != 0;
}
static inline void ble_set_add(uint64_t *set, node_id id)
{
    set[id / 64] |= UINT64_C(1) << (id % 64);
}
void ble_set_clear(const struct ble *b, uint64_t *set);

/* ballot.c: ballots and rounds. */
/* Ballots are ordered by number, then by their servers' priorities, then by their servers' ids. */
bool ble_is_lower(const struct node *self, struct ballot a, struct ballot b);
/* How many servers have a lower ballot than server `pid`, if all ballots have the same number. */
uint32_t ble_place_of(const struct node *self, node_id pid);
/* Converts a ballot to a term. Terms have the same order as ballots, and no two are equal. */
uint64_t ble_term_of(const struct ble *b, struct ballot ballot);
struct ballot ble_own_ballot(const struct ble *b);
/* Raises `top` to `ballot`. True: it was lower. */
bool ble_consider(struct ble *b, const struct node *self, struct ballot ballot);
void ble_begin_round(struct ble *b, struct node *self);
/* Sends Prepare to all other servers; or only to servers that reply but have not promised, because
 * the message was lost or they were disconnected. */
void ble_prepare(struct ble *b, struct node *self, bool all);

/* The rule of takeover: what a server does on each event. */
struct ble_rule {
    void (*start)(struct ble *b, struct node *self, const struct ble_durable *durable);
    void (*end_round)(struct ble *b, struct node *self);
    void (*on_request)(struct ble *b, struct node *self, node_id from,
                       const struct heartbeat_request *m);
    void (*on_reply)(struct ble *b, const struct node *self, node_id from, const void *m);
    void (*on_prepare)(struct ble *b, struct node *self, node_id from, const struct prepare *m);
    void (*on_promise)(struct ble *b, struct node *self, node_id from, const struct promise *m);
    void (*stop)(struct ble *b, struct node *self); /* steps down */
    struct node_view (*view)(const struct ble *b);
};
extern const struct ble_rule ble_artifact, ble_library;

extern const struct algorithm_facts ballot_leader_election_facts; /* facts.c */

#endif
