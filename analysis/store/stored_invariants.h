/* The invariants of a run in the table `conclave_summary`. */
#ifndef CONCLAVE_STORE_STORED_INVARIANTS_H
#define CONCLAVE_STORE_STORED_INVARIANTS_H

#include "analysis/problems/excused.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/rows.h"

/* Puts the columns from `invariants_in_force` to `broken_assumptions`. */
void stored_invariants_put(struct row *row, struct invariant_outcomes outcomes);
/* One run of a reader of RUN_ROWS_EXCUSED. All zero if the run did not record them. */
struct excused stored_invariants_next(struct run_rows *reader, int64_t run, uint64_t seed);

#endif
