/* The sums of a run in the table `conclave_summary`. */
#ifndef CONCLAVE_STORE_STORED_SUMS_H
#define CONCLAVE_STORE_STORED_SUMS_H

#include "analysis/problems/sums.h"
#include "analysis/store/read/run_rows.h"
#include "analysis/store/rows.h"

/* Puts the columns from `outages` to `liveness_ns`. */
void stored_sums_put(struct row *row, const struct problem_sums *sums);

/* The metrics that complete a row. */
enum {
    SUMS_STARTUP_TIME,
    SUMS_FALSE_FAILOVERS,
    SUMS_FLAPPING,
    SUMS_SPURIOUS,
    SUMS_WRITE_OUTAGE,
    SUMS_LONGEST_WRITE_OUTAGE,
    SUMS_SPLIT_BRAIN,
    SUMS_STALE_WRITES,
    SUMS_METRIC_COUNT
};

struct stored_sums {
    struct run_rows summaries, excused, metrics[SUMS_METRIC_COUNT];
};

/* False with *failure; close the reader in any case. */
[[nodiscard]] bool stored_sums_open(struct stored_sums *reader, struct database *d,
                                    struct failure *failure);
/* One run. Ask for the runs by ascending id. All zero if the run has no sums, because it comes from
 * logs or from a version before 0.7.0. */
struct problem_sums stored_sums_next(struct stored_sums *reader, int64_t run, uint64_t seed);
/* False with *failure if reading has failed. Zeroed memory is fine. */
[[nodiscard]] bool stored_sums_close(struct stored_sums *reader, struct failure *failure);

#endif
