/* Counts the nodes that were up and connected at one moment, and says whether quorum was lost. */
#ifndef CONCLAVE_EXPLAIN_SHORTAGE_H
#define CONCLAVE_EXPLAIN_SHORTAGE_H

#include <stdio.h>

#include "analysis/base/phrase.h"
#include "analysis/runner/run_one.h"

/* Which requirement of a leader is not met. */
enum lack {
    LACK_OF_MAJORITY,
    LACK_OF_WEIGHT, /* `together` and `all` count votes */
    LACK_OF_QUORUM, /* services are a majority, but fewer than their option `quorum` */
    LACK_OF_COUNT,  /* a leader needs a fixed number of members */
    LACK_OF_GROUPS
};

struct shortage {
    sim_ns at;
    bool counted, is_store;
    bool is_of_services; /* that elect the leader; for Sentinel, a majority is not its `quorum` */
    const char *nodes;   /* "members", "sentinels"; NULL: there were enough for a new leader */
    const char *need;    /* "majority" */
    uint32_t together, all;
    enum lack lack;
    uint64_t needed; /* of LACK_OF_QUORUM and LACK_OF_COUNT */
    /* If the running members are exactly a majority, the others, with member_bit(); else 0. */
    uint32_t down_beside_quorum;
    /* If the members have changed; else `set` is empty. */
    struct member_set set;
    uint32_t dead, behind; /* of all nodes, with member_bit() */
    bool is_uncommitted;   /* servers act on `set` all the same */
    /* The nodes that the cluster has removed by itself, and when it removed the last of them. */
    uint32_t pruned;
    sim_ns pruned_at;
};

/* Repeats the run, and counts just after `at`. False: *failure says why. */
bool shortage_find(const struct run_record *record, uint64_t events_max, sim_ns at,
                   struct shortage *shortage, struct failure *failure);
/* A short clause: "2 of 3 sentinels are fewer than the quorum of 3". `nodes` must not be NULL. */
struct phrase shortage_reason(const struct shortage *shortage);
/* Writes `before` and a sentence, or nothing if there were enough nodes. */
void shortage_tell(FILE *out, const char *before, const struct shortage *shortage);
/* Writes `before` and a sentence if there was a quorum, but only just, because members were down.
 * It leaves out the targets of the fault `named`, which can be NO_FAULT. */
void shortage_tell_margin(FILE *out, const char *before, const struct shortage *shortage,
                          const struct run_result *result, uint32_t named);

#endif
