/* The election rounds of a run that had no winner, and the words for them and for storms. */
#ifndef CONCLAVE_PROBLEMS_FAILED_ROUNDS_H
#define CONCLAVE_PROBLEMS_FAILED_ROUNDS_H

#include "analysis/base/phrase.h"
#include "sim/result.h"

struct failed_round {
    uint32_t election, number; /* both from 1 */
    sim_ns begin,
        end; /* it ends when the next round of its election begins; without one, at once */
    uint32_t elections_done, rounds_done; /* where the search goes on */
};

/* Moves a zeroed *round through the failed rounds, election by election. False: there is no further
 * one. A round that is open at the end of the run has not failed. */
bool failed_round_next(const struct run_result *result, struct failed_round *round);

/* "failed round 2 of election 5" */
struct phrase failed_round_words(const struct failed_round *round);
/* "election storm until 122.141 s: 397 rounds, 394 without a winner" */
struct phrase storm_row_words(const struct storm_row *storm);

#endif
