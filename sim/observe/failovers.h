/* When each failover begins: this sets `vacant` of the elections, and so decides what failover_time
 * and detection_time hold.
 *
 * A failover begins when the leader stops working, also by a hang, and ends with the next election.
 * The triggers of elections ignore a hang, because the leader keeps its role.
 *
 * A planned stop is no failover if it took less than half as long as the fastest unplanned failover
 * of its run. Like a transfer, it then has no `vacant`. If a run ends while its leader has been
 * away for less than a timeout, and nobody campaigns, that is no failover either. */
#ifndef CONCLAVE_SIM_FAILOVERS_H
#define CONCLAVE_SIM_FAILOVERS_H

#include "sim/observe/elections_state.h"

/* Call this after each record. It updates `hung_since` of the newest leader. */
void failovers_look_at_work(struct newest_leader *l, const struct world *w, sim_ns at);
/* The open election is about to replace the newest leader, or the run ends. */
void failovers_note_hang(struct elections *e);
/* When the newest leader stopped working; or TIME_NONE. */
sim_ns failovers_open_since(const struct newest_leader *l);
/* The run ends. Call it before the leaderships end. */
void failovers_finish(struct elections *e, sim_ns at);

#endif
