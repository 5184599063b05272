/* What `shrink` must keep of a run with steps. Without the steps before it, almost any check fails,
 * also for correct code. So the same step must fail, and leave the nodes in a like state. */
#ifndef CONCLAVE_SEARCH_SHRINK_FAILED_STEP_H
#define CONCLAVE_SEARCH_SHRINK_FAILED_STEP_H

#include "analysis/record/run_record.h"
#include "sim/steps/step.h"

struct failed_step {
    const char *text; /* of the step that failed; borrowed from the scenario. NULL: none failed */
    enum step_outcome outcome;
    bool at_once; /* the step failed as soon as it began */
};

struct failed_step failed_step_of(const struct run_record *record);
/* Whether the step of `end` has failed in this run, too, and in the same way. */
bool failed_step_is_alike(const struct failed_step *end, const struct run_record *record);

/* A digest of the nodes when the step failed: their roles, and which ones have the newest term. Of
 * nodes that the condition does not name, only the number in each state counts. 0: no step failed.
 */
uint64_t failed_step_state(const struct run_record *record);

#endif
