/* What the runs of one scenario of a suite have shown so far. seeds.c adds them, and judge.c turns
 * them into the scenario's case. */
#ifndef CONCLAVE_RUN_SUMS_H
#define CONCLAVE_RUN_SUMS_H

#include "analysis/compare/objectives/objective_runs.h"
#include "analysis/problems/sums.h"
#include "analysis/problems/untested.h"
#include "analysis/run/failed_goal.h"
#include "analysis/run/run.h"

#define STRICT_REASON "--strict: not everything was tested"

struct expectation_sums {
    struct tally tally;
    uint64_t cut_off; /* of its undecided runs: they ended during an outage */
    /* Of the worst run that did not pass it. A failed run is worse than an undecided one. */
    bool has_worst, is_false;
    double margin;
    struct failed_goal worst;
};

/* Runs that did not pass, and the first of them. */
struct failed_runs {
    uint64_t count;
    uint64_t setup_failures; /* of these: they say nothing about the test's rule */
    const char *command;     /* repeats the first */
    /* Of the first that fails for more than its expectations; else NULL. */
    const char *detail, *reason, *detail_command;
};

struct run_sums {
    struct arena *arena;
    const struct run_request *request;
    const struct scenario *scenario;
    bool is_auto, is_single_run;

    struct untested untested;
    const char *gap_command; /* repeats the first run that did not test everything; or NULL */
    struct problems problems;
    struct problem_sums summary;
    struct expectation_sums *expectations;
    struct objective_runs objectives;
    uint64_t events;
    struct failed_runs failed;
    struct failed_runs cut_off; /* they fail only if their open outage is no ordinary one */
    struct junit tests;         /* with --junit: for the invariants and expectations */
};

/* The caller sets the members of the first paragraph. The arena remembers a failure. */
void run_sums_open(struct run_sums *sums);
void run_sums_add(struct run_sums *sums, const struct run_record *record);
void run_sums_close(struct run_sums *sums);

/* Whether the expectation with this index is undecided only in runs that an ordinary outage ends.
 */
bool run_sums_excuse(const struct run_sums *sums, uint32_t index);
/* Whether an invariant, a step or an expectation has failed. */
bool run_sums_have_failed(const struct run_sums *sums);

#endif
