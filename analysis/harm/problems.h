/* What the summary of runs needs beyond their harms: storms, and the downtime and the leader
 * changes that no fault's plain failover explains. problem_table.h puts all into rows. */
#ifndef CONCLAVE_HARM_PROBLEMS_H
#define CONCLAVE_HARM_PROBLEMS_H

#include "analysis/harm/harms.h"

/* An outage after a fault is a plain failover if it ends within so many election timeouts, plus the
 * time for messages, disks and clients. That leaves room for a few split votes. */
#define PLAIN_FAILOVER_TIMEOUTS 5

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
    double downtime, availability;
    struct incidence slow_starts;            /* longer than a plain failover; worst: the longest */
    struct incidence unexplained_outages;    /* worst: the longest */
    struct incidence unexplained_changes;    /* worst: their number */
    uint64_t spurious_changes;               /* of these, elections against a healthy leader */
    double stale_leader_time;                /* beside a newer leader, and unable to commit */
    struct incidence double_grants;          /* worst: their number */
    uint64_t runs_checking_writes;           /* in which `lost_writes` has a value */
    struct incidence lost_writes;            /* worst: their number */
    uint64_t runs_with_safety;               /* whose algorithm declares a safety invariant */
    uint64_t liveness[LIVENESS_STATE_COUNT]; /* the runs in each state */
    sim_ns liveness_time[LIVENESS_STATE_COUNT]; /* their largest invariant_coverage.time */
    /* A run had this problem, and nothing in the scenario made it fail for that. */
    bool allows_split_brain, allows_lost_writes;
};

/* Of one run, in which something happened `count` times. */
struct incidence incidence_of(uint64_t count, double worst, uint64_t seed);

/* Sets the coverage of sums that have one run, and returns it again. */
void problem_sums_cover(struct problem_sums *p, struct invariant_coverage coverage);
struct invariant_coverage problem_sums_coverage(const struct problem_sums *p);

/* `harms` are those of the whole run. */
struct problem_sums problem_sums_of(const struct run_record *record, const struct harms *harms);
void problem_sums_add(struct problem_sums *all, const struct problem_sums *more);

#endif
