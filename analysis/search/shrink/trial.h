/* Runs a text that `shrink` has written with its own seeds, and sums up what they show. */
#ifndef CONCLAVE_SEARCH_SHRINK_TRIAL_H
#define CONCLAVE_SEARCH_SHRINK_TRIAL_H

#include "analysis/problems/untested.h"
#include "analysis/runner/batch.h"
#include "analysis/search/shrink/bounds.h"
#include "analysis/search/shrink/goal.h"
#include "analysis/search/shrink/own_limits.h"
#include "scenarios/language/language.h"

/* A run that skipped a fault, or never had a leader, lacks the problem for another reason. With a
 * fix, one of so many runs may do so by chance. */
#define FLAWED_ONE_IN 10u

struct changes {
    const struct override *all; /* borrowed */
    unsigned count;
};

/* Everything is borrowed. The members after `text` are optional. */
struct shrink_trial {
    const struct scenario *original;
    const struct goal *goal;
    const char *path, *text; /* as for written_open() */
    struct changes changes;
    uint64_t matches_max, events_max; /* it ends with the run that reaches one of these */
    bool judges;                      /* make all runs as `run` does, and find `failure` */
    struct arena *arena;              /* with `judges`: it gets that text */
    struct progress *progress;
    const struct own_limits *limits; /* without `judges`: find the results of these in the text */
};

/* A match is a run that shows the problem. */
struct trial_sums {
    uint64_t runs; /* 0: the text is no valid scenario, or the changes do not fit */
    uint64_t events, matches;
    uint64_t first_match; /* its seed */
    uint64_t flawed;      /* runs that skipped a part of the scenario, or violated an invariant */
    double values;        /* of the condition, summed over all runs */
    double margins;       /* relative to the limit, summed over the matches */
    double elections;     /* summed over all runs */
    double uptime_min;
    struct run_costs costs;
    bool lacks_witness;  /* in some run; see goal_lacks_witness() */
    const char *failure; /* why `conclave run` would end with status 1; or NULL */
    struct untested untested;
    const enum own_result *limits; /* one for each limit of the trial; or NULL */
};

/* False: *failure says why, and the sums are those of the finished runs. */
bool shrink_trial_run(const struct shrink_trial *trial, struct trial_sums *sums,
                      struct failure *failure);

/* Whether a changed test has the problem about as often and as clearly as before. The margin keeps
 * a count such as `elections >= 50` away from its limit, where a change that only lessens the
 * problem would pass. */
bool trial_sums_keep_problem(const struct trial_sums *now, const struct trial_sums *was);

/* Whether a changed test with the same runs has the problem clearly more often, or more of it. */
bool trial_sums_add_to_problem(const struct trial_sums *now, const struct trial_sums *was);

#endif
