/* The table of curves that `compare --all` prints. */
#ifndef CONCLAVE_COMPARE_CURVE_TABLE_H
#define CONCLAVE_COMPARE_CURVE_TABLE_H

#include "analysis/compare/layout/noted_grid.h"

/* Writes one metric, with a row for each curve and a column for each value. `table` has a row for
 * each group. */
void curve_table_write(FILE *out, struct arena *arena, enum grid_form form,
                       const struct answer *answer, const struct table *table);

#endif
