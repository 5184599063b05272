/* Marks the values of a picture that say less than they seem to: lower bounds, and values of runs
 * that did not test the scenario. */
#ifndef CONCLAVE_PLOT_CAVEATS_H
#define CONCLAVE_PLOT_CAVEATS_H

#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"
#include "analysis/variants/table.h"

struct caveats {                                             /* of a point, a cell or a series */
    unsigned runs, untested, never_led, ended_early, storms; /* numbers of runs */
    /* In some run; see struct plot_run. `late_writes` is false if there is split brain. */
    bool split_brain, late_writes, lost_writes, unmarked_losses, unmeasured_losses;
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

/* "split brain, storms", or "". */
const char *caveats_words(struct chart *chart, struct caveats caveats);

#define LATE_WRITES_LABEL "late writes"

struct marked_point {
    double x, y;
    struct caveats caveats;
    bool is_bound;
    unsigned look;
    double size; /* of its symbol; 1 is the usual one */
};

struct point_marks {             /* of a whole chart; all zero at first */
    bool split_brain;            /* some symbol is hollow */
    bool is_hollow[CHART_LOOKS]; /* by series */
    unsigned variants, without_leader, with_unmarked_losses, with_unmeasured_losses;
};

/* The signs that follow a value, such as "~†"; or "". Explains them in the footer. Split brain gets
 * the sign of the tables unless a hollow symbol can show it. */
const char *caveats_signs(struct chart *chart, struct caveats caveats, bool can_be_hollow);
/* Makes a point hollow for split brain, and gives it the signs of its other caveats. */
void caveats_mark(struct chart *chart, struct chart_panel *panel, struct point_marks *marks,
                  struct marked_point point);
/* Counts the caveats of a variant that get no mark. */
void caveats_count(struct point_marks *marks, struct caveats caveats);
/* Explains the marks in the legend, and puts the counts into the notes. With `runs`, which can be
 * NULL, the legend says whose the hollow symbols are, if only a few series have them. */
void caveats_explain(struct chart *chart, const struct point_marks *marks,
                     const struct plot_runs *runs);

/* Returns "≥" for a lower bound, or "". Explains the mark in the footer. */
const char *caveats_bound(struct chart *chart, bool at_least);

/* What the runs did not test, and why, without advice and the last full stop; or "". */
const char *caveats_reasons(struct chart *chart, const struct untested *untested);

#endif
