/* The lines of a summary that show how metrics are distributed over many runs. Their values are
 * those of `compare`. */
#ifndef CONCLAVE_RUN_DISTRIBUTIONS_H
#define CONCLAVE_RUN_DISTRIBUTIONS_H

#include "analysis/compare/figures/table.h"
#include "analysis/problems/problem_table.h"
#include "analysis/run/run.h"

struct distributions { /* all zero: there are none, and the functions do nothing */
    struct arena *arena;
    bool has_idle_leaders;
    /* in some run, a leader warmed up or hung */ /* it remembers a failure */
    struct summed_metric *all;
    size_t count;
    uint64_t runs; /* that did not end early */
};

/* For the failover time, and the request's `metrics`, which must be known, or its `all`. */
struct distributions distributions_open(struct arena *arena, const struct run_request *request);
void distributions_add(struct distributions *d, const struct run_record *record);
/* Call it once, after the last run. The rows live in the arena. The failover time has none if no
 * run had a failover. */
const struct problem_row *distributions_rows(struct distributions *d, size_t *count);
/* Writes their numbers as the key "distributions". It also works after distributions_close(). */
void distributions_put(struct json *j, const struct distributions *d);
void distributions_close(struct distributions *d);

#endif
