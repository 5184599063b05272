/* Reads times from a file with one value per line, or from the column of a table that its heading
 * names. No row changes the value of another one. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_ROWS_H
#define CONCLAVE_LANGUAGE_SAMPLES_ROWS_H

#include "scenarios/language/samples/columns.h"

/* Returns false after a refusal, or if there is no memory. */
bool read_rows(struct samples *s, struct slice text);
/* The table that read_rows() sees in the text. */
struct text_table sample_table_of(struct slice text);
/* Whether a heading with separators names the column with the times, and the first row fits it. */
bool is_table_of_times(struct slice text);

/* For a reader that assumes round trips in s->usual_unit. Titles and comments are free text, so
 * they cannot overrule that. If they say otherwise, the heading `name` must decide. Sets
 * s->title_unit; false after a refusal. */
bool check_titles(struct samples *s, const struct text_table *t, struct slice name);

/* Refuses a row that does not fit the heading, or whose cell `label` marks it as a total. A name
 * like `max` does so only in the last row. */
bool check_row(struct samples *s, const struct text_table *t, const struct table_line *row,
               struct slice label);

#endif
