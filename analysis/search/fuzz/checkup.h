/* The check-up: short scripted tests before the random search. The result does not depend on the
 * number of jobs. */
#ifndef CONCLAVE_SEARCH_FUZZ_CHECKUP_H
#define CONCLAVE_SEARCH_FUZZ_CHECKUP_H

#include "analysis/search/fuzz/checkup_tests.h"

enum checkup_result { CHECKUP_OK, CHECKUP_NOTE, CHECKUP_SKIPPED, CHECKUP_FAIL }; /* rising */
extern const char *const checkup_result_names[];

struct checkup_row {
    enum checkup_result result;
    const char *remark; /* a clause; NULL with CHECKUP_OK */
    uint32_t runs;
    sim_ns longest_outage; /* or TIME_NONE */
    struct suspect failed;
    bool is_open;         /* it ran, but can neither pass nor fail */
    bool follows_restart; /* it has a violation after a restart */
};

struct checkup {
    struct target *target; /* its arena takes all texts */
    uint64_t seed;
    unsigned jobs;

    enum demand agreement;                 /* the level that the code has reached without faults */
    const char *rivals, *misplaced_leader; /* what `start` has shown of a server; or NULL */
    struct checkup_row rows[TEST_COUNT];
    uint32_t row_count;
};

/* Runs the next test, and adds its row; after Ctrl-C, it adds none. False: *failure says why. */
bool checkup_run_next(struct checkup *c, struct failure *failure);
/* After the last test: drops the suspects that only follow from another one, and takes from the
 * target what would make the search find the same bugs again. */
void checkup_conclude(struct checkup *c);

#endif
