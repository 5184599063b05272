#include "analysis/rate/words.h"

#include <math.h>

#define YEAR_DAYS 365.0
#define DAILY_FROM 0.5     /* a lower rate is one of a month, or of a year */
#define TWO_DIGITS_FROM 10 /* false failovers; fewer give only one reliable digit */

struct amount {
    struct phrase number;
    const char *period;
    bool is_one;
};

static struct amount amount_of(double per_day, int digits, enum rounding rounding)
{
    const char *period = "day";
    double value = per_day;
    if (per_day < DAILY_FROM) {
        const bool is_monthly = per_day * RATE_MONTH_DAYS > 0.999;
        period = is_monthly ? "month" : "year";
        value *= is_monthly ? RATE_MONTH_DAYS : YEAR_DAYS;
    }
    /* One digit would turn 12 a year, which passes, into 10, and 14 a month into 10. */
    const double unit
        = value <= 0 ? 1 : pow(10, floor(log10(value)) - (value < 10 ? digits - 1 : 1));
    value = (rounding == ROUND_UP ? ceil(value / unit - 1e-9) : round(value / unit)) * unit;
    return (struct amount){phrase_format("%.10g", value), period, value == 1};
}

/* What happens less than once a year has other causes than the scenario has. */
static struct amount upper_end_of(const struct rate *rate)
{
    return amount_of(fmax(rate_per_day(rate).high, 1 / YEAR_DAYS), 1, ROUND_UP);
}

static struct amount value_of(const struct rate *rate)
{
    const struct estimate e = rate_per_day(rate);
    if (rate_count(rate) == 0)
        return upper_end_of(rate);
    return amount_of(e.value, rate_effective_count(rate) < TWO_DIGITS_FROM ? 1 : 2, ROUND_NEAREST);
}

static bool has_value(const struct rate *rate)
{
    return rate_is_known(rate) && isfinite(rate_per_day(rate).high);
}

struct phrase rate_cell(const struct rate *rate)
{
    if (!has_value(rate) || rate->is_undisturbed)
        return phrase_format("%s", rate->is_undisturbed ? "none" : "-");
    const struct amount a = value_of(rate);
    const char *sign = rate_is_partial(rate) ? "≥" : "";
    return phrase_format("%s%s/%s", rate_count(rate) == 0 ? "<" : sign, a.number.text, a.period);
}

static const char *or_more(const struct rate *rate)
{
    return rate_is_partial(rate) ? " or more" : "";
}

struct phrase rate_words(const struct rate *rate)
{
    if (!has_value(rate) || rate->is_undisturbed)
        return phrase_format("%s", rate->is_undisturbed ? "none" : "an unknown number");
    const struct amount a = value_of(rate);
    return phrase_format("%s%s a %s%s", rate_count(rate) == 0 ? "none seen, so under " : "",
                         a.number.text, a.period, or_more(rate));
}

struct phrase rate_words_with_noun(const struct rate *rate)
{
    if (!has_value(rate) || rate->is_undisturbed)
        return phrase_format("%s", rate->is_undisturbed ? "no false failovers"
                                                        : "an unknown number of false failovers");
    const struct amount a = value_of(rate);
    return phrase_format("%s%s false failover%s a %s%s", rate_count(rate) == 0 ? "under " : "",
                         a.number.text, a.is_one ? "" : "s", a.period, or_more(rate));
}

struct phrase rate_limit_words(struct rate_limit limit)
{
    const struct amount a = amount_of(limit.per_day, 2, ROUND_NEAREST);
    return phrase_format("%s a %s", a.number.text, a.period);
}

static struct phrase days_words(double days)
{
    if (days < 1)
        return phrase_estimate(days * DAY_SECONDS, ROUND_DOWN);
    const double unit = pow(10, floor(log10(days)) - 1);
    const double rounded = floor(days / unit + 1e-9) * unit;
    return phrase_format("%.10g day%s", rounded, rounded == 1 ? "" : "s");
}

const char *rate_doubt(struct arena *arena, const struct rate *rate, struct rate_limit limit)
{
    if (!has_value(rate) || rate_is_proven(rate, limit))
        return NULL;
    const struct amount high = upper_end_of(rate);
    return arena_format(arena, "The limit is not proven: the 95 %% interval reaches %s a %s.",
                        high.number.text, high.period);
}

const char *rate_span(struct arena *arena, const struct rate *rate)
{
    if (rate->recorded_days <= 0)
        return NULL;
    return arena_format(arena, "The recorded stalls cover only %s, and show no rarer ones.",
                        days_words(rate->recorded_days).text);
}

const char *rate_daily_note(struct arena *arena, const struct rate *rate)
{
    if (!rate_is_of_daily_faults(rate))
        return NULL;
    return arena_format(arena,
                        "This counts `faults.%u`, which happens once, as daily. Give it `every`, "
                        "or write a real failure, such as `crash`.",
                        rate->daily_entry);
}

const char *rate_lack_words(struct arena *arena, const struct rate *rate, struct rate_limit limit)
{
    if (rate_days(rate) <= 0)
        return "no run of the estimate had a leader";
    if (rate->plain.days < rate->recorded_days)
        return arena_format(arena, "the estimate could replay only %s of the recorded %s",
                            days_words(rate->plain.days).text,
                            days_words(rate->recorded_days).text);
    const struct amount high = upper_end_of(rate);
    if (rate_count(rate) == 0 || !limit.is_objective)
        return arena_format(
            arena, "the estimate can only show that there are under %s false failovers a %s",
            high.number.text, high.period);
    return arena_format(arena, "about %s, and the 95 %% interval contains the limit",
                        rate_words(rate).text);
}

void rate_put(struct json *j, const struct rate *rate, const char *repeat)
{
    static const char key[] = "false_failovers_per_day";
    const struct estimate e = rate_per_day(rate);
    if (has_value(rate)) {
        json_begin(j, key, '{');
        json_real(j, "value", true, e.value);
        json_real(j, "low", true, e.low);
        json_real(j, "high", true, e.high);
        json_real(j, "days", true, rate_days(rate));
        json_real(j, "plain_days", true, rate->plain.days);
        json_text(j, "repeat", repeat);
        json_end(j, '}');
    } else {
        json_text(j, key, NULL);
    }
    json_begin(j, "counted_as_daily", '[');
    for (unsigned i = 0; i < RATE_DAILY_ENTRIES_MAX; i++)
        if ((rate->daily_entries >> i & 1) != 0)
            json_text(j, NULL, phrase_format("faults.%u", i).text);
    json_end(j, ']');
}
