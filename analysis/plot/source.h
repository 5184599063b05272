/* What every plot reads before it looks at its own metrics. A report reads it once for all of its
 * plots. */
#ifndef CONCLAVE_PLOT_SOURCE_H
#define CONCLAVE_PLOT_SOURCE_H

#include "analysis/plot/runs.h"

/* All zero is empty. It must not move once it is read. */
struct plot_source {
    struct plot_runs runs;
    struct contenders contenders;
    const struct plot_runs *whole; /* all runs of the database if these are only some; or NULL */
};

/* Reads the runs of the groups. `one_run`: only what a plot of a single run needs, but also the
 * runs that are stored twice. False: *failure says why. Call plot_source_free() in any case, before
 * the groups are freed. */
bool plot_source_read(struct database *database, const struct run_groups *groups, bool one_run,
                      struct plot_source *source, struct failure *failure);
void plot_source_free(struct plot_source *source);

#endif
