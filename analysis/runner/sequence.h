/* The limits of `--runs auto`, for all commands that take it. */
#ifndef CONCLAVE_RUNNER_SEQUENCE_H
#define CONCLAVE_RUNNER_SEQUENCE_H

#include "analysis/base/phrase.h"
#include "analysis/statistics/decision.h"
#include "sim/scenario.h"

/* "with 95 % confidence, fewer than 0.074 % of all runs", if none of so many runs has an event. */
struct phrase sequence_bound_words(uint64_t runs);
/* The same bound: "failure rate is below 0.75 % (95 % confidence)". */
struct phrase sequence_rate_words(uint64_t runs);

/* For all runs together. An event of a program costs far more than one of an algorithm. */
uint64_t sequence_events_max(const struct scenario *scenario);
/* Whether the seeds are doubled. If a limit forbids it, standard error says what is missing. */
bool sequence_goes_on(enum sequence_need need, enum sequence_limit limit, uint64_t seeds,
                      uint64_t events_max);

#endif
