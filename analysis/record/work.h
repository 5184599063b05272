/* Questions about the leaders of a finished run that had the role without work, or worked without
 * the role. */
#ifndef CONCLAVE_RECORD_WORK_H
#define CONCLAVE_RECORD_WORK_H

#include "sim/result.h"

/* The watchdog's kill at this instant, or NULL. NODE_NONE stands for any node. */
const struct watchdog_row *work_kill_at(const struct run_result *r, node_id node, sim_ns at);
/* What follows "the watchdog killed n1", with a leading blank. */
const char *work_kill_reason(const struct watchdog_row *kill);

/* The node's latest period in this state that includes the instant, also as its end; or NULL.
 * NODE_NONE stands for any node. */
const struct work_row *work_period_at(const struct run_result *r, node_id node,
                                      enum work_state state, sim_ns at);
bool work_has_warmed_up(const struct work_row *period);

/* Walks through the parts of an outage in which the newest leader warmed up or hung. The parts do
 * not overlap. Set the first two members, and call work_next_delay() until it returns false. */
struct work_delays {
    const struct run_result *result;
    struct sim_range rest; /* of the outage */
    const struct work_row *period;
    struct sim_range time; /* the part that `period` takes */
};
bool work_next_delay(struct work_delays *walk);
/* The sum of these parts. */
sim_ns work_delay_in(const struct run_result *r, struct sim_range outage);

#endif
