/* Decides what a change is worth, and what the answer is. These functions only compare figures.
 * Times are in seconds. */
#ifndef CONCLAVE_ADVICE_CURE_RULING_H
#define CONCLAVE_ADVICE_CURE_RULING_H

#include "analysis/harm/harms.h"

/* X(NAME, key in JSON) */
#define CURE_RULINGS(X)                                                                            \
    X(KEEP, "keep")                                                                                \
    X(CHOOSE, "choose")                                                                            \
    X(TRADE, "trade")                                                                              \
    X(NO_CURE, "no_cure")                                                                          \
    X(CANNOT_TELL, "cannot_tell")

#define CURE_RULING_ENUM(name, key) CURE_##name,
enum cure_ruling { CURE_RULINGS(CURE_RULING_ENUM) CURE_RULING_COUNT };
#undef CURE_RULING_ENUM
extern const char *const cure_ruling_keys[CURE_RULING_COUNT];

#define HARM_BIT(kind) (1u << (kind))
#define GRAVE_HARMS (HARM_BIT(HARM_OUTAGE) - 1)
#define UNREST (HARM_BIT(HARM_STAYS_DOWN) | HARM_BIT(HARM_OUTAGE) | HARM_BIT(HARM_LEADER_CHANGES))
/* Two changes are equally good if they differ by at most this share of a harm. */
#define CURE_EQUAL 0.15

/* What one set of settings suffers. */
struct impact {
    /* In the mean of the runs. Broken promises and staying down are shares of the runs, changes of
     * leader are a number, and the others are seconds. HARM_OUTAGE includes staying down. */
    double of[HARM_COUNT];
    double needless; /* changes of leader that no fault excuses; see excuses.h */
    double longest;  /* outage of a run */
    double overlaps; /* share of the runs in which overlapping restarts stopped the cluster */
    double timeout;  /* see times_timeout() */
    double late;     /* share of the runs that met a fault without a leader, or outlasted one */
    uint64_t failed; /* bit i: expectation i failed in a run */
    /* With a crashed and with an unhealthy leader. */
    double crash;         /* the usual outage; INFINITY: the cluster stays down */
    bool stays_unhealthy; /* the cluster does not recover from an unhealthy leader */
    bool breaks_promise;  /* with one of these leaders */
};

/* What the scenario and the user say about the weight of harms. */
struct weights {
    double change_cost; /* leader_change_cost */
    bool priced;        /* the user has stated it, so it decides a trade */
    bool steady;        /* the trouble comes again and again */
    bool is_trial;      /* the failure is Conclave's own, so only the harms of `only` count */
    bool wants_all;     /* a cure for safety is whole only if no abnormal unrest remains */
    bool at_any_price;  /* a longer failover does not speak against a cure */
    double calm_outage; /* above 0: the runs have no faults, and may have so much outage */
    uint32_t only;      /* HARM_BIT() of the harms to cure; 0: the worst ones */
    uint32_t abnormal;  /* impact_abnormal() of the present settings */
    double faults;      /* in a run; each may cost one failover */
    double crashes;     /* so many crashes belong to the time that a run stands for */
    double storm;       /* above 0: a cure is whole only if it leaves fewer needless changes */
    double least_gain;  /* in a run; less is not worth a change */
};

enum rating {
    RATING_HARMFUL, /* it adds a grave harm */
    RATING_NOTHING,
    RATING_LITTLE, /* it lessens a harm, so it may help together with another change */
    RATING_TRADE,
    RATING_CURE
};

/* Why a change is only a trade. */
enum drawback {
    DRAWBACK_NONE,
    DRAWBACK_CRASH,       /* a crash now leaves the cluster down */
    DRAWBACK_UNHEALTHY,   /* so does an unhealthy leader */
    DRAWBACK_EXPECTATION, /* it fails one that the present settings pass */
    DRAWBACK_LOST_TIME
};

struct cure_verdict {
    enum rating rating;
    enum drawback drawback;
    uint32_t removes; /* HARM_BIT() of each harm that loses at least half of its size */
    double left;      /* the share of the problem that remains */
    bool is_whole;    /* so little remains that no other change needs to be tried */
    double lost_time; /* that remains */
    double gain;      /* in lost time, with the crashes that belong to a run */
};

/* The harms that are not normal: grave ones, needless changes of leader, and outages that are
 * clearly longer than a failover for each fault. */
uint32_t impact_abnormal(const struct impact *impact, const struct weights *weights);
/* The harms that a cure is sought for: the grave ones, or else the other abnormal ones, or else
 * all. */
uint32_t impact_problems(const struct impact *impact, const struct weights *weights);
/* The downtime, plus a fixed cost for each leader change. */
double impact_lost_time(const struct impact *impact, const struct weights *weights);
/* `waits`: the change makes timeouts longer. */
struct cure_verdict cure_judge(const struct impact *before, const struct impact *after,
                               const struct weights *weights, bool waits);
/* Whether a later candidate is clearly better than an earlier one. */
bool cure_is_better(const struct cure_verdict *later, const struct cure_verdict *earlier);
/* `best` is NULL if no change is worth a trade. Never returns CURE_CANNOT_TELL. */
enum cure_ruling cure_rule(const struct impact *before, const struct weights *weights,
                           const struct cure_verdict *best);

#endif
