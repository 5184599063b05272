/* Runs a scenario for a search, and sums the runs up. */
#ifndef CONCLAVE_ADVICE_FIX_RUNS_H
#define CONCLAVE_ADVICE_FIX_RUNS_H

#include "analysis/operate/advice/fix/search.h"

#define CLEARLY_WORSE 1.5

struct fix_run {
    struct problems problems;
    node_id leader; /* when the first fault begins */
    bool late;
    uint64_t failed;
    uint32_t faults;
    uint32_t spurious; /* leader changes */
    uint64_t harmless; /* stalls that have no rows */
    struct restart_overlap overlap;
    sim_ns measured; /* the time after the start, which `problems` cover */
    sim_ns open_for; /* the last fault still lasts at the end, and began so long before; or 0 */
};

/* Adds runs until there are `count`, or until they have taken `budget` events. It frees `s`, which
 * comes from fix_plan_apply(). The first run of a plan is a probe: it may end early, and shows how
 * long the others can be. False: *failure says why. */
bool fix_run_seeds(struct fix_search *search, struct scenario *s, struct fix_sample *sample,
                   unsigned count, uint64_t budget, struct failure *failure);

/* Whether the candidate has other priorities than the present settings. */
bool fix_moves_leader(const struct fix_search *search, const struct fix *c);
/* Sums up the first runs, and leaves the failover values unchanged. Except in a retest, a run does
 * not count if other priorities gave it a leader that the present settings never had, because the
 * faults may miss that one. */
struct problems fix_sum_runs(const struct fix_search *search, const struct fix *c,
                             const struct fix_sample *sample, unsigned count,
                             struct impact *impact);
/* fix_evaluate() for a candidate whose runs had these problems. */
struct evaluation fix_evaluate_runs(const struct fix_search *search, const struct fix *c,
                                    const struct problems *problems, struct impact before,
                                    struct impact after, const struct weights *weights);

#endif
