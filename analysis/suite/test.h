/* The verdict of `conclave run` on one scenario, for the commands that judge a test as a part of
 * their answer. It makes the same runs with the same code, and prints no result. */
#ifndef CONCLAVE_SUITE_TEST_H
#define CONCLAVE_SUITE_TEST_H

#include "analysis/checks/checks.h"
#include "analysis/runner/batch.h"

/* Only the scenario is needed. Everything is borrowed. */
struct test_request {
    struct scenario *scenario;
    unsigned jobs; /* 0: all cores */
    bool shows_progress;
    const struct rate *rate; /* an estimate of this scenario's false failovers, to go on with */
    run_visitor *visit;      /* also receives each run; false is an interruption */
    void *context;
};

/* All zero: status 0. */
struct test_verdict {
    const char *failure; /* why the status is 1, in one line without a full stop; or NULL */
    bool is_violated;    /* a run has failed. Otherwise something is untested or undecided. */
    const char *command; /* a `conclave run` that fails for the same reason; or NULL */
    const struct checks *checks; /* NULL unless test_judge() has made the verdict */
};

/* Makes the runs that the scenario asks for. The verdict lives in the arena, and borrows from the
 * scenario. False: *failure says why. */
bool test_judge(const struct test_request *request, struct arena *arena,
                struct test_verdict *verdict, struct failure *failure);

/* For runs whose goals are not in the scenario: fails if `run` would not count them as a test. */
struct test_verdict test_judge_gaps(struct arena *arena, const struct untested *untested);

#endif
