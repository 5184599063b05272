/* Turns the verdict on the runs of one scenario into its case of the suite. */
#ifndef CONCLAVE_RUN_CASE_H
#define CONCLAVE_RUN_CASE_H

#include "analysis/run/suite_report.h"
#include "analysis/run/sums.h"

struct case_style {
    struct palette palette;
    bool shows_all; /* also the expectations that passed */
};

/* There must be a run, and the case must have its `seeds`. It repeats the worst run of each failed
 * goal. False with *failure. */
bool case_describe(struct run_sums *sums, struct case_style style, struct suite_case *c,
                   struct failure *failure);

#endif
