/* Computes the values of a metric for each variant, or for other groups of runs. A mean or a
 * percentile of a time is that of all samples of all runs; any other mean is that of the runs. */
#ifndef CONCLAVE_VARIANTS_TABLE_H
#define CONCLAVE_VARIANTS_TABLE_H

#include "analysis/base/phrase.h"
#include "analysis/record/run_record.h"
#include "analysis/statistics/decision.h"
#include "analysis/variants/groups.h"
#include "analysis/variants/view.h"
#include "sim/metrics.h"

/* Finds the metric whose name is the first `length` bytes of `name`. False: *failure suggests the
 * nearest name. */
bool metric_named(const char *name, size_t length, uint32_t *metric, struct failure *failure);

/* Whether a second writer makes the metric look better: it leads and writes where a safe cluster
 * would have an outage. */
bool metric_gains_from_split_brain(const struct metric_info *metric);

/* Whether the metric is a statistic over all won elections, whatever their cause. */
bool metric_mixes_elections(const struct metric_info *metric);

/* Whether the metric is a statistic of `failover_time`. */
bool metric_is_failover(const struct metric_info *metric);
/* Whether the metric is a length of outages, so that a run without a value had none. */
bool metric_is_outage(const struct metric_info *metric);
/* For a mean or percentile of outages or write outages: the `.max` of its family; else NULL. Only
 * that metric sees the outages of harmless stalls, which are no samples. */
const struct metric_info *metric_longest_outage(const struct metric_info *metric);
/* Whether the metric adds up the outages of a run. */
bool metric_is_total_outage(const struct metric_info *metric);

/* How the estimate is computed. The metric's name decides. */
enum estimate_kind { ESTIMATE_MEAN, ESTIMATE_QUANTILE, ESTIMATE_MAX };
enum estimate_kind metric_estimate(const struct metric_info *metric);
/* "…p90": 0.90 */
double metric_share(const struct metric_info *metric);

struct loss_sample {       /* of the leader */
    struct run_value time; /* open unless a successor ended it */
    bool has_returned;
    bool is_unrecorded; /* as in struct stored_loss */
    char entry[24];     /* of the fault behind it; or "" */
};

struct table_row {            /* the values of one group of runs */
    const char *variant;      /* the group's name, borrowed; or NULL */
    const char *short_name;   /* the same, for a row below table.heading */
    struct run_value *values; /* one for each run that has a value, by seed; owned */
    size_t count;
    struct run_value *samples; /* one for each election, open ones too, ascending; owned */
    size_t sample_count;       /* 0 for a `.max` after table_row_compute(): that ranks the runs */
    struct run_value longest;  /* of metric_longest_outage() */
    uint64_t runs;             /* number of runs */
    uint64_t without;          /* number of runs without a value */
    struct run_value *empty;   /* these runs; owned */
    struct loss_sample *losses, longest_cut; /* of a failover time; the list is owned */
    size_t loss_count;
    double duration; /* of the longest run */
    double timeout;  /* of the cluster, for an objective; else 0 */
    double unseen; /* set with `measurement`: the seconds of that outage, if `timeout` limits it */
    /* For comparisons. Of an availability, it is the lost share; of `.max`, the longest per run. */
    struct measurement measurement;
    bool lacks_samples; /* an earlier release stored too little for this percentile */
    uint64_t censored;  /* number of elections that had not ended when their run ended */

    double estimate, low, high;   /* `high` is infinite if unknown */
    bool at_least;                /* open values could make the estimate larger */
    struct estimate p1, p50, p99; /* over the samples, or over the runs if there are no samples */
    struct run_value worst;
    uint64_t above_zero; /* runs with a value above 0 */
    struct estimate above_zero_share;
};

/* Adds a run that has just finished. */
void table_row_add(struct table_row *row, const struct metric_info *metric,
                   const struct run_record *record, int64_t id);
/* Of equal values, `longest` keeps that of the lowest seed. */
void table_row_note_longest(struct table_row *row, struct run_value value);
/* Sets the row's `measurement`. */
void table_row_measure(struct table_row *row, const struct metric_info *metric, double z);
/* The estimate of that measurement, as a value of the metric. */
struct estimate table_row_estimate(const struct table_row *row, const struct metric_info *metric);
void table_row_free(struct table_row *row);

struct table {
    const struct metric_info *metric;
    enum estimate_kind kind;
    bool of_elections;           /* samples are elections */
    double z;                    /* of the intervals */
    enum interval_kind interval; /* of `low` and `high` */
    struct table_row *rows;
    size_t count;
    const char *heading;    /* of the column of short names, borrowed; or NULL */
    struct wording wording; /* for texts about the table */
};

struct difference {
    bool known;
    bool open; /* it counts open values only up to the end of their runs */
    double mean, low, high;
    double margin; /* the longer side of the interval */
};

/* The z of all intervals of a database: larger if `--runs auto` chose its seeds. */
bool table_z_read(struct database *d, double *z, struct failure *failure);

/* Computes one row for each group. A row with `count` 0 has no values. False: *failure says why.
 * Call table_free() in any case, before groups_free(). */
bool table_read(struct database *d, const struct metric_info *metric,
                const struct run_groups *groups, struct table *table, struct failure *failure);

/* The same for other rows: `place` returns the row of a run. If the result is not below `rows`, the
 * run is ignored. */
typedef uint32_t table_placer(const void *context, int64_t run);
bool table_read_by(struct database *d, const struct metric_info *metric, uint32_t rows,
                   table_placer *place, const void *context, struct table *table,
                   struct failure *failure);
/* Computes the values of a row that table_row_add() has filled. */
void table_row_compute(const struct table *table, struct table_row *row);
/* With INTERVAL_STANDARD, replaces `low` and `high` of means. Comparisons use `measurement`, which
 * stays. */
void table_set_intervals(struct table *table, enum interval_kind kind);
/* "95 % interval", with the name of a method that is not the default. */
const char *table_interval_name(const struct table *table);
void table_free(struct table *table);
/* False if the runs are of an earlier version, which did not have the metric. */
bool table_is_stored(const struct table *table);

/* Whether several runs all have the same value, so that an interval would claim a spread that none
 * showed. Not so for a count of 0: its interval limits how rare the event is. */
bool table_row_is_constant(const struct table_row *row);
#define ALL_RUNS_AGREE "all runs agree"
/* The interval of the row's estimate as metric_interval_text() writes it, or ALL_RUNS_AGREE. */
struct phrase table_interval_text(const struct table *table, const struct table_row *row);

/* Whether the table has a p99, and the row has so few samples that this is their maximum. */
bool table_p99_is_longest(const struct table *table, const struct table_row *row);
#define P99_IS_LONGEST "With fewer than 100 samples, p99 is the longest one"

/* "183 ms", or "≥ 40 s". */
struct phrase metric_value_text(enum metric_unit unit, double value, bool at_least);
/* The same for a row's estimate. All shares of a table have the same number of decimals. */
struct phrase table_value_text(const struct table *table, const struct table_row *row);
/* "170 ms .. 201 ms", "170 ms or more", "up to 201 ms"; or "" if the interval says nothing. */
struct phrase metric_interval_text(enum metric_unit unit, double low, double high);
/* "183 ms (170 ms .. 201 ms)" */
struct phrase value_with_interval(enum metric_unit unit, struct estimate q);

/* The same for a value of the row, or "183 ms (all runs agree)". */
struct phrase table_value_with_interval(const struct table *table, const struct table_row *row,
                                        struct estimate q);

/* Declares all values of the row to be lower bounds. */
void table_leave_open(struct table_row *row);

/* Whether two values differ by at most 5 %. */
bool values_alike(double a, double b);
/* The change from row `b` to row `a`, with that tolerance. */
struct measurement_change table_change(const struct table *table, size_t a, size_t b);

/* The row of a variant, or NULL. */
const struct table_row *table_find(const struct table *table, const char *variant);
/* The difference of the means, or else the mean difference of the runs' own values. The interval
 * lies within `margin`. */
struct difference table_difference(const struct table *table, const struct table_row *row,
                                   const struct table_row *base);

#endif
