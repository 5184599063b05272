#include "analysis/record/rate.h"

#include <math.h>

#define PLAIN_COUNT_MIN 10u /* with fewer, the plain runs could prevail by chance */

#define WORD(name, word) word,
const char *const rate_example_names[] = {RATE_EXAMPLES(WORD) NULL};
const char *const stall_target_names[] = {STALL_TARGETS(WORD) NULL};

uint64_t rate_count(const struct rate *rate)
{
    return rate->plain.count + rate->extra.count;
}

uint64_t rate_events(const struct rate *rate)
{
    return rate->plain.events + rate->extra.events;
}

double rate_days(const struct rate *rate)
{
    return rate->plain.days + rate->extra.days;
}

double rate_covered_days(const struct rate *rate)
{
    return rate->has_other_causes ? rate->plain.days : rate_days(rate);
}

double rate_effective_count(const struct rate *rate)
{
    if (rate->other_count == 0 || rate->plain.days <= 0)
        return (double) rate_count(rate);
    const double of_stalls = (double) (rate_count(rate) - rate->other_count) / rate_days(rate);
    const double of_others = (double) rate->other_count / rate->plain.days;
    const double variance = of_stalls / rate_days(rate) + of_others / rate->plain.days;
    return (of_stalls + of_others) * (of_stalls + of_others) / variance;
}

struct estimate rate_of_plain_runs(const struct rate *rate)
{
    return estimate_poisson(rate->plain.count, rate->plain.days);
}

static struct estimate rate_of_all_runs(const struct rate *rate)
{
    if (rate->extra.runs == 0 || (rate->other_count == 0 && !rate->has_other_causes))
        return estimate_poisson(rate_count(rate), rate_days(rate));
    /* Each cause has its own days. The distances to the ends add up as deviations do. */
    const struct estimate a
        = estimate_poisson(rate_count(rate) - rate->other_count, rate_days(rate));
    const struct estimate b = estimate_poisson(rate->other_count, rate->plain.days);
    const double below[] = {a.value - a.low, b.value - b.low},
                 above[] = {a.high - a.value, b.high - b.value};
    const double value = a.value + b.value;
    return (struct estimate){value, value - sqrt(below[0] * below[0] + below[1] * below[1]),
                             .high = value + sqrt(above[0] * above[0] + above[1] * above[1])};
}

struct estimate rate_per_day(const struct rate *rate)
{
    if (rate->is_undisturbed)
        return (struct estimate){0};
    /* Extra stalls lose the regular gaps of the written ones, so they can show too low a rate. */
    const struct estimate all = rate_of_all_runs(rate);
    if (rate->plain.count >= PLAIN_COUNT_MIN && rate_of_plain_runs(rate).low > all.value)
        return rate_of_plain_runs(rate);
    return all;
}
