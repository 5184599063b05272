/* Proposes texts for --leads and --steps-down, from who prints them and when. That needs no
 * English, but it is only a proposal: the user decides. */
#ifndef CONCLAVE_LEARN_PARTS_H
#define CONCLAVE_LEARN_PARTS_H

#include "analysis/program/learn/choice.h"

/* Writes the likeliest statements of a leader, each for another line and the best one first.
 * Returns their number. */
unsigned parts_of_leader(struct probes *p, unsigned *best, unsigned most);
/* Whether one other node has printed the statement instead of the lost leader. */
bool parts_show_failover(const struct probes *p, unsigned statement);
/* The likeliest statement of a leader that steps down; or NO_STATEMENT. */
unsigned parts_of_step_down(struct probes *p, const struct choice *c);

#endif
