/* The legend of a plot. It names every series, also one that has nothing to draw, and gives a
 * series the same look in all plots of a database. */
#ifndef CONCLAVE_PLOT_LEGEND_H
#define CONCLAVE_PLOT_LEGEND_H

#include "analysis/plot/chart.h"
#include "analysis/plot/colours.h"
#include "analysis/plot/runs.h"

/* The user's own name (--label), or else a short one in words. It lives in the chart. A label
 * VARIANT=TEXT replaces a whole name, or a part of it between commas. What long names share becomes
 * the heading of the chart's legend. */
const char *names_of_series(struct chart *chart, const struct plot_runs *runs, unsigned series);

/* The same with the keys of its settings, which scripts can rely on. */
const char *names_for_csv(struct chart *chart, const struct plot_runs *runs, unsigned series);

/* The same for a name that is no series' own, such as that of a row in a table. */
const char *names_own_or_given(struct chart *chart, const struct plot_runs *runs, const char *name);

/* Whether --label replaces this whole name. */
bool names_has_label(struct chart *chart, const char *name);

/* "packet loss" or "PreVote": the key of a setting within a sentence. */
const char *names_of_factor(struct chart *chart, const struct plot_runs *runs, const char *key);

/* Call this when the chart is complete. False: a label has named nothing, and *failure says so. */
bool names_check_labels(struct chart *chart, const struct plot_runs *runs, struct failure *failure);

/* Returns the name of a series of one variant, with its caveats and the remark, which can be
 * NULL. */
const char *legend_text(struct chart *chart, const struct plot_runs *runs, unsigned series,
                        const char *remark);

/* The look of the run's algorithm. */
unsigned legend_look_of_run(const struct plot_runs *runs, const struct plot_run *run);
/* That look for the first series of each algorithm; the others get other shapes or colours. */
unsigned legend_look(const struct plot_runs *runs, unsigned series);
/* The colour of the series: that of its algorithm, or a shade of it if several series have it. */
struct shade legend_colour(const struct plot_runs *runs, unsigned series);
/* Gives the look of each series that colour in this chart, and dots if it is unsafe. */
void legend_use_shades(struct chart *chart, const struct plot_runs *runs);
/* gnuplot's words for a look; and for the line of an objective, which gets an entry. */
const char *legend_style(struct chart *chart, unsigned look);
const char *legend_objective(struct chart *chart, const char *text);

#endif
