/* What a leader must reach to lead, as its algorithm declares it. */
#ifndef CONCLAVE_SIM_NEEDS_H
#define CONCLAVE_SIM_NEEDS_H

#include "sim/scenario.h"
#include "sim/world.h"

/* What each kind of need is, in words; by enum leader_need. */
extern const char *const leader_need_texts[];

/* With the cluster's own options. */
struct leader_needs needs_of(const struct scenario *scenario);
/* Whether neither members nor a service elect the leader, as in Bully and VRRP. */
bool needs_no_votes(const struct scenario *scenario);

/* Whether a member reaches what a leader needs, if delayed links count as connected. Ask only if no
 * member reaches it otherwise. */
bool needs_has_delayed_quorum(const struct world *w);

/* As world_can_lead(), but without the nodes whose disks are stalled. A member that a store elects
 * does not need its own disk. */
bool needs_can_lead_without_stalled_disks(const struct world *w, node_id node);

/* Finds out what the world's leaders need. False when memory is out. */
bool needs_create(struct world *w);
void needs_destroy(struct world *w);

#endif
