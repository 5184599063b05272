/* Finds the smallest scenario that still shows the problem of a run. First it replaces random
 * faults by fixed ones and removes faults by halves (delta debugging: Zeller and Hildebrandt, TSE
 * 28(2), 2002). Then it removes time, settings and nodes, replaces random losses and delays by
 * faults for single messages, and rounds the values. Recurring faults first shrink as they are
 * written, and stay so unless fixed ones are clearer. */
#ifndef CONCLAVE_SEARCH_SHRINK_SHRINK_H
#define CONCLAVE_SEARCH_SHRINK_SHRINK_H

#include "analysis/adviser/testbed/budget.h"
#include "analysis/base/failure.h"
#include "analysis/base/progress.h"
#include "analysis/search/shrink/goal.h"
#include "analysis/search/shrink/likeness.h"
#include "analysis/search/shrink/written.h"

/* A sketch that was written and run. Its texts are in the sketch's arena. */
struct attempt {
    const char *text;    /* the scenario; NULL: there was no attempt yet */
    const char *problem; /* how the run shows the problem, from goal_tell() */
    bool latency_is_constant;
    bool ends_in_outage; /* after the cluster has had a leader */
    uint32_t step_count, fault_count, nodes;
    uint32_t early_faults; /* they began before the first leader */
    uint32_t entry_count;  /* of `faults:`, with each fault of `chaos:` */
    uint64_t seed;
    sim_ns ended_at;
    uint64_t state; /* see failed_step_state() */
};

/* What must stay, because a smaller run would show the problem even with a fix. */
enum shrink_kept { KEPT_NOTHING, KEPT_DURATION, KEPT_ALL };

struct shrinker {
    struct sketch sketch;
    struct goal goal;
    /* What else must stay as in the original run; or NULL. shrink() sets it to NULL if the written
     * scenario does not have it. */
    const struct likeness *likeness;
    FILE *steps;                  /* receives a line for each step, or NULL */
    uint64_t runs;                /* runs so far */
    uint64_t runs_max;            /* at this number, shrink() stops with the best result so far */
    struct budget *budget;        /* it also stops if this is spent; or NULL */
    uint64_t original_events;     /* an attempt may take twice as many; can be 0 */
    const struct observer *watch; /* observes the next attempts, or NULL */
    struct attempt best;          /* the smallest scenario that showed the problem so far */
    struct written frozen;        /* the fixed faults of the sketch borrow from it */
    bool expects_problem;         /* the attempts must also show the sketch's expectation */
    bool keeps_state;             /* the next attempts must have the `state` of `best` */
    uint32_t nodes_min;           /* the code may not even start with fewer nodes */
    bool keeps_workload;          /* without its guard, correct code would show the problem, too */
    struct progress *progress;    /* or NULL */
    enum shrink_kept kept;        /* shrink() sets it */
    bool has_failed;              /* a run could not be made */
};

/* Makes `sketch` as small as it can, until a limit or interrupt_came(). False: a run could not
 * be made, and run_failed() says why. */
bool shrink(struct shrinker *s);
void shrink_close(struct shrinker *s);

/* ---- Between the passes ---------------------------------------------------------------------- */

/* Runs the sketch as it is now. True: the run shows the problem, and `best` holds the sketch.
 * If `record` is not NULL, it receives the run in any case, without its scenario, and the caller
 * frees it. */
bool shrink_try(struct shrinker *s, struct run_record *record);
/* Clears as many flags as possible while the run still shows the problem: first all, then halves,
 * then smaller shares. Gives up when more than `most` flags must stay. Returns how many it cleared.
 */
uint32_t shrink_flags(struct shrinker *s, bool **flags, uint32_t count, uint32_t most);
/* Writes a line about a step to `steps`: the present size, and `what` was done. */
void shrink_tell(struct shrinker *s, const char *what);
/* Whether to stop: a limit is reached, a signal came, or a run could not be made. */
bool shrink_is_over(const struct shrinker *s);
/* Whether a reader will ask why the problem occurs. Then faults must act as in the original run:
 * they keep their ends, and none moves before the first leader. */
bool shrink_keeps_mechanism(const struct shrinker *s);

/* A saved state, to undo changes that shrink_try() has accepted. */
struct shrink_mark {
    struct sketch_copy sketch;
    struct attempt best;
};
struct shrink_mark shrink_remember(struct shrinker *s);
void shrink_restore(struct shrinker *s, const struct shrink_mark *mark);

/* The passes. After each of them, the sketch still shows the problem. */
void shrink_nodes(struct shrinker *s);  /* removes nodes */
void shrink_time(struct shrinker *s);   /* shortens the duration */
void shrink_wait(struct shrinker *s);   /* removes idle time before and between faults */
void shrink_luck(struct shrinker *s);   /* replaces random losses and delays by faults */
void shrink_digits(struct shrinker *s); /* rounds values */

#endif
