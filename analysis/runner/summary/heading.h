/* The lines above the summary's table. */
#ifndef CONCLAVE_RUNNER_SUMMARY_HEADING_H
#define CONCLAVE_RUNNER_SUMMARY_HEADING_H

#include <stdio.h>

#include "analysis/record/run_record.h"

/* Prints the title in one line, and the cluster and the seeds in another one: "Raft, 5 nodes, 20
 * runs (seeds 1..20)". The second line gets no newline. */
void heading_print(FILE *out, const struct scenario *scenario, uint64_t runs, uint64_t seed_first,
                   uint64_t seed_last);

#endif
