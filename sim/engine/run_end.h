/* For a caller that decides during a run when the run ends; see world_end_now(). */
#ifndef CONCLAVE_SIM_RUN_END_H
#define CONCLAVE_SIM_RUN_END_H

#include "sim/world.h"

/* False if the author says how a run ends: with its last step, manual campaigns or `settle`. */
bool scenario_has_open_end(const struct scenario *s);
/* Whether a run goes on until the fault's end if its effects matter. */
bool fault_may_outlast_duration(const struct scenario *s, const struct fault_spec *spec);

/* The events that the run has handled. */
uint64_t world_event_count(const struct world *w);
/* When the `for` of this fault is over, which must still last. SIM_FOREVER: it has none. */
sim_ns world_fault_ends_at(const struct world *w, const struct fault_row *row);
/* The begin of the outage or write outage that is open now; or TIME_NONE. */
sim_ns world_down_since(const struct world *w);
/* The begin of the oldest write that waits unusually long for its answer; or TIME_NONE. */
sim_ns world_stalled_write_since(const struct world *w);
/* Whether there is such a write, and no write outage is open yet. */
bool world_may_hide_write_outage(const struct world *w);
/* The writes that began in this range, without its end, count as failed if they still wait when the
 * run ends. That changes no event. */
void world_fail_waiting_writes(struct world *w, struct sim_range begun);
/* The begin of the overlap of leaders that is open now; or TIME_NONE. */
sim_ns world_overlap_since(const struct world *w);
/* The members that take themselves for the leader, also paused ones. */
uint32_t world_leader_count(const struct world *w);

/* The present faults whose `for` is at least `duration` lose their end. */
void world_keep_endless_faults(struct world *w);

#endif
