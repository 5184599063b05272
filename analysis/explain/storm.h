/* Explains many elections together: groups with the same cause. */
#ifndef CONCLAVE_EXPLAIN_STORM_H
#define CONCLAVE_EXPLAIN_STORM_H

#include <stdio.h>

#include "analysis/explain/reasons.h"

#define STORM_ELECTIONS 5u /* a run with fewer elections after the start has no storm */

/* Elections with the same root cause and the same fault of the scenario behind them. */
struct storm_group {
    enum root_cause cause;
    uint32_t spec;      /* the fault's entry in the scenario, or NO_FAULT */
    uint32_t fault;     /* the first of its occurrences: a row of the result; or NO_FAULT */
    uint32_t faults;    /* number of occurrences that caused elections */
    uint32_t elections; /* number of elections */
    /* The node behind most of these elections, or NODE_NONE. With `peer`, the link from `node` to
     * `peer` is behind most of them. */
    node_id node, peer;
};

struct storm {
    uint32_t elections; /* as the metric counts them: with a winner, after the first */
    uint32_t failed; /* without a winner. Only if `elections` is 0, all counts below are of these */
    struct storm_group *groups; /* the largest first; owned */
    uint32_t group_count;
    /* Of the entry of the scenario behind most elections, the group that names the fault's own
     * effect; or else the largest group. */
    const struct storm_group *main;
    uint32_t example;   /* the index of its first election in the result */
    bool tested;        /* the run was repeated without the faults of `main` */
    uint32_t remaining; /* the elections in that run */
};

/* Whether the run has enough elections for a storm. */
bool storm_is(const struct run_result *result);
/* Repeats the run to explain its elections and to test their cause. Free *storm with
 * storm_clear(), also after a failure. False: *failure says why. */
bool storm_explain(const struct run_record *record, uint64_t events_max, struct storm *storm,
                   struct failure *failure);
void storm_clear(struct storm *storm);

/* The number of elections in all groups. */
static inline uint32_t storm_size(const struct storm *storm)
{
    return storm->elections > 0 ? storm->elections : storm->failed;
}

/* Writes a clause such as "heartbeats on n3's links were lost". */
void storm_tell_group(FILE *out, const struct run_record *record, const struct storm_group *group);
/* Writes the storm in a few sentences: the main cause, the experiment, and how many elections had
 * no winner. */
void storm_tell(FILE *out, const struct run_record *record, const struct storm *storm);

#endif
