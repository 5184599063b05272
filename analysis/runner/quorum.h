/* Counts the nodes that are up and connected, and finds out whether they can elect a leader. */
#ifndef CONCLAVE_RUNNER_QUORUM_H
#define CONCLAVE_RUNNER_QUORUM_H

#include "sim/cluster/membership.h"
#include "sim/world.h"

#define QUORUM_NODES_MAX 1000u /* to count the quorum of more would take longer than a run */

/* Which requirement of a leader is not met. */
enum lack {
    LACK_OF_MAJORITY,
    LACK_OF_WEIGHT, /* `together` and `all` count votes */
    LACK_OF_QUORUM, /* services are a majority, but fewer than their option `quorum` */
    LACK_OF_COUNT,  /* a leader needs a fixed number of members */
    LACK_OF_GROUPS
};

struct quorum_loss {
    sim_ns at;
    bool is_store;
    bool is_of_services; /* that elect the leader; for Sentinel, a majority is not its `quorum` */
    const char *nodes;   /* "members", "sentinels"; NULL: there were enough for a new leader */
    uint32_t together, all;
    enum lack lack;
    uint64_t needed; /* of LACK_OF_QUORUM and LACK_OF_COUNT */
    /* If the running members are exactly a quorum, the others, with member_bit(); else 0. */
    uint32_t down_beside_quorum;
    /* If no member is up: how many have ended themselves as `giving_up` of their algorithm says. */
    uint32_t gave_up;
    const char *why_gave_up;
    /* If the members have changed; else `set` is empty. */
    struct member_set set;
    uint32_t dead, behind; /* of all nodes, with member_bit() */
    uint32_t isolated;     /* running voters that reach no other one, although others do */
    bool is_uncommitted;   /* servers act on `set` all the same */
    /* The nodes that the cluster has removed by itself, and when it removed the last of them. */
    uint32_t pruned;
    sim_ns pruned_at;
};

/* For the present instant of a run, without `at` and the pruned nodes. If a partition leaves no
 * quorum, the time grows with the square of the number of nodes. */
struct quorum_loss quorum_loss_now(const struct world *w);

#endif
