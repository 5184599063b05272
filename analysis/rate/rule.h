/* The one rule for the timeout, for all commands: Conclave chooses the shortest timeout with less
 * than one false failover a month, with the stalls and the network as the user wrote them. An
 * objective on `false_failovers` replaces that limit. `conclave describe estimate` explains it. */
#ifndef CONCLAVE_RATE_RULE_H
#define CONCLAVE_RATE_RULE_H

#include "analysis/record/rate.h"

struct objective_bound;
struct objectives;

#define RATE_MONTH_DAYS 30.0
#define RATE_YEAR_DAYS 365.0

struct rate_limit {
    double per_day;
    bool is_objective;  /* then the whole interval must meet it */
    double period_days; /* of the objective, as the user wrote it; 0: a month */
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

/* Whether the test needs no further round. All commands see the same rounds, and differ only in
 * where they stop. */
bool rate_is_enough(const struct rate *rate, struct rate_test test);

/* Why a rate does not prove that the limit holds, in the order of the checks. */
enum rate_doubt : uint8_t {
    DOUBT_NONE,
    DOUBT_NO_LEADER,      /* no run had one */
    DOUBT_RECORDING,      /* the runs have not replayed all of it */
    DOUBT_INTERVAL,       /* it reaches the limit */
    DOUBT_EFFECTIVE_SIZE, /* it is too low for a value so near the limit */
    DOUBT_FEW_EPISODES,   /* the budget has ended the search for a first false failover */
    DOUBT_CUT_STALLS,     /* their ends, which no episode reaches, could exceed the limit */
    DOUBT_UNBIASED_DELAY
};
enum rate_doubt rate_doubt_of(const struct rate *rate, struct rate_limit limit);

enum rate_ruling {
    RATE_UNKNOWN, /* there is no estimate */
    RATE_TOO_HIGH,
    /* No leader, a part of a recording, rate_is_blind(); or an objective is undecided. */
    RATE_TOO_LITTLE_COVERED,
    RATE_PASSES
};
/* For a rate that is enough for RATE_DECIDE. */
enum rate_ruling rate_ruling(const struct rate *rate, struct rate_limit limit);
/* Whether the whole interval lies above the limit. That counts after any effort. */
bool rate_is_clearly_too_high(const struct rate *rate, struct rate_limit limit);
/* Whether it lies below the limit, and there is no doubt. */
bool rate_is_proven(const struct rate *rate, struct rate_limit limit);
/* Whether it has found none, but can miss those after long delays. */
bool rate_is_blind(const struct rate *rate);
/* Whether the user's own runs, with `days` in all, have far more false failovers than the rate
 * allows. These then follow faults that the estimate omits. */
bool rate_is_contradicted(const struct rate *rate, uint64_t count, double days);
/* Whether a stall is the typical cause of its false failovers. */
bool rate_is_of_stalls(const struct rate *rate);

#endif
