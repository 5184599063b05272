/* The changes that a table tries. Each is one thing that a user can set. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_CANDIDATES_H
#define CONCLAVE_EXPLAIN_CHANGES_CANDIDATES_H

#include "analysis/explain/changes/table.h"

/* Fills `space` and `candidates` of a table that has its problems. False: *failure says why. */
bool change_candidates_list(struct change_table *table, struct failure *failure);

#endif
