/* A partition, another fault of links, or `network.links` can list every member or every service.
 * A node that a change adds or moves is then in no list, so it forms a group of its own, or has
 * links that the scenario does not. Such a change must also help when the lists include it. */
#ifndef CONCLAVE_ADVISER_LISTED_NODES_H
#define CONCLAVE_ADVISER_LISTED_NODES_H

#include "analysis/adviser/search.h"

/* Gives the candidate CONTROL_LISTS if it needs that, and fills this result of the control. The
 * trial must vary the scenario. False: *failure says why. */
bool listed_nodes_fill(struct advice_search *search, struct candidate *candidate, unsigned trial,
                       enum depth depth, struct failure *failure);

/* The `alter` of that control's result_job. An omitted node joins the largest list, so that the
 * same side keeps the majority. The context is the bench, from whose arena the scenario then
 * borrows. */
void listed_nodes_complete(const void *context, struct scenario *scenario);

#endif
