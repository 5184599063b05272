/* Prints a comparison as one LaTeX `tabular`, which needs no package. Users' text stays text. */
#ifndef CONCLAVE_COMPARE_LATEX_H
#define CONCLAVE_COMPARE_LATEX_H

#include "analysis/compare/answer/answer.h"

struct latex_request {
    const struct answer *answer;
    const struct run_groups *groups;
    const struct table *tables; /* at least one; each has a row for each group */
    unsigned count;
    const char *baseline; /* the name of a row; or NULL */
    bool has_all_notes;   /* also those of answer.is_minor */
};

/* The answer becomes a comment. Each table is a column. But with a grid and without a `baseline`,
 * each table is a part in the layout of that grid. */
void latex_print(FILE *out, struct arena *arena, const struct latex_request *request);
/* Whether each series is a column, so that each further metric makes the table much longer. */
bool latex_has_blocks(const struct answer *answer, const char *baseline);

#endif
