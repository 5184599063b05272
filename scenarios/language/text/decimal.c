#include "scenarios/language/text/decimal.h"

#include <string.h>

#include "scenarios/language/text/ascii.h"

#define PLACES_MAX 18
#define DIGITS_MAX 60
#define EXPONENT_MAX 1000

__extension__ typedef unsigned __int128 wide;

const char *const number_missing = "is not a number";
const char *const number_too_large = "is too large";
const char *const number_with_unclear_comma
    = "has a comma that could be a decimal point or could group thousands; write 1.5 or 1500";

/* The digits of a number, without leading zeros. The decimal point is before text[point]. `point`
 * can be less than 0 or more than `count`. */
struct digits {
    char text[DIGITS_MAX];
    int count, point;
};

uint64_t power_of_ten(unsigned places)
{
    uint64_t power = 1;
    while (places-- > 0)
        power *= 10;
    return power;
}

static bool digit_at(const char *text, size_t length, size_t at)
{
    return at < length && is_digit(text[at]);
}

size_t minus_at(const char *text, size_t length)
{
    static const char *const signs[] = {"-", "\u2212", "\u2013"};
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++) {
        size_t size = strlen(signs[i]);
        if (size <= length && memcmp(text, signs[i], size) == 0)
            return size;
    }
    return 0;
}

/* Adds the digits from text[at] on and returns the place behind them. `count` can exceed
 * DIGITS_MAX. */
static size_t take_digits(const char *text, size_t length, size_t at, bool whole, struct digits *d)
{
    while (digit_at(text, length, at)) {
        bool leading = d->count == 0 && text[at] == '0';
        if (!leading && d->count < DIGITS_MAX)
            d->text[d->count] = text[at];
        d->count += !leading;
        if (whole)
            d->point += !leading;
        else
            d->point -= leading;
        at++;
        if (whole && at < length && text[at] == '_' && digit_at(text, length, at + 1))
            at++;
    }
    return at;
}

/* Reads `e-5`, if it follows. */
static size_t take_exponent(const char *text, size_t length, size_t at, struct digits *d)
{
    if (at >= length || (text[at] != 'e' && text[at] != 'E'))
        return at;
    size_t next = at + 1;
    bool down = next < length && text[next] == '-';
    next += down || (next < length && text[next] == '+');
    if (!digit_at(text, length, next))
        return at;
    int exponent = 0;
    for (; digit_at(text, length, next); next++)
        if (exponent < EXPONENT_MAX)
            exponent = exponent * 10 + (text[next] - '0');
    d->point += down ? -exponent : exponent;
    return next;
}

static bool split(const struct digits *d, struct decimal *number)
{
    int count = d->count;
    while (count > 0 && d->text[count - 1] == '0')
        count--;
    for (int i = 0; count > 0 && i < d->point; i++) {
        uint64_t digit = i < count ? (uint64_t) (d->text[i] - '0') : 0;
        if (__builtin_mul_overflow(number->whole, (uint64_t) 10, &number->whole)
            || __builtin_add_overflow(number->whole, digit, &number->whole))
            return false;
    }
    for (int i = d->point; i < count; i++) {
        number->is_cut = number->places == PLACES_MAX;
        if (number->is_cut)
            break;
        number->fraction = number->fraction * 10 + (i < 0 ? 0 : (uint64_t) (d->text[i] - '0'));
        number->places++;
    }
    return true;
}

/* What separates digits behind the number, or NULL. */
static const char *separated(const char *text, size_t length, size_t at, size_t rest)
{
    if (rest > at && digit_at(text, length, rest))
        return "has a space between two digits; write 1500, or 5..10 for a range";
    if (at < length && strchr(".,'", text[at]) != NULL && digit_at(text, length, at + 1))
        return "has several signs between its digits; write 1500 or 1.5";
    return NULL;
}

bool read_decimal(const char *text, size_t length, bool with_sign, struct decimal *number,
                  size_t *rest, const char **why)
{
    struct digits digits = {0};
    size_t begin = minus_at(text, length);
    *number = (struct decimal){.negative = begin > 0};
    begin += length > 0 && text[0] == '+';
    size_t point = take_digits(text, length, begin, true, &digits), end = point;
    bool comma = point > begin && point < length && text[point] == ',';
    if ((comma || (point < length && text[point] == '.')) && digit_at(text, length, point + 1))
        end = take_digits(text, length, point + 1, false, &digits);
    size_t at = take_exponent(text, length, end, &digits);
    for (*rest = at; *rest < length && (text[*rest] == ' ' || text[*rest] == '\t');)
        ++*rest;
    *why = end == begin                     ? number_missing
           : number->negative && !with_sign ? "must not be negative"
           : digits.count > DIGITS_MAX      ? "has too many digits"
           : !split(&digits, number)        ? number_too_large
                                            : separated(text, length, at, *rest);
    number->unclear_comma = comma && end - point == 4 && number->whole != 0;
    return *why == NULL;
}

static bool fits(wide total, uint64_t limit, uint64_t *value, const char **why)
{
    if (total > limit) {
        *why = number_too_large;
        return false;
    }
    *value = (uint64_t) total;
    return true;
}

bool scale_exactly(const struct decimal *number, uint64_t size, uint64_t limit,
                   const char *too_fine, uint64_t *value, const char **why)
{
    wide fraction = (wide) number->fraction * size;
    uint64_t power = power_of_ten(number->places);
    if (fraction % power != 0 || number->is_cut) {
        *why = too_fine;
        return false;
    }
    return fits((wide) number->whole * size + fraction / power, limit, value, why);
}

bool scale_rounded(const struct decimal *number, uint64_t size, uint64_t limit, uint64_t *value,
                   const char **why)
{
    uint64_t power = power_of_ten(number->places);
    wide fraction = ((wide) number->fraction * size + power / 2) / power;
    return fits((wide) number->whole * size + fraction, limit, value, why);
}
