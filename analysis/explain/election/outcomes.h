/* What happened to the leader's messages while a candidate's timer ran. */
#ifndef CONCLAVE_EXPLAIN_ELECTION_OUTCOMES_H
#define CONCLAVE_EXPLAIN_ELECTION_OUTCOMES_H

#include "analysis/explain/election/cause.h"

/* Adds to e->outcomes. A message is late if it was sent before the timer fired, and did not arrive
 * by then. */
void outcomes_gather(const struct traced_run *run, struct explanation *e);

#endif
