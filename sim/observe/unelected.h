/* Leaderships that begin without the win of an election. */
#ifndef CONCLAVE_SIM_UNELECTED_H
#define CONCLAVE_SIM_UNELECTED_H

#include "sim/observe/elections_state.h"

/* The record LED is of a leader that only announces itself again, or else of an old leader: see
 * old_leaders.h. */
void unelected_begin(struct elections *e, const struct record *led, bool announces_again);

/* Without votes, two leaders can coexist, and the older one can outlast or displace the other.
 * Whether this record FOLLOWED names such an older leader. */
bool unelected_is_comeback(const struct elections *e, const struct world *w,
                           const struct record *followed);
/* The newest leader has just been lost. Returns an older one that still leads a majority of the
 * members, so that no failover begins; or NODE_NONE. */
node_id unelected_remaining_leader(const struct elections *e, const struct world *w);
/* The return to an older leader is a leader change once a member follows that leader again. */
void unelected_note_follower(struct elections *e, const struct record *followed);

#endif
