/* A leader with the option `leader_lease` writes to a resource outside the cluster only while its
 * lease lasts on its own clock. The lease does not change its enum work_state. */
#ifndef CONCLAVE_SIM_LEADER_LEASE_H
#define CONCLAVE_SIM_LEADER_LEASE_H

#include "sim/workload/watchdog.h"

/* The flags of a record WORKS or STOPS_WORKING that is due to the lease. */
enum lease_change { LEASE_CHANGE_GAINED = 1, LEASE_CHANGE_EXPIRED, LEASE_CHANGE_GIVEN_UP };

/* w->leader_leases stays NULL unless a member's work needs a lease. False: memory is out. */
bool leader_lease_create(struct world *w);
void leader_lease_reset(struct world *w);
void leader_lease_destroy(struct world *w);

/* Whether the node's work needs a lease, and it has none now. */
bool leader_lease_is_missing(const struct world *w, node_id node);
/* Takes the lease from the node's view after a callback. True: call it after the next one, too. */
bool leader_lease_note(struct world *w, node_id node, sim_ns until);
/* The lease may have ended, or the node's clock has a new rate. */
void leader_lease_review(struct world *w, node_id node);

#endif
