/* The scripted tests of the check-up, as scenarios for one target. */
#ifndef CONCLAVE_SEARCH_FUZZ_CHECKUP_TESTS_H
#define CONCLAVE_SEARCH_FUZZ_CHECKUP_TESTS_H

#include "analysis/search/fuzz/target.h"

enum checkup_test {
    TEST_START,
    TEST_CRASH_LEADER,
    TEST_ISOLATE_LEADER,
    TEST_ISOLATE_FOLLOWER,
    TEST_ONE_MISSING,
    TEST_RESTART_EACH,
    TEST_RESTART_ALL,
    TEST_SLOW_START, /* it takes longest */
    TEST_COUNT
};

/* All tests, from the one whose failure is the easiest to understand. */
extern const enum checkup_test checkup_simplest[TEST_COUNT];

/* What a step demands. Up to DEMAND_NAMED_LEADER, these are rising levels of agreement. */
enum demand {
    DEMAND_LEADER,
    DEMAND_ONE_LEADER,
    DEMAND_FOLLOWERS,
    DEMAND_NAMED_LEADER,
    DEMAND_HIGHER_TERM,
    DEMAND_NOTHING /* the step only sets the test up */
};

#define CHECKUP_RUNS_MAX 20u  /* of one test */
#define CHECKUP_STEPS_MAX 80u /* of one run */
#define CHECKUP_ISOLATION 5   /* timeouts */

struct checkup_script {
    const char *text; /* as in builder.h */
    struct checkup_step {
        enum demand demand;
        const char *after; /* the latest event, such as "the crash"; constant */
    } steps[CHECKUP_STEPS_MAX];
};

const char *checkup_test_name(enum checkup_test test);
/* Why the test does not apply to the target, as a clause; or NULL. */
const char *checkup_test_skip_reason(enum checkup_test test, const struct target *t);
/* Whether that reason hides bugs which a larger cluster would show. */
bool checkup_test_needs_more_nodes(enum checkup_test test, const struct target *t);
uint32_t checkup_test_runs(enum checkup_test test, const struct target *t);
/* Whether nodes start again with what they have stored. */
bool checkup_test_restarts(enum checkup_test test);
/* Whether messages are lost or late. */
bool checkup_test_cuts(enum checkup_test test);
/* How long a step waits for what it demands. */
sim_ns checkup_limit(const struct target *t);
/* `agreement`: the highest level that it demands after a heal. */
void checkup_test_write(struct checkup_script *script, struct arena *arena, const struct target *t,
                        enum checkup_test test, uint64_t seed, enum demand agreement);

#endif
