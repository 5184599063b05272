/* The rows of the table `harm`: what went wrong in a stored run. */
#ifndef CONCLAVE_STORE_STORED_PROBLEMS_H
#define CONCLAVE_STORE_STORED_PROBLEMS_H

#include "analysis/problems/problems.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/rows.h"

/* Writes at least one row for the problems of one run. */
void stored_problems_write(struct rows *rows, const struct problems *problems);
/* Puts the column `last_outage_whole_ns` of the table `conclave_summary`. */
void stored_problems_put_last_outage(struct row *row, const struct problems *problems);

/* Reads the next run from rows of the kind RUN_ROWS_PROBLEMS, except for `of_writes`. False: the
 * run has no rows, because it comes from logs or from a version before 0.4.0. */
[[nodiscard]] bool stored_problems_next(struct run_rows *rows, int64_t run, uint64_t seed,
                                        struct problems *problems);

#endif
