#include <math.h>
#include <string.h>

#include "scenarios/language/expression/reading.h"
#include "scenarios/language/expression/renamed_metrics.h"
#include "scenarios/language/expression/tree.h"
#include "sim/assert.h"
#include "sim/observe/metric_traits.h"

/* The range in which a number can lie. `defined` is false if the run has nothing to measure. */
struct interval {
    bool defined;
    double lo, hi;
};

/* The run may not have measured all of the value, so the value can be anything up to `hi`. No
 * metric is negative. */
static struct interval of_metric(const struct metric_value *m)
{
    if (!m->defined && (m->unbounded || m->hi > 0))
        return (struct interval){true, 0, m->unbounded ? (double) INFINITY : m->hi};
    return (struct interval){m->defined, m->lo, m->unbounded ? (double) INFINITY : m->hi};
}

/* 0 times an infinite bound is 0, because the value never reaches the bound. */
static double times(double a, double b)
{
    return a == 0 || b == 0 ? 0 : a * b;
}

/* The quotient approaches 0 as the divisor approaches an infinite bound. */
static double over(double a, double b)
{
    return a == 0 || isinf(b) ? 0 : a / b;
}

static struct interval hull(double a, double b, double c, double d)
{
    const double corners[] = {b, c, d};
    struct interval i = {true, a, a};
    for (int k = 0; k < 3; k++) {
        i.lo = corners[k] < i.lo ? corners[k] : i.lo;
        i.hi = corners[k] > i.hi ? corners[k] : i.hi;
    }
    return i;
}

static struct interval product(struct interval a, struct interval b)
{
    return hull(times(a.lo, b.lo), times(a.lo, b.hi), times(a.hi, b.lo), times(a.hi, b.hi));
}

static bool is_zero(struct interval i)
{
    return i.lo == 0 && i.hi == 0;
}

static struct interval quotient(struct interval a, struct interval b)
{
    if (is_zero(b))
        return (struct interval){0};
    if (b.lo <= 0 && b.hi >= 0)
        return (struct interval){true, -(double) INFINITY, (double) INFINITY};
    return hull(over(a.lo, b.lo), over(a.lo, b.hi), over(a.hi, b.lo), over(a.hi, b.hi));
}

static struct interval measure(const struct term *t, const struct metric_value *metrics);

static struct interval compute(const struct term *t, const struct metric_value *metrics)
{
    if (t->kind == TERM_NUMBER)
        return (struct interval){true, t->number, t->number};
    if (t->is_removed)
        return (struct interval){true, 0, (double) INFINITY};
    if (t->kind == TERM_METRIC)
        return of_metric(&metrics[t->metric]);
    struct interval a = measure(t->left, metrics);
    if (!a.defined)
        return a;
    if (t->kind == TERM_NEGATE)
        return (struct interval){true, -a.hi, -a.lo};
    struct interval b = measure(t->right, metrics);
    if (!b.defined)
        return b;
    switch (t->kind) {
    case TERM_ADD:
        return (struct interval){true, a.lo + b.lo, a.hi + b.hi};
    case TERM_SUBTRACT:
        return (struct interval){true, a.lo - b.hi, a.hi - b.lo};
    case TERM_MULTIPLY:
        return product(a, b);
    case TERM_DIVIDE:
        return quotient(a, b);
    default:
        sim_unreachable();
    }
}

static struct interval measure(const struct term *t, const struct metric_value *metrics)
{
    const struct interval seconds_per_hour = {true, 3600, 3600};
    struct interval value = compute(t, metrics);
    for (int i = 0; value.defined && i < t->conversions; i++)
        value = product(value, seconds_per_hour);
    for (int i = 0; value.defined && i > t->conversions; i--)
        value = quotient(value, seconds_per_hour);
    return value;
}

static enum truth opposite(enum truth t)
{
    return t == TRUTH_UNDECIDED ? t : t == TRUTH_TRUE ? TRUTH_FALSE : TRUTH_TRUE;
}

static enum truth is_less(struct interval a, struct interval b)
{
    return a.hi < b.lo ? TRUTH_TRUE : a.lo >= b.hi ? TRUTH_FALSE : TRUTH_UNDECIDED;
}

static enum truth is_equal(struct interval a, struct interval b)
{
    if (a.hi < b.lo || b.hi < a.lo)
        return TRUTH_FALSE;
    return a.lo == a.hi && b.lo == b.hi ? TRUTH_TRUE : TRUTH_UNDECIDED;
}

static const char *undefined_in(const struct term *t, const struct metric_value *metrics)
{
    if (t == NULL)
        return NULL;
    if (t->kind == TERM_METRIC)
        return metrics[t->metric].defined ? NULL : metric_infos[t->metric].name;
    const char *name = undefined_in(t->left, metrics);
    return name != NULL ? name : undefined_in(t->right, metrics);
}

/* `nothing` is the result of a comparison that has nothing to measure. */
static enum truth compare(const struct term *t, const struct metric_value *metrics,
                          enum truth nothing)
{
    struct interval a = measure(t->left, metrics), b = measure(t->right, metrics);
    if (!a.defined || !b.defined)
        return nothing;
    switch (t->kind) {
    case TERM_LESS:
        return is_less(a, b);
    case TERM_LESS_EQUAL:
        return opposite(is_less(b, a));
    case TERM_GREATER:
        return is_less(b, a);
    case TERM_GREATER_EQUAL:
        return opposite(is_less(a, b));
    case TERM_EQUAL:
        return is_equal(a, b);
    case TERM_NOT_EQUAL:
        return opposite(is_equal(a, b));
    default:
        sim_unreachable();
    }
}

static enum truth decide(const struct term *t, const struct metric_value *metrics,
                         enum truth nothing)
{
    if (term_compares(t))
        return compare(t, metrics, nothing);
    /* Without a value, `not (x > 1)` is whatever `x <= 1` is. */
    if (t->kind == TERM_NOT)
        return opposite(decide(t->left, metrics, opposite(nothing)));
    enum truth a = decide(t->left, metrics, nothing);
    enum truth b = decide(t->right, metrics, nothing);
    enum truth decisive = t->kind == TERM_AND ? TRUTH_FALSE : TRUTH_TRUE;
    if (a == decisive || b == decisive)
        return decisive;
    return a == TRUTH_UNDECIDED ? a : b;
}

enum truth expression_evaluate(const struct expression *expression,
                               const struct metric_value *metrics)
{
    sim_assert(expression->root->dimension == DIMENSION_TRUTH);
    return decide(expression->root, metrics, TRUTH_TRUE);
}

bool expression_shows(const struct expression *expression, const struct metric_value *metrics)
{
    sim_assert(expression->root->dimension == DIMENSION_TRUTH);
    return decide(expression->root, metrics, TRUTH_UNDECIDED) == TRUTH_TRUE;
}

#define METRICS_MAX 256u
struct changed_metrics {
    struct metric_value of[METRICS_MAX];
};

static void copy_metrics(struct changed_metrics *into, const struct metric_value *metrics)
{
    sim_assert(metric_count() <= METRICS_MAX);
    memcpy(into->of, metrics, metric_count() * sizeof *metrics);
}

enum truth expression_judge(const struct expression *expression, const struct run_result *result)
{
    enum truth truth = expression_evaluate(expression, result->metrics);
    if (truth != TRUTH_TRUE)
        return truth;
    if (result->status != WORLD_ENDED)
        return TRUTH_UNDECIDED;
    if (!result_missed_timed_fault(result) && !result_never_led(result))
        return TRUTH_TRUE;
    struct changed_metrics known;
    copy_metrics(&known, result->metrics);
    for (uint32_t i = 0; i < metric_count(); i++)
        if (!known.of[i].defined)
            known.of[i] = (struct metric_value){0};
    return expression_shows(expression, known.of) ? TRUTH_TRUE : TRUTH_UNDECIDED;
}

/* 0 / 0 does not count: where nothing happened, no limit was exceeded. */
static bool divides_by_zero(const struct term *t, const struct metric_value *metrics)
{
    if (t == NULL)
        return false;
    if (t->kind == TERM_DIVIDE && is_zero(measure(t->right, metrics))
        && !is_zero(measure(t->left, metrics)))
        return true;
    return divides_by_zero(t->left, metrics) || divides_by_zero(t->right, metrics);
}

bool expression_is_measured(const struct expression *expression, const struct run_result *result)
{
    if (expression_undefined(expression, result->metrics) == NULL
        && !divides_by_zero(expression->root, result->metrics))
        return true;
    struct changed_metrics known;
    copy_metrics(&known, result->metrics);
    for (uint32_t i = 0; i < metric_count(); i++) {
        const bool watched = metric_has_family(&metric_infos[i], FAMILY_DOWNTIME)
                             || (metric_has_family(&metric_infos[i], FAMILY_WRITE_OUTAGE)
                                 && result->clients->operations > 0);
        known.of[i].defined |= watched;
    }
    const enum truth truth = expression_judge(expression, result);
    return truth != TRUTH_UNDECIDED && decide(expression->root, known.of, TRUTH_UNDECIDED) == truth;
}

static const struct term *outermost_left(const struct expression *expression)
{
    const struct term *t = expression->root;
    while (!term_compares(t))
        t = t->left;
    return t->left;
}

static bool unit_of(const struct term *t, enum metric_unit *unit)
{
    switch (t->dimension) {
    case DIMENSION_TIME:
        *unit = UNIT_SECONDS;
        return true;
    case DIMENSION_RATIO:
        *unit = UNIT_RATIO;
        return true;
    case DIMENSION_COUNT:
        *unit = UNIT_COUNT;
        return true;
    case DIMENSION_PER_HOUR:
        *unit = UNIT_PER_HOUR;
        return true;
    case DIMENSION_PER_SECOND:
        *unit = UNIT_PER_SECOND;
        return true;
    case DIMENSION_PLAIN:
    case DIMENSION_TRUTH:
    case DIMENSION_UNKNOWN:
        break;
    }
    return false;
}

bool expression_value_unit(const struct expression *expression, enum metric_unit *unit)
{
    return unit_of(outermost_left(expression), unit);
}

static bool unit_in(const struct term *t, enum metric_unit unit)
{
    if (t == NULL)
        return false;
    if (t->kind == TERM_METRIC)
        return metric_infos[t->metric].unit == unit;
    return unit_in(t->left, unit) || unit_in(t->right, unit);
}

bool expression_has_unit(const struct expression *expression, enum metric_unit unit)
{
    return unit_in(expression->root, unit);
}

static bool has_removed(const struct term *t)
{
    return t != NULL && (t->is_removed || has_removed(t->left) || has_removed(t->right));
}

bool expression_has_removed_metric(const struct expression *expression)
{
    return has_removed(expression->root);
}

bool expression_value(const struct expression *expression, const struct metric_value *metrics,
                      double *value)
{
    const struct term *left = outermost_left(expression);
    struct interval a = measure(left, metrics);
    bool measured = a.defined && undefined_in(left, metrics) == NULL && !has_removed(left);
    if (measured)
        *value = a.lo;
    return measured;
}

static bool margin_of(const struct term *t, double value, const struct metric_value *metrics,
                      bool is_negated, double *margin)
{
    const struct interval limit = measure(t->right, metrics);
    if (!limit.defined || undefined_in(t->right, metrics) != NULL)
        return false;
    const bool is_equality = t->kind == TERM_EQUAL || t->kind == TERM_NOT_EQUAL;
    const bool wants_less
        = t->kind == TERM_LESS || t->kind == TERM_LESS_EQUAL || t->kind == TERM_EQUAL;
    const double excess = is_equality ? fabs(value - limit.lo) : value - limit.lo;
    *margin = wants_less != is_negated ? -excess : excess;
    return !isnan(*margin);
}

bool expression_margin_at(const struct expression *expression, double value,
                          const struct metric_value *metrics, double *margin)
{
    const struct term *t = expression->root;
    bool is_negated = false;
    for (; !term_compares(t); t = t->left)
        is_negated ^= t->kind == TERM_NOT;
    return margin_of(t, value, metrics, is_negated, margin);
}

bool expression_margin(const struct expression *expression, const struct metric_value *metrics,
                       double *margin)
{
    double value;
    return expression_value(expression, metrics, &value)
           && expression_margin_at(expression, value, metrics, margin);
}

static bool has_metric(const struct term *t, const char *name)
{
    if (t == NULL)
        return false;
    if (t->kind == TERM_METRIC)
        return strcmp(metric_infos[t->metric].name, name) == 0;
    return has_metric(t->left, name) || has_metric(t->right, name);
}

bool expression_has_metric(const struct expression *expression, const char *name)
{
    return has_metric(expression->root, name);
}

/* The first metric in the term that is not `other`, which can be NULL. */
static const struct metric_info *metric_besides(const struct term *t,
                                                const struct metric_info *other)
{
    if (t == NULL)
        return NULL;
    if (t->kind == TERM_METRIC)
        return &metric_infos[t->metric] == other ? NULL : &metric_infos[t->metric];
    const struct metric_info *left = metric_besides(t->left, other);
    return left != NULL ? left : metric_besides(t->right, other);
}

const struct metric_info *expression_culprit(const struct expression *expression,
                                             const struct metric_value *metrics, bool *is_alone)
{
    const struct term *t = expression->root;
    for (enum truth wanted = TRUTH_TRUE; !term_compares(t);) {
        const enum truth truth = decide(t, metrics, wanted);
        const bool left_decides = t->kind == TERM_NOT || decide(t->left, metrics, wanted) == truth;
        wanted = t->kind == TERM_NOT ? opposite(wanted) : wanted;
        t = left_decides ? t->left : t->right;
    }
    const struct metric_info *culprit = metric_besides(t, NULL);
    *is_alone = metric_besides(expression->root, culprit) == NULL;
    return culprit;
}

/* As in `20 < elections`. */
static bool is_reversed(const struct term *t)
{
    return metric_besides(t->left, NULL) == NULL;
}

static bool has_upper_limit(const struct term *t, bool is_negated)
{
    if (t->kind == TERM_EQUAL || t->kind == TERM_NOT_EQUAL)
        return (t->kind == TERM_EQUAL) != is_negated;
    const bool says_less = t->kind == TERM_LESS || t->kind == TERM_LESS_EQUAL;
    return (says_less != is_reversed(t)) != is_negated;
}

/* Puts the parts of the term before `rest`. */
static const struct expression_part *parts_of(struct arena *arena, struct term *t, bool only_and,
                                              bool is_negated, const struct expression_part *rest)
{
    if (t->kind == TERM_NOT && !only_and)
        return parts_of(arena, t->left, only_and, !is_negated, rest);
    if (t->kind == TERM_AND || (t->kind == TERM_OR && !only_and))
        return parts_of(arena, t->left, only_and, is_negated,
                        parts_of(arena, t->right, only_and, is_negated, rest));
    struct expression *expression = arena_array(arena, 1, sizeof *expression);
    struct expression_part *part = arena_array(arena, 1, sizeof *part);
    if (expression == NULL || part == NULL)
        return rest;
    expression->root = t;
    *part = (struct expression_part){expression, t->begin, t->end, is_negated, .next = rest};
    part->has_upper_limit = term_compares(t) && has_upper_limit(t, is_negated);
    return part;
}

const struct expression_part *expression_comparisons(struct arena *arena,
                                                     const struct expression *expression)
{
    return parts_of(arena, expression->root, false, false, NULL);
}

const struct expression_part *expression_conjuncts(struct arena *arena,
                                                   const struct expression *expression)
{
    return parts_of(arena, expression->root, true, false, NULL);
}

static struct comparison_reading
read_comparison(const struct term *t, const struct metric_value *metrics, bool is_negated)
{
    struct comparison_reading r = {.has_value = true};
    const struct interval left = measure(t->left, metrics);
    if (!left.defined || undefined_in(t->left, metrics) != NULL
        || !margin_of(t, left.lo, metrics, is_negated, &r.margin))
        return (struct comparison_reading){0};
    const struct term *side = is_reversed(t) ? t->right : t->left;
    const double limit = measure(is_reversed(t) ? t->left : t->right, metrics).lo;
    const bool is_equality = t->kind == TERM_EQUAL || t->kind == TERM_NOT_EQUAL;
    const bool helps = (compare(t, metrics, TRUTH_UNDECIDED) == TRUTH_TRUE) != is_negated;
    r.value = measure(side, metrics).lo;
    r.has_unit = unit_of(side, &r.unit);
    r.metric = side->kind == TERM_METRIC ? &metric_infos[side->metric] : NULL;
    r.wants_more = has_upper_limit(t, is_negated) == (is_equality && r.value < limit);
    if (limit != 0)
        r.margin /= fabs(limit);
    else if (r.margin == 0 && !helps)
        r.margin = -1; /* no storm is as far from `storms > 0` as from `storms >= 1` */
    return r;
}

static struct comparison_reading read_deciding(const struct term *t,
                                               const struct metric_value *metrics, bool is_negated)
{
    if (term_compares(t))
        return read_comparison(t, metrics, is_negated);
    if (t->kind == TERM_NOT)
        return read_deciding(t->left, metrics, !is_negated);
    const struct comparison_reading a = read_deciding(t->left, metrics, is_negated);
    const struct comparison_reading b = read_deciding(t->right, metrics, is_negated);
    const bool needs_both = (t->kind == TERM_AND) != is_negated;
    const bool b_is_less = a.has_value && (!b.has_value || b.margin < a.margin);
    return b_is_less == needs_both ? b : a;
}

struct comparison_reading expression_read_deciding(const struct expression *expression,
                                                   const struct metric_value *metrics)
{
    return read_deciding(expression->root, metrics, false);
}

const char *expression_undefined(const struct expression *expression,
                                 const struct metric_value *metrics)
{
    return undefined_in(expression->root, metrics);
}
