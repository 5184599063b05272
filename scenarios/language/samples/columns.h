/* Decides which column of a table has the times. If several could, the user must choose. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_COLUMNS_H
#define CONCLAVE_LANGUAGE_SAMPLES_COLUMNS_H

#include "scenarios/language/samples/table.h"

/* How a name speaks of times. */
enum naming : uint8_t {
    NAMES_NO_TIMES,
    NAMES_VALUE,   /* `value`, or the `0` of a pandas series */
    NAMES_UNIT,    /* `fsync_ms` */
    NAMES_LATENCY, /* `latency` */
    NAMES_BOTH,    /* `latency_ms` */
};
enum naming naming_of(struct slice name);

/* Whether a column of this name counts the rows. */
bool names_counter(struct slice name);
/* Whether it can have their timestamps: `Time (s)`, `elapsed_s`, `timestamp`. */
bool names_clock(struct slice name);
/* Either of the two. */
bool names_index(struct slice name);

struct slice column_name(const struct text_table *t, uint32_t column);
/* Compares letters in any case. */
bool names_column(const struct text_table *t, const char *name);
/* Whether a column has a name like `latency_ms`. */
bool names_latency_with_unit(const struct text_table *t);
/* Whether the heading has several columns, and names one with times. */
bool names_column_of_times(const struct text_table *t);

/* For such a heading, or one with s->words.column: finds the column. False after a refusal: the
 * heading is ambiguous. */
bool find_column_of_times(struct samples *s, const struct text_table *t, uint32_t *column);
/* For a table without s->words.column. Returns false. */
bool refuse_unknown_column(struct samples *s, const struct text_table *t);

#endif
