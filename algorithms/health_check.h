/* Primary and standbys with health checks: options, messages and state. In the leader-election
 * pattern, this is the second step on the way from no failover to consensus: the failover is
 * automatic and quick, but needs no quorum. */
#ifndef CONCLAVE_ALGORITHMS_HEALTH_CHECK_H
#define CONCLAVE_ALGORITHMS_HEALTH_CHECK_H

#include "sim/algorithm.h"

extern const struct algorithm health_check_algorithm;

struct health_check_config {
    sim_ns check_interval;
    uint32_t failures; /* checks in a row without an answer */
    bool failback;
};

enum health_check_message {
    HEALTH_CHECK,
    HEALTH_CHECK_REPLY,
    HEALTH_PROMOTED,
    HEALTH_RESIGNED,
    HEALTH_MESSAGE_COUNT
};
enum health_check_timer { HEALTH_TIMER_CHECK };

struct health_check { /* the newest epoch and primary that the sender knows */
    uint64_t epoch;
    node_id primary;
};
struct health_check_reply {
    uint64_t epoch;
    bool is_primary;
};
struct health_promoted {
    uint64_t epoch;
};

struct health_check_state {
    const struct health_check_config *config;
    uint64_t epoch;    /* of the newest promotion that this node knows */
    sim_ns checked_at; /* when it sent its latest checks */
    node_id self, primary;
    uint32_t count, rounds_without; /* `rounds_without`: checks since it last knew a primary */
    uint32_t missed[];              /* for each node: checks in a row without an answer */
};

#endif
