/* An axis of a plot: the values of one varied parameter, and their positions. */
#ifndef CONCLAVE_PLOT_AXIS_H
#define CONCLAVE_PLOT_AXIS_H

#include "analysis/compare/setting_values.h"
#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"

#define AXIS_VALUES_MAX 200u

struct axis {
    const char *key;
    const char *texts[AXIS_VALUES_MAX]; /* distinct, ascending; borrowed from the runs */
    double at[AXIS_VALUES_MAX];         /* the numbers, or 1, 2, 3 … for ranges and names */
    unsigned count;
    enum values_kind kind;
    bool overflow; /* there are more than AXIS_VALUES_MAX values */
};

/* Collects the values of `key`. Runs that do not set `key` have no position. */
void axis_read(struct axis *axis, const struct plot_runs *runs, const char *key);

/* Index of the run's value; axis->count if the run has none. */
unsigned axis_find(const struct axis *axis, const struct plot_run *run);

/* The axis for a chart, with the values at 1, 2, 3 … */
struct chart_axis axis_evenly(const struct axis *axis, struct chart *chart, bool downwards);
/* The same with the values at `at`, times the axis's `factor`. */
struct chart_axis axis_to_scale(const struct axis *axis, struct chart *chart, enum chart_log wish);

#endif
