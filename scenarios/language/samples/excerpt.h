/* Reads a table once, and keeps only an excerpt of it for databases and pages: what Conclave has
 * understood. Its other columns can hold secrets.
 *
 *     conclave excerpt: samples ms rtt      how the table was read
 *     5500000                               the rest depends on that
 *
 * Several excerpts of one table can follow each other. Such a text can stand for the table. */
#ifndef CONCLAVE_LANGUAGE_SAMPLES_EXCERPT_H
#define CONCLAVE_LANGUAGE_SAMPLES_EXCERPT_H

#include "scenarios/language/samples/stalls.h"

/* The functions get a reader that has only an arena, diagnostics and `is_stored`. Its notes and
 * remarks are kept with the value. They return NULL after a diagnostic, or if memory is out. */
struct table_reading {
    const struct yaml *at;
    const char *path;
    const char *name;      /* of the excerpt, such as "samples ms rtt" */
    uint32_t variety;      /* anything else that the value depends on */
    const void *arguments; /* for the functions */
    const void *(*read_table)(struct reader *r, const struct table_reading *how, struct slice text);
    /* An excerpt ends with a line end. */
    const void *(*read_excerpt)(struct reader *r, const struct table_reading *how,
                                struct slice text);
    const char *(*write_excerpt)(struct arena *arena, const void *value);
    enum bad_bytes bad_bytes;
    bool gives_times; /* the value is a struct measured_times */
};

/* Returns the value, which lives at least as long as the reader's arena. NULL after a diagnostic,
 * or if there is no memory. */
const void *read_table_file(struct reader *r, const struct table_reading *how);

/* sample_file.c: read_samples() for a file, with the same errors. */
const struct measured_times *read_sample_file(struct reader *r, const struct yaml *at,
                                              const char *path, const struct sample_words *words);
/* stalls.c: stalls_read() for a file. Other scenarios can share the result. */
const struct stall_file *read_stall_file(struct reader *r, const struct yaml *at, const char *path);

#endif
