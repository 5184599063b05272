/* The judge of every search: the distance of settings from their goals. These functions only
 * compare numbers. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_DISTANCE_H
#define CONCLAVE_EXPLAIN_CHANGES_DISTANCE_H

#include "analysis/problems/problems.h"
#include "scenarios/language/expression/expression.h"

#define DISTANCE_LEAST 0.1    /* of a failure, and of an undecided objective */
#define DISTANCE_NOT_GONE 0.5 /* of a problem, besides the share that remains */
#define DISTANCE_UNKNOWN 1.0  /* of a failure that has no size */

/* Of a value that fails its limit. It grows slowly, so that no goal hides the others. */
double distance_of_value(double value, double limit);
/* Of an undecided estimate below an upper limit, by the share of its interval's upper half that is
 * beyond the limit. So the runs go to changes for which they can decide. */
double distance_of_doubt(double value, double high, double limit);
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
    uint64_t runs, failed;
    bool has_value;
    double worst, margin; /* see expression_value() and expression_margin() */
};

/* Later goals share the last of these bits. The two bits above them are for a command's options,
 * whose goals are numbered from GOAL_OF_OPTION. */
enum { GOAL_BITS = 62, GOAL_OF_OPTION = 1 << 30 };

/* All zero: the settings meet all goals, and cost nothing. */
struct goal_score {
    double distance;
    double cost;     /* counts like a distance, but no further change removes it */
    uint64_t missed; /* bit i: goal i; see GOAL_BITS */
    bool is_open;    /* a goal is undecided */
    bool is_out;     /* the settings are refused, unsafe or refuted */
};

/* A distance above 0 misses the goal. */
void goal_score_add(struct goal_score *score, unsigned goal, double distance);

/* Both lists have `count` results. Until the runs are final, undecided goals count only by their
 * doubt. A change that leaves nothing to measure misses the goal. */
struct goal_score goals_judge(const struct goal_result *now, const struct goal_result *changed,
                              unsigned count, bool is_final);

/* Means over some runs. Violations and staying down are shares of the runs, leader changes are a
 * count, and the others are seconds. PROBLEM_OUTAGE includes staying down. */
struct problem_sizes {
    double of[PROBLEM_COUNT];
};
struct problem_sizes problem_sizes_of(const struct problems *runs);

/* Two changes are equally good if they differ by at most this share of a problem. */
#define FIX_EQUAL 0.15

/* What a change does to a problem without a limit: a mark of the summary, or a finding. */
struct problem_effect {
    double left; /* the share that remains */
    bool is_gone;
    bool is_halved;
    bool helps; /* against this problem or a lesser one */
    bool has_drawback;
};
/* A change without a drawback comes before a trade-off, if it halves the problem. */
struct goal_score goals_judge_problem(struct problem_effect effect);

/* Whether the smaller change should win, although the other one is nearer. `equal` is the greatest
 * such difference; with 0, it is a tenth. */
bool goals_are_near(double distance, double nearest, double equal);

#endif
