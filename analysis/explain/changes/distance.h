/* Judges settings by their distance from the user's goals. These functions only compare numbers. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_DISTANCE_H
#define CONCLAVE_EXPLAIN_CHANGES_DISTANCE_H

#include "scenarios/language/expression/expression.h"

#define DISTANCE_LEAST 0.1   /* of a failure, and of an undecided objective */
#define DISTANCE_UNKNOWN 1.0 /* of a failure that has no size */

/* Of a value that fails its limit. It grows slowly, so that no goal hides the others. */
double distance_of_value(double value, double limit);
/* Of an undecided estimate below an upper limit: 0 with a good margin, and DISTANCE_LEAST without
 * any. So the runs go to changes for which they can decide. */
double distance_of_doubt(double value, double limit);
/* How far a run is from giving the expression the `wanted` truth. `and` adds distances, and `or`
 * takes the least. */
double distance_of_expression(const struct expression *expression, bool wanted,
                              const struct metric_value *metrics);

enum goal_state { GOAL_UNTESTED, GOAL_HOLDS, GOAL_OPEN, GOAL_FAILS };

/* What some runs show about one goal. */
struct goal_result {
    enum goal_state state;
    double distance; /* the mean of the runs; of an objective, that of its estimate */
    double doubt;    /* of an undecided objective: see distance_of_doubt() */
    uint64_t failed; /* runs */
    bool has_value;
    double worst, margin; /* see expression_value() and expression_margin() */
};

/* Whether the goal is failed, or probably so. It is also if a change leaves nothing to measure. */
bool goal_is_missed(const struct goal_result *now, const struct goal_result *changed);

struct goal_score {
    double distance;
    bool misses, is_open; /* a goal is missed; one is undecided */
};
/* Both lists have `count` results. Until the runs are final, undecided goals count only by their
 * doubt. */
struct goal_score goals_judge(const struct goal_result *now, const struct goal_result *changed,
                              unsigned count, bool is_final);

struct goal_row {
    double distance;
    double size; /* of its change */
};
/* The index of the smallest change among those that are about nearest; `count` if there is none. */
size_t goals_choose(const struct goal_row *rows, size_t count);
/* Whether a step from one distance to the other is worth a further one. */
bool goals_gain(double before, double after);

#endif
