/* Reads the text of a scenario, and writes each error in it on one line. */
#ifndef CONCLAVE_TESTS_LANGUAGE_READING_H
#define CONCLAVE_TESTS_LANGUAGE_READING_H

#include "scenarios/language/language.h"

/* The first three lines of every small scenario. */
#define BASE                                                                                       \
    "duration: 30s\n"                                                                              \
    "cluster: {nodes: 5, regions: {eu: [n1, n2], us: [n3]}}\n"                                     \
    "algorithm: bully\n"

#define REPORT_MAX 8192

/* Writes one line for each error into `report`: "line:column: message (suggestion)". Lines about
 * overrides begin with "--set:". Without errors, the report is empty. */
void report_errors(const char *text, size_t length, const char *variant,
                   const struct override *overrides, unsigned override_count,
                   char report[REPORT_MAX]);

/* A document and its scenario. The text must have no errors. */
struct reading {
    struct document *document;
    struct scenario *scenario;
};
struct reading read_right(const char *text, const char *variant, const struct override *overrides,
                          unsigned override_count);
void reading_close(struct reading *reading);

#endif
