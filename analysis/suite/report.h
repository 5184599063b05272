/* What became of the scenarios of a suite, as JSON and JUnit's XML. text.h has the text. */
#ifndef CONCLAVE_SUITE_REPORT_H
#define CONCLAVE_SUITE_REPORT_H

#include <stdint.h>
#include <stdio.h>

#include "analysis/suite/verdict.h"

struct check_diagnostics;

enum suite_outcome { SUITE_PASSED, SUITE_FAILED, SUITE_SKIPPED, SUITE_WRONG, SUITE_OUTCOME_COUNT };

/* No text is NULL, unless the scenario did not run. */
struct suite_case {
    const char *file, *title;
    const char *path; /* tells scenarios apart in JUnit; NULL if there is only one */
    enum suite_outcome outcome;
    const char *variant;
    const struct run_sums *sums; /* if it ran; its scenario is gone */
    /* Lines that say why it did not pass, besides its goals; or what a passed one left untested. */
    const char *detail;
    const char *detail_command; /* repeats what a failure's `detail` tells; or "" */
    const char *command;        /* repeats the first failure */
    uint64_t runs, failed_runs; /* the runs can also fail together, although none has failed */
    uint64_t setup_failures;    /* failed runs that say nothing about the test's rule */
    struct caveats caveats;
    uint64_t bounding_runs; /* of a passed one: so many runs passed each expectation; or 0 */
    const char *heading, *summary_heading; /* of the screen, and of the section of --all */
    struct run_verdict verdict;
    /* The further scenarios of its file. They count in `outcome`, `verdict` and `tests`. */
    struct suite_case *variants;
    size_t variant_count;
    struct junit tests; /* of all its runs; empty without --junit, or if it did not run */
    struct check_diagnostics *diagnostics; /* of `check --json`; otherwise NULL */
};

/* A case that has not run. */
struct suite_case suite_case_of(const char *file, const char *title);
/* Writes the key "variants", if the case has any. */
void suite_put_variants(struct json *j, const struct suite_case *c);

/* Whether it has an expectation, or a step with a condition. The steps before the first fault only
 * set the scene. */
bool suite_has_checks(const struct scenario *s);

struct suite_report {
    struct suite_case *cases;
    size_t count;
    bool is_single; /* one scenario with several seeds, which gets a whole screen */
    int name_width; /* of the longest file */
    size_t counts[SUITE_OUTCOME_COUNT];
    size_t base_count;    /* files that did not run, because they are only bases */
    bool has_diagnostics; /* the cases keep theirs */
};

/* Appends the case, and takes *found over. The arena remembers a failure. */
void suite_add_case(struct suite_report *r, struct arena *arena, struct suite_case c,
                    struct check_diagnostics *found);
/* Frees what is not in the arena. */
void suite_report_clear(struct suite_report *r);

void suite_print_json(const struct suite_report *r, FILE *out);
/* Each scenario is one test suite. With `strict`, a skipped one fails. */
void suite_print_junit(const struct suite_report *r, struct arena *arena, bool strict, FILE *out);

#endif
