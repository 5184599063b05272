/* Leaderships that begin without the win of an election. */
#ifndef CONCLAVE_SIM_UNELECTED_H
#define CONCLAVE_SIM_UNELECTED_H

#include "sim/observe/elections_state.h"

/* The record LED is of a leader that only announces itself again, or else of an old leader: see
 * old_leaders.h. */
void unelected_begin(struct elections *e, const struct record *led, bool announces_again);
/* Whether `leader` has announced itself after `rival`, with a higher term. Both must run. */
bool unelected_has_outbid(const struct world *w, node_id leader, node_id rival);

#endif
