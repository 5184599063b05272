/* What the two files that fill the overview share: overview.c and overview_problems.c. */
#ifndef CONCLAVE_COMPARE_OVERVIEW_COLUMNS_H
#define CONCLAVE_COMPARE_OVERVIEW_COLUMNS_H

#include "analysis/compare/layout/overview.h"

/* Adds a column, and returns its empty cells. */
struct overview_cell *overview_add(struct overview *o, const char *heading, enum column_need need);
/* The runs of the group that did not end early. */
uint64_t overview_complete_runs(const struct overview *o, uint32_t group);
/* " in 3 runs"; "" if these are all runs. It also names `all`, unless each group has so many runs,
 * as the text above the table says. */
struct phrase overview_some_runs(const struct overview *o, uint64_t some, uint64_t all);

/* For the grid of a sweep over timeouts: the rates, or else the counts. It has no cells if there is
 * nothing to show. */
struct overview_column overview_false_failovers(const struct overview *o);

/* No choice of objectives or metrics hides a problem. `has_usual`: the table has the usual metrics,
 * so storms and split brain get a column even if no variant has them. */
void overview_add_problems(struct overview *o, bool has_usual);

#endif
