/* What the summary of runs needs beyond their problems: its metrics, and whether their amounts get
 * a mark. One ordinary failover gets none. problem_table.h puts all into rows. */
#ifndef CONCLAVE_PROBLEMS_SUMS_H
#define CONCLAVE_PROBLEMS_SUMS_H

#include "analysis/problems/excused.h"
#include "analysis/problems/problems.h"

#define OUTAGE_SHARE_MAX 0.05 /* of the run */

/* Something that happened in some runs. */
struct incidence {
    uint64_t runs, count; /* count: in all runs together */
    double worst;         /* the largest value of one run */
    uint64_t seed;        /* of the first run with this value */
};

/* All zero: no runs. Times are in seconds, and are sums over the runs. */
struct problem_sums {
    uint64_t runs;
    struct incidence storms; /* worst: the rounds of the largest storm */
    struct storm_row largest_storm;
    struct incidence outages; /* without a usable leader, after the start; worst: the longest */
    double downtime, availability, startup_time;
    uint64_t never_led;          /* these runs have no `downtime.total` */
    uint64_t runs_timing_writes; /* in which `write_outage.total` has a value */
    double write_outage, longest_write_outage;
    bool write_outage_is_open;        /* one lasted to the end of its run */
    bool has_degradation;             /* see problem_is_degradation() */
    struct incidence slow_starts;     /* that are marked; worst: the longest */
    struct incidence marked_outages;  /* all of each run with that mark; worst: the longest */
    struct incidence marked_changes;  /* the elections behind that mark; worst: their number */
    struct incidence flapping;        /* as the metric, if it is marked; worst: the elections */
    struct incidence spurious;        /* the metric spurious_elections, for the database */
    struct incidence false_failovers; /* worst: their number */
    struct incidence marked_false_failovers;    /* those with FALSE_FAILOVER_UNASKED */
    struct incidence ended_early;               /* worst: the latest end */
    double stale_leader_time;                   /* beside a newer leader, and unable to commit */
    struct incidence double_grants;             /* worst: their number */
    uint64_t runs_checking_writes;              /* in which `lost_writes` has a value */
    struct incidence lost_writes;               /* worst: their number */
    uint64_t runs_with_safety;                  /* whose algorithm declares a safety invariant */
    uint64_t liveness[LIVENESS_STATE_COUNT];    /* the runs in each state */
    sim_ns liveness_time[LIVENESS_STATE_COUNT]; /* their largest invariant_coverage.time */
    struct excused excused;
    /* A run had this problem, and nothing in the scenario made it fail for that. */
    bool allows_split_brain, allows_double_grants, allows_lost_writes;
    bool hides_split_brain; /* `split_brain` has no value in some run */
    bool skips_quorum;      /* see problems_skip_quorum() */
    uint64_t stalls; /* of a leader that stayed the leader; they are downtime, but no outages */
    bool has_stalls; /* a database does not have their number */
    double handover_time;          /* two leaders could commit, but too briefly for split brain */
    struct incidence stale_writes; /* worst: their number */
    bool is_stored;                /* the sums come from a database, which does not have the rest */
    double warm_up_time, hang_time; /* parts of `downtime` */
    uint64_t watchdog_kills, kills_in_warm_up;
    double outage_limit;        /* the lowest one that an outage has exceeded; or 0 */
    bool outages_add_up;        /* in a run without such an outage, to more than OUTAGE_SHARE_MAX */
    bool lacks_exclusive_lease; /* the algorithm guarantees that only with other settings */
};

/* Whether only the guard keeps the writes from waiting for the algorithm's quorum. */
bool problems_skip_quorum(const struct scenario *s);

/* The false failovers that get a warning: all but those after a one-time stall. */
uint32_t problem_marked_false_failovers(const struct run_result *result);

/* Of one run, in which something happened `count` times. */
struct incidence incidence_of(uint64_t count, double worst, uint64_t seed);

/* Sets the coverage of sums that have one run, and returns it again. */
void problem_sums_cover(struct problem_sums *p, struct invariant_coverage coverage);
struct invariant_coverage problem_sums_coverage(const struct problem_sums *p);

/* Whether a fault of this kind can make writes fail while the leader counts as usable. */
bool problem_is_degradation(uint32_t fault_kind);

/* `problems` are those of the whole run. */
struct problem_sums problem_sums_of(const struct run_record *record,
                                    const struct problems *problems);
/* The same, but storms and outages are judged by this election timeout, in place of the run's own
 * times_timeout(). Then a longer timeout cannot remove a mark and leave the outage. */
struct problem_sums problem_sums_with_timeout(const struct run_record *record,
                                              const struct problems *problems, sim_ns timeout);
void problem_sums_add(struct problem_sums *all, const struct problem_sums *more);

/* Whether some of the runs have no `downtime.total`: they never had a leader, or are from before
 * 0.7.0. */
bool problem_sums_lack_downtime(const struct problem_sums *sums);

#endif
