/* A fault that names the leader, such as `crash: n3`, hits a follower if a change lets another node
 * lead. Such a change must also help when the fault names the new leader. */
#ifndef CONCLAVE_ADVISER_NAMED_LEADER_H
#define CONCLAVE_ADVISER_NAMED_LEADER_H

#include "analysis/record/run_record.h"
#include "scenarios/language/text/arena.h"

struct named_leader {
    node_id node; /* NODE_NONE: no fault names the leader */
    sim_ns at;    /* when the first such fault began */
};

struct named_leader named_leader_of(const struct run_record *record);
/* The node that led last before this time, or NODE_NONE. */
node_id named_leader_before(const struct run_result *result, sim_ns at);
/* The value of `faults`, with the two nodes exchanged. The scenario must have both. */
const char *named_leader_exchange(const struct scenario *scenario, node_id a, node_id b,
                                  struct arena *arena);

#endif
