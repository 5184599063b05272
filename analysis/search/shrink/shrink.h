/* Finds the smallest scenario that still shows the problem of a run. First it replaces random
 * faults by fixed ones and removes faults by halves (delta debugging: Zeller and Hildebrandt, TSE
 * 28(2), 2002). Then it removes time, settings and nodes, replaces random losses and delays by
 * faults for single messages, and rounds the values. If that unrolls a recurring fault, it shrinks
 * the scenario again with the faults as written. */
#ifndef CONCLAVE_SEARCH_SHRINK_SHRINK_H
#define CONCLAVE_SEARCH_SHRINK_SHRINK_H

#include "analysis/base/failure.h"
#include "analysis/base/progress.h"
#include "analysis/search/shrink/goal.h"
#include "analysis/search/shrink/likeness.h"
#include "analysis/search/shrink/sketch.h"
#include "scenarios/language/read/inputs.h"

/* A sketch that was written and run. */
struct attempt {
    struct arena arena;
    const char *text;    /* the scenario; NULL: there was no attempt yet */
    const char *problem; /* how the run shows the problem, from goal_tell() */
    double availability;
    bool latency_is_constant;
    uint32_t step_count, fault_count, nodes;
    uint32_t entry_count; /* of `faults:`, with each fault of `chaos:` */
    uint64_t seed;
    sim_ns ended_at;
    uint64_t state; /* see failed_step_state() */
};

struct shrinker {
    struct sketch sketch; /* its arena's `failed` stands for all memory of the search */
    struct goal goal;
    const struct likeness
        *likeness;                /* what else must stay as in the original run; or NULL. shrink()
                                        sets it to NULL if the written scenario does not have it */
    FILE *steps;                  /* receives a line for each step, or NULL */
    uint64_t runs;                /* runs so far */
    uint64_t runs_max;            /* at this number, shrink() stops with the best result so far */
    const struct observer *watch; /* observes the next attempts, or NULL */
    struct attempt best;          /* the smallest scenario that showed the problem so far */
    bool keeps_state;             /* the next attempts must have the `state` of `best` */
    uint32_t nodes_min;           /* the code may not even start with fewer nodes */
    bool keeps_workload;          /* without its guard, correct code would show the problem, too */
    struct progress *progress;    /* or NULL */
};

/* Makes `sketch` as small as it can. False: out of memory. */
bool shrink(struct shrinker *s);
void shrink_close(struct shrinker *s);

/* ---- Between the passes ---------------------------------------------------------------------- */

/* Runs the sketch as it is now. True: the run shows the problem, and `best` holds the sketch.
 * If `record` is not NULL, it receives the run in any case, and the caller frees it. */
bool shrink_try(struct shrinker *s, struct run_record *record);
/* Clears as many flags as possible while the run still shows the problem: first all, then halves,
 * then smaller shares. Gives up when more than `most` flags must stay. Returns how many it cleared.
 */
uint32_t shrink_flags(struct shrinker *s, bool **flags, uint32_t count, uint32_t most);
/* Writes a line about a step to `steps`: the present size, and `what` was done. */
void shrink_tell(struct shrinker *s, const char *what);
/* Whether to stop: no runs or no memory left. */
bool shrink_is_over(const struct shrinker *s);

/* The passes. After each of them, the sketch still shows the problem. */
void shrink_nodes(struct shrinker *s);  /* removes nodes */
void shrink_time(struct shrinker *s);   /* shortens the duration */
void shrink_wait(struct shrinker *s);   /* removes idle time before and between faults */
void shrink_luck(struct shrinker *s);   /* replaces random losses and delays by faults */
void shrink_digits(struct shrinker *s); /* rounds values */

#endif
