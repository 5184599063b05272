/* The root causes of all elections of a run, found in a single replay. */
#ifndef CONCLAVE_EXPLAIN_BLAME_REASONS_H
#define CONCLAVE_EXPLAIN_BLAME_REASONS_H

#include "analysis/base/failure.h"
#include "analysis/explain/election/cause.h"
#include "analysis/runner/run_one.h"

struct reason {
    enum root_cause cause;
    enum candidate_role role;
    uint32_t fault; /* row of the fault behind the election, or NO_FAULT */
    /* The nodes behind the election. If messages were lost or late, their sender and receiver. If a
     * fault hit one or two nodes, these nodes. NODE_NONE: no other node, or no single node. */
    node_id node, peer;
};

/* Fills reasons[i] for each election i of a finished run. False: *failure says why. */
bool reasons_find(const struct run_record *record, struct reason *reasons, struct failure *failure);
/* Uses counterfactual runs to find the faults that the trace did not. False: *failure says why. */
bool reasons_complete(const struct run_record *record, struct reason *reasons,
                      struct failure *failure);

#endif
