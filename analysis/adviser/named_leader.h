/* A fault that names the leader, such as `crash: n3`, or its region, hits a follower if a change
 * lets another node lead. Such a change must also help when the fault names the new leader. */
#ifndef CONCLAVE_ADVISER_NAMED_LEADER_H
#define CONCLAVE_ADVISER_NAMED_LEADER_H

#include "analysis/adviser/table.h"

/* Gives the candidate CONTROL_LEADER if it needs that, and fills this cell of the control. Then
 * does the same for CONTROL_LISTS, so that both apply at once. False: *failure says why. */
bool named_leader_fill(struct advice_table *table, struct candidate *candidate, unsigned column,
                       enum depth depth, struct failure *failure);

#endif
