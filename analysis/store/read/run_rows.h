/* Reads the rows of one table run by run, in one pass. Several readers can go side by side. */
#ifndef CONCLAVE_STORE_READ_RUN_ROWS_H
#define CONCLAVE_STORE_READ_RUN_ROWS_H

#include "analysis/store/query.h"

enum run_rows_kind {
    RUN_ROWS_RUN,
    RUN_ROWS_METRIC,
    RUN_ROWS_FAULTS,
    RUN_ROWS_FAILED,
    RUN_ROWS_TRIGGERS,     /* of the won elections that followed a partition or a pause */
    RUN_ROWS_SHARED_TERMS, /* its value: the longest overlap of two leaders of one term, in s */
    RUN_ROWS_OUTAGES,
    RUN_ROWS_PROBLEMS,
    RUN_ROWS_SUMMARY,
    RUN_ROWS_EXCUSED,
    RUN_ROWS_MISSES,
    RUN_ROWS_DRAWN_FAULTS,
    RUN_ROWS_ALTERNATIVES,
    RUN_ROWS_TAILS,
    RUN_ROWS_OUTAGE_LENGTHS,
    RUN_ROWS_SERVER_NOTES,
    RUN_ROWS_CONFIGURATION_NOTES,
    RUN_ROWS_FACTS, /* for stored_facts.c */
    RUN_ROWS_ENDS   /* for stored_untested.c */
};

/* The columns of each kind. Column 0 is the id of the run. */
enum { RUN_ROWS_DURATION_NS = 1, RUN_ROWS_NODES, RUN_ROWS_LIMITED /* a limit ended the run */ };
enum { RUN_ROWS_VALUE = 1, RUN_ROWS_AT_LEAST };  /* of a metric */
enum { RUN_ROWS_BEGIN_NS = 1, RUN_ROWS_END_NS }; /* of an outage; a fault has only the first */
enum { RUN_ROWS_KIND = 2, RUN_ROWS_HIT };        /* of a fault */
enum { RUN_ROWS_IS_PAUSE = 1 };                  /* of a trigger */
enum { RUN_ROWS_TEXT = 1 }; /* of a failed expectation, a note, or drawn faults */

struct run_metric {
    double value; /* NAN if the run has none */
    bool is_open; /* the value is only a lower bound */
};

struct run_rows {
    struct database_cursor *cursor;
    bool waiting, ended;            /* the cursor has a row of a later run; it has no more rows */
    const struct kept_values *kept; /* if the metric is in memory; else NULL */
    uint32_t metric;                /* its number there */
};

/* `metric` is the name for RUN_ROWS_METRIC, and else NULL. A database of version 0.1.0 gives the
 * nearest metric that it has. False with *failure. */
[[nodiscard]] bool run_rows_open(struct run_rows *rows, struct database *d, enum run_rows_kind kind,
                                 const char *metric, struct failure *failure);
/* The next row of this run, or NULL. Ask for the runs by ascending id. */
const struct database_row *run_rows_next(struct run_rows *rows, int64_t run);
/* The same for RUN_ROWS_METRIC. Ask only once for each run. */
struct run_metric run_rows_metric(struct run_rows *rows, int64_t run);
/* False with *failure if reading has failed. Zeroed memory is fine. */
[[nodiscard]] bool run_rows_close(struct run_rows *rows, struct failure *failure);

#endif
