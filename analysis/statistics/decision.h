/* The verdicts on a limit and on a change, and when to add runs to reach them. */
#ifndef CONCLAVE_STATISTICS_DECISION_H
#define CONCLAVE_STATISTICS_DECISION_H

#include "analysis/statistics/measurement.h"

enum ruling { RULING_PASS, RULING_UNDECIDED, RULING_FAIL };

struct limit_of_values {
    double value;
    bool is_upper, is_inclusive;
};
bool limit_holds(struct limit_of_values limit, double value);
/* Passes if the limit holds on the whole interval, and fails if it holds nowhere. */
enum ruling ruling_of_limit(struct limit_of_values limit, struct estimate estimate);

#define CHANGE_RUNS_MIN 5u /* fewer runs show no change, and rule none out */

struct measurement_change {
    double rise, low, high; /* by how much the new value is worse, with its interval */
    double base;            /* the tolerance is a share of this */
    double p_value;         /* NAN for percentiles, and for too few runs */
    /* FAIL: worse by more than the tolerance, and significantly. PASS: not worse by more than the
     * tolerance, and twice that is ruled out. Equal runs pass. */
    enum ruling ruling;
    bool is_better; /* by more than the tolerance, and significantly */
    bool is_rare;   /* `base` exceeds the old value, because few of the old runs have the event */
};
/* Runs with the same seed are pairs. Of a ratio, only `runs` and the flags are read. */
struct measurement_change change_of(const struct measurement *new, const struct measurement *old,
                                    double tolerance, double z);
/* The same for a regression test, with three more rules.
 * - Among few runs, the one that was not drawn hides a change of any size. So the ruling is also
 *   FAIL if every run is worse by more than the tolerance: a sign test, which errs at most once in
 *   32 times with five runs.
 * - A rare event fails if it rises by more than the tolerance of its old value, and significantly.
 * - Its larger `base` lets it pass only after SEQUENCE_RARE_RUNS, if the runs `are_all` that the
 *   limit of events allows, or if no seed got worse. `is_rare` stays set only if that base has
 *   decided. */
struct measurement_change regression_of(const struct measurement *new,
                                        const struct measurement *old, double tolerance, double z,
                                        bool are_all);

/* If none of so many runs has an event, then with 95 % confidence, a smaller share of all runs than
 * this has it. */
double share_ruled_out(uint64_t runs);

/* `--runs auto` doubles the runs, beginning with one. It looks at the rulings, with Z_SEQUENTIAL,
 * from the first look on, and when a limit ends it. */
#define SEQUENCE_FIRST_LOOK 256u
#define SEQUENCE_RARE_RUNS 4096u /* for "never": they rule out a share of 0.1 % */
#define SEQUENCE_RUNS_MAX 65536u
#define SEQUENCE_EVENTS_MAX UINT64_C(200000000)
#define SEQUENCE_PROGRAM_EVENTS_MAX UINT64_C(2000000)

struct sequence_state { /* of one variant */
    uint64_t runs;
    bool has_failed;
    bool is_undecided; /* more runs could decide an objective */
    bool has_expectations;
};

enum sequence_need { /* from the weakest to the strongest */
                     SEQUENCE_NEEDS_NOTHING,
                     SEQUENCE_NEEDS_RARE_RUNS, /* for an expectation that no run has failed yet */
                     SEQUENCE_NEEDS_DECISION
};
enum sequence_need sequence_need_of(struct sequence_state state);

enum sequence_limit { SEQUENCE_GOES_ON, SEQUENCE_OUT_OF_RUNS, SEQUENCE_OUT_OF_EVENTS };
/* What forbids doubling `runs`. `events` is what all runs together would then have needed. */
enum sequence_limit sequence_limit_of(uint64_t runs, uint64_t events, uint64_t events_max);

#endif
