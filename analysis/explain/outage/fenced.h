/* Finds write outages in which fencing rejects the newest leader, because its token is too low. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_FENCED_H
#define CONCLAVE_EXPLAIN_OUTAGE_FENCED_H

#include <stdio.h>

#include "analysis/runner/run_one.h"

struct fenced_leader {
    node_id node;             /* NODE_NONE: most writes failed for another reason */
    uint64_t token, accepted; /* its own, and the highest one of earlier writes */
};

/* Repeats a run that has fencing. False: *failure says why. */
bool fenced_leader_find(const struct run_record *record, struct sim_range outage,
                        struct fenced_leader *found, struct failure *failure);
/* Continues "Cause: ". */
void fenced_leader_print(FILE *out, const struct scenario *s, const struct fenced_leader *leader);

#endif
