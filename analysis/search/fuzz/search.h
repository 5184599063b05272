/* Draws scenarios and runs them, until one run fails. The result does not depend on the number of
 * jobs. */
#ifndef CONCLAVE_SEARCH_FUZZ_SEARCH_H
#define CONCLAVE_SEARCH_FUZZ_SEARCH_H

#include "analysis/record/run_record.h"
#include "analysis/runner/assertion.h"
#include "analysis/search/fuzz/strategy.h"

/* One run of a search. */
struct sample {
    bool exists;
    uint64_t scenario; /* its number for draft_scenario() */
    uint64_t seed;
    uint64_t run; /* counts the runs of all shards, from 1 */
};

/* What some runs have tested. */
struct coverage_of_runs {
    uint64_t runs, events, faults, elections;
    uint64_t led;        /* runs that had a leader */
    uint64_t warming;    /* those of them in which no leader finished its warm-up */
    uint64_t unfinished; /* runs that a limit ended, or that Conclave could not simulate */
    uint64_t exits;      /* runs in which a server ended by itself */
    uint64_t repeats;    /* runs that failed with a known signature */
    double seconds;      /* simulated */
    uint32_t properties; /* set of enum property: guaranteed and checked in some run */
    bool checked_quorum, checked_stuck;
    uint64_t doubted; /* runs that failed only by roles that their log may have hidden */
    struct sample failed, failed_start, unsupported;
    const char *check; /* of `failed`, as in struct suspect */
    uint64_t signature;
    char assertion[ASSERTION_TEXT_SIZE]; /* that ended the run `failed`; or "" */
};

struct search {
    const struct target *target;
    uint64_t seed, runs, shard, shard_count;
    bool has_budget; /* it also ends after a number of events, because the user gave no --runs */
    unsigned jobs;
    const uint64_t *known; /* signatures of earlier findings, which do not end the search */
    uint32_t known_count;

    struct coverage_of_runs done;
    uint64_t runs_of[STRATEGY_COUNT];
};

/* The number of runs that suits the cost of the target; 0 for a server that could only crash. */
uint64_t search_default_runs(const struct target *t);
/* False: *failure says why. After Ctrl-C, it is true, and `done` has the finished runs. */
bool search_run(struct search *s, struct failure *failure);

bool search_knows(const struct search *s, const struct run_record *record);
/* Of one of the samples of `s->done`. Any other than `failed` is a warning. */
struct suspect search_suspect(struct arena *arena, const struct search *s,
                              const struct sample *which);
/* The first expectation that the run shows to be false, except by an excused violation; or NULL. */
const struct expectation *search_failed_expectation(const struct run_record *record);

#endif
