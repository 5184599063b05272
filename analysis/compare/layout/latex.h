/* Prints a comparison as one LaTeX `tabular`, which needs no package. Users' text stays text. */
#ifndef CONCLAVE_COMPARE_LATEX_H
#define CONCLAVE_COMPARE_LATEX_H

#include "analysis/compare/verdict.h"

/* The verdict becomes a comment. Each table is a column. But with a grid and without a `baseline`,
 * each table is a part in the layout of that grid. `baseline` is the name of a row, or NULL. */
void latex_print(FILE *out, struct arena *arena, const struct verdict *verdict,
                 const struct table *tables, unsigned count, const char *baseline);
/* Whether each series is a column, so that each further metric makes the table much longer. */
bool latex_has_blocks(const struct verdict *verdict, const char *baseline);

#endif
