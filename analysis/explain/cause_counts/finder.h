/* Lets workers find the root causes of elections, from the history of the whole run. */
#ifndef CONCLAVE_EXPLAIN_CAUSE_COUNTS_FINDER_H
#define CONCLAVE_EXPLAIN_CAUSE_COUNTS_FINDER_H

#include "analysis/runner/run_one.h"

extern const struct cause_finder root_cause_finder;

#endif
