/* Leaderships that begin without the win of an election. */
#ifndef CONCLAVE_SIM_UNELECTED_H
#define CONCLAVE_SIM_UNELECTED_H

#include "sim/observe/elections_state.h"

/* The record LED is of a leader that only announces itself again, or else of an old leader: see
 * old_leaders.h. */
void unelected_begin(struct elections *e, const struct record *led, bool announces_again);
/* Whether the leader of this record FOLLOWED has announced itself after `rival`, with a higher
 * term, and has a majority of the members that it reaches. A term alone is not enough: two leaders
 * can outbid each other many times while their members stay. Both leaders must run. */
bool unelected_has_taken_over(const struct world *w, const struct record *followed, node_id rival);

#endif
