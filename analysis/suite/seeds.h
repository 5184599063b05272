/* Chooses the variants and seeds of a file for `run`, runs them, and stores them. */
#ifndef CONCLAVE_SUITE_SEEDS_H
#define CONCLAVE_SUITE_SEEDS_H

#include "analysis/base/text.h"
#include "analysis/runner/check.h"
#include "analysis/suite/report.h"
#include "analysis/suite/run.h"
#include "analysis/suite/series.h"

struct suite {
    const struct run_request *run; /* one of these two is NULL */
    const struct check_request *check;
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

/* Makes the plan's scenarios: that of the request, and without --variant also the variants of a
 * file with goals. Those of an experiment must only be valid. Call plan_free() in any case. */
enum exit_status seeds_plan(const struct run_request *request, const struct loaded *loaded,
                            struct plan *plan, struct diagnostics *wrong);
/* Whether the file cannot run without one of its variants. */
bool seeds_need_variant(const struct load_request *load, const struct loaded *loaded);
/* Adds a note if the plan leaves out the variants of the file. */
void seeds_note_variants(const struct plan *plan, const struct loaded *loaded,
                         struct check_list *list);
/* Whether the scenario's `runs` selects the seeds of this request. */
bool seeds_follow_runs(const struct run_request *request, const struct scenario *scenario);

/* Opens a series that has its `arena` and `failure`, with the seeds that each scenario wants. */
void seeds_open(struct series *series, const struct run_request *request, struct plan *plan);
/* Makes the runs that it lacks, and judges all. */
enum pool_end seeds_run(struct series *series, const struct run_request *request);

/* Both, with the database. `warnings` is that of the series. Fills in the case. False: a signal
 * came, or s->failure says what ends the suite. */
bool suite_run_seeds(struct suite *s, struct plan *plan, const char *warnings,
                     struct suite_case *c);

#endif
