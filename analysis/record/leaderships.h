/* Who led a finished run at a given time. */
#ifndef CONCLAVE_RECORD_LEADERSHIPS_H
#define CONCLAVE_RECORD_LEADERSHIPS_H

#include "sim/result.h"

/* How many leaderships began before this time. They come first. */
uint32_t leaderships_begun(const struct run_result *result, sim_ns at);
/* The newest leader just before this time, as the selector `leader` has it; or NODE_NONE. */
node_id leader_before(const struct run_result *result, sim_ns at);
/* The node that won last before this time, even if it no longer leads; or NODE_NONE. Its lease or
 * lock is the one that others wait for. */
node_id holder_before(const struct run_result *result, sim_ns at);

/* The leadership of the election's previous leader, or NULL. */
const struct leadership_row *leadership_before(const struct run_result *result,
                                               const struct election_row *row);

/* Whether the leader had stepped down by then, because it lost its quorum or its lease. */
bool leadership_was_given_up(const struct leadership_row *l, sim_ns at);
/* The same for any leader of the run. */
bool leader_gave_up_by(const struct run_result *result, sim_ns at);

#endif
