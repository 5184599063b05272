/* How often one expectation passed in many runs. */
#ifndef CONCLAVE_RUNNER_SUMMARY_TALLY_H
#define CONCLAVE_RUNNER_SUMMARY_TALLY_H

#include <stdio.h>

#include "analysis/base/palette.h"
#include "analysis/record/run_record.h"

struct tally {
    uint64_t shown, failures;      /* runs that passed, and runs that failed or are undecided */
    uint64_t undecided;            /* of the failures: runs that could not decide */
    uint64_t unmeasured;           /* of those that passed: runs that had nothing to measure */
    const char *unmeasured_reason; /* of the last of these, if it has just finished; else NULL */
    uint64_t excused;      /* undecided runs that count as neither; see gaps_end_as_usual() */
    uint64_t first_failed; /* the lowest seed of the failures, if there are any */
};

void tally_add(struct tally *tally, enum truth truth, uint64_t seed);
/* Counts the outcome of the run's expectation with this index. */
void tally_add_expectation(struct tally *tally, const struct run_record *record, uint32_t i);
/* All its failures are undecided runs that ended during an ordinary outage. */
void tally_excuse(struct tally *tally);
/* Prints a line such as "  FAIL  downtime.max < 1s   (3 of 100 runs failed)". */
void tally_print(FILE *out, struct palette p, const char *verdict, bool sometimes, const char *text,
                 struct tally all);

#endif
