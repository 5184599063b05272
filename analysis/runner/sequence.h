/* The limits of `--runs auto`, for all commands that take it. */
#ifndef CONCLAVE_RUNNER_SEQUENCE_H
#define CONCLAVE_RUNNER_SEQUENCE_H

#include "analysis/statistics/decision.h"
#include "sim/scenario.h"

/* For all runs together. An event of a program costs far more than one of an algorithm. */
uint64_t sequence_events_max(const struct scenario *scenario);
/* Says on standard error which limit has left the answer undecided. */
void sequence_tell_limit(enum sequence_limit limit, uint64_t seeds, uint64_t events_max);

#endif
