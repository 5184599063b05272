/* Prints a comparison as one LaTeX `tabular`, which needs no package. Users' text stays text. */
#ifndef CONCLAVE_COMPARE_LATEX_H
#define CONCLAVE_COMPARE_LATEX_H

#include "analysis/compare/verdict.h"

/* The verdict becomes a comment. Each table is a column. But with curves and without a `baseline`,
 * each table is a block with a row for each curve. `baseline` is the name of a row, or NULL. The
 * text is incomplete if the arena fails. */
void latex_print(FILE *out, struct arena *arena, const struct verdict *verdict,
                 const struct table *tables, unsigned count, const char *baseline);

#endif
