/* The one rule for the timeout, for all commands: Conclave chooses the shortest timeout with less
 * than one false failover a month, with the stalls and the network as the user wrote them. An
 * objective on `false_failovers` replaces that limit. `conclave describe estimate` explains it. */
#ifndef CONCLAVE_RATE_RULE_H
#define CONCLAVE_RATE_RULE_H

#include "analysis/record/rate.h"

struct objective_bound;
struct objectives;

#define RATE_MONTH_DAYS 30.0
#define RATE_DAYS_MIN 7.0 /* of the estimate, for a choice */

/* Budgets, in events. */
#define RATE_LOOK_EVENTS 2000000u
#define RATE_CHECK_EVENTS 5000000u
#define RATE_DECIDE_EVENTS 20000000u
#define RATE_PROVE_EVENTS 120000000u

struct rate_limit {
    double per_day;
    bool is_objective; /* then the whole interval must meet it */
};

/* One a month, or the lowest limit that an objective sets for the rate. */
struct rate_limit rate_limit_of(struct objectives objectives);
/* The same from the scenario's own objectives. */
struct rate_limit rate_limit_of_scenario(const struct scenario *scenario);
/* Whether this comparison of an objective is about the rate, as `false_failovers < 1/day` is. */
bool rate_is_bound(const struct objective_bound *bound);
struct rate_limit rate_limit_of_bound(const struct objective_bound *bound);

/* What a command wants to know. */
enum rate_effort {
    RATE_GLANCE, /* RATE_LOOK, but no value is needed if the rate is clearly above the limit */
    RATE_LOOK,   /* a rough value, for a cell of a table */
    RATE_CHECK,  /* whether the timeout is clearly too short */
    RATE_DECIDE  /* whether it passes */
};
struct rate_test {
    enum rate_effort effort;
    struct rate_limit limit;
};

/* The runs of an estimate come in rounds, which depend on nothing but the earlier rounds and the
 * limit. So every command sees the same runs, and only stops after another round. This returns the
 * events of the next round. */
uint64_t rate_round_events(const struct rate *rate);
/* The events of a plain run of the next round, as a share of those of a run with extra stalls.
 * 0: further plain runs cannot change the ruling, and the round omits them. */
double rate_plain_length(const struct rate *rate, struct rate_limit limit);
/* Whether the test needs no further round. */
bool rate_is_enough(const struct rate *rate, struct rate_test test);

enum rate_ruling {
    RATE_UNKNOWN, /* there is no estimate */
    RATE_TOO_HIGH,
    RATE_TOO_LITTLE_COVERED, /* less than a week or a recording; or an objective is undecided */
    RATE_PASSES
};
/* For a rate that is enough for RATE_DECIDE. */
enum rate_ruling rate_ruling(const struct rate *rate, struct rate_limit limit);
/* Whether the whole interval lies above the limit. That counts after any effort. */
bool rate_is_clearly_too_high(const struct rate *rate, struct rate_limit limit);
/* Whether the whole interval lies below the limit. */
bool rate_is_proven(const struct rate *rate, struct rate_limit limit);
/* Whether the value is below one a month, but counts only the false failovers after stalls,
 * while the plain runs are too short to rule out far more from packet loss or another cause. */
bool rate_is_partial(const struct rate *rate);
/* Whether the user's own runs, with `days` in all, have far more false failovers than the rate
 * allows. These then follow faults that the estimate omits. */
bool rate_is_contradicted(const struct rate *rate, uint64_t count, uint64_t runs, double days);
/* Whether faults that happen once, and count as daily, cause most of the false failovers. */
bool rate_is_of_daily_faults(const struct rate *rate);

#endif
