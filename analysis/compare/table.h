/* Computes the figures of a metric for each variant, or for other groups of runs. A mean is over
 * runs. A quantile of a time is over all elections of all runs, because a mean of quantiles has no
 * meaning. */
#ifndef CONCLAVE_COMPARE_TABLE_H
#define CONCLAVE_COMPARE_TABLE_H

#include "analysis/base/phrase.h"
#include "analysis/compare/estimate.h"
#include "analysis/compare/groups.h"
#include "analysis/compare/share.h"
#include "analysis/store/query.h"
#include "sim/metrics.h"

/* Finds the metric whose name is the first `length` bytes of `name`. False: *failure suggests the
 * nearest name. */
bool metric_named(const char *name, size_t length, uint32_t *metric, struct failure *failure);

/* Whether a second writer makes the metric look better: it leads and writes where a safe cluster
 * would have an outage. */
bool metric_is_flattered(const struct metric_info *metric);

/* Whether the metric is a statistic over all won elections, whatever their cause. */
bool metric_mixes_elections(const struct metric_info *metric);

/* Whether the metric is a length of outages, so that a run without a value had none. */
bool metric_is_outage(const struct metric_info *metric);

/* How the estimate is computed. The metric's name decides. */
enum estimate_kind {
    ESTIMATE_MEAN,     /* mean over runs; interval by Student's t */
    ESTIMATE_QUANTILE, /* quantile over all elections; interval between order statistics */
    ESTIMATE_MAX       /* maximum over all elections; no interval */
};
enum estimate_kind metric_estimate(const struct metric_info *metric);
/* "…p90": 0.90 */
double metric_share(const struct metric_info *metric);

struct table_row {            /* the figures of one group of runs */
    const char *variant;      /* the group's name, borrowed; or NULL */
    const char *short_name;   /* the same, for a row below table.heading */
    struct run_value *values; /* one for each run that has a value, by seed; owned */
    size_t count;
    struct run_value *samples; /* one for each election, open ones too, ascending; owned */
    size_t sample_count;
    uint64_t runs;      /* number of runs */
    uint64_t without;   /* number of runs without a value */
    bool lacks_samples; /* an earlier release stored too little for this percentile */
    uint64_t censored;  /* number of elections that had not ended when their run ended */

    double estimate, low, high;   /* `low` and `high` are infinite if unknown */
    bool at_least;                /* open values could make the estimate larger */
    struct quantile p1, p50, p99; /* over the samples, or over the runs if there are no samples */
    struct run_value worst;
    uint64_t above_zero; /* runs with a value above 0 */
    struct share_interval above_zero_share;
};

struct table {
    const struct metric_info *metric;
    enum estimate_kind kind;
    bool of_elections; /* samples are elections */
    struct table_row *rows;
    size_t count;
    const char *heading;    /* of the column of short names, borrowed; or NULL */
    struct wording wording; /* for texts about the table */
};

struct difference {
    bool known;
    bool open; /* it counts open values only up to the end of their runs */
    double mean, margin;
};

/* Computes one row for each group. A row with `count` 0 has no figures. False: *failure says why.
 * Call table_free() in any case, before groups_free(). */
bool table_read(struct database *d, const struct metric_info *metric,
                const struct run_groups *groups, struct table *table, struct failure *failure);

/* The same for other rows: `place` returns the row of a run. If the result is not below `rows`, the
 * run is ignored. */
typedef uint32_t table_placer(const void *context, int64_t run);
bool table_read_by(struct database *d, const struct metric_info *metric, uint32_t rows,
                   table_placer *place, const void *context, struct table *table,
                   struct failure *failure);
void table_free(struct table *table);
/* False if the runs are of an earlier version, which did not have the metric. */
bool table_is_stored(const struct table *table);

/* "183 ms", or "≥ 40 s". */
struct phrase figure_text(enum metric_unit unit, double value, bool at_least);
/* The same for a row's estimate. All shares of a table have the same number of decimals. */
struct phrase table_figure_text(const struct table *table, const struct table_row *row);
/* "170 ms .. 201 ms", "170 ms or more", "up to 201 ms"; or "" if the interval says nothing. */
struct phrase figure_interval(enum metric_unit unit, double low, double high);
/* "183 ms (170 ms .. 201 ms)" */
struct phrase figure_with_interval(enum metric_unit unit, struct quantile q);

/* Declares all figures of the row to be lower bounds. */
void table_leave_open(struct table_row *row);

/* Whether two figures differ by at most 5 %. */
bool figures_alike(double a, double b);
/* Whether the runs show no difference between two rows that matters: each estimate lies within the
 * other's 95 % interval, or they differ by at most 5 %. A row without values equals no other. */
bool table_rows_equal(const struct table *table, size_t a, size_t b);
/* Whether both rows have figures that differ so, and `a` has the better one. A lower bound is never
 * better. */
bool table_row_is_better(const struct table *table, size_t a, size_t b);

/* The row of a variant, or NULL. */
const struct table_row *table_find(const struct table *table, const char *variant);
/* The mean difference between runs with the same seed, which have the same network and faults.
 * `margin` is half the width of its 95 % interval, by Student's t. */
struct difference table_difference(const struct table_row *row, const struct table_row *base);

#endif
