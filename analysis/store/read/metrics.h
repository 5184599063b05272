/* Reads the metrics and expectations of stored runs. */
#ifndef CONCLAVE_STORE_READ_METRICS_H
#define CONCLAVE_STORE_READ_METRICS_H

#include "analysis/store/read/selection.h"

struct stored_value {
    int64_t run, seed;
    double value;
    bool open;       /* the run ended first, so the value is only a lower bound */
    double duration; /* of the run; only from select_values() */
};
/* A row for each run that has the metric, by run. */
struct selection select_values(struct database *d, const char *metric, struct stored_value *row,
                               struct failure *failure);

/* Replaces a metric that no run has by its earlier_substitute(). False: *failure says why. */
[[nodiscard]] bool select_usual_metric(struct database *d, const char **metric,
                                       struct failure *failure);

/* Whether the metric's estimates come from single times, and not from one value for each run. */
[[nodiscard]] bool metric_is_sampled(const char *metric);
/* The single times behind a metric such as `downtime.p99`, by run. False: the metric has no such
 * times, and *samples was not opened. */
[[nodiscard]] bool select_samples(struct database *d, const char *metric, struct stored_value *row,
                                  struct selection *samples, struct failure *failure);
/* Only the samples that the end of their run cut off, with `run` and `value`, in any order. The
 * metric must have samples. */
struct selection select_open_samples(struct database *database, const char *metric,
                                     struct stored_value *row, struct failure *failure);

struct stored_loss {
    struct stored_value time; /* open unless a successor ended it */
    bool has_returned;
    bool is_unrecorded; /* it may have been cut off, at any length; `time` is that of a whole run */
    const char *entry;
};
/* The losses of the leader. Runs before 0.9.0 did not record them, so theirs follow from their
 * elections, outages and faults. */
struct selection select_losses(struct database *d, struct stored_loss *row,
                               struct failure *failure);

struct stored_part {
    int64_t run, seed;
    double amount;
    int64_t left_ns; /* from its begin to the end of the run */
};
/* The parts of a count or of a sum of times, as settling_part() defines them. False: the rows do
 * not show them, and *parts was not opened. */
[[nodiscard]] bool select_parts(struct database *d, const char *metric, struct stored_part *row,
                                struct selection *parts, struct failure *failure);

/* For each run, the time in which an old leader only believed that it led. */
struct selection select_believers(struct database *d, struct stored_value *row,
                                  struct failure *failure);

enum won_cause { WON_FAILOVER, WON_TAKEOVER, WON_TRANSFER, WON_SPURIOUS, WON_CAUSE_COUNT };

struct stored_wins { /* the won elections of a run that have one cause, after the start */
    int64_t run, cause, count;
    double seconds, messages; /* sums */
};
/* An election that follows the loss of the leader is a failover, also if a timeout began it. */
struct selection select_wins(struct database *d, struct stored_wins *row, struct failure *failure);

/* 0 if the run has no such metric. */
[[nodiscard]] bool select_stale_writes(struct database *d, int64_t run, double *count,
                                       struct failure *failure);

struct stored_metric {
    const char *name;
    double value;
};
struct selection select_metrics(struct database *d, int64_t run, struct stored_metric *row,
                                struct failure *failure);

struct stored_expectation {
    int64_t run, seed;
    const char *text;
    bool passed, undecided, measured;
    bool has_value;
    double value;    /* see expression_value() */
    bool sometimes;  /* false if the run also has this text without `sometimes` */
    bool knows_kind; /* runs before schema 10 do not record `sometimes` */
};
/* By run, and then in the scenario's order. */
struct selection select_expectations(struct database *d, struct stored_expectation *row,
                                     struct failure *failure);

struct stored_ending {
    int64_t run, seed;
    bool broken;  /* it violated an invariant */
    bool limited; /* see run_record_is_complete() */
};
/* A row for each run. */
struct selection select_endings(struct database *d, struct stored_ending *row,
                                struct failure *failure);

#endif
