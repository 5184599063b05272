/* Looks up the fault that caused an event, as the simulator recorded it. Functions return the
 * fault's row in the result, or NO_FAULT. */
#ifndef CONCLAVE_EXPLAIN_HISTORY_FAULTS_H
#define CONCLAVE_EXPLAIN_HISTORY_FAULTS_H

#include "analysis/explain/history/history.h"
#include "analysis/record/run_record.h"
#include "sim/faults/fault.h"

#define NO_FAULT UINT32_MAX

/* The fault that a record names. */
uint32_t fault_of(const struct record *r);

/* The fault that a record names, or else the fault of its causes at the same time. */
uint32_t fault_behind(const struct history *h, const struct record *r);

/* Whether this kind of fault has the effect. NO_FAULT has none. */
bool fault_does(const struct run_result *result, uint32_t fault, enum fault_effect effect);

/* Whether it is a crash, stop, pause or transfer that had been over for more than
 * time_scale_reach() at this time. NO_FAULT: false. */
bool fault_is_past(const struct scenario *s, const struct run_result *result, uint32_t fault,
                   sim_ns at);

/* Whether the node is among the fault's targets. */
bool fault_hits(const struct run_result *result, uint32_t fault, node_id node);

/* Whether the fault hit the node that became leader last before it, and that still led. If leaders
 * need nobody, an earlier one counts, too. */
bool fault_hit_leader(const struct run_record *record, uint32_t fault);

/* When the effect of a fault ended. A crash without `for` lasts until a fault starts one of its
 * nodes, or else until SIM_FOREVER. */
sim_ns fault_end(const struct run_result *result, uint32_t fault);

/* The last fault with this effect on the node that lasted at time `at`. NODE_NONE: any node. */
uint32_t fault_on(const struct run_result *result, node_id node, enum fault_effect effect,
                  sim_ns at);

/* The same number for each fault_row.spec of one entry of the scenario. An entry of `hiccups:` has
 * a spec for each machine. */
uint32_t fault_entry(const struct scenario *s, uint32_t spec);

/* How many values fault_row.spec can have. */
uint32_t fault_spec_count(const struct scenario *s);

/* The last fault that paused the node's process between `from` and `to`. */
uint32_t fault_that_paused(const struct history *h, node_id node, sim_ns from, sim_ns to);

/* The fault behind the last loss of one of the node's messages in a partition, no later than `at`.
 * Sets *incomplete if the history does not reach back to that message. */
uint32_t fault_that_isolated(const struct history *h, node_id node, sim_ns at, bool *incomplete);

/* The fault that kept `node` from leading when `leader` began to lead at time `at`: the node was
 * down, or the last message between the two was lost, held or slow. Sets *incomplete if the history
 * does not reach back to that message. */
uint32_t fault_against(const struct history *h, node_id node, node_id leader, sim_ns at,
                       bool *incomplete);

#endif
