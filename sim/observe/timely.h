/* Conditions for a scenario's network. Only if they hold does Conclave expect a leader at the
 * end. */
#ifndef CONCLAVE_SIM_TIMELY_H
#define CONCLAVE_SIM_TIMELY_H

#include "sim/scenario.h"

/* Whether any link can lose a message by chance. */
bool network_loses(const struct scenario *s);

/* Whether a link loses more than network_is_timely() allows. */
bool network_loses_much(const struct scenario *s);
/* The longest time that a message and the sync of a write can take together. */
sim_ns network_longest_delay(const struct scenario *s);

/* Whether the network is good enough: it loses at most 2 % of the messages and rarely several in a
 * row, and messages and writes take no longer than the algorithm allows. If the algorithm does not
 * say what it allows, many messages must fit into `bound` one after the other, and a question and
 * its answer must arrive twice before a node times out. */
bool network_is_timely(const struct scenario *s, sim_ns bound);

#endif
