/* Runs a scenario text to its end, for tests of the store and the summary. */
#ifndef CONCLAVE_TESTS_CORE_UNIT_FINISHED_H
#define CONCLAVE_TESTS_CORE_UNIT_FINISHED_H

#include "analysis/runner/run_one.h"
#include "scenarios/language/language.h"

struct finished {
    struct document *document;
    struct scenario *scenario;
    struct run_record record;
};

/* The text must be a valid scenario. */
struct finished finish_run(const char *text, uint64_t seed);
void finished_close(struct finished *f);

/* A new empty folder for the files of one test. The caller owns it and removes it with
 * remove_folder(). */
char *make_folder(void);
void remove_folder(char *folder);
/* Returns "FOLDER/NAME". The caller frees it. */
char *path_in(const char *folder, const char *name);
/* The contents of a file, with a NUL after them; NULL if the file cannot be read. The caller frees
 * them. */
char *contents_of(const char *path);

#endif
