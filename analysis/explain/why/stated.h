/* An expectation that states the problem, as that of a ticket does, is no goal: no fix can meet it.
 */
#ifndef CONCLAVE_EXPLAIN_WHY_STATED_H
#define CONCLAVE_EXPLAIN_WHY_STATED_H

#include "analysis/base/failure.h"
#include "analysis/record/run_record.h"

/* *rest is the run's scenario without such expectations, which the caller frees; NULL if it has
 * none. `unwanted` is the condition of --for, or NULL. False: *failure says why. */
bool stated_problem_remove(const struct run_record *record, const struct expression *unwanted,
                           struct scenario **rest, struct failure *failure);

#endif
