#include "analysis/explain/changes/distance.h"

#include <math.h>

#include "scenarios/language/expression/tree.h"

#define ABOUT_AS_NEAR 1.1
#define LITTLE_DOUBT 0.25 /* of an interval; a few times the runs decide it */
#define EXCESS_MAX 1e9    /* a time that never ends must not make all rows equal */
/* Each outweighs those before it, and DISTANCE_NOT_GONE with any share. */
#define DRAWBACK 2
#define NOT_HALVED 4
#define NO_HELP 8

double distance_of_value(double value, double limit)
{
    const double excess = fabs(value - limit) / (limit != 0 ? fabs(limit) : 1);
    return DISTANCE_LEAST + log1p(fmin(excess, EXCESS_MAX));
}

double distance_of_doubt(double value, double high, double limit)
{
    /* Without any incident, only the number of runs decides. */
    const double beyond = value > 0 && high > limit ? 1 - (limit - value) / (high - value) : 0;
    return beyond > LITTLE_DOUBT ? DISTANCE_LEAST * beyond : 0;
}

static double distance_of_comparison(struct term *t, bool wanted,
                                     const struct metric_value *metrics)
{
    struct term swapped = *t;
    swapped.left = t->right;
    swapped.right = t->left;
    const struct expression left = {.root = t}, right = {.root = &swapped};
    const enum truth truth = expression_evaluate(&left, metrics);
    double a, b;
    if (truth == TRUTH_UNDECIDED)
        return DISTANCE_UNKNOWN;
    if (!expression_value(&left, metrics, &a) || !expression_value(&right, metrics, &b))
        return truth == TRUTH_FALSE && wanted ? DISTANCE_UNKNOWN : 0;
    if ((truth == TRUTH_TRUE) == wanted)
        return 0;
    if (t->kind == (wanted ? TERM_NOT_EQUAL : TERM_EQUAL))
        return DISTANCE_UNKNOWN;
    return t->left->kind == TERM_NUMBER ? distance_of_value(b, a) : distance_of_value(a, b);
}

static double distance_of_term(struct term *t, bool wanted, const struct metric_value *metrics)
{
    if (term_compares(t))
        return distance_of_comparison(t, wanted, metrics);
    if (t->kind == TERM_NOT)
        return distance_of_term(t->left, !wanted, metrics);
    const double a = distance_of_term(t->left, wanted, metrics),
                 b = distance_of_term(t->right, wanted, metrics);
    return (t->kind == TERM_AND) == wanted ? a + b : fmin(a, b);
}

double distance_of_expression(const struct expression *expression, bool wanted,
                              const struct metric_value *metrics)
{
    return distance_of_term(expression->root, wanted, metrics);
}

static unsigned bit_of(unsigned goal)
{
    if (goal >= GOAL_OF_OPTION)
        return GOAL_BITS + (goal - GOAL_OF_OPTION);
    return goal < GOAL_BITS ? goal : GOAL_BITS - 1;
}

void goal_score_add(struct goal_score *score, unsigned goal, double distance)
{
    score->distance += distance;
    score->missed |= (uint64_t) (distance > 0) << bit_of(goal);
}

struct goal_score goals_judge(const struct goal_result *now, const struct goal_result *changed,
                              unsigned count, bool is_final)
{
    struct goal_score score = {0};
    for (unsigned i = 0; i < count; i++) {
        const struct goal_result *r = &changed[i];
        const bool evades = r->state == GOAL_UNTESTED && now[i].state != GOAL_UNTESTED;
        const bool is_open = r->state == GOAL_OPEN;
        goal_score_add(&score, i, evades ? now[i].distance + DISTANCE_UNKNOWN : r->distance);
        score.distance += is_open && is_final && r->distance == 0 ? DISTANCE_LEAST : r->doubt;
        score.is_open |= is_open;
    }
    return score;
}

struct problem_sizes problem_sizes_of(const struct problems *runs)
{
    const struct problem *of = runs->of;
    const double count = (double) runs->runs;
    return (struct problem_sizes){
        {[PROBLEM_VIOLATION] = (double) of[PROBLEM_VIOLATION].runs / count,
         [PROBLEM_STAYS_DOWN] = (double) of[PROBLEM_STAYS_DOWN].runs / count,
         [PROBLEM_SPLIT_BRAIN] = of[PROBLEM_SPLIT_BRAIN].seconds / count,
         [PROBLEM_LOST_WRITES] = of[PROBLEM_LOST_WRITES].seconds / count,
         [PROBLEM_OUTAGE] = problems_time_down(runs) / count,
         [PROBLEM_LEADER_CHANGES] = (double) of[PROBLEM_LEADER_CHANGES].count / count}};
}

struct goal_score goals_judge_problem(struct problem_effect e)
{
    struct goal_score score = {.cost = e.has_drawback ? DRAWBACK : 0};
    goal_score_add(&score, 0, e.is_gone ? 0 : DISTANCE_NOT_GONE + fmin(e.left, 1));
    goal_score_add(&score, 0, (e.is_halved ? 0 : NOT_HALVED) + (e.helps ? 0 : NO_HELP));
    return score;
}

bool goals_are_near(double distance, double nearest, double equal)
{
    return distance <= (equal > 0 && nearest > 0 ? nearest + equal : ABOUT_AS_NEAR * nearest);
}
