/* The periods of a run in which a node had no vote, by node and then by time. */
#ifndef CONCLAVE_RECORD_NONVOTERS_H
#define CONCLAVE_RECORD_NONVOTERS_H

#include "analysis/record/run_record.h"

struct nonvoter {
    node_id node;
    const char *status; /* "spare", "learner" or "removed" */
    sim_ns begin, end;
    uint32_t next; /* where nonvoter_next() goes on: 0 is the start, 1 the first member event */
};

/* Moves on to the next period; begin with zeros. False: there is none. */
bool nonvoter_next(const struct run_record *record, struct nonvoter *period);

#endif
