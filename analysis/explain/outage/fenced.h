/* Finds outages in which fencing rejects a leader, because its token is too low. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_FENCED_H
#define CONCLAVE_EXPLAIN_OUTAGE_FENCED_H

#include <stdio.h>

#include "analysis/runner/run_one.h"

struct fenced_leader {
    node_id node;             /* NODE_NONE: fencing rejected no write */
    uint64_t token, accepted; /* its own, and the highest one of earlier writes */
    bool is_cause;            /* it was the newest leader, and most writes failed so */
};

/* Repeats a run that has fencing. False: *failure says why. */
bool fenced_leader_find(const struct run_record *record, struct sim_range outage,
                        struct fenced_leader *found, struct failure *failure);
/* Continues a sentence. */
void fenced_leader_print(FILE *out, const struct scenario *s, const struct fenced_leader *leader);

#endif
