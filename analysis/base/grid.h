/* A table of texts that renders as plain text, Markdown or HTML. Cells are added row by row. They
 * may hold users' text: each form escapes it.
 *
 *     struct grid g = {.arena = arena, .alignment = "lr", .heading_count = 1};
 *     GRID_ROW(&g, "variant", "outage");
 *     GRID_ROW(&g, name, phrase_time(outage).text);
 *     grid_write_text(text_out(), &g, text_columns());
 */
#ifndef CONCLAVE_BASE_GRID_H
#define CONCLAVE_BASE_GRID_H

#include <stddef.h>
#include <stdio.h>

#include "scenarios/language/text/arena.h"

#define GRID_COLUMNS_MAX 16

/* Only HTML uses the fields after `text`. Each of them may be NULL. */
struct grid_cell {
    const char *text;
    const char *markup;   /* replaces the text, and is not escaped: the caller has done that */
    const char *mark;     /* a word after the text, and the cell's class: "best" */
    const char *note;     /* a small second line */
    const char *tip;      /* appears when the reader points at the cell */
    const char *order;    /* sorts the row instead of the text; "" comes last */
    const char *row_kind; /* in the first cell of a row: the row's class */
    bool bold;
};

struct grid {
    struct arena *arena;
    const char *alignment; /* a letter for each column: l for left, r for right */
    size_t heading_count;  /* the first rows are headings */
    struct grid_cell *cells;
    size_t cell_count;
    const int *least_widths; /* text: one for each column, so that several tables line up */
    bool aligns_markdown;    /* Markdown obeys `alignment`, too */
    bool sortable;           /* HTML: the headings are buttons, for the page's script */
    /* HTML: the first cell of a row is its heading, and the other cells carry the headings of their
     * columns as `data-label`. */
    bool labelled;
};

/* Adds the next cell, like sprintf(). */
void grid_add(struct grid *g, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Adds the next cell, with the fields of a struct grid_cell. Its texts are not copied. */
#define GRID_CELL(g, ...) grid_add_cell(g, &(struct grid_cell){__VA_ARGS__})
void grid_add_cell(struct grid *g, const struct grid_cell *cell);
/* Adds copies of these texts as the next cells, and fills the rest of the row with empty cells. */
#define GRID_ROW(g, ...) grid_add_row(g, (const char *const[]){__VA_ARGS__, NULL})
void grid_add_row(struct grid *g, const char *const *texts);

/* Two spaces stand before each column. A column whose cells below the headings are all empty is
 * left out. Columns beyond `width` continue in another table below, which repeats the first column.
 * With INT_MAX the table stays whole, and text_out() breaks a long last cell below itself. */
void grid_write_text(FILE *out, const struct grid *g, int width);
/* Markdown needs exactly one row of headings. */
void grid_write_markdown(FILE *out, const struct grid *g);
/* `label` names the table for screen readers, and `kind` is its class in the style sheet. */
void grid_write_html(FILE *out, const struct grid *g, const char *label, const char *kind);

#endif
