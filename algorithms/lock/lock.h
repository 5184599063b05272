/* What the clients and the store of `lock` share: options, messages and timers. */
#ifndef CONCLAVE_ALGORITHMS_LOCK_LOCK_H
#define CONCLAVE_ALGORITHMS_LOCK_LOCK_H

#include "algorithms/shared/object_store.h"

enum lock_storage {
    STORED_AS_SESSION,
    STORED_AS_KEY,
    STORED_AS_VOLATILE_KEY,
    STORED_AS_CONNECTION
};
enum lock_step_down {
    STEPS_DOWN_AT_DEADLINE,
    STEPS_DOWN_AT_FIRST_ERROR,
    STEPS_DOWN_WHEN_REFUSED,
    STEPS_DOWN_NEVER
};
enum lock_server_change { CHANGES_WHEN_UNANSWERED, CHANGES_WHEN_DISCONNECTED, CHANGES_NEVER };

struct lock_config {
    sim_ns ttl, lock_delay;
    sim_ns renew_interval, renew_deadline, retry_interval; /* 0: see the functions below */
    struct sim_range answer_deadline, watch_timeout;
    uint32_t stored_as, steps_down, changes_server;
    bool queue, holder_watches, failover_restarts_delay;
    bool watch, renewal_checks_owner, release_checks_owner;
    uint32_t store, store_nodes;
    struct sim_range store_election_timeout;
    sim_ns store_heartbeat_interval;
    sim_ns forward_timeout;
};

/* The times in force with a struct lock_config. Each is positive. */
sim_ns lock_renew_interval(const void *config);
sim_ns lock_renew_deadline(const void *config);
sim_ns lock_retry_interval(const void *config);

static inline bool lock_is_key(const struct lock_config *config)
{
    return config->stored_as == STORED_AS_KEY || config->stored_as == STORED_AS_VOLATILE_KEY;
}

static inline bool lock_counts_from_answer(const struct lock_config *config)
{
    return config->renew_deadline == 0 && config->answer_deadline.max > 0;
}

/* A lock in a connection needs that connection to be with the store's leader. */
static inline bool lock_stays_with_server(const struct lock_config *config)
{
    const bool has_choice
        = config->store == STORE_REPLICATED && config->stored_as != STORED_AS_CONNECTION;
    return has_choice && config->changes_server != CHANGES_WHEN_UNANSWERED;
}

enum lock_message : uint32_t {
    ACQUIRE_LOCK,
    RENEW_LOCK,
    RELEASE_LOCK,
    READ_LOCK, /* with `campaigns: manual`, in place of ACQUIRE_LOCK */
    LOCK_ANSWER_GRANTED,
    LOCK_ANSWER_REFUSED,
    LOCK_ANSWER_HOLDER,
    LOCK_ANSWER_UNAVAILABLE,
    LOCK_FREED,
    LOCK_STORE_REQUEST_VOTE,
    LOCK_STORE_VOTE,
    LOCK_STORE_APPEND,
    LOCK_STORE_APPEND_RESPONSE,
    LOCK_MESSAGE_COUNT
};

enum lock_timer {
    LOCK_TIMER_RETRY,
    LOCK_TIMER_RENEWAL,
    LOCK_TIMER_DEADLINE,
    LOCK_TIMER_EXIT,
    LOCK_TIMER_EXPIRY,
    LOCK_TIMER_DELAY,
    LOCK_TIMER_STORE_ELECTION,
    LOCK_TIMER_STORE_HEARTBEAT,
    LOCK_TIMER_HALF_OPEN,
    LOCK_TIMER_WATCH,
    LOCK_TIMER_COUNT
};

/* It carries the client's options, because clients can differ. */
struct lock_request {
    uint64_t owner; /* random; a client draws a new one after each loss */
    uint64_t token; /* the newest that the client knows */
    sim_ns sent;    /* on the client's clock */
    sim_ns ttl, lock_delay;
    node_id client;
    bool checks_owner, watches, holder_watches, queues;
    bool stays; /* a server that does not lead forwards it, and does not redirect the client */
};

/* It repeats `owner` and `sent`. So a late answer still counts, and requests need no timeout. */
struct lock_answer {
    uint64_t owner, token;
    sim_ns sent;
    enum lock_message request;
    node_id client, holder;
    node_id redirect; /* with LOCK_ANSWER_UNAVAILABLE: the store's leader, or NODE_NONE */
    bool expires;     /* the holder's lock has a TTL; only for explanations */
    bool holder_watches;
};

struct lock_freed {
    uint64_t token; /* of the lock that has ended */
};

/* A plug-in or a program can have the same name, so compare the address. */
extern const struct algorithm lock_algorithm;

/* For any algorithm. If true, patience() is only the pace of the clients, and no timeout. */
bool lock_never_expires(const struct algorithm *algorithm, const void *config);

extern const struct algorithm_facts lock_facts; /* facts.c */

#endif
