/* Which numbers of an expression fit together. */
#include "scenarios/language/expression/tree.h"

enum dimension dimension_of(enum metric_unit unit)
{
    switch (unit) {
    case UNIT_SECONDS:
        return DIMENSION_TIME;
    case UNIT_COUNT:
        return DIMENSION_COUNT;
    case UNIT_RATIO:
        return DIMENSION_RATIO;
    case UNIT_PER_HOUR:
        return DIMENSION_PER_HOUR;
    case UNIT_PER_SECOND:
        return DIMENSION_PER_SECOND;
    }
    return DIMENSION_UNKNOWN;
}

static enum dimension dimension_of_product(const struct term *t, bool derives_rates)
{
    const enum dimension left = t->left->dimension, right = t->right->dimension;
    if (right == DIMENSION_PLAIN)
        return left;
    if (t->kind == TERM_MULTIPLY && left == DIMENSION_PLAIN)
        return right;
    const bool is_rate
        = t->kind == TERM_DIVIDE && left == DIMENSION_COUNT && right == DIMENSION_TIME;
    return is_rate && derives_rates ? DIMENSION_PER_SECOND : DIMENSION_UNKNOWN;
}

enum dimension dimension_of_result(const struct term *t, bool derives_rates)
{
    if (term_is_product(t))
        return dimension_of_product(t, derives_rates);
    if (t->kind == TERM_NEGATE)
        return t->left->dimension;
    if (t->kind == TERM_ADD || t->kind == TERM_SUBTRACT)
        return t->left->dimension == DIMENSION_PLAIN ? t->right->dimension : t->left->dimension;
    return DIMENSION_TRUTH;
}

static bool is_zero(const struct term *t)
{
    return t->kind == TERM_NUMBER && t->number == 0;
}

static bool is_computed_rate(const struct term *t)
{
    if (t == NULL || t->dimension != DIMENSION_PER_SECOND)
        return false;
    if (t->kind == TERM_DIVIDE && t->right->dimension == DIMENSION_TIME)
        return true;
    return is_computed_rate(t->left) || is_computed_rate(t->right);
}

/* Like any quotient, `messages / 10s` fits `100 * elections`, whose factor can stand for a rate.
 * Only a rate per hour would be misread. */
static bool fits_as_quotient(const struct term *t, const struct term *other)
{
    return is_computed_rate(t) && other->dimension != DIMENSION_PER_HOUR;
}

bool terms_match(const struct term *a, const struct term *b)
{
    if (a->dimension == b->dimension || a->dimension == DIMENSION_UNKNOWN
        || b->dimension == DIMENSION_UNKNOWN || is_zero(a) || is_zero(b))
        return true;
    if (fits_as_quotient(a, b) || fits_as_quotient(b, a))
        return true;
    if (a->dimension == DIMENSION_PLAIN)
        return b->dimension != DIMENSION_TIME;
    return b->dimension == DIMENSION_PLAIN && a->dimension != DIMENSION_TIME;
}

static bool is_rate_of_events(const struct term *t)
{
    return t->per > 0 && t->dimension != DIMENSION_TIME;
}

bool terms_are_count_and_rate(const struct term *a, const struct term *b)
{
    return (a->dimension == DIMENSION_COUNT && is_rate_of_events(b))
           || (b->dimension == DIMENSION_COUNT && is_rate_of_events(a));
}
