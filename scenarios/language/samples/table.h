/* Finds the comments, the heading and the separator of a table, for files of samples and of graphs.
 *
 *     Measured on Monday      a title
 *     # between two racks     a comment: it begins with `#`, `%` or `//`
 *     seq;RTT (ms)            the heading
 *     1;20,5                  the first row; the separator is `;`
 *
 * Everything here points into the text, which comes from plain_text(). */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_TABLE_H
#define CONCLAVE_LANGUAGE_SAMPLES_TABLE_H

#include "scenarios/language/samples/lines.h"

/* What differs between the kinds of files. */
struct table_kind {
    /* The part of a line that belongs to the table. */
    struct slice (*content)(struct slice line);
    bool (*is_row)(struct slice line);
    /* Whether the line names the columns that the reader needs. A line with a value below such a
     * heading is a row, even if it is damaged. */
    bool (*names_columns)(struct slice line, char separator);
};

/* A place in the text. A copy of it reads ahead. */
struct table_line {
    struct slice text; /* empty at the end */
    unsigned number;
    const struct table_kind *kind;
    const char *next, *end;
    struct slice
        comment; /* the last one between the previous line and this one, without its mark */
};

struct text_table {
    struct table_line first_line, first_row;
    struct table_line heading; /* its text is empty if no line stands above the rows */
    uint32_t title_count;      /* the other lines above the rows */
    char separator;            /* `;`, `\t`, `|` or `,`; ' ': blanks; '\0': rows have one cell */
};

struct text_table text_table_of(struct slice text, const struct table_kind *kind);

static inline bool table_has_line(const struct table_line *line)
{
    return line->text.length > 0;
}
/* Goes to the next line that is neither empty nor a comment. */
void table_advance(struct table_line *line);
/* The number of such lines from this one on. */
uint32_t table_lines_left(struct table_line line);

/* Takes the next cell from the start of `rest`, without its quotes. A separator in quotes or
 * brackets belongs to its cell. After the last cell, `rest->text` is NULL, and cells are empty. */
struct slice table_take_cell(struct slice *rest, char separator);
struct slice table_cell(struct slice line, char separator, uint32_t column);
/* Empty cells at the end do not count. */
uint32_t table_cell_count(struct slice line, char separator);

/* Adds a sentence to the note about the file that the scenario names at `at`. A note fails nothing.
 * Without memory, the arena records the failure. */
void note_about_file(struct reader *r, const struct yaml *at, const char *path, const char *format,
                     ...) __attribute__((format(printf, 4, 5)));
/* A sentence for that note; NULL if the table has no titles, or if there is no memory. */
const char *table_titles_sentence(const struct text_table *t, struct arena *arena);

#endif
