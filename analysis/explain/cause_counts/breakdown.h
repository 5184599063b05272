/* Breaks the elections of a run down into groups with the same root cause. `why` writes this under
 * the JSON key `storm`, but it is independent of the metric `storms`. */
#ifndef CONCLAVE_EXPLAIN_CAUSE_COUNTS_BREAKDOWN_H
#define CONCLAVE_EXPLAIN_CAUSE_COUNTS_BREAKDOWN_H

#include <stdio.h>

#include "analysis/explain/blame/reasons.h"
#include "analysis/runner/run_one.h"
#include "analysis/settings/switches.h"

#define BREAKDOWN_ELECTIONS_MIN 5u /* after the start, with or without a winner */

/* Elections with the same root cause and the same fault of the scenario behind them. */
struct election_group {
    enum root_cause cause;
    uint32_t spec;      /* the fault's entry in the scenario, or NO_FAULT */
    uint32_t fault;     /* the first of its occurrences: a row of the result; or NO_FAULT */
    uint32_t faults;    /* number of occurrences that caused elections */
    uint32_t elections; /* number of elections */
    /* The node behind most of these elections, or NODE_NONE. With `peer`, the link from `node` to
     * `peer` is behind most of them. */
    node_id node, peer;
};

struct breakdown {
    uint32_t elections; /* as the metric counts them: with a winner, after the first */
    uint32_t failed; /* without a winner. Only if `elections` is 0, all counts below are of these */
    struct election_group *groups; /* the largest first; owned */
    uint32_t group_count;
    /* Among the groups of the scenario entry that caused most elections, the one whose cause is the
     * fault's direct effect; or else the largest group. */
    const struct election_group *main;
    uint32_t example;   /* the index of its first election in the result */
    bool tested;        /* the run was repeated without the faults of `main` */
    uint32_t remaining; /* the elections in that run */
};

/* Whether the run has enough elections for a breakdown. */
bool breakdown_applies(const struct run_result *result);
/* Repeats the run to explain its elections and to test their cause. Free *breakdown with
 * breakdown_clear(), also after a failure. False: *failure says why. */
bool breakdown_explain(const struct run_record *record, struct breakdown *breakdown,
                       struct failure *failure);
void breakdown_clear(struct breakdown *breakdown);

/* The number of elections in all groups. */
static inline uint32_t breakdown_size(const struct breakdown *breakdown)
{
    return breakdown->elections > 0 ? breakdown->elections : breakdown->failed;
}

/* Writes a clause such as "heartbeats on n3's links were lost". */
void breakdown_print_group(FILE *out, const struct run_record *record,
                           const struct election_group *group);
/* Writes the main cause, its counterfactual run, and the number of failed elections. */
void breakdown_print(FILE *out, const struct run_record *record, const struct breakdown *breakdown);

/* How many elections of one run the technique of a fix prevents, for `storm` in JSON. */
struct prevention {
    struct technique_switch technique;
    uint32_t prevented; /* as breakdown_size() counts; 0: there is no such technique */
};

/* Repeats the run with the first technique that `fixed` turns on, if breakdown_applies(). False:
 * *failure says why. */
bool prevention_find(const struct run_record *record, const struct scenario *fixed,
                     struct prevention *prevention, struct failure *failure);

#endif
