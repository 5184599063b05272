/* Finds the problems that are not normal, and what a candidate does to them. The judge
 * (explain/changes/distance.h) compares the candidates. These functions only compare numbers. Times
 * are in seconds. */
#ifndef CONCLAVE_ADVICE_FIX_EVALUATION_H
#define CONCLAVE_ADVICE_FIX_EVALUATION_H

#include "analysis/explain/changes/distance.h"
#include "analysis/explain/changes/remedies.h"

/* X(NAME, key in JSON) */
#define FIX_VERDICTS(X)                                                                            \
    X(KEEP, "keep")                                                                                \
    X(CHOOSE, "choose")                                                                            \
    X(TRADE_OFF, "trade")                                                                          \
    X(NO_FIX, "no_cure")                                                                           \
    X(CANNOT_TELL, "cannot_tell")

#define FIX_VERDICT_ENUM(name, key) FIX_##name,
enum fix_verdict { FIX_VERDICTS(FIX_VERDICT_ENUM) FIX_VERDICT_COUNT };
#undef FIX_VERDICT_ENUM
extern const char *const fix_verdict_keys[FIX_VERDICT_COUNT];

/* The measured problems of one set of settings. */
struct impact {
    double of[PROBLEM_COUNT]; /* see struct problem_sizes */
    double spurious;          /* leader changes that no fault explains; see runs.c */
    double longest;           /* outage of a run */
    double overlaps;  /* share of the runs in which overlapping restarts stopped the cluster */
    double timeout;   /* see times_timeout() */
    double late;      /* share of the runs that met a fault without a leader, or outlasted one */
    uint64_t failed;  /* bit i: expectation i failed in a run */
    double down;      /* share of the time after the start without service */
    bool reelects;    /* the leader changes may include leaders that won again */
    bool is_unstable; /* it stays down only in the sense that outages keep returning */
    /* With a crashed and with an unhealthy leader. */
    double crash;            /* the median outage; INFINITY: the cluster stays down */
    bool stays_unhealthy;    /* the cluster does not recover from an unhealthy leader */
    bool violates_invariant; /* with one of these leaders */
};

/* What the scenario and the user say about the weight of problems. */
struct weights {
    double change_cost;   /* leader_change_cost */
    bool has_change_cost; /* the user has set it, so it decides a trade-off */
    bool steady;          /* the faults recur */
    bool is_trial;        /* the failure is Conclave's own, so only the problems of `only` count */
    bool wants_all;       /* a safety fix is complete only if availability is normal, too */
    bool at_any_cost;     /* a longer failover is no drawback */
    double calm_outage;   /* above 0: the runs have no faults, and this much outage is normal */
    uint32_t only;        /* PROBLEM_BIT() of the problems to fix; 0: the worst ones */
    uint32_t abnormal;    /* impact_abnormal() of the present settings */
    double faults;        /* in a run; each may cost one failover */
    double crashes;       /* expected in the real time that a run represents */
    double storm;         /* above 0: a complete fix leaves fewer spurious changes */
    double least_gain;    /* in a run; less is not worth a change */
};

enum rating {
    RATING_HARMFUL, /* it adds a severe problem */
    RATING_NOTHING,
    RATING_LITTLE, /* it lessens a problem, so it may help together with another change */
    RATING_TRADE_OFF,
    RATING_FIX
};

/* Why a change is only a trade-off. */
enum drawback {
    DRAWBACK_NONE,
    DRAWBACK_CRASH,       /* a crash now leaves the cluster down */
    DRAWBACK_UNHEALTHY,   /* so does an unhealthy leader */
    DRAWBACK_EXPECTATION, /* it fails one that the present settings pass */
    DRAWBACK_LOST_TIME
};

struct evaluation {
    enum rating rating;
    enum drawback drawback;
    uint32_t removes; /* PROBLEM_BIT() of each problem that loses at least half of its size */
    double left;      /* the share of the problem that remains */
    bool is_whole;    /* so little remains that no other change needs to be tried */
    double gain;      /* in lost time, including the failovers of `crashes` */
};

/* PROBLEM_BIT() of each problem that it has. */
uint32_t impact_problems(const struct impact *impact);
/* The problems that are not normal: severe ones, spurious leader changes, and outages that are
 * clearly longer than a failover for each fault. */
uint32_t impact_abnormal(const struct impact *impact, const struct weights *weights);
/* The problems that a fix is sought for: the severe ones, or else the other abnormal ones, or else
 * all. */
uint32_t impact_abnormal_problems(const struct impact *impact, const struct weights *weights);
/* The downtime, plus a fixed cost for each leader change. */
double impact_lost_time(const struct impact *impact, const struct weights *weights);
/* `waits`: the change makes timeouts longer. */
struct evaluation fix_evaluate(const struct impact *before, const struct impact *after,
                               const struct weights *weights, bool waits);
struct problem_effect fix_effect_of(const struct impact *before, const struct weights *weights,
                                    const struct evaluation *v);
/* `best` is NULL if no change is worth a trade-off. Never returns FIX_CANNOT_TELL. */
enum fix_verdict fix_verdict_of(const struct impact *before, const struct weights *weights,
                                const struct evaluation *best);

#endif
