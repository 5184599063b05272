/* The regression test for a condition on metrics. A minimal run lies at the edge of its condition,
 * so almost any change would pass it. This test is the original scenario instead, with enough seeds
 * for ten matches. It loses only the faults and the time that these matches do not need. */
#ifndef CONCLAVE_SEARCH_SHRINK_TEST_H
#define CONCLAVE_SEARCH_SHRINK_TEST_H

#include "analysis/explain/advice/budget.h"
#include "analysis/search/shrink/sketch.h"
#include "analysis/search/shrink/trial.h"

struct shrink_test {
    /* The caller sets these, and frees the sketch. */
    struct sketch sketch; /* of the original run, from sketch_open_as_written() */
    const struct goal *goal;
    struct changes twin; /* the test must pass with them */
    const char *path;    /* of the test's file, or "-" */
    struct budget *budget;
    struct progress *progress;
    FILE *steps; /* receives a line for each step, or NULL */
    FILE *notes; /* receives sentences about the test */
    struct failure *failure;

    const char *text; /* the test; in the sketch's arena */
    struct seeds seeds;
    struct trial_sums sums; /* of the runs of `text` */
    bool passes_with_twin;

    struct trial_sums original; /* of the unchanged scenario with these seeds */
    bool adds_settle;
};

/* Makes `text`, and runs it. After interrupt_came(), `text` is the best one so far, and was not
 * run. False: *failure says why. */
bool shrink_test_make(struct shrink_test *test);

#endif
