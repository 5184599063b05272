/* What became of the tests of a suite under --against, as text, Markdown, JSON and JUnit XML. */
#ifndef CONCLAVE_SEARCH_AGAINST_OUTCOMES_H
#define CONCLAVE_SEARCH_AGAINST_OUTCOMES_H

#include "analysis/base/check_list.h"
#include "analysis/compare/regression/against.h"
#include "analysis/search/against/earlier.h"

/* With all but the first, the test is only run. */
enum old_version {
    OLD_DIFFERS,
    OLD_UNCHANGED,
    OLD_OTHER_FAULTS, /* or another duration, but the same settings */
    OLD_INVALID,
    OLD_MISSING,
    OLD_VERSIONS
};

/* From the best to the worst. */
enum test_result { TEST_PASSED, TEST_UNDECIDED, TEST_FAILED, TEST_WORSE, TEST_WRONG, TEST_RESULTS };

struct outcome_row { /* of a variant */
    const char *label;
    enum test_result result;
    bool has_metric;
    struct regression_metric metric; /* that of the table; only its numbers are valid */
};

/* All texts are in the arena of the suite. */
struct test_outcome {
    struct test_versions versions;
    enum old_version old;
    const char *old_error; /* the first one of an invalid old file or variant; or NULL */
    bool has_new_faults;   /* the old settings ran with the faults of the new test */
    bool has_own_faults;   /* those of a variant could not */
    const char **renamed_variants; /* as "a.yaml [new] was a.yaml [old]" */
    size_t renamed_variant_count;
    enum test_result result;
    struct outcome_row *rows;
    size_t row_count;
    uint64_t runs;          /* of the variant that has most */
    const char *failure;    /* the first one; or NULL */
    const char *next;       /* repeats its failure; or NULL */
    const char *comparison; /* as for two files, in the form of the output; or NULL */
    const char *junit;      /* its test suite; NULL without --junit */
};

struct suite_outcomes {
    struct arena *arena;
    const struct against_outputs *to;
    const char *metric; /* of the table */
    struct earlier_suite earlier;
    struct test_outcome *tests;
    size_t count;
    const char **changes; /* sentences, each once */
    size_t change_count;
    struct check_list reasons; /* of failures, as far as the table does not show them */
};

/* Gives the test its rows and its result. `cases` judge the runs of `groups`. `r` is NULL if the
 * test was only run. */
void outcomes_judge(struct suite_outcomes *s, struct test_outcome *test,
                    const struct run_groups *groups, const struct regression *r,
                    const struct junit *cases);
/* The same for a test with errors, which standard error has shown. */
void outcomes_refuse(struct suite_outcomes *s, struct test_outcome *test, const char *reason);

/* Writes the JUnit file, prints the result, and returns the exit status. */
enum exit_status outcomes_write(const struct suite_outcomes *s);

#endif
