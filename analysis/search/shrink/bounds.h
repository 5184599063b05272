/* The expectations of a regression test besides its condition. They fail a change that trades the
 * problem for downtime, a slow failover, more elections or a safety problem. They come from the
 * runs of the recommended change and of --twin, and leave room for similar fixes. */
#ifndef CONCLAVE_SEARCH_SHRINK_BOUNDS_H
#define CONCLAVE_SEARCH_SHRINK_BOUNDS_H

#include <stdio.h>

#include "analysis/record/run_record.h"

/* X(NAME, metric). The safety problems come first. */
#define COSTS(X)                                                                                   \
    X(SPLIT_BRAIN, "split_brain")                                                                  \
    X(LOST_WRITES, "lost_writes")                                                                  \
    X(DOWNTIME, "downtime.total")                                                                  \
    X(FAILOVER, "failover_time.max")                                                               \
    X(STARTUP, "startup_time")                                                                     \
    X(ELECTIONS, "elections")

#define COST_ENUM(name, metric) COST_##name,
enum run_cost { COSTS(COST_ENUM) COST_COUNT };
#undef COST_ENUM

/* The worst values of some runs. All zero: there were no runs. */
struct run_costs {
    double worst[COST_COUNT];
    double other_downtime;       /* besides the longest failover */
    double unavailable;          /* 1 - `uptime` */
    bool is_unknown[COST_COUNT]; /* a run has no value, or only a lower bound */
    bool lacks_success;          /* a run has no successful operation, or no workload */
};

void run_costs_add_run(struct run_costs *costs, const struct run_result *result);
void run_costs_add(struct run_costs *costs, const struct run_costs *more);
/* Whether `costs` has a safety problem that `other` does not have. */
bool run_costs_are_less_safe(const struct run_costs *costs, const struct run_costs *other);

enum bounds_basis {
    BOUNDS_NONE,    /* nothing shows what a fix may cost */
    BOUNDS_TIMEOUT, /* no fix was verified; the longest sensible timeout stands in for one */
    BOUNDS_FIXES
};

struct bounds {
    enum bounds_basis basis;
    struct run_costs allowed;  /* of all settings that must pass */
    struct run_costs original; /* of the present settings */
    double mean_elections;     /* in a run with the present settings */
    double longest_timeout;    /* that is sensible, in seconds */
    bool is_for_safety;        /* the condition is about safety */
    sim_ns crash_length;       /* of the leader, in each run; 0: the test adds no crash */
};

/* Whether a run had no successor until the crashed leader returned. */
bool run_costs_lack_failover(const struct run_costs *costs, sim_ns crash_length);

/* The limit for a duration whose worst run takes `worst` seconds. */
sim_ns bounds_limit(const struct bounds *bounds, enum run_cost cost, double worst);

/* Writes the item of `expect:` that fails a cluster without a leader. `least` is the `uptime` of
 * the worst run. */
void bounds_write_uptime(FILE *out, double least);

/* Writes the item of `expect:` that fails a cluster which serves no client, if all these runs meet
 * it. Such a cluster can have a usable leader, and loses no writes. */
void bounds_write_success(FILE *out, const struct run_costs *costs);

/* Writes the item of `expect:` that fails a change with more elections, unless nothing shows how
 * many a fix needs. The basis can be BOUNDS_NONE. */
void bounds_write_elections(FILE *out, const struct bounds *bounds, const char *condition);

/* Writes items of `expect:`, each with its reason. The basis is not BOUNDS_NONE. `condition` is the
 * text of the test's own condition. */
void bounds_write(FILE *out, const struct bounds *bounds, const char *condition);

#endif
