/* Marks the figures of a picture that say less than they seem to: lower bounds, and figures of runs
 * that did not test the scenario. */
#ifndef CONCLAVE_PLOT_CAVEATS_H
#define CONCLAVE_PLOT_CAVEATS_H

#include "analysis/compare/table.h"
#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"

struct caveats { /* of a point, a cell or a series; all count runs */
    unsigned runs, untested, never_led;
};

/* Returns the caveats of each of `count` places, in the chart's arena; NULL if memory is out. */
struct caveats *caveats_count(struct chart *chart, const struct plot_runs *runs, uint32_t count,
                              table_placer *place, const void *context);
struct caveats caveats_of_series(const struct plot_runs *runs, unsigned series);

/* Returns "†9" for nine untested runs, or "". Explains the mark in the notes. */
struct phrase caveats_mark(struct chart *chart, const struct plot_runs *runs,
                           struct caveats caveats);
/* Returns "≥" for a lower bound, or "". Explains the mark in the notes. */
const char *caveats_bound(struct chart *chart, bool at_least);

/* What the runs did not test, and why, without advice and the last full stop; or "". */
const char *caveats_reasons(struct chart *chart, const struct untested *untested);

#endif
