/* An axis of a plot: the values of one varied parameter, and their positions. */
#ifndef CONCLAVE_PLOT_AXIS_H
#define CONCLAVE_PLOT_AXIS_H

#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"
#include "analysis/plot/scale.h"
#include "analysis/variants/setting_values.h"

#define AXIS_VALUES_MAX 200u

struct axis {
    const char *key;
    const char *caption;                /* see struct plot_key */
    const char *texts[AXIS_VALUES_MAX]; /* distinct, ascending; borrowed from the runs */
    double at[AXIS_VALUES_MAX];         /* the numbers, or 1, 2, 3 … for ranges and names */
    unsigned place[AXIS_VALUES_MAX];    /* from 1; names are drawn in the order of their runs */
    unsigned count;
    bool of_sizes;
    enum values_kind kind;
    bool overflow; /* there are more than AXIS_VALUES_MAX values */
};

/* Collects the values of `key`. Runs that do not set `key` have no position. `key` NULL: the
 * sizes of the clusters, however they were set. */
void axis_read(struct axis *axis, const struct plot_runs *runs, const char *key);
bool axis_fits(const struct axis *axis, struct failure *failure); /* false if it overflows */

/* The same for the x axis of curves. False: it has too many values or only one. */
bool axis_read_varied(struct axis *axis, const struct plot_runs *runs, const char *key,
                      struct failure *failure);

/* Chooses the parameter for an axis: `wanted`, or else number `index` of those that differ between
 * the runs. NULL: *failure says why. `option` is the plot's name, for the message. */
const char *varied_key(const struct plot_runs *runs, const char *wanted, unsigned index,
                       const char *option, struct failure *failure);

/* Index of the run's value; axis->count if the run has none. */
unsigned axis_find(const struct axis *axis, const struct plot_run *run);

/* "Failure timeout", without a unit. */
const char *axis_caption(const struct axis *axis, struct arena *arena);
struct extent axis_extent(const struct axis *axis); /* of `at` */

/* The axis for a chart, with the values at 1, 2, 3 … */
struct chart_axis axis_evenly(const struct axis *axis, struct chart *chart, bool downwards);
/* The same with the values at `at`, times the axis's `factor`. */
struct chart_axis axis_to_scale(const struct axis *axis, struct chart *chart, enum chart_log wish);

#endif
