/* Collects test results, and writes them in JUnit's XML format for continuous integration. */
#ifndef CONCLAVE_BASE_JUNIT_H
#define CONCLAVE_BASE_JUNIT_H

#include <stdio.h>

#include "scenarios/language/text/arena.h"

/* The test case for what the runs left untested. It exists only if they did. */
#define JUNIT_UNTESTED "everything was tested"

struct junit_case { /* its texts are borrowed */
    const char *classname, *name;
    const char *failure; /* a short message; or NULL */
    const char *skipped; /* without a failure: why the test has no result; NULL: it passed */
    const char *detail;  /* more about the failure; or NULL */
    const char *command; /* repeats the failure; or NULL */
    double seconds;      /* run time */
    bool is_undecided;   /* the test needs a result, so `skipped` becomes its failure */
    const char *output;  /* what the reader of a passed case must know; or NULL */
};

struct junit {
    struct arena *arena; /* if it fails, cases are missing */
    struct junit_case *cases;
    size_t count;
};

void junit_add(struct junit *tests, struct junit_case c);

/* A file with one suite. */
void junit_write(const struct junit *tests, const char *suite, FILE *out);
/* The parts of a file with several suites. */
void junit_write_begin(FILE *out);
void junit_write_suite(const struct junit *tests, const char *suite, FILE *out);
void junit_write_end(FILE *out);

#endif
