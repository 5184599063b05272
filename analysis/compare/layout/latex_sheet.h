/* The cells of a LaTeX `tabular`. If they are wider than the text of an `article`, the columns of
 * values are folded into parts that stand below each other, each with the labels. */
#ifndef CONCLAVE_COMPARE_LATEX_SHEET_H
#define CONCLAVE_COMPARE_LATEX_SHEET_H

#include <stdint.h>

#include "analysis/base/builder.h"

struct sheet_row {
    const char **cells; /* LaTeX: the labels, then the values; NULL in a title's row */
    const char *title;  /* LaTeX, centred over the values; or NULL */
    bool has_rule;      /* below it */
};

/* Set the first four fields, and leave the others zero. */
struct sheet {
    struct arena *arena;
    unsigned labels, values; /* numbers of columns */
    unsigned together;       /* a part has a multiple of so many columns of values; at least 1 */
    struct sheet_row *rows;
    uint32_t row_count;
    unsigned filled; /* cells of the last row */
    struct builder cell;
};

/* Returns the stream for the next cell, row by row. sheet_end_cell() must follow. */
FILE *sheet_begin_cell(struct sheet *sheet);
void sheet_end_cell(struct sheet *sheet);
/* These two take plain text. */
void sheet_add_text(struct sheet *sheet, const char *text);
void sheet_add_title(struct sheet *sheet, const char *text);
void sheet_add_rule(struct sheet *sheet);

/* Prints the `tabular` without its end, so that notes can follow. Returns its number of columns. */
unsigned sheet_print(FILE *out, const struct sheet *sheet);
/* Prints a note across all columns. `sign` is LaTeX, and `text` is plain. */
void sheet_print_note(FILE *out, unsigned columns, const char *sign, const char *text);

#endif
