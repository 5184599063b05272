/* Runs an import for the tests, and keeps its texts. */
#ifndef CONCLAVE_TESTS_IMPORTING_H
#define CONCLAVE_TESTS_IMPORTING_H

#include "analysis/operate/import/import.h"

#define SAMPLE(name) "tests/unit/import/samples/" name

/* What the user sees. */
struct imported {
    bool good;
    char *scenario;
    char messages[8192]; /* errors and notes, as printed, and the summary */
};

/* Imports these files; NULL ends the list. */
#define import_files(...) import_with((struct import_request){0}, __VA_ARGS__, (const char *) NULL)
struct imported import_with(struct import_request request, const char *path, ...);
/* Imports a text as a file of this name. */
struct imported import_text(const char *name, const char *text, struct import_request request);
/* Writes a file into a new folder, and returns its path. */
const char *scratch_file(const char *name, const char *text);
void scratch_remove(const char *path);
void imported_free(struct imported *i);

/* The scenario must have each of these texts; NULL ends the list. */
#define expect_lines(i, ...) expect_all(i, __VA_ARGS__, (const char *) NULL)
void expect_all(const struct imported *i, ...);
/* There must be no scenario, and a message with each of these texts. */
#define expect_refused(i, ...) expect_messages(i, false, __VA_ARGS__, (const char *) NULL)
#define expect_notes(i, ...) expect_messages(i, true, __VA_ARGS__, (const char *) NULL)
void expect_messages(const struct imported *i, int good, ...);

#endif
