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

/* The exponents in the unit of a term: `10/h * 2h` is in seconds / hours. */
struct time_powers {
    int seconds, hours;
};

static struct time_powers powers_of(const struct term *t)
{
    if (t->dimension != DIMENSION_UNKNOWN) {
        const int seconds
            = (t->dimension == DIMENSION_TIME) - (t->dimension == DIMENSION_PER_SECOND);
        return (struct time_powers){seconds, t->dimension == DIMENSION_PER_HOUR ? -1 : 0};
    }
    struct time_powers powers = powers_of(t->left);
    if (term_is_product(t)) {
        const struct time_powers right = powers_of(t->right);
        const int sign = t->kind == TERM_MULTIPLY ? 1 : -1;
        powers.seconds += sign * right.seconds;
        powers.hours += sign * right.hours;
    } else if (t->left->dimension == DIMENSION_PLAIN) { /* a sum has the unit of its other side */
        powers = powers_of(t->right);
    }
    return (struct time_powers){powers.seconds + t->conversions, powers.hours - t->conversions};
}

static bool mixes_hours_and_seconds(const struct term *t)
{
    const struct time_powers powers = powers_of(t);
    return powers.seconds != 0 && powers.hours != 0;
}

bool term_needs_unit(const struct term *number, const struct term *product)
{
    const bool is_zero = number->kind == TERM_NUMBER && number->number == 0;
    return number->dimension == DIMENSION_PLAIN && !is_zero && mixes_hours_and_seconds(product);
}

static bool have_same_dimension(struct time_powers a, struct time_powers b)
{
    return a.seconds + a.hours == b.seconds + b.hours;
}

/* A number without a unit takes that of the product. A quotient with a note keeps the value that
 * the note explains. */
static void convert_product(struct term *product, const struct term *other)
{
    if (other->dimension == DIMENSION_PLAIN || note_on_limit(other, product) != NULL)
        return;
    const struct time_powers from = powers_of(product), to = powers_of(other);
    if (have_same_dimension(from, to))
        product->conversions += to.seconds - from.seconds;
}

void terms_align_products(struct term *a, struct term *b)
{
    /* Reports show the left side, so `elections_per_hour * 1h` must be a plain count. */
    if (b->dimension == DIMENSION_UNKNOWN && mixes_hours_and_seconds(a)
        && have_same_dimension(powers_of(a), powers_of(b)))
        a->conversions += powers_of(a).hours;
    if (b->dimension == DIMENSION_UNKNOWN)
        convert_product(b, a);
    else if (a->dimension == DIMENSION_UNKNOWN)
        convert_product(a, b);
}

static bool contains(const struct term *t, bool (*matches)(const struct term *t))
{
    return t != NULL && (matches(t) || contains(t->left, matches) || contains(t->right, matches));
}

static bool is_measured_time(const struct term *t)
{
    return t->kind == TERM_METRIC && t->dimension == DIMENSION_TIME;
}

static bool is_in_seconds_per_hour(const struct term *number, const struct term *product)
{
    const struct time_powers powers = powers_of(product);
    const bool is_rate_times_time = powers.seconds == 1 && powers.hours == -1;
    return term_needs_unit(number, product) && is_rate_times_time
           && contains(product, is_measured_time);
}

/* The product of a term's plain factors, or else of its plain divisors. */
static double plain_part(const struct term *t, bool of_divisors)
{
    if (!term_is_product(t))
        return is_number_of(t, DIMENSION_PLAIN) && !of_divisors ? t->number : 1;
    const bool inverts = t->kind == TERM_DIVIDE;
    return plain_part(t->left, of_divisors) * plain_part(t->right, of_divisors != inverts);
}

/* Whether 3600 multiplies a part of the term, or else divides one. `* 100 * 3600` and `/ 60 / 60`
 * count, too. */
static bool scales_by_3600(const struct term *t, bool divides)
{
    if (t == NULL)
        return false;
    const bool divides_right = divides != (t->kind == TERM_DIVIDE);
    const bool scales_here = term_is_product(t)
                             && (plain_part(t, divides) == 3600
                                 || plain_part(t->left, divides) == 3600
                                 || plain_part(t->right, divides_right) == 3600);
    return scales_here || scales_by_3600(t->left, divides)
           || scales_by_3600(t->right, divides_right);
}

/* Whether a 3600 in `t` does what the conversion would do. It divides a term that is per hour, or
 * multiplies the other one. In `5/h * 3600 * 1s`, it is only a number of seconds. */
static bool converts_for(const struct term *t, const struct term *other)
{
    if (t->kind == TERM_ADD || t->kind == TERM_SUBTRACT)
        return converts_for(t->left, other) || converts_for(t->right, other);
    const int own = powers_of(t).hours, others = powers_of(other).hours;
    const int hours = own == others ? own : own - others;
    return hours != 0 && scales_by_3600(t, hours < 0);
}

/* Of a sum or a comparison. */
static bool has_converted_operand(const struct term *t)
{
    return t->right != NULL && !term_is_product(t)
           && (converts_for(t->left, t->right) || converts_for(t->right, t->left));
}

bool term_converts_by_hand(const struct term *comparison)
{
    const struct term *a = comparison->left, *b = comparison->right;
    return contains(comparison, has_converted_operand) || is_in_seconds_per_hour(a, b)
           || is_in_seconds_per_hour(b, a);
}

/* `elections_per_hour / 3600` is a rate per second if it is compared with one. */
static bool take_converted_rate(struct term *product, enum dimension to)
{
    const bool is_divided = product->dimension == DIMENSION_PER_HOUR && to == DIMENSION_PER_SECOND
                            && plain_part(product, true) == 3600;
    const bool is_multiplied = product->dimension == DIMENSION_PER_SECOND
                               && to == DIMENSION_PER_HOUR && plain_part(product, false) == 3600;
    if (is_divided || is_multiplied)
        product->dimension = to;
    return is_divided || is_multiplied;
}

void terms_align_rates(struct term *a, struct term *b)
{
    if (take_converted_rate(a, b->dimension) || take_converted_rate(b, a->dimension))
        return;
    if (!convert_rate(b, a->dimension))
        (void) convert_rate(a, b->dimension);
}

static bool is_per_hour(const struct term *t)
{
    return t->dimension == DIMENSION_PER_HOUR;
}

bool term_has_hours(const struct term *comparison)
{
    return contains(comparison, is_per_hour);
}

const char *expression_conversion_note(const struct expression *expression)
{
    if (!expression->is_unconverted)
        return NULL;
    return "this is computed as written: times are in seconds, and Conclave does not convert the "
           "rate per hour";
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
