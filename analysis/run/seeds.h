/* Runs the seeds of one scenario of a suite, stores them, and judges them. */
#ifndef CONCLAVE_RUN_SEEDS_H
#define CONCLAVE_RUN_SEEDS_H

#include "analysis/base/text.h"
#include "analysis/run/run.h"
#include "analysis/run/suite_report.h"
#include "analysis/runner/check.h"

struct suite {
    const struct run_request *run; /* one of these two is NULL */
    const struct check_request *check;
    uint64_t seed_count; /* of the command line */
    const char *junit;
    bool json, quiet, strict;
    bool is_one_file; /* with several seeds */

    struct arena arena;
    struct failure failure; /* it ends the whole suite */
    uint64_t stored;        /* runs that --db has got */
    bool db_has_failed;     /* the suite goes on, because its result needs no database */
    struct suite_report report;
};

static inline FILE *suite_stream(const struct suite *s)
{
    return s->quiet ? text_err() : text_out();
}

/* Fills in the case. False: a signal came, or s->failure says what ends the suite. */
bool suite_run_seeds(struct suite *s, const struct scenario *scenario, struct seed_range seeds,
                     struct suite_case *c);

#endif
