/* A metric over one axis, with a series for each variant. The plots `sensitivity` and `messages`
 * use it. */
#ifndef CONCLAVE_PLOT_SERIES_H
#define CONCLAVE_PLOT_SERIES_H

#include "analysis/compare/table.h"
#include "analysis/plot/axis.h"
#include "analysis/plot/metric.h"

#define SERIES_SHOWN_MAX CHART_LOOKS

/* Returns the run's index on the axis; axis->count: it has none. */
typedef unsigned axis_finder(const struct axis *axis, const struct plot_run *run);

/* Reads the same figures as `compare`. The row is series * axis->count + index on the axis. False:
 * *failure says why. Call table_free() in any case. */
bool series_read(struct database *database, const struct plot_runs *runs, const struct axis *axis,
                 axis_finder *find, uint32_t metric, struct table *table, struct failure *failure);

/* False: there are too many series for one picture, and *failure says so. */
bool series_few(const struct plot_runs *runs, const struct axis *axis, axis_finder *find,
                struct failure *failure);

/* Writes a panel, the legend and the notes, and $points: series, place on the axis, estimate, low
 * and high end of its 95 % interval, runs; one index for each series that has a value. Returns the
 * panel; NULL if there is no value. */
struct chart_panel *series_write(struct chart *chart, const struct plot_runs *runs,
                                 const struct axis *axis, axis_finder *find,
                                 const struct table *table, enum chart_log x_log,
                                 enum chart_log y_log);

/* Writes a row of the CSV for each value of `table`. If `drawn` is not NULL, it is the table that
 * the plot shows, and its values are the last columns. */
void series_write_csv(struct chart *chart, const struct plot_runs *runs, const struct axis *axis,
                      axis_finder *find, const struct table *table, const struct table *drawn);

/* Notes how many runs a point has, and what its bars mean. */
void series_note_runs(struct chart *chart, const struct table *table, const char *point,
                      bool with_bars);

/* Chooses the parameter for an axis: `wanted`, or else number `index` of those that differ between
 * the runs. NULL: *failure says why. `option` is the plot's name, for the message. */

const char *varied_key(const struct plot_runs *runs, const char *wanted, unsigned index,
                       const char *option, struct failure *failure);

#endif
