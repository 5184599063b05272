/* The mean or a quantile of the values of many runs, with its 95 % confidence interval. */
#ifndef CONCLAVE_COMPARE_ESTIMATE_H
#define CONCLAVE_COMPARE_ESTIMATE_H

#include <stdint.h>

#include "analysis/compare/chance.h"
#include "analysis/compare/quantile.h"
#include "sim/metrics.h"

/* Times are skewed. With fewer runs, the interval of their mean is often too low. */
#define ESTIMATE_FEW_RUNS 30u

/* The value of a run, or of one of its elections or outages. */
struct run_value {
    double value;
    uint64_t seed;
    int64_t run; /* its id */
    bool open;   /* the run ended first, so the true value is at least `value` */
};

/* For qsort(): by seed, and then by run. */
int run_value_by_seed(const void *a, const void *b);
/* For struct observations, whose context is then an array of struct run_value. */
struct observation run_value_at(const void *context, size_t i);

/* For one value of each of at least one run. The interval is that of Student's t. If most values
 * are 0, it allows for what the runs were too few to show. */
struct quantile estimate_mean(enum metric_unit unit, const struct run_value *values, size_t count);

struct ranking {
    const struct run_value *by_run; /* borrowed; the values of a run stand together */
    struct run_value *sorted;       /* the same values, ascending; the caller frees them */
    size_t count;
};
/* For at least one value. False: out of memory. */
bool ranking_make(struct ranking *ranking, const struct run_value *by_run, size_t count);

/* 0 < share < 1. The interval lies between two order statistics. The values of a run resemble each
 * other, above all if it has drawn its settings, and then the interval is wider. */
struct quantile estimate_quantile(const struct ranking *ranking, double share);

/* Moves a value into the possible range: at least 0, and at most 1 for a share. */
double figure_clip(enum metric_unit unit, double value);

#endif
