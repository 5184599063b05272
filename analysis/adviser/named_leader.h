/* A fault that names the leader, such as `crash: n3`, or its region, hits a follower if a change
 * lets another node lead. Such a change must also help when the fault names the new leader. */
#ifndef CONCLAVE_ADVISER_NAMED_LEADER_H
#define CONCLAVE_ADVISER_NAMED_LEADER_H

#include "analysis/adviser/search.h"

/* Gives the candidate CONTROL_LEADER if it needs that, and fills this result of the control. Then
 * does the same for CONTROL_LISTS, so that both apply at once. False: *failure says why. */
bool named_leader_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                       enum depth depth, struct failure *failure);

#endif
