/* Finds out who acknowledged the writes that a new leader lacks, and when. */
#ifndef CONCLAVE_EXPLAIN_SAFETY_LOST_WRITES_H
#define CONCLAVE_EXPLAIN_SAFETY_LOST_WRITES_H

#include "analysis/runner/run_one.h"

struct lost_writes {
    node_id node; /* NODE_NONE: several leaders had a part, and the times are not known */
    sim_ns first, last;
};

/* Repeats the run. False: *failure says why. */
bool lost_writes_find(const struct run_record *record, const struct write_loss_row *row,
                      struct lost_writes *lost, struct failure *failure);

#endif
