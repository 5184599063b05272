/* The latest start, crash, candidacy and term of leadership of each member. The metrics
 * elected_without_quorum and stuck_without_leader need them. */
#ifndef CONCLAVE_SIM_MEMBER_HISTORY_H
#define CONCLAVE_SIM_MEMBER_HISTORY_H

#include "sim/scenario.h"

#define HISTORY_NODES_MAX 64u /* a set of nodes is one word */

struct member_history {
    sim_ns started_at, crashed_at, campaigned_at;
    uint64_t led_term;
    bool is_candidate; /* it has campaigned since it last started or led */
    bool has_led;
};

/* Whether a run keeps the histories: the cluster is small, and its members are fixed. */
static inline bool member_history_is_kept(const struct scenario *s)
{
    return s->nodes + s->services <= HISTORY_NODES_MAX && !s->members_change;
}

#endif
