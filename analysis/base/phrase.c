#include "analysis/base/phrase.h"

#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>

#include "sim/assert.h"

struct phrase phrase_format(const char *format, ...)
{
    struct phrase p;
    va_list arguments;
    va_start(arguments, format);
    (void) vsnprintf(p.text, sizeof p.text, format, arguments);
    va_end(arguments);
    return p;
}

/* ---- Durations ------------------------------------------------------------------------------- */

/* Timeouts and failovers are stated in seconds, so minutes begin only at five. A smaller unit ends
 * where rounding would give it a fourth digit. */
static const struct time_unit {
    double from, seconds;
    const char *name;
} time_units[] = {
    {3 * 86400, 86400, "days"}, {2 * 3600, 3600, "h"},   {300, 60, "min"}, {0.9995, 1, "s"},
    {0.9995e-3, 1e-3, "ms"},    {0.9995e-6, 1e-6, "us"}, {0, 1e-9, "ns"},
};

static const struct time_unit *unit_of(double seconds)
{
    const struct time_unit *unit = time_units;
    while (fabs(seconds) < unit->from)
        unit++;
    return unit;
}

static struct phrase in_unit(double seconds, const struct time_unit *unit)
{
    const double number = seconds / unit->seconds;
    return phrase_format(fabs(number) < 100 ? "%.3g %s" : "%.0f %s", number, unit->name);
}

struct phrase phrase_seconds(double seconds)
{
    return seconds == 0 ? phrase_format("0 s") : in_unit(seconds, unit_of(seconds));
}

struct phrase phrase_period(sim_ns begin, sim_ns end)
{
    const double from = (double) begin / 1e9, to = (double) end / 1e9;
    /* The unit of the begin keeps its digits, but a period of seconds is not told in ms. */
    const struct time_unit *unit = unit_of(fmax(from, fmin(to, 1)));
    return phrase_format("%s to %s", in_unit(from, unit).text, in_unit(to, unit).text);
}

struct phrase phrase_time(sim_ns time)
{
    return time == TIME_NONE ? phrase_format("-") : phrase_seconds((double) time / 1e9);
}

struct phrase phrase_instant(sim_ns time)
{
    if (time == TIME_NONE)
        return phrase_format("-");
    return phrase_format("%" PRId64 ".%03" PRId64 " s", time / SECOND, time % SECOND / MILLISECOND);
}

struct phrase phrase_estimate(double seconds, enum rounding rounding)
{
    const double unit = unit_of(seconds)->seconds;
    const double grain = fabs(seconds) < 10 * unit ? unit / 10 : unit;
    /* Without the slack, 1.7 s could become 1.8 s, because a double holds neither exactly. */
    const double grains = seconds / grain, slack = 1e-9;
    switch (rounding) {
    case ROUND_NEAREST:
        return phrase_seconds(round(grains) * grain);
    case ROUND_UP:
        return phrase_seconds(ceil(grains - slack) * grain);
    case ROUND_DOWN:
        return phrase_seconds(floor(grains + slack) * grain);
    }
    sim_unreachable();
}

/* ---- Counts ---------------------------------------------------------------------------------- */

struct phrase phrase_count(uint64_t count)
{
    char digits[sizeof "18446744073709551615"];
    struct phrase p = {""};
    const int length = snprintf(digits, sizeof digits, "%" PRIu64, count);
    for (int i = 0, at = 0; i < length; i++) {
        if (i > 0 && (length - i) % 3 == 0)
            p.text[at++] = ' ';
        p.text[at++] = digits[i];
    }
    return p;
}

struct phrase phrase_rough(double number)
{
    return phrase_format(number < 10 ? "%.2g" : "%.0f", number);
}

struct phrase phrase_counted(uint64_t count, const char *noun)
{
    return phrase_format("%s %s%s", phrase_count(count).text, noun, plural(count, "", "s"));
}

const char *plural(uint64_t count, const char *one, const char *many)
{
    return count == 1 ? one : many;
}

/* ---- Metrics --------------------------------------------------------------------------------- */

/* With %g alone, a storm would read "6.572e+04 /h". */
static struct phrase rate(double value, const char *per)
{
    return phrase_format(fabs(value) < 1000 ? "%.4g /%s" : "%.0f /%s", value, per);
}

struct phrase phrase_metric(enum metric_unit unit, double value)
{
    switch (unit) {
    case UNIT_SECONDS:
        return phrase_seconds(value);
    case UNIT_COUNT:
        return phrase_format(value == floor(value) ? "%.0f" : "%.2f", value);
    case UNIT_RATIO:
        return phrase_format("%.*f %%", value > 0.999 && value < 1 ? 4 : 2, value * 100);
    case UNIT_PER_HOUR:
        return rate(value, "h");
    case UNIT_PER_SECOND:
        return rate(value, "s");
    }
    sim_unreachable();
}

struct phrase phrase_metric_value(enum metric_unit unit, const struct metric_value *value)
{
    if (!value->defined)
        return phrase_format("-");
    const bool open = value->unbounded || value->hi > value->lo;
    return phrase_format("%s%s", open ? "≥ " : "", phrase_metric(unit, value->lo).text);
}

struct phrase phrase_value(const struct expression *expression, double value)
{
    enum metric_unit unit;
    return expression_value_unit(expression, &unit) ? phrase_metric(unit, value)
                                                    : phrase_format("%.6g", value);
}

struct phrase phrase_see(const char *nearest)
{
    return nearest == NULL ? phrase_format("; see")
                           : phrase_format("; did you mean `%.72s`? See", nearest);
}

struct phrase phrase_number(double number)
{
    if (number >= 1e6)
        return phrase_format("%s million", phrase_number(number / 1e6).text);
    double unit = 1;
    while (number >= 100 * unit)
        unit *= 10;
    return number < 10 ? phrase_format("%.2g", number)
                       : phrase_format("%.0f", round(number / unit) * unit);
}
