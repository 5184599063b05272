/* Splits a table into its heading, rows and cells, for files of samples, graphs and points.
 *
 *     Measured on Monday      a title
 *     # between two racks     a comment: it begins with `#`, `%` or `//`
 *     seq;RTT (ms)            the heading; it decides the separator and the number of cells
 *     1;20,5                  the first row
 *
 * Everything here points into the text. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_TABLE_H
#define CONCLAVE_LANGUAGE_SAMPLES_TABLE_H

#include "scenarios/language/samples/lines.h"

struct text_table;

/* What differs between the kinds of files. */
struct table_kind {
    /* The part of a line that belongs to the table; NULL: all of it. */
    struct slice (*content)(struct slice line);
    /* Whether the line is the first row. The heading of `above` is the previous line, if any. */
    bool (*begins_rows)(const struct text_table *above, struct slice line);
    bool has_comments;
};

/* A place in the text. A copy of it reads ahead. */
struct table_line {
    struct slice text; /* empty at the end; it keeps the tabs around empty cells */
    unsigned number;
    const struct table_kind *kind;
    const char *start, *next, *end;
    /* The last one between the previous line and this one, without its mark. */
    struct slice comment;
    struct slice heading; /* lines with this text are skipped; see table_skip_headings() */
    bool follows_heading; /* such a line lies between the previous line and this one */
};

struct text_table {
    const char *start; /* of the text */
    struct table_line first_line, first_row;
    struct table_line heading; /* the last line above the rows; its text is empty without one */
    uint32_t title_count;      /* the other lines above the rows */
    char separator;            /* the first of `;`, `\t`, `|` and `,` in the heading; ' ': blanks */
    uint32_t column_count;     /* of the heading */
};

struct text_table text_table_of(struct slice text, const struct table_kind *kind);
/* The separator of a table with this heading. */
char table_separator(struct slice heading);
/* Also sets the separator and the number of columns. */
void table_set_heading(struct text_table *t, struct table_line heading);
/* The table with the comment above its first row as its heading, as numpy and SNAP write it. */
struct text_table table_under_comment(const struct text_table *t);
/* Lets the rows skip each repetition of the heading, as `cat a.csv b.csv` leaves it. */
void table_skip_headings(struct text_table *t);

static inline bool table_has_line(const struct table_line *line)
{
    return line->text.length > 0;
}
/* Goes to the next line that is no comment, empty row, code fence, rule like `|---|`, or count
 * like `(4 rows)`. */
void table_advance(struct table_line *line);
/* The number of such lines from this one on. */
uint32_t table_lines_left(struct table_line line);

/* Takes the next cell from the start of `rest`, without its quotes. A separator in quotes or
 * brackets belongs to its cell. After the last cell, `rest->text` is NULL, and cells are empty. */
struct slice table_take_cell(struct slice *rest, char separator);
struct slice table_cell(struct slice line, char separator, uint32_t column);
/* Empty cells at the end do not count. */
uint32_t table_cell_count(struct slice line, char separator);
/* Whether a cell begins with a digit. */
bool table_has_number(struct slice line, char separator);

/* Whether the row has a cell for each column of the heading, and no others but empty ones. */
bool table_row_fits(const struct text_table *t, struct slice row);
/* Says why a row does not fit. Its `what` is NULL if there is no memory. */
struct file_error table_misfit(const struct text_table *t, const struct table_line *row,
                               struct arena *arena);

/* Adds a sentence to the note about the file that the scenario names at `at`. A note fails nothing.
 * Without memory, the arena records the failure. */
void note_about_file(struct reader *r, const struct yaml *at, const char *path, const char *format,
                     ...) __attribute__((format(printf, 4, 5)));

#endif
