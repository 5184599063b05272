/* The names of the series in a picture: the user's own (--label), or else short ones. */
#ifndef CONCLAVE_PLOT_NAMES_H
#define CONCLAVE_PLOT_NAMES_H

#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"

/* The name lives in the chart. A label VARIANT=TEXT replaces a whole name, or a part of it between
 * commas. What long names share becomes the heading of the chart's legend. */
const char *names_of_series(struct chart *chart, const struct plot_runs *runs, unsigned series);

/* Call this when the chart is complete. False: a label has named nothing, and *failure says so. */
bool names_check_labels(struct chart *chart, const struct plot_runs *runs, struct failure *failure);

#endif
