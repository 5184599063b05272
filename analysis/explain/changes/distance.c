#include "analysis/explain/changes/distance.h"

#include <math.h>

#include "scenarios/language/expression/tree.h"

#define ABOUT_AS_NEAR 1.05
#define GOOD_MARGIN 0.25
#define GAIN 0.9
#define EXCESS_MAX 1e9 /* a time that never ends must not make all rows equal */

double distance_of_value(double value, double limit)
{
    const double excess = fabs(value - limit) / (limit != 0 ? fabs(limit) : 1);
    return DISTANCE_LEAST + log1p(fmin(excess, EXCESS_MAX));
}

double distance_of_doubt(double value, double limit)
{
    return limit > 0 ? DISTANCE_LEAST * fmax(1 - (limit - value) / (GOOD_MARGIN * limit), 0) : 0;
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

static bool evades(const struct goal_result *now, const struct goal_result *changed)
{
    return changed->state == GOAL_UNTESTED && now->state != GOAL_UNTESTED;
}

bool goal_is_missed(const struct goal_result *now, const struct goal_result *changed)
{
    return changed->distance > 0 || evades(now, changed);
}

struct goal_score goals_judge(const struct goal_result *now, const struct goal_result *changed,
                              unsigned count, bool is_final)
{
    struct goal_score score = {0};
    for (unsigned i = 0; i < count; i++) {
        const bool is_open = changed[i].state == GOAL_OPEN;
        if (evades(&now[i], &changed[i]))
            score.distance += now[i].distance + DISTANCE_UNKNOWN;
        else
            score.distance += changed[i].doubt
                              + fmax(changed[i].distance, is_open && is_final ? DISTANCE_LEAST : 0);
        score.misses |= goal_is_missed(&now[i], &changed[i]);
        score.is_open |= is_open;
    }
    return score;
}

size_t goals_choose(const struct goal_row *rows, size_t count)
{
    double nearest = INFINITY;
    size_t best = count;
    for (size_t i = 0; i < count; i++)
        nearest = fmin(nearest, rows[i].distance);
    for (size_t i = 0; i < count && isfinite(nearest); i++)
        if (rows[i].distance <= ABOUT_AS_NEAR * nearest
            && (best == count || rows[i].size < rows[best].size))
            best = i;
    return best;
}

bool goals_gain(double before, double after)
{
    return after <= GAIN * before;
}
