/* The legend of a plot. It names every series, also one that has nothing to draw, and gives a
 * series the same look in all plots of a database. */
#ifndef CONCLAVE_PLOT_LEGEND_H
#define CONCLAVE_PLOT_LEGEND_H

#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"

struct legend_entry { /* of a series */
    bool drawn;
    const char *remark; /* follows the name; it says why a series is not drawn. NULL: none */
};

/* Returns an entry for each series, in the chart's arena; or NULL if memory is out. */
struct legend_entry *legend_begin(struct chart *chart, const struct plot_runs *runs);

/* Returns the name of a series, with its untested runs, a warning if it had two writers, and
 * then the remark. */
const char *legend_text(struct chart *chart, const struct plot_runs *runs, unsigned series,
                        const char *remark);
/* The name for a row of its own, where room is short: a star and a note replace the warning. */
const char *legend_row_name(struct chart *chart, const struct plot_runs *runs, unsigned series);

/* Adds an entry with the colour and the shape of a look, which counts from 0. */
void legend_add(struct chart *chart, const char *text, unsigned look, bool with_line);

/* Adds the entries, the drawn ones first. Writes their number `series`, and look[1…series]. */
void legend_write(struct chart *chart, const struct plot_runs *runs,
                  const struct legend_entry *entries, bool with_lines);

/* Notes which curves hide each other. `places` has `points` numbers for each series: where its
 * curve is, as a share of the axis, or NAN. */
void legend_note_overlaps(struct chart *chart, const struct plot_runs *runs, const double *places,
                          unsigned points);

#endif
