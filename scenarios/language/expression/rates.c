#include "scenarios/language/expression/rates.h"

static bool convert_rate(struct term *number, enum dimension to)
{
    if (number->kind == TERM_MULTIPLY) { /* as in `2 * 600/min` */
        const bool is_converted = convert_rate(number->left, to) || convert_rate(number->right, to);
        number->dimension = is_converted ? to : number->dimension;
        return is_converted;
    }
    if (number->kind != TERM_NUMBER)
        return false;
    if (number->dimension == DIMENSION_PER_HOUR && to == DIMENSION_PER_SECOND)
        number->number /= 3600;
    else if (number->dimension == DIMENSION_PER_SECOND && to == DIMENSION_PER_HOUR)
        number->number *= 3600;
    else
        return false;
    number->dimension = to;
    return true;
}

void terms_align_rates(struct term *a, struct term *b)
{
    if (!convert_rate(b, a->dimension))
        (void) convert_rate(a, b->dimension);
}

static bool is_number_of(const struct term *t, enum dimension dimension)
{
    return t->kind == TERM_NUMBER && t->dimension == dimension;
}

static const char *note_on_limit(const struct term *metric, const struct term *limit)
{
    if (metric->kind != TERM_METRIC || limit->kind != TERM_DIVIDE
        || !is_number_of(limit->right, DIMENSION_TIME))
        return NULL;
    if (metric->dimension == DIMENSION_TIME && is_number_of(limit->left, DIMENSION_TIME))
        return "here, `/` divides two times, and the quotient counts as seconds; only `objectives` "
               "can have an error budget";
    if (metric->dimension == DIMENSION_PER_HOUR && is_number_of(limit->left, DIMENSION_PLAIN))
        return "here, `/` divides by a number of seconds, but the metric is per hour; write a rate "
               "like `1 per 24h`";
    if (metric->dimension == DIMENSION_COUNT && is_number_of(limit->left, DIMENSION_PLAIN))
        return "here, `/` divides by a number of seconds; only `objectives` can limit the rate of "
               "a count";
    return NULL;
}

static const char *note_below(const struct term *t)
{
    if (t == NULL)
        return NULL;
    const bool compares = term_compares(t);
    const char *note = compares ? note_on_limit(t->left, t->right) : note_below(t->left);
    if (note != NULL)
        return note;
    return compares ? note_on_limit(t->right, t->left) : note_below(t->right);
}

const char *expression_quotient_note(const struct expression *expression)
{
    return note_below(expression->root);
}
