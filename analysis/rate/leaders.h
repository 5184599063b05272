/* The rate depends on who leads. This module groups the members that are alike, finds the groups
 * that lead often enough to get an estimate, and gives a cluster a leader of one of them. */
#ifndef CONCLAVE_RATE_LEADERS_H
#define CONCLAVE_RATE_LEADERS_H

#include "analysis/base/failure.h"
#include "analysis/rate/cluster.h"
#include "analysis/record/rate.h"

struct leader_group {
    uint64_t signature;
    /* The trials in which it led: at the start, after the crashed leader's return, and at all. */
    unsigned at_start, after_crash, trials;
    unsigned deposed;            /* how often a false failover ended this within a few timeouts */
    char name[RATE_LEADER_SIZE]; /* "sfo", or "n1 or n2" */
};

/* It does not refer to the scenario. */
struct leaders {
    uint64_t *signatures; /* by member; NULL: any leader will do, and there is one group */
    struct leader_group *groups;
    unsigned count;
    uint64_t events;
};

/* The result lives in the arena. False: *failure says why. */
bool leaders_find(struct leaders *l, const struct rate_model *m, unsigned jobs, struct arena *arena,
                  struct failure *failure);

/* Opens a cluster in its steady state, with a leader of this group if that is possible within
 * `events_max`. Returns the events of the clusters that it has discarded. */
uint64_t leaders_open_cluster(struct sampled_cluster *c, const struct rate_model *m,
                              const struct leaders *l, unsigned group, struct rng *random,
                              uint64_t events_max);
/* Whether that cluster has instead ended with the false failover of such a leader. Only a group
 * that rarely keeps the leadership for a few timeouts gets such clusters. */
bool leaders_is_deposed(const struct sampled_cluster *c, const struct leaders *l, unsigned group);

#endif
