/* Explains a lease that expired too early or too late, because the candidate compared the holder's
 * time stamp with its own wall clock. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_SKEW_H
#define CONCLAVE_EXPLAIN_ELECTION_SKEW_H

#include "analysis/explain/election/chain.h"

/* Sets e->skew. If the clocks account for most of the age of a lease whose holder still led, they
 * become the cause. Does nothing unless the algorithm compares wall clocks. */
void skew_trace(const struct traced_run *run, struct explanation *e);

/* Writes a sentence about a skew that mattered. */
void skew_print(FILE *out, const struct run_record *record, const struct clock_skew *skew);
/* Adds a step for the jump or the new rate behind the skew, if there is one. */
void skew_add_step(struct chain *chain, const struct run_record *record,
                   const struct clock_skew *skew);

#endif
