#include "scenarios/language/text/units.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/decimal.h"

__extension__ typedef unsigned __int128 wide;

struct unit {
    const char *name;
    sim_ns size;
};

/* From large to small, because write_duration() needs this order. */
static const struct unit duration_units[]
    = {{"d", DAY},          {"h", HOUR},         {"m", MINUTE},     {"s", SECOND},
       {"ms", MILLISECOND}, {"us", MICROSECOND}, {"ns", NANOSECOND}};
#define DURATION_UNIT_COUNT (sizeof duration_units / sizeof *duration_units)

/* A kind of quantity with a unit: how people write its units, and what they are told. */
struct measure {
    const struct unit *units; /* name NULL at the end */
    const char *too_fine, *no_unit, *wrong_unit;
    const char *no_number;
};

/* The micro sign is U+00B5, and U+03BC on Greek keyboards. */
static const struct unit duration_words[] = {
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

/* From large to small, because write_size() needs this order. */
static const struct unit size_units[]
    = {{"TiB", 1LL << 40}, {"GiB", 1 << 30}, {"MiB", 1 << 20}, {"KiB", 1 << 10}, {"B", 1}};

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

const char *duration_unit_at(const char *text, size_t length, size_t *bytes)
{
    const struct unit *written = find_unit(&durations, text, length, 0);
    for (size_t i = 0; written != NULL && i < DURATION_UNIT_COUNT; i++)
        if (duration_units[i].size == written->size) {
            *bytes = strlen(written->name);
            return duration_units[i].name;
        }
    return NULL;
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

static bool read_quantity(const struct measure *measure, const char *text, size_t length,
                          bool with_sign, int64_t *value, const char **why)
{
    struct quantity q;
    size_t at = 0;
    if (!scan_quantity(measure, text, length, with_sign, &at, &q, why))
        return false;
    if (at < length) {
        *why = range_sign(text, length, at) > 0 ? "is a range; write a single duration here"
                                                : measure->wrong_unit;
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
            *why = sign == 0 ? measure->wrong_unit : "is a range without an end";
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
        *why = "has the wrong unit; write a percentage (5%) or a fraction (0.05)";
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
        *why = "has the wrong unit; write a factor like 10x, 1.5x or 80%";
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
        *why = number.unclear_comma ? number_with_unclear_comma : "is not a whole number";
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

/* Writes digits / 10^places without trailing zeros; places <= 18. */
static void write_decimal(char *text, size_t size, bool negative, uint64_t digits, unsigned places,
                          const char *unit)
{
    while (places > 0 && digits % 10 == 0) {
        digits /= 10;
        places--;
    }
    uint64_t power = power_of_ten(places);
    const char *sign = negative ? "-" : "";
    if (places == 0)
        snprintf(text, size, "%s%" PRIu64 "%s", sign, digits, unit);
    else
        snprintf(text, size, "%s%" PRIu64 ".%0*" PRIu64 "%s", sign, digits / power, (int) places,
                 digits % power, unit);
}

void write_duration(char text[UNIT_TEXT_MAX], sim_ns value)
{
    uint64_t size = value < 0 ? 0 - (uint64_t) value : (uint64_t) value;
    if (size == 0) {
        snprintf(text, UNIT_TEXT_MAX, "0s");
        return;
    }
    text[0] = '\0';
    unsigned places = 9;
    for (size_t i = 0; i < DURATION_UNIT_COUNT; i++) {
        const struct unit *unit = &duration_units[i];
        uint64_t unit_size = (uint64_t) unit->size;
        char candidate[UNIT_TEXT_MAX] = "";
        if (size % unit_size == 0)
            write_decimal(candidate, sizeof candidate, value < 0, size / unit_size, 0, unit->name);
        else if (unit->size <= SECOND && size > unit_size) /* 100ms, not 0.1s */
            write_decimal(candidate, sizeof candidate, value < 0, size, places, unit->name);
        bool whole = size % unit_size == 0;
        size_t now = strlen(candidate), best = strlen(text);
        bool better
            = best == 0 || now < best || (now == best && whole && strchr(text, '.') != NULL);
        if (now > 0 && better)
            memcpy(text, candidate, now + 1);
        if (unit->size <= SECOND)
            places -= 3;
    }
}

void write_range(char text[UNIT_TEXT_MAX], struct sim_range value)
{
    char min[UNIT_TEXT_MAX], max[UNIT_TEXT_MAX];
    write_duration(min, value.min);
    write_duration(max, value.max);
    if (value.min == value.max)
        memcpy(text, min, sizeof min);
    else
        snprintf(text, UNIT_TEXT_MAX, "%.30s..%.30s", min, max);
}

void write_size(char text[UNIT_TEXT_MAX], int64_t bytes)
{
    const struct unit *unit = size_units;
    while (unit->size > 1 && (bytes == 0 || bytes % unit->size != 0))
        unit++;
    (void) snprintf(text, UNIT_TEXT_MAX, "%" PRId64 "%s", bytes / unit->size, unit->name);
}

void write_rate(char text[UNIT_TEXT_MAX], uint64_t value)
{
    for (unsigned places = 0; places <= 12; places++) {
        wide scaled = (wide) value * 100 * power_of_ten(places);
        uint64_t digits = (uint64_t) ((scaled + ((wide) 1 << 31)) >> 32);
        write_decimal(text, UNIT_TEXT_MAX, false, digits, places, "%");
        uint64_t again;
        const char *why;
        if (read_rate(text, strlen(text), &again, &why) && again == value)
            return;
    }
}

void write_factor(char text[UNIT_TEXT_MAX], uint32_t value)
{
    write_decimal(text, UNIT_TEXT_MAX, false, value, 3, "x");
}

void write_drift(char text[UNIT_TEXT_MAX], int64_t ppb)
{
    uint64_t size = ppb < 0 ? 0 - (uint64_t) ppb : (uint64_t) ppb;
    write_decimal(text, UNIT_TEXT_MAX, ppb < 0, size, 3, "ppm");
}

void write_fixed(char text[UNIT_TEXT_MAX], int64_t value)
{
    uint64_t size = value < 0 ? 0 - (uint64_t) value : (uint64_t) value;
    for (unsigned places = 0; places <= 10; places++) {
        wide scaled = (wide) size * power_of_ten(places);
        uint64_t digits = (uint64_t) ((scaled + ((wide) 1 << 31)) >> 32);
        write_decimal(text, UNIT_TEXT_MAX, value < 0, digits, places, "");
        int64_t again;
        const char *why;
        if (read_fixed(text, strlen(text), &again, &why) && again == value)
            return;
    }
}

/* ---- What there is --------------------------------------------------------------------------- */

const struct number_info number_infos[] = {
    {"duration", "250ms, 1.5s, 1m30s, 500us, 30 s",
     "a number with a unit, exact to the nanosecond; the unit is required. `us` may have a micro "
     "sign"},
    {"range", "150ms..300ms, 150-300ms, 150ms - 300ms, 2s",
     "two durations. Each use draws a value from the range, which includes both ends. A single "
     "duration is a range with one value"},
    {"rate", "1%, 0.5, 99.9%", "a share: a percentage, or a number from 0 to 1"},
    {"factor", "10x, 1.5x, 80%", "a multiple, also as a percentage"},
    {"drift", "100ppm, -50ppm, 0.1%",
     "how much faster than real time a clock runs, in ppb, ppm or %"},
    {"count", "0, 3, 1000000", "a whole number without a unit"},
    {NULL, NULL, NULL},
};

void write_duration_units(char *text, size_t size)
{
    size_t used = 0;
    for (size_t i = DURATION_UNIT_COUNT; i-- > 0 && used < size;)
        used += (size_t) snprintf(text + used, size - used, "%s%s", duration_units[i].name,
                                  i > 0 ? " " : "");
}
