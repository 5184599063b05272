/* What `sweep` and `compare` print about curves, besides the verdict's opening. */
#ifndef CONCLAVE_COMPARE_CURVE_TABLE_H
#define CONCLAVE_COMPARE_CURVE_TABLE_H

#include "analysis/compare/noted_grid.h"

/* Writes one metric, with a row for each curve and a column for each value. `table` has a row for
 * each group. The text is incomplete if the arena fails. */
void curve_table_write(FILE *out, struct arena *arena, enum grid_form form,
                       const struct verdict *verdict, const struct table *table);
/* Writes the sentences that the opening leaves out, as a list; nothing if there are none. */
void curve_details_write(FILE *out, struct arena *arena, enum grid_form form,
                         const struct verdict *verdict);

#endif
