/* The measurement of a metric over many runs: its estimate, and what a comparison needs. A sample
 * that was cut off counts for the lower end with its length so far. For the upper end, it divides
 * its weight among the longer ones (Kaplan and Meier 1958); if none of those ended, it is
 * unknown. */
#ifndef CONCLAVE_STATISTICS_MEASUREMENT_H
#define CONCLAVE_STATISTICS_MEASUREMENT_H

#include "analysis/statistics/estimate.h"

struct measurement {
    struct estimate estimate;
    struct observations runs; /* none: nothing was measured */
    bool is_percentile, more_is_better;
    bool is_cut_off;           /* too many samples are unknown, so there is no upper end */
    struct observation *owned; /* by `runs` */
};

struct samples { /* in the order of run_value_by_seed() */
    const struct run_value *all;
    size_t count;
};

struct measurement_request {
    struct samples samples; /* at least one */
    /* A more complete record of the same times, for the upper end. None: nothing was cut off. */
    struct samples censored;
    double share;         /* of a percentile; 0: the mean of the samples */
    struct unseen unseen; /* of a mean */
    double z;
};

/* Call measurement_free() afterwards. */
void measurement_make(struct measurement *f, const struct measurement_request *request);
void measurement_free(struct measurement *f);

#endif
