/* The lines of a summary that show how metrics are distributed over many runs. Their values are
 * those of `compare`. */
#ifndef CONCLAVE_SUITE_DISTRIBUTIONS_H
#define CONCLAVE_SUITE_DISTRIBUTIONS_H

#include "analysis/base/json.h"
#include "analysis/suite/run.h"
#include "analysis/variants/table.h"

struct distributions { /* all zero: there are none, and the functions do nothing */
    struct arena *arena;
    bool has_table;      /* a scripted test has none */
    bool is_of_election; /* see study_suits_election() */
    bool has_warm_ups;   /* in some run */
    bool was_read;       /* from a database, so only the numbers are left */
    struct summed_metric *all;
    size_t count;
    uint64_t runs; /* that did not end early */
};

/* For the usual metrics, and the request's `metrics`, which must be known, or its `all`. */
struct distributions distributions_open(struct arena *arena, const struct run_request *request,
                                        const struct scenario *scenario);
void distributions_add(struct distributions *d, const struct run_record *record);
/* Call it once, after the last run. The next three then also work after distributions_close(). */
void distributions_compute(struct distributions *d);
/* Replaces the last two for stored runs: those that `place` puts into row 0. False with
 * *failure. */
bool distributions_read(struct distributions *d, struct database *database, table_placer *place,
                        const void *context, struct failure *failure);
/* Prints the table of the usual metrics, and the lines of --metric; each before an empty line. */
void distributions_print(FILE *out, const struct distributions *d);
/* Prints the section of --all. */
void distributions_print_all(FILE *out, const struct distributions *d);
/* Writes their numbers as the key "distributions". */
void distributions_put(struct json *j, const struct distributions *d);
void distributions_close(struct distributions *d);

#endif
