/* Chooses the metric of a plot. */
#ifndef CONCLAVE_PLOT_METRIC_H
#define CONCLAVE_PLOT_METRIC_H

#include "analysis/base/failure.h"
#include "analysis/plot/runs.h"
#include "sim/metrics.h"

/* Finds the metric with this name. `name` NULL: `lost_time`, or `availability` if a run is too old
 * to have it. Both get worse with every outage, while the mean outage falls in a storm of short
 * ones. False: *failure says why. */
bool metric_choose(struct database *database, const struct plot_runs *runs, const char *name,
                   uint32_t *metric, struct failure *failure);

/* Sets *has to whether the runs have figures of re-elections: none of them is too old for these,
 * and at least one had a re-election. False: *failure says why. */
bool metric_has_reelections(struct database *database, const struct plot_runs *runs, bool *has,
                            struct failure *failure);

#endif
