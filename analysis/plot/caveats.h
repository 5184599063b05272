/* Marks the values of a picture that say less than they seem to: lower bounds, and values of runs
 * that did not test the scenario. */
#ifndef CONCLAVE_PLOT_CAVEATS_H
#define CONCLAVE_PLOT_CAVEATS_H

#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"
#include "analysis/variants/table.h"

struct caveats {                                     /* of a point, a cell or a series */
    unsigned runs, untested, never_led, ended_early; /* numbers of runs */
    /* In some run; see struct plot_run. */
    bool violation, split_brain, late_writes, double_grants, stale_writes, lost_writes;
    bool unmeasured_losses;
    double simulated;           /* seconds of the complete runs */
    const struct plot_run *run; /* one of them */
};

void caveats_add(struct caveats *caveats, const struct plot_run *run);
bool caveats_never_led(struct caveats caveats);

/* Like runs_find(), but NULL for a run that ended early. Such a run gives no values: it had no time
 * for an outage, and would look best. */
const struct plot_run *caveats_complete_run(const struct plot_runs *runs, int64_t id);
/* Why a place has no value: "ended early" or "no leader" if that holds for all of its runs,
 * else `usual`. */
const char *caveats_absence(struct chart *chart, struct caveats caveats, const char *usual);

/* Whether a missing value of the metric means that the runs had no such event, as for a failover.
 * Otherwise they may not have measured it. */
bool caveats_rule_out(struct caveats caveats, const struct metric_info *metric);

struct caveats caveats_of_series(const struct plot_runs *runs, unsigned series);

/* The worst way in which a run was unsafe, such as "split brain"; or NULL. */
const char *caveats_hazard(struct chart *chart, struct caveats caveats);
/* "Lease (no fencing)", if the answer objects to the design of the series, and no run of it was
 * unsafe. Otherwise the name alone. */
const char *caveats_with_design_gap(struct chart *chart, const struct plot_runs *runs,
                                    unsigned series, const char *name);
/* The hazard, and what the runs did not test: "split brain, not fully tested"; or "". */
const char *caveats_words(struct chart *chart, struct caveats caveats);
/* Returns "†" if some runs did not test the scenario, or "". Explains the mark in the footer. */
const char *caveats_doubt(struct chart *chart, struct caveats caveats);

/* Returns "≥" for a lower bound, or "". Explains the mark in the caption. */
const char *caveats_bound(struct chart *chart, bool at_least);

/* What the runs did not test, and why, without advice and the last full stop; or "". */
const char *caveats_reasons(struct chart *chart, const struct untested *untested);

#endif
