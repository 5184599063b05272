/* Why a metric of a run is bad, in one line for a failed test. It searches for no fix. */
#ifndef CONCLAVE_EXPLAIN_WHY_BRIEF_H
#define CONCLAVE_EXPLAIN_WHY_BRIEF_H

#include "analysis/runner/run_one.h"
#include "scenarios/language/expression/expression.h"
#include "scenarios/language/text/arena.h"

/* The largest part of the outage, or the root cause of the election, in sentences; "" if the metric
 * is about neither. `expected` is the expression that the metric fails; NULL for an objective. With
 * `is_undecided`, an outage that lasts to the end comes first. It repeats the run, which needs its
 * prognosis. NULL: *failure says why. */
const char *why_brief(struct arena *arena, const struct run_record *record,
                      const struct metric_info *metric, const struct expression *expected,
                      bool is_undecided, struct failure *failure);

#endif
