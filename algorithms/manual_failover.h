/* Manual failover, where an operator names the primary: options, messages and state. Nothing
 * happens until a person has reacted. */
#ifndef CONCLAVE_ALGORITHMS_MANUAL_FAILOVER_H
#define CONCLAVE_ALGORITHMS_MANUAL_FAILOVER_H

#include "sim/algorithm.h"

extern const struct algorithm manual_failover_algorithm;

struct manual_failover_config {
    sim_ns check_interval;
    uint32_t failures;
    struct sim_range reaction_time;
};

enum manual_failover_message {
    MANUAL_CHECK,
    MANUAL_CHECK_REPLY,
    MANUAL_HANDOVER,
    MANUAL_SWITCHOVER, /* replaces the Check that names a new primary, if the change was planned */
    MANUAL_MESSAGE_COUNT
};
/* Timers of the service s1: the next round of checks, and the end of the operator's reaction time.
 */
enum manual_failover_timer { MANUAL_TIMER_CHECK, MANUAL_TIMER_REACTION };

struct manual_check { /* a check by the monitoring, which also names the present primary */
    uint64_t epoch;
    node_id primary;
};
struct manual_check_reply {
    uint64_t epoch;
};
struct manual_handover { /* the primary asks the operator for a planned change */
    node_id target;      /* NODE_NONE: the next in line */
};

struct manual_durable { /* the operator's notes */
    uint64_t epoch;
    node_id primary;
};

struct manual_failover_state { /* of a member, or of the service s1 */
    const struct manual_failover_config *config;
    uint64_t epoch;
    node_id self, primary;
    uint32_t count;
    sim_ns checked_at; /* when the monitoring sent its latest checks */
    bool paged;        /* the operator has been paged, and has not reacted yet */
    uint32_t missed[]; /* only s1: for each member, checks in a row without an answer */
};

#endif
