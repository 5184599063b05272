/* The rows of the table `conclave_summary`. */
#ifndef CONCLAVE_STORE_STORED_SUMS_H
#define CONCLAVE_STORE_STORED_SUMS_H

#include "analysis/problems/sums.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/rows.h"

void stored_sums_write(struct rows *rows, const struct problem_sums *sums);

/* Reads the next run from rows of the kind RUN_ROWS_SUMMARY. All zero if the run has no row,
 * because it comes from logs or from a version before 0.7.0. */
struct problem_sums stored_sums_next(struct run_rows *rows, int64_t run, uint64_t seed);

#endif
