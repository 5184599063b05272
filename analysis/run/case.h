/* Turns the verdict on the runs of one scenario into its case of the suite. */
#ifndef CONCLAVE_RUN_CASE_H
#define CONCLAVE_RUN_CASE_H

#include "analysis/run/suite_report.h"
#include "analysis/run/sums.h"

/* There must be a run, and the case must have its `seeds`. It repeats the worst run of each failed
 * goal. `is_brief`: see struct verdict_input. False with *failure. */
bool case_describe(struct run_sums *sums, bool is_brief, struct suite_case *c,
                   struct failure *failure);

#endif
