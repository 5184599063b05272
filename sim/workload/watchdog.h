/* `workload.watchdog` kills a leader whose writes do not succeed, and starts it again later. It
 * rests during `settle`. Without that key, these functions do nothing, or return false. */
#ifndef CONCLAVE_SIM_WATCHDOG_H
#define CONCLAVE_SIM_WATCHDOG_H

#include "sim/workload/work.h"

/* False when memory is out. */
bool watchdog_create(struct world *w);
void watchdog_reset(struct world *w);
void watchdog_destroy(struct world *w);

/* The time counts from a win, and from each record OPERATION that succeeded for its client. */
void watchdog_note_win(struct world *w, node_id member);
void watchdog_note_operation(struct world *w, const struct record *r);
void watchdog_note_start(struct world *w, node_id member);

/* Whether the watchdog has ended the node's process, which has not started since. */
bool watchdog_has_killed(const struct world *w, node_id node);
/* Whether it is going to start that process. A fault that keeps the node down cancels this. */
bool watchdog_will_restart(const struct world *w, node_id member);
void watchdog_cancel_restart(struct world *w, node_id member);

/* Handles the event that a check or a restart may be due. */
void watchdog_due(struct world *w, node_id member);

#endif
