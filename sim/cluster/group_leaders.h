/* The leaders of the groups of an algorithm with two levels. They have rows, but no records: they
 * are no leaders of the cluster, and no observer judges them. */
#ifndef CONCLAVE_SIM_GROUP_LEADERS_H
#define CONCLAVE_SIM_GROUP_LEADERS_H

#include "sim/result.h"

struct world;

void group_leaders_begin(struct world *w, struct node *n, uint32_t group);
/* The node no longer leads its group, if it did. */
void group_leaders_end(struct world *w, struct node *n);
/* The run has ended. Returns the rows for the result. */
const struct group_leader_row *group_leaders_finish(struct world *w, uint32_t *count);

#endif
