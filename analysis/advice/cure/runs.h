/* Runs a scenario for a search, and sums the runs up. */
#ifndef CONCLAVE_ADVICE_CURE_RUNS_H
#define CONCLAVE_ADVICE_CURE_RUNS_H

#include "analysis/advice/cure/cure.h"

#define CLEARLY_WORSE 1.5

struct cure_run {
    struct harms harms;
    node_id leader; /* when the first fault begins */
    bool late;
    uint64_t failed;
    uint32_t faults;
    uint32_t needless; /* changes of leader */
    uint64_t harmless; /* hiccups that have no rows */
    struct restart_overlap overlap;
    sim_ns open_for; /* the last fault still lasts at the end, and began so long before; or 0 */
};

/* The caller provides the room for the runs, and may skip seeds. The rest is zero at first. */
struct cure_runs {
    struct cure_run *runs;
    unsigned count;
    uint64_t skipped;       /* so many seeds after the search's first one */
    sim_ns longest_timeout; /* of the sensible ones */
    sim_ns settled;         /* the start is over */
    sim_ns setup;           /* of a trial */
    sim_ns cut_at;          /* above 0: a run had too many events */
};

/* Adds runs until there are `count`, or until they have taken `budget` events. The first run of a
 * plan is a probe: it may end early, and shows how long the others can be. False: *failure says
 * why. */
bool cure_run_seeds(struct cures *cures, const struct scenario *s, struct cure_runs *all,
                    unsigned count, uint64_t budget, bool is_probe, struct failure *failure);

/* Whether the candidate has other priorities than the present settings. */
bool cure_moves_leader(const struct cures *cures, const struct cure *c);
/* Leaves the figures of failovers as they are. A run does not count if other priorities have given
 * it a leader that the faults never met. If no run counts, the candidate has missed all faults. */
struct harms cure_sum_runs(const struct cures *cures, const struct cure *c,
                           const struct cure_run *runs, unsigned count, struct impact *impact);
/* The same, but each run counts. */
struct harms cure_sum_all_runs(const struct cures *cures, const struct cure *c,
                               const struct cure_runs *all, struct impact *impact);
/* cure_judge() for a candidate whose runs had these harms. */
struct cure_verdict cure_judge_runs(const struct cures *cures, const struct cure *c,
                                    const struct harms *harms, struct impact before,
                                    struct impact after, const struct weights *weights);

#endif
