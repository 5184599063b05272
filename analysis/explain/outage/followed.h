/* A leader that cannot lead, but whose messages keep the other members from replacing it. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_FOLLOWED_H
#define CONCLAVE_EXPLAIN_OUTAGE_FOLLOWED_H

#include <stdio.h>

#include "analysis/runner/run_one.h"

/* Returns a leader that cannot lead, if a member could, and all such members follow it and can hear
 * it. Else NODE_NONE. */
node_id followed_leader_now(const struct world *w);

/* For the result of that function at the time `at`. Repeats the run, and writes a blank and its
 * sentences if the leader's messages did arrive then. False: *failure says why. */
bool followed_leader_print(FILE *out, const struct run_record *record, node_id leader, sim_ns at,
                           struct failure *failure);

#endif
