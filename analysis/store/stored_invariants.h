/* The rows of the table `conclave_invariants`. */
#ifndef CONCLAVE_STORE_STORED_INVARIANTS_H
#define CONCLAVE_STORE_STORED_INVARIANTS_H

#include "analysis/problems/excused.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/rows.h"

void stored_invariants_write(struct rows *rows, struct invariant_outcomes outcomes);
/* One run of a reader of RUN_ROWS_EXCUSED. All zero if the run has no row. */
struct excused stored_invariants_next(struct run_rows *reader, int64_t run, uint64_t seed);

#endif
