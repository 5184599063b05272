#include "analysis/rate/words.h"

#include <math.h>

#include "sim/faults/fault.h"

static constexpr double TWO_DIGITS_FROM = 10; /* a lower effective sample size gives only one */

struct period_words {
    double days;
    const char *in_cell, *in_sentence;
};
static const struct period_words periods[] = {{RATE_YEAR_DAYS, "year", "a year"},
                                              {RATE_MONTH_DAYS, "month", "a month"},
                                              {7, "week", "a week"},
                                              {1, "day", "a day"},
                                              {1.0 / 24, "hour", "an hour"},
                                              {1.0 / 1440, "minute", "a minute"}};

struct amount {
    struct phrase number;
    const struct period_words *period;
    double value;
    bool is_one, is_bound;
};

/* ---- Values ---------------------------------------------------------------------------------- */

/* Any other period of an objective becomes the next shorter one with a name. */
static const struct period_words *period_of(struct rate_limit limit)
{
    const double days = limit.period_days > 0 ? limit.period_days : RATE_MONTH_DAYS;
    const struct period_words *p = periods, *last = p + sizeof periods / sizeof *periods - 1;
    while (p < last && p->days > days * 1.001)
        p++;
    return p;
}

static struct amount amount_of(double per_day, const struct period_words *period, int digits,
                               enum rounding rounding)
{
    double value = per_day * period->days;
    /* One digit would turn 12 a year, which passes, into 10, and 14 a month into 10. */
    const double unit
        = value <= 0 ? 1 : pow(10, floor(log10(value)) - (value < 10 ? digits - 1 : 1));
    value = (rounding == ROUND_UP ? ceil(value / unit - 1e-9) : round(value / unit)) * unit;
    return (struct amount){phrase_format("%.10g", value), period, value, .is_one = value == 1};
}

/* What happens less than once a year has other causes than the scenario has. But an objective can
 * ask for less. */
double rate_display_floor(double limit_per_day)
{
    return fmin(1 / RATE_YEAR_DAYS, limit_per_day / 2);
}

bool rate_is_below_display(const struct rate *rate, struct rate_limit limit)
{
    return rate->per_day.value < rate_display_floor(limit.per_day);
}

static struct amount value_of(const struct rate *rate, struct rate_limit limit)
{
    if (rate_is_below_display(rate, limit))
        return (struct amount){phrase_format("1"), periods, .is_one = true, .is_bound = true};
    const int digits = rate->effective_size < TWO_DIGITS_FROM ? 1 : 2;
    const struct amount a = amount_of(rate->per_day.value, period_of(limit), digits, ROUND_NEAREST);
    const struct amount of_limit = amount_of(limit.per_day, period_of(limit), 2, ROUND_NEAREST);
    /* A rate that fails must not read as the limit itself. */
    const bool hides_excess = rate->per_day.value > limit.per_day && a.value <= of_limit.value;
    return hides_excess ? amount_of(rate->per_day.value, period_of(limit), 2, ROUND_UP) : a;
}

static const char *none_words(const struct rate *rate)
{
    if (rate->is_undisturbed)
        return "none";
    return rate_is_blind(rate) ? "undecided" : "none found";
}

struct phrase rate_leader_words(const struct rate *rate, struct rate_limit limit)
{
    if (rate->worst_leader[0] == '\0' || rate_is_below_display(rate, limit))
        return (struct phrase){""};
    return phrase_format(" if %s leads", rate->worst_leader);
}

struct phrase rate_cause_words(const struct rate *rate)
{
    static const struct {
        uint32_t effect;
        const char *words;
    } causes[] = {{FAULT_LOSES, "packet loss"},
                  {FAULT_PAUSES, "pauses"},
                  {FAULT_STALLS, "disk stalls"},
                  {FAULT_CUTS, "partitions"}};
    for (size_t i = 0; rate->example.length > 0 && i < sizeof causes / sizeof *causes; i++)
        if ((fault_kinds[rate->example.fault]->effects & causes[i].effect) != 0)
            return phrase_format(", mostly from %s", causes[i].words);
    return (struct phrase){""};
}

struct phrase rate_cell(const struct rate *rate, struct rate_limit limit)
{
    if (!rate_has_value(rate) || !rate_has_hits(rate))
        return phrase_format("%s", rate_has_value(rate) ? none_words(rate) : "-");
    const struct amount a = value_of(rate, limit);
    return phrase_format("%s%s/%s", a.is_bound ? "<" : "", a.number.text, a.period->in_cell);
}

struct phrase rate_words(const struct rate *rate, struct rate_limit limit)
{
    if (!rate_has_value(rate) || !rate_has_hits(rate))
        return phrase_format("%s", rate_has_value(rate) ? none_words(rate) : "an unknown number");
    const struct amount a = value_of(rate, limit);
    return phrase_format("%s%s %s%s", a.is_bound ? "under " : "", a.number.text,
                         a.period->in_sentence, rate_leader_words(rate, limit).text);
}

struct phrase rate_words_with_noun(const struct rate *rate, struct rate_limit limit)
{
    if (!rate_has_value(rate))
        return phrase_format("an unknown number of false failovers");
    if (!rate_has_hits(rate))
        return phrase_format("no false failovers%s", rate->is_undisturbed ? "" : " found");
    const struct amount a = value_of(rate, limit);
    return phrase_format("%s%s false failover%s %s%s", a.is_bound ? "under " : "", a.number.text,
                         a.is_one ? "" : "s", a.period->in_sentence,
                         rate_leader_words(rate, limit).text);
}

struct phrase rate_limit_words(struct rate_limit limit)
{
    const struct amount a = amount_of(limit.per_day, period_of(limit), 2, ROUND_NEAREST);
    return phrase_format("%s %s", a.number.text, a.period->in_sentence);
}

struct phrase rate_limit_cell(struct rate_limit limit)
{
    const struct amount a = amount_of(limit.per_day, period_of(limit), 2, ROUND_NEAREST);
    return phrase_format("%s/%s", a.number.text, a.period->in_cell);
}

/* ---- Doubts and notes ------------------------------------------------------------------------ */

static struct phrase days_words(double days)
{
    if (days < 1)
        return phrase_estimate(days * DAY_SECONDS, ROUND_DOWN);
    const double unit = pow(10, floor(log10(days)) - 1);
    const double rounded = floor(days / unit + 1e-9) * unit;
    return phrase_format("%.10g day%s", rounded, rounded == 1 ? "" : "s");
}

const char *rate_lack_words(struct arena *arena, const struct rate *rate, struct rate_limit limit)
{
    const struct amount high = amount_of(rate->per_day.high, period_of(limit), 2, ROUND_UP);
    switch (rate_doubt_of(rate, limit)) {
    case DOUBT_NONE: /* the limit is a lower one */
        return "the 95 % interval contains the limit";
    case DOUBT_NO_LEADER:
        return "no run of the estimate reached a steady state with a leader";
    case DOUBT_RECORDING:
        return arena_format(arena, "the estimate could replay only %s of the recorded %s",
                            days_words(rate->days).text, days_words(rate->recorded_days).text);
    case DOUBT_INTERVAL:
        return arena_format(arena, "the 95 %% interval reaches %s %s", high.number.text,
                            high.period->in_sentence);
    case DOUBT_EFFECTIVE_SIZE:
        return arena_format(arena, "the estimate has an effective sample size of only %.0f",
                            floor(rate->effective_size));
    case DOUBT_FEW_EPISODES:
        return arena_format(arena, "the estimate's budget of events allowed only %s",
                            phrase_counted(rate->episodes, "episode").text);
    case DOUBT_CUT_STALLS:
        return "some stalls last over 100 timeouts, and the estimate cuts them short";
    case DOUBT_UNBIASED_DELAY:
        return "the estimate can miss false failovers after long delays, from jitter of over half "
               "a timeout or from a busy node";
    }
    sim_unreachable();
}

const char *rate_doubt(struct arena *arena, const struct rate *rate, struct rate_limit limit)
{
    if (!rate_has_value(rate) || rate_is_proven(rate, limit))
        return NULL;
    return arena_format(arena, "The limit is not proven: %s.", rate_lack_words(arena, rate, limit));
}

const char *rate_span(struct arena *arena, const struct rate *rate)
{
    if (rate->recorded_days <= 0)
        return NULL;
    return arena_format(arena, "The recorded stalls cover only %s, and show no rarer ones.",
                        days_words(rate->recorded_days).text);
}

const char *rate_version_note(struct arena *arena, const struct rate *rate)
{
    if (rate->earlier_version[0] == '\0')
        return NULL;
    return arena_format(
        arena,
        "Conclave %s made these rates, which can miss packet loss and other leaders. "
        "Repeat the sweep.",
        rate->earlier_version);
}

const char *rate_single_stall_words(struct arena *arena, const struct rate *rate)
{
    if (rate->single_stall == 0)
        return NULL;
    return arena_format(arena, "`faults.%u` happens once; give it `every`", rate->single_stall - 1);
}

const char *rate_omission_words(struct arena *arena, const struct rate *rate)
{
    static const char words[] = "false failovers after faults that the estimate omits";
    if (rate->single_stall == 0)
        return arena_format(arena, "%s, such as failures", words);
    return arena_format(arena, "%s (%s)", words, rate_single_stall_words(arena, rate));
}

void rate_put(struct json *j, const struct rate *rate, const char *repeat)
{
    static const char key[] = "false_failovers_per_day";
    if (!rate_has_value(rate)) {
        json_text(j, key, NULL);
        return;
    }
    json_begin(j, key, '{');
    json_real(j, "value", true, rate->per_day.value);
    json_real(j, "low", true, rate->per_day.low);
    json_real(j, "high", rate_has_upper_end(rate), rate->per_day.high);
    json_text(j, "worst_leader", rate->worst_leader[0] != '\0' ? rate->worst_leader : NULL);
    json_text(j, "version",
              rate->earlier_version[0] != '\0' ? rate->earlier_version : CONCLAVE_VERSION);
    json_text(j, "repeat", repeat);
    json_end(j, '}');
}
