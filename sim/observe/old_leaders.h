/* The newest leader is the member that last began to lead, except for an old leader: one that
 * returns to its former term, or that learns late of a term that it has won. Terms show which
 * leader is older, but only as long as whoever issues them has not forgotten them. */
#ifndef CONCLAVE_SIM_OLD_LEADERS_H
#define CONCLAVE_SIM_OLD_LEADERS_H

#include "sim/observer.h"

/* Whether a node of the store may have lost data in a restart, so that the store may issue a term
 * again. */
bool old_leaders_store_may_repeat_terms(const struct world *w);
/* Whether the terms in which this node has led mean nothing once it starts without durable state.
 */
bool old_leaders_forgets_terms(const struct world *w, node_id node);
/* Whether a member that begins to lead in this term has been overtaken: the newest leader still
 * leads, in a later term. For example, the member was paused while its votes were on their way. */
bool old_leaders_wins_late(const struct world *w, node_id member, uint64_t term);

#endif
