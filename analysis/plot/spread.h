/* A panel with a row for each series, which shows its values as a box or a histogram. */
#ifndef CONCLAVE_PLOT_SPREAD_H
#define CONCLAVE_PLOT_SPREAD_H

#include "analysis/plot/colours.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/points.h"
#include "analysis/plot/scale.h"

#define SPREAD_ROWS_MAX 60u /* a plot with more rows would be higher than programs can show */

struct spread_row {
    const struct run_value *sorted; /* ascending; borrowed */
    size_t count;
    double pooled;    /* the marked value; NAN: none */
    const char *text; /* of the marked value; without values, why there are none */
};

/* The number of series that get a row. Notes if there are more. */
unsigned spread_row_count(struct chart *chart, const struct plot_runs *runs);

struct chart_panel *spread_write(struct chart *chart, const struct plot_runs *runs,
                                 const struct spread_row *rows, const struct scale *scale,
                                 enum plot_style style);

/* The first value that an axis must hold. Shorter ones were cut off by the end of their runs, and
 * lie below the first quartile. */
size_t spread_first(const struct run_value *sorted, size_t count);

#endif
