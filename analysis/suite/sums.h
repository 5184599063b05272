/* What the runs of one variant have shown so far; see series.h. */
#ifndef CONCLAVE_SUITE_SUMS_H
#define CONCLAVE_SUITE_SUMS_H

#include "analysis/checks/objective_runs.h"
#include "analysis/suite/caveats.h"
#include "analysis/suite/distributions.h"
#include "analysis/suite/failed_goal.h"

/* Runs that did not pass, and the first of them. */
struct failed_runs {
    uint64_t count;
    uint64_t setup_failures; /* of these: they say nothing about the test's rule */
    const char *command;     /* repeats the first */
    /* Of the first that fails for more than its expectations; else NULL. */
    const char *detail, *detail_command;
};

struct run_sums {
    struct arena *arena;
    const struct scenario *scenario;
    struct ledger *ledger;
    uint64_t events_max; /* of a run */
    bool has_goals;

    uint64_t first_seed;
    uint64_t wanted, events; /* its first seeds that the steps have asked for, and their events */
    bool is_decided;         /* it gets no more */

    struct problems problems;
    struct problem_sums summary;
    struct objective_runs objectives; /* these two collect only if the caller has opened them */
    struct distributions distributions;
    struct failed_goal *worst; /* for each goal of the ledger; all zero without a run */
    size_t worst_count;
    uint64_t extended; /* runs that went on after `duration` */

    /* Only if the ledger keeps details. */
    const char *gap_command; /* repeats the first run that is untested by itself; or NULL */
    struct failed_runs failed;
    struct failed_runs doubtful; /* only the verdict on all runs shows whether they fail */

    /* After series_judge(), and the goals after series_explain(). */
    struct checks checks;
    struct problem_table table;
    struct failed_goal *goals;
    size_t goal_count;
};

void run_sums_add(struct run_sums *sums, const struct run_record *record);
/* Sets `goals`, each with its worst run. */
void run_sums_list_failed_goals(struct run_sums *sums);

/* The command that repeats all runs. */
const char *run_sums_repeat(const struct run_sums *sums);
struct caveats run_sums_caveats(const struct run_sums *sums);
/* Writes the problems, what was not tested, and the failed goals into an open object. */
void run_sums_put(struct json *j, const struct run_sums *sums);

#endif
