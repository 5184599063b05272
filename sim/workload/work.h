/* The work of a leader, as distinct from its role: it begins after a warm-up, ends after a
 * wind-down, and can hang. No algorithm knows of it. See enum work_state. */
#ifndef CONCLAVE_SIM_WORK_H
#define CONCLAVE_SIM_WORK_H

#include "sim/engine/world_state.h"

/* These four include the watchdog and the leader lease. They take memory only if it is needed.
 * work_create() returns false when memory is out. */
bool work_create(struct world *w);
void work_reset(struct world *w);
void work_put_result(struct world *w, struct run_result *result);
void work_destroy(struct world *w);

/* Whether the work of this node can differ from its role. All functions below require it. */
static inline bool work_is_separate(const struct world *w, node_id node)
{
    return w->work != NULL && node < w->node_count;
}

/* Call these after the change of the node, but before its record, so that observers see the role
 * and the work change together. A new term of an unbroken leadership is no win. */
void work_note_win(struct world *w, node_id member);
void work_note_step_down(struct world *w, node_id member);
void work_note_start(struct world *w, node_id member);
void work_note_exit(struct world *w, node_id member, enum crash_reason why);

/* The process is asked to end, so no wind-down lasts longer than `grace` from now. */
void work_note_stop(struct world *w, node_id member, sim_ns grace);
/* A hang of the member has begun or ended. */
void work_note_hang(struct world *w, node_id member);

/* Whether the member winds down, or waits for the watchdog to start it. A crash or a kill then has
 * an effect although no process runs: work_cut_off() ends both. */
bool work_outlives_process(const struct world *w, node_id member);
void work_cut_off(struct world *w, node_id member);

/* Handles the event that a warm-up or a wind-down may be over. */
void work_due(struct world *w, node_id member);

#endif
