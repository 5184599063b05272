/* Metrics over a varied setting: a panel for each metric, a curve for each series, and a row of
 * panels for each value of another setting. `overview`, `sensitivity` and `messages` use it. */
#ifndef CONCLAVE_PLOT_SERIES_H
#define CONCLAVE_PLOT_SERIES_H

#include "analysis/plot/plot.h"
#include "analysis/plot/points.h"

struct series_plot {
    struct plot_runs *runs;
    struct axis x, rows; /* rows.key NULL: there is one row of panels */
    uint32_t metrics[PLOT_METRICS_MAX];
    unsigned metric_count;
    enum chart_log x_log, y_log;
    const struct objective_verdicts *objectives; /* by group; or NULL */
    bool is_overview;
    bool has_guides; /* for growth with n and n² */
};

/* Reads `rows`, and groups the runs for the axes. `key` NULL: rows of panels are used only if there
 * would be more than `few` curves. False: *failure says why. */
bool series_arrange(struct series_plot *plot, const char *key, unsigned few,
                    struct failure *failure);

/* Writes the panels of an arranged plot. False: *failure says why. */
bool series_draw(struct database *database, const struct series_plot *plot, struct chart *chart,
                 struct failure *failure);

#endif
