/* `conclave why` for a step that failed: what led to it, and which faults it needs. */
#ifndef CONCLAVE_EXPLAIN_WHY_STEP_H
#define CONCLAVE_EXPLAIN_WHY_STEP_H

#include "analysis/base/json.h"
#include "analysis/explain/why/violation.h"
#include "analysis/runner/run_one.h"

/* Explains the run's failed step: on the screen, or as an object of `j` that the caller ends.
 * `violation` follows the step, and can be NULL. False: *failure says why. */
bool why_step(struct why_screen *screen, const struct run_record *record,
              const struct why_violation *violation, struct json *j, struct failure *failure);

#endif
