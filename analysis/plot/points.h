/* The values of a metric at the points of a plot, as `compare` computes them. A point has the runs
 * of one series that have the same values on up to two axes. */
#ifndef CONCLAVE_PLOT_POINTS_H
#define CONCLAVE_PLOT_POINTS_H

#include "analysis/base/failure.h"
#include "analysis/checks/objectives.h"
#include "analysis/plot/axis.h"
#include "analysis/plot/caveats.h"
#include "analysis/plot/runs.h"

/* Finds the metric with this name. `name` NULL: `lost_time`, or `availability` if a run is too old
 * to have it. Both get worse with every outage, while the mean outage falls in a storm of short
 * ones. False: *failure says why. */
bool metric_choose(struct database *database, const struct plot_runs *runs, const char *name,
                   uint32_t *metric, struct failure *failure);

/* Sets *has to whether the runs have metrics of re-elections: none of them is too old for these,
 * and at least one had a re-election. False: *failure says why. */
bool metric_has_reelections(struct database *database, const struct plot_runs *runs, bool *has,
                            struct failure *failure);

struct points {
    const struct plot_runs *runs;                /* grouped without the keys of the axes */
    const struct axis *x, *y;                    /* each can be NULL */
    const struct objective_verdicts *objectives; /* by group; or NULL */
    const struct factors *facets;                /* their panels take the place of `y`; or NULL */
    struct table table;                          /* a row for each point; see points_index() */
    struct caveats *caveats;                     /* likewise; in the chart's arena */
    bool has_rates;                              /* see points_take_rates() */
};

/* Sets `table` and `caveats`. False: *failure says why. Call table_free() in any case. */
bool points_read(struct database *database, struct points *p, uint32_t metric, struct chart *chart,
                 struct failure *failure);
/* If the points count false failovers, and some have an estimated rate, each row gets the rate a
 * day of its variant instead; `count` then has the runs of that estimate, or 0. `runs` are those of
 * the points. False: *failure says why. */
bool points_take_rates(struct database *database, struct plot_runs *runs, struct points *p,
                       struct failure *failure);
/* "27/month" or "none found", for a point with a rate. */
struct phrase points_rate_text(const struct points *p, size_t at);
/* caption_metric(), or the words for the rates. */
struct phrase points_caption(const struct points *p);
uint32_t points_index(const struct points *p, unsigned series, unsigned x, unsigned y);
/* The index of the run's point; GROUP_NONE if it has none. */
uint32_t points_place(const struct points *p, const struct plot_run *run);

/* Whether the point shows "no leader" instead of a value that is missing or would look good. */
bool points_lack_leader(const struct points *p, size_t at);
bool points_have_value(const struct points *p, size_t at);

struct limit {    /* of the worst objective for a point's metric */
    double value; /* NAN: there is none */
    const char *text;
    enum objective_result result;
};
struct limit points_limit(const struct points *p, size_t at);

/* The confidence interval as a plot shows it. As in the tables, it has no length if all runs
 * agree. */
struct point_bar {
    double low, high;
};
struct point_bar points_bar(const struct table_row *row);

/* Notes how many runs a point has, and what its bars mean. */
void points_note_runs(struct chart *chart, const struct table *table, const char *point,
                      bool with_bars);
/* Only the note on rows whose runs all agree, for the second axis of such points. */
void points_note_constants(struct chart *chart, const struct table *table);
/* Writes the cells estimate, low, high and runs. */
void points_write_estimate(struct chart *chart, const struct table_row *row);

#endif
