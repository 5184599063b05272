/* Reads what happened in stored runs: faults, leaderships, elections, outages and violations. */
#ifndef CONCLAVE_STORE_READ_EVENTS_H
#define CONCLAVE_STORE_READ_EVENTS_H

#include "analysis/store/read/selection.h"

struct stored_fault {
    int64_t run;
    const char *kind, *target;
    int64_t entry; /* its index in `faults:`; -1: none, or not stored */
    double begin, end;
};
/* By run and begin. `run` may be ALL_RUNS. */
struct selection select_faults(struct database *d, int64_t run, struct stored_fault *row,
                               struct failure *failure);

struct stored_leadership {
    const char *node;
    int64_t term;
    double begin, end;
};
/* By begin and node. */
struct selection select_leaderships(struct database *d, int64_t run, struct stored_leadership *row,
                                    struct failure *failure);

struct stored_violation {
    const char *node;
    double at;
};
struct selection select_violations(struct database *d, int64_t run, struct stored_violation *row,
                                   struct failure *failure);

struct won_election {
    int64_t run;
    double decided;
    bool is_false_failover; /* in logs and before schema 14: a timeout led to it */
};
/* Elections that were won, except at the start of a run. `run` may be ALL_RUNS. */
struct selection select_won_elections(struct database *d, int64_t run, struct won_election *row,
                                      struct failure *failure);

struct failed_rounds {
    double begin, end; /* they began within this time */
    double count;
};
/* The rounds of a run that had no winner, in no order. Each has a row, with `begin` = `end`. But a
 * run that was stored before 0.7.0 has only one row for all later rounds of an election. */
struct selection select_failed_rounds(struct database *d, int64_t run, struct failed_rounds *row,
                                      struct failure *failure);

struct stored_storm {
    int64_t rounds;
    double begin, end;
};
struct selection select_storms(struct database *d, int64_t run, struct stored_storm *row,
                               struct failure *failure);
/* *measured is false if the run comes from logs, or was stored before 0.7.0. */
[[nodiscard]] bool select_has_measured_storms(struct database *d, int64_t run, bool *measured,
                                              struct failure *failure);

struct stored_happening {
    int64_t run, seed;
    double duration;   /* of the run */
    const char *fault; /* its kind, or "" */
    bool is_election;
};
/* The faults and these elections of all runs, by run and time. An election has the time of its
 * first candidacy, and follows a fault of the same time. A run with neither has one row. */
struct selection select_happenings(struct database *d, struct stored_happening *row,
                                   struct failure *failure);

enum period_kind {
    /* Without the one at the start of a run. Version 0.1.0 stored no outages; its runs give the
     * times between the loss of a leader and the next leader. */
    PERIOD_OUTAGE,
    PERIOD_START,       /* until the first usable leader */
    PERIOD_SPLIT_BRAIN, /* two leaders could commit; stored since 0.8.0, like the next */
    PERIOD_LATE_WRITE,  /* from a new leader until the last stale write of an old one */
    PERIOD_ELECTION     /* from the first candidacy; without elections that failed */
};
struct stored_period {
    int64_t run;
    double begin, length;
    bool open; /* the run ended first; the length is the one until then */
};
/* `run` may be ALL_RUNS. */
struct selection select_periods(struct database *d, int64_t run, enum period_kind kind,
                                struct stored_period *row, struct failure *failure);

/* The worst election of a run for `bound`, which is an expectation or a metric. 0: no election is
 * responsible. */
[[nodiscard]] bool select_worst_election(struct database *d, int64_t run, const char *bound,
                                         int64_t *number, struct failure *failure);

struct stored_line {
    int64_t at_ns;
    const char *text;
};
/* All events of a run, in no order, in exactly the words of account_of_run(). */
struct selection select_account(struct database *d, int64_t run, struct stored_line *row,
                                struct failure *failure);

struct stored_nonvoter {
    const char *node, *status;
    double begin, end;
};
struct selection select_nonvoters(struct database *d, int64_t run, struct stored_nonvoter *row,
                                  struct failure *failure);

struct stored_regional_leader {
    const char *node;
    double begin, end;
};
struct selection select_regional_leaders(struct database *d, int64_t run,
                                         struct stored_regional_leader *row,
                                         struct failure *failure);

#endif
