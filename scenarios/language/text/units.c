#include "scenarios/language/text/units.h"

#include <string.h>
#include <strings.h>

#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/periods.h"

__extension__ typedef unsigned __int128 wide;

struct unit {
    const char *name;
    sim_ns size;
};

/* A kind of quantity with a unit: how people write its units, and what they are told. */
struct measure {
    const struct unit *units; /* name NULL at the end */
    const char *too_fine, *no_unit, *wrong_unit;
    const char *no_number;
};

/* The micro sign is U+00B5, and U+03BC on Greek keyboards. */
static const struct unit duration_words[] = {
    {"y", TIME_YEAR},
    {"yr", TIME_YEAR},
    {"year", TIME_YEAR},
    {"years", TIME_YEAR},
    {"month", 30 * DAY},
    {"months", 30 * DAY},
    {"w", 7 * DAY},
    {"week", 7 * DAY},
    {"weeks", 7 * DAY},
    {"d", DAY},
    {"day", DAY},
    {"days", DAY},
    {"h", HOUR},
    {"hr", HOUR},
    {"hrs", HOUR},
    {"hour", HOUR},
    {"hours", HOUR},
    {"m", MINUTE},
    {"min", MINUTE},
    {"mins", MINUTE},
    {"minute", MINUTE},
    {"minutes", MINUTE},
    {"s", SECOND},
    {"sec", SECOND},
    {"secs", SECOND},
    {"second", SECOND},
    {"seconds", SECOND},
    {"ms", MILLISECOND},
    {"msec", MILLISECOND},
    {"msecs", MILLISECOND},
    {"millisecond", MILLISECOND},
    {"milliseconds", MILLISECOND},
    {"us", MICROSECOND},
    {"\xC2\xB5s", MICROSECOND},
    {"\xCE\xBCs", MICROSECOND},
    {"usec", MICROSECOND},
    {"usecs", MICROSECOND},
    {"microsecond", MICROSECOND},
    {"microseconds", MICROSECOND},
    {"ns", NANOSECOND},
    {"nsec", NANOSECOND},
    {"nsecs", NANOSECOND},
    {"nanosecond", NANOSECOND},
    {"nanoseconds", NANOSECOND},
    {NULL, 0},
};
static const struct measure durations
    = {duration_words, "is not a multiple of 1ns", "needs a unit: ns us ms s m h d",
       "has the wrong unit; write one of ns us ms s m h d",
       "is not a duration; write one such as 500ms, 10s or 2h"};

static const struct unit drift_words[] = {{"ppb", 1}, {"ppm", 1000}, {"%", 10000000}, {NULL, 0}};
static const struct measure drifts
    = {drift_words, "is not a multiple of 1ppb", "needs a unit: ppm ppb %",
       "needs a unit: ppm ppb %", "is not a drift; write one such as 100ppm"};

static const struct unit size_words[] = {
    {"b", 1},
    {"byte", 1},
    {"bytes", 1},
    {"kb", 1000},
    {"kib", 1 << 10},
    {"ki", 1 << 10},
    {"mb", 1000000},
    {"mib", 1 << 20},
    {"mi", 1 << 20},
    {"gb", 1000000000},
    {"gib", 1 << 30},
    {"gi", 1 << 30},
    {"tb", 1000000000000},
    {"tib", 1LL << 40},
    {"ti", 1LL << 40},
    {NULL, 0},
};
static const struct measure sizes
    = {size_words, "is not a whole number of bytes", NULL,
       "has the wrong unit; those of bytes are B kB MB GB TB KiB MiB GiB TiB",
       "is not a size; write one such as 512MiB"};

/* Between the ends of a range; a longer one before one that it begins with. */
static const char *const range_signs[] = {"...", "..", "\u2026", "to"};

const char *const number_is_range = "is a range; write a single value here";
static const char *const backwards = "is a range that starts after its end; swap the two values";

static size_t skip_blanks(const char *text, size_t length, size_t at)
{
    while (at < length && (text[at] == ' ' || text[at] == '\t'))
        at++;
    return at;
}

static bool unit_is(const char *text, size_t length, const char *name)
{
    return strlen(name) == length && memcmp(text, name, length) == 0;
}

/* Compares in any case: `MS`, `Sec`. But a single `M` could be a month or a million. */
static bool names_unit(const char *text, const char *name)
{
    if (strcmp(name, "m") == 0)
        return *text == 'm';
    for (; *name != '\0'; name++, text++)
        if (*text != *name && (*text < 'A' || *text > 'Z' || *text - 'A' + 'a' != *name))
            return false;
    return true;
}

/* The unit whose name is at text[at]; NULL for none. */
static const struct unit *find_unit(const struct measure *measure, const char *text, size_t length,
                                    size_t at)
{
    for (const struct unit *u = measure->units; u->name != NULL; u++) {
        size_t end = at + strlen(u->name);
        if (end <= length && names_unit(text + at, u->name)
            && (end == length || !is_letter(text[end])))
            return u;
    }
    return NULL;
}

sim_ns time_unit_at(const char *text, size_t length, size_t *bytes)
{
    const struct unit *unit = find_unit(&durations, text, length, 0);
    if (unit == NULL)
        return 0;
    *bytes = strlen(unit->name);
    return unit->size;
}

/* One end of a range, or a whole value. */
struct quantity {
    struct decimal number;   /* the last one: 30 of 1m30s */
    const struct unit *unit; /* of that; NULL: written without a unit */
    unsigned parts;          /* 2 of 1m30s */
    int64_t value;           /* 0 without a unit */
};

/* Reads `1m30s` from text[*at] on; *at moves behind the value and the blanks that follow. */
static bool scan_quantity(const struct measure *measure, const char *text, size_t length,
                          bool with_sign, size_t *at, struct quantity *q, const char **why)
{
    uint64_t total = 0;
    bool negative = false;
    *q = (struct quantity){0};
    do {
        const struct unit *before = q->unit;
        size_t rest;
        if (!read_decimal(text + *at, length - *at, with_sign && q->parts == 0, &q->number, &rest,
                          why)) {
            if (*why == number_missing)
                *why = measure->no_number;
            return false;
        }
        negative |= q->number.negative;
        *at += rest;
        q->unit = find_unit(measure, text, length, *at);
        if (++q->parts == 1 && q->unit == NULL)
            return true;
        if (q->unit == NULL || (before != NULL && q->unit->size >= before->size)) {
            *why = q->unit == NULL ? measure->wrong_unit
                                   : "has its units in the wrong order; write it like 1m30s";
            return false;
        }
        uint64_t part;
        if (!scale_exactly(&q->number, (uint64_t) q->unit->size, INT64_MAX - total,
                           measure->too_fine, &part, why))
            return false;
        if (q->number.unclear_comma) {
            *why = number_with_unclear_comma;
            return false;
        }
        total += part;
        *at = skip_blanks(text, length, *at + strlen(q->unit->name));
    } while (*at < length && is_digit(text[*at]));
    q->value = negative ? -(int64_t) total : (int64_t) total;
    return true;
}

/* 0 is 0 in every unit. */
static bool lacks_unit(const struct quantity *q)
{
    return q->unit == NULL && (q->number.whole != 0 || q->number.fraction != 0);
}

/* Bytes of the sign at text[at] that makes a range; 0 for none. */
static size_t range_sign(const char *text, size_t length, size_t at)
{
    for (size_t i = 0; i < sizeof range_signs / sizeof *range_signs; i++) {
        size_t size = strlen(range_signs[i]);
        if (at + size <= length && memcmp(text + at, range_signs[i], size) == 0)
            return size;
    }
    return minus_at(text + at, length - at);
}

struct period period_at(const char *text, size_t length)
{
    const struct period none = {0};
    size_t at = skip_blanks(text, length, 0), bytes = 0;
    const bool has_slash = at < length && text[at] == '/';
    const bool has_per = length - at > 4 && strncasecmp(text + at, "per ", 4) == 0;
    if (!has_slash && !has_per)
        return none;
    at = skip_blanks(text, length, at + (has_slash ? 1 : 4));
    const sim_ns unit = time_unit_at(text + at, length - at, &bytes);
    if (unit > 0)
        return (struct period){unit, at + bytes, false};
    struct quantity q;
    const char *why;
    if (!scan_quantity(&durations, text, length, false, &at, &q, &why) || q.value == 0)
        return none;
    return (struct period){q.value, at, has_slash};
}

/* Why a value cannot go on as it does at text[at]. */
static const char *why_rest(const char *text, size_t length, size_t at, const char *otherwise)
{
    if (at < length && (text[at] == '%' || text[at] == 'x'))
        at = skip_blanks(text, length, at + 1);
    const size_t sign = range_sign(text, length, at);
    const size_t behind = skip_blanks(text, length, at + sign);
    return sign > 0 && (behind == length || !is_letter(text[behind])) ? number_is_range : otherwise;
}

/* The same behind a quantity. `every: 2/day` is the likely error. */
static const char *why_unit(const struct measure *measure, const char *text, size_t length,
                            size_t at)
{
    const bool is_rate = measure == &durations && period_at(text + at, length - at).length > 0;
    return is_rate ? "is a rate; write a duration here, such as 12h for 2/day"
                   : measure->wrong_unit;
}

static bool read_quantity(const struct measure *measure, const char *text, size_t length,
                          bool with_sign, int64_t *value, const char **why)
{
    struct quantity q;
    size_t at = 0;
    if (!scan_quantity(measure, text, length, with_sign, &at, &q, why))
        return false;
    if (at < length) {
        *why = why_rest(text, length, at, why_unit(measure, text, length, at));
        return false;
    }
    if (lacks_unit(&q)) {
        *why = measure->no_unit;
        return false;
    }
    *value = q.value;
    return true;
}

bool read_duration(const char *text, size_t length, sim_ns *value, const char **why)
{
    return read_quantity(&durations, text, length, false, value, why);
}

bool read_signed_duration(const char *text, size_t length, sim_ns *value, const char **why)
{
    return read_quantity(&durations, text, length, true, value, why);
}

/* `150-300ms`: the first end has the unit of the second one. */
static bool share_unit(const struct measure *measure, struct quantity *first,
                       const struct quantity *second, const char **why)
{
    uint64_t value;
    if (!lacks_unit(first) && !lacks_unit(second))
        return true;
    if (second->unit == NULL || second->parts != 1) {
        *why = measure->no_unit;
        return false;
    }
    if (first->number.unclear_comma) {
        *why = number_with_unclear_comma;
        return false;
    }
    if (!scale_exactly(&first->number, (uint64_t) second->unit->size, INT64_MAX, measure->too_fine,
                       &value, why))
        return false;
    first->value = first->number.negative ? -(int64_t) value : (int64_t) value;
    return true;
}

/* `±100ppm` */
static size_t plus_minus_at(const char *text, size_t length)
{
    static const char *const signs[] = {"\u00b1", "+/-", "+-"};
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        if (strlen(signs[i]) <= length && memcmp(text, signs[i], strlen(signs[i])) == 0)
            return skip_blanks(text, length, strlen(signs[i]));
    return 0;
}

static bool read_any_range(const struct measure *measure, const char *text, size_t length,
                           bool with_sign, struct sim_range *value, const char **why)
{
    struct quantity first, second;
    size_t at = 0, both = with_sign ? plus_minus_at(text, length) : 0;
    int64_t size;
    if (both > 0) {
        if (!read_quantity(measure, text + both, length - both, false, &size, why))
            return false;
        *value = (struct sim_range){-size, size};
        return true;
    }
    if (!scan_quantity(measure, text, length, with_sign, &at, &first, why))
        return false;
    size_t sign = range_sign(text, length, at), behind = skip_blanks(text, length, at + sign);
    second = first;
    if (at < length) {
        if (sign == 0 || behind == length) {
            *why = sign == 0 ? why_unit(measure, text, length, at) : "is a range without an end";
            return false;
        }
        if (with_sign && minus_at(text + at, length - at) == sign && text[at - 1] == ' '
            && behind == at + sign) {
            *why = "has a minus that could also make a range; write the range with `..`";
            return false;
        }
        if (!scan_quantity(measure, text, length, with_sign, &behind, &second, why))
            return false;
        if (behind < length) {
            *why = measure->wrong_unit;
            return false;
        }
    }
    if (!share_unit(measure, &first, &second, why))
        return false;
    if (first.value > second.value) {
        *why = backwards;
        return false;
    }
    *value = (struct sim_range){first.value, second.value};
    return true;
}

bool read_range(const char *text, size_t length, struct sim_range *value, const char **why)
{
    return read_any_range(&durations, text, length, false, value, why);
}

bool read_signed_range(const char *text, size_t length, struct sim_range *value, const char **why)
{
    return read_any_range(&durations, text, length, true, value, why);
}

bool read_drift(const char *text, size_t length, int64_t *ppb, const char **why)
{
    return read_quantity(&drifts, text, length, true, ppb, why);
}

bool read_drift_range(const char *text, size_t length, struct sim_range *ppb, const char **why)
{
    return read_any_range(&drifts, text, length, true, ppb, why);
}

/* number * 2^32 / divisor, rounded to the nearest integer. The number must be less than 2^31 *
 * divisor. */
static uint64_t to_fixed(const struct decimal *number, uint64_t divisor)
{
    uint64_t power = power_of_ten(number->places);
    wide digits = (wide) number->whole * power + number->fraction;
    wide scale = (wide) power * divisor;
    wide whole = digits / scale, rest = digits % scale;
    /* rest < 10^20, so rest * 2^32 fits into 128 bits. */
    return ((uint64_t) whole << 32) + (uint64_t) (((rest << 32) + scale / 2) / scale);
}

bool read_rate(const char *text, size_t length, uint64_t *value, const char **why)
{
    struct decimal number;
    size_t rest;
    if (!read_decimal(text, length, false, &number, &rest, why))
        return false;
    bool percent = unit_is(text + rest, length - rest, "%");
    if (!percent && rest != length) {
        *why = why_rest(text, length, rest,
                        "has the wrong unit; write a percentage (5%) or a fraction (0.05)");
        return false;
    }
    uint64_t divisor = percent ? 100 : 1;
    if (number.whole > divisor || (number.whole == divisor && number.fraction > 0)) {
        *why = percent ? "is more than 100%" : "is more than 1, which is 100%; write a percentage";
        return false;
    }
    *value = to_fixed(&number, divisor);
    return true;
}

bool read_factor(const char *text, size_t length, uint32_t *value, const char **why)
{
    struct decimal number;
    size_t rest;
    if (!read_decimal(text, length, false, &number, &rest, why))
        return false;
    bool percent = unit_is(text + rest, length - rest, "%");
    if (!percent && rest != length && !unit_is(text + rest, length - rest, "x")) {
        *why = why_rest(text, length, rest,
                        "has the wrong unit; write a factor like 10x, 1.5x or 80%");
        return false;
    }
    if (number.unclear_comma) {
        *why = number_with_unclear_comma;
        return false;
    }
    uint64_t thousandths;
    if (!scale_exactly(&number, percent ? 10 : 1000, UINT32_MAX, "is not a multiple of 0.001x",
                       &thousandths, why))
        return false;
    *value = (uint32_t) thousandths;
    return true;
}

bool read_count(const char *text, size_t length, uint64_t *value, const char **why)
{
    struct decimal number;
    size_t rest;
    if (!read_decimal(text, length, false, &number, &rest, why))
        return false;
    if (rest != length || number.places > 0 || number.unclear_comma) {
        *why = number.unclear_comma ? number_with_unclear_comma
                                    : why_rest(text, length, rest, "is not a whole number");
        return false;
    }
    *value = number.whole;
    return true;
}

bool read_size(const char *text, size_t length, int64_t *bytes, const char **why)
{
    struct decimal number;
    size_t rest;
    uint64_t value;
    if (!read_decimal(text, length, false, &number, &rest, why))
        return false;
    const struct unit *unit = find_unit(&sizes, text, length, rest);
    if (rest + (unit != NULL ? strlen(unit->name) : 0) != length || number.unclear_comma) {
        *why = number.unclear_comma ? number_with_unclear_comma : sizes.wrong_unit;
        return false;
    }
    if (!scale_exactly(&number, unit != NULL ? (uint64_t) unit->size : 1, INT64_MAX, sizes.too_fine,
                       &value, why))
        return false;
    *bytes = (int64_t) value;
    return true;
}

bool read_fixed(const char *text, size_t length, int64_t *value, const char **why)
{
    struct decimal number;
    size_t rest;
    if (!read_decimal(text, length, true, &number, &rest, why))
        return false;
    if (rest != length) {
        *why = "must be a plain number without a unit";
        return false;
    }
    if (number.whole >= INT32_MAX) {
        *why = number_too_large;
        return false;
    }
    if (number.unclear_comma) {
        *why = number_with_unclear_comma;
        return false;
    }
    uint64_t fixed = to_fixed(&number, 1);
    *value = number.negative ? -(int64_t) fixed : (int64_t) fixed;
    return true;
}
