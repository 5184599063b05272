/* What the clients of the workload see: which operations succeeded in time, and how long no client
 * could write.
 *
 * A client gives up when its operation has no answer within `workload.timeout`. What the leader
 * does with the operation after that no longer matters to the client. So a timeout needs no event:
 * this observer finds it in the times of the records. */
#ifndef CONCLAVE_SIM_CLIENTS_H
#define CONCLAVE_SIM_CLIENTS_H

#include "sim/world.h"

struct clients;

/* NULL when memory is out. The scenario is borrowed. */
struct clients *clients_create(const struct sim_memory *memory, const struct scenario *scenario);
void clients_reset(struct clients *c);
void clients_destroy(struct clients *c);
struct observer clients_observer(struct clients *c);

/* An operation begins at this time. It has no record before its end. */
void clients_begin(struct clients *c, sim_ns at);
/* The end of an operation that has no record, because a real client made it. */
void clients_answer(struct clients *c, sim_ns begun, sim_ns at, bool accepted);
/* A fault ended the start at this earlier time. If no write has succeeded yet, a write outage began
 * then. */
void clients_end_start(struct clients *c, sim_ns at);
/* An outage begins after the start. From now on, a failed write begins a write outage, even if none
 * has succeeded yet. */
void clients_count_failures(struct clients *c, sim_ns now);
/* The begin of the oldest operation that waits unusually long for its answer; or TIME_NONE. */
sim_ns clients_stalled_since(const struct clients *c, sim_ns now);
/* The operations that began in this range, without its end, will fail if they still wait. */
void clients_fail_waiting(struct clients *c, struct sim_range begun);
/* The begin of the write outage that is known to be open now; or TIME_NONE. */
sim_ns clients_failing_since(const struct clients *c, sim_ns now);
/* No operation begins or ends after this time. One that still waits may yet succeed, so it counts
 * neither way, unless clients_fail_waiting() has named it. */
void clients_stop(struct clients *c, sim_ns at);

/* Whether the client of this operation had given up before the answer of the record came. */
bool clients_gave_up(const struct scenario *scenario, const struct record *r);

/* The write outages so far, for a caller that removes some and lowers **count. *failing_since is
 * the begin of one that has not ended, or TIME_NONE. */
struct write_outage *clients_outages(struct clients *c, uint32_t **count, sim_ns *failing_since);

/* After the end of the run. Valid until the next reset. */
const struct client_view *clients_view(const struct clients *c);
bool clients_out_of_memory(const struct clients *c);

#endif
