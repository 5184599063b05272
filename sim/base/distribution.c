#include "sim/distribution.h"

#include <stddef.h>

#include "sim/assert.h"
#include "sim/base/fixed.h"
#include "sim/base/gamma.h"
#include "sim/base/quantile.h"

#define LN2 INT64_C(2977044472) /* with 32 fraction bits */

const struct distribution_info distribution_infos[DISTRIBUTION_KIND_COUNT] = {
    {"constant",
     "always the same value; a duration like 5ms means this",
     1,
     {{"value", PARAMETER_DURATION}},
     NULL},
    {"uniform",
     "all values from min to max are equally likely; a range like 5ms..10ms means this",
     2,
     {{"min", PARAMETER_DURATION}, {"max", PARAMETER_DURATION}},
     NULL},
    {"normal",
     "bell curve; a value below 0 is drawn again",
     2,
     {{"mean", PARAMETER_DURATION}, {"sd", PARAMETER_DURATION}},
     NULL},
    {"lognormal",
     "its logarithm has a normal distribution; typical of network latency",
     2,
     {{"median", PARAMETER_DURATION}, {"sigma", PARAMETER_NUMBER}},
     NULL},
    {"exponential", "time between independent arrivals", 1, {{"mean", PARAMETER_DURATION}}, NULL},
    {"pareto",
     "heavy tail: P(X > x) = (min / x)^alpha",
     2,
     {{"min", PARAMETER_DURATION}, {"alpha", PARAMETER_NUMBER}},
     NULL},
    {"weibull",
     "P(X > x) = exp(-(x / scale)^shape)",
     2,
     {{"scale", PARAMETER_DURATION}, {"shape", PARAMETER_NUMBER}},
     NULL},
    {"gamma",
     "sum of `shape` exponentials of mean `scale`",
     2,
     {{"scale", PARAMETER_DURATION}, {"shape", PARAMETER_NUMBER}},
     NULL},
    {"empirical",
     "interpolates between measured times in a file; a database keeps the times",
     1,
     {{"file", PARAMETER_FILE}},
     "The file has one duration per line, or is a table, or the output of ping, fping, mtr or "
     "Prometheus. A table needs a heading that names the column with the times, as in "
     "`seq,host,latency_ms` or `Time (s),Latency (ms)`. If several columns could have the "
     "times, choose one, as in empirical(FILE, column=pause_ms). Timestamps do not count: a "
     "column named like `timestamp` or `start_ms`, or like `Time (s)` if it is the first one or "
     "only rises. `conclave check` prints the column, its median and its maximum. "
     "Each row must have one cell for each "
     "column; a row of totals is an error, and so is a last row named like `max` or `All`. A "
     "decimal comma, as in `1,25`, needs a heading such as `latency_ms`; beside it, `1.250` is an "
     "error. Rows without a time, such as `NaN` or `timeout`, are skipped, and so are those "
     "whose `status` is `timeout`. The heading can stand behind `#`, and can be repeated. "
     "Name the unit of plain numbers once, in the heading or as empirical(FILE, ms). A "
     "latency is half a round trip: Conclave halves the times of ping, fping and mtr, and those of "
     "a column named like `rtt_ms` or `ping_ms`; `rtt` marks others, as in empirical(FILE, ms, "
     "rtt). As a `latency`, the output of ping, fping and mtr also sets the loss, and so does a "
     "column `loss` with cells like `15%`, unless the "
     "link or `network.loss` sets one: 19 % of lost round trips are 10 % in each direction. "
     "For these tools, only a summary or a reported timeout counts as loss; gaps in the sequence "
     "numbers and hosts that never answer do not. "
     "The summaries of `mtr --report` and `ping -q` have no single "
     "times, so Conclave makes samples with the same best, worst and average time and the same "
     "deviation; `mtr --raw` and plain `ping` save the real ones. One-way times can also stand in "
     "the scenario itself, each with its number of samples: empirical(1ms x92, 3ms, 1.2s x7)."},
};

static const char *check_shape(int64_t shape, const char *low, const char *high)
{
    if (shape < FIXED_ONE / 100)
        return low;
    return shape > 1000 * FIXED_ONE ? high : NULL;
}

/* Draws interpolate between neighbours. If the table were not sorted, or had values below 0, a draw
 * could be negative. */
static const char *check_table(const struct distribution *d)
{
    if (d->table_count == 0)
        return "holds no duration";
    if (d->table[0] < 0)
        return "holds a negative duration";
    for (uint32_t i = 1; i < d->table_count; i++)
        if (d->table[i] < d->table[i - 1])
            return "holds durations that are not sorted";
    return NULL;
}

const char *distribution_check(const struct distribution *d)
{
    if (d->kind != DISTRIBUTION_EMPIRICAL && d->a < 0)
        return "must not be negative";
    switch ((enum distribution_kind) d->kind) {
    case DISTRIBUTION_CONSTANT:
    case DISTRIBUTION_EXPONENTIAL:
        return NULL;
    case DISTRIBUTION_UNIFORM:
        return d->a > d->b ? "min must not exceed max" : NULL;
    case DISTRIBUTION_NORMAL:
        return d->b < 0 ? "sd must not be negative" : NULL;
    case DISTRIBUTION_LOGNORMAL:
        if (d->b < 0)
            return "sigma must not be negative";
        return d->b > 10 * FIXED_ONE ? "sigma must be at most 10" : NULL;
    case DISTRIBUTION_PARETO:
        return check_shape(d->b, "alpha must be at least 0.01", "alpha must be at most 1000");
    case DISTRIBUTION_WEIBULL:
    case DISTRIBUTION_GAMMA:
        return check_shape(d->b, "shape must be at least 0.01", "shape must be at most 1000");
    case DISTRIBUTION_EMPIRICAL:
        return check_table(d);
    case DISTRIBUTION_KIND_COUNT:
        break;
    }
    sim_unreachable();
}

/* Because mean >= 0, at least half of all draws are accepted. */
static sim_ns draw_normal(const struct distribution *d, struct rng *r)
{
    sim_assert(d->a >= 0);
    for (;;) {
        sim_ns value = sim_add(d->a, fixed_multiply(d->b, fixed_normal(rng_next(r))));
        if (value >= 0)
            return value;
    }
}

static int64_t unit_exponential(uint64_t word) /* the mean is 1, with 32 fraction bits */
{
    return fixed_multiply(fixed_minus_log2_uniform(word), LN2);
}

static sim_ns exponential_of(const struct distribution *d, uint64_t word)
{
    return fixed_multiply(d->a, unit_exponential(word));
}

static sim_ns weibull_of(const struct distribution *d, uint64_t word)
{
    sim_assert(d->b > 0);
    int64_t e = unit_exponential(word);
    return e <= 0 ? 0 : fixed_scale(d->a, fixed_divide(fixed_log2((uint64_t) e), d->b));
}

/* Sigma is for powers of e, but fixed_scale() uses powers of 2. */
static sim_ns lognormal_at(const struct distribution *d, int64_t deviate)
{
    return fixed_scale(d->a, fixed_divide(fixed_multiply(d->b, deviate), LN2));
}

static sim_ns pareto_of(const struct distribution *d, uint64_t word)
{
    return fixed_scale(d->a, fixed_divide(fixed_minus_log2_uniform(word), d->b));
}

/* For shape >= 1, by Marsaglia and Tsang 2000. */
static int64_t gamma_at_least_one(int64_t shape, struct rng *r)
{
    sim_assert(shape >= FIXED_ONE);
    int64_t third = FIXED_ONE / 3, d = shape - third;
    int64_t c = fixed_divide(FIXED_ONE, fixed_sqrt(9 * d));
    sim_assert(c > 0);
    for (;;) {
        int64_t x = fixed_normal(rng_next(r));
        int64_t root = FIXED_ONE + fixed_multiply(c, x);
        int64_t minus_ln_u = unit_exponential(rng_next(r));
        if (root <= 0)
            continue;
        int64_t v = fixed_multiply(fixed_multiply(root, root), root);
        if (v <= 0)
            continue;
        int64_t ln_v = fixed_multiply(fixed_log2((uint64_t) v), LN2);
        int64_t bound
            = fixed_multiply(x, x) / 2 + d - fixed_multiply(d, v) + fixed_multiply(d, ln_v);
        if (-minus_ln_u < bound)
            return fixed_multiply(d, v);
    }
}

/* For shape < 1, the result is gamma(shape + 1) * u^(1 / shape). */
static sim_ns draw_gamma(const struct distribution *d, struct rng *r)
{
    sim_assert(d->b > 0);
    if (d->b >= FIXED_ONE)
        return fixed_multiply(d->a, gamma_at_least_one(d->b, r));
    int64_t one_more = gamma_at_least_one(d->b + FIXED_ONE, r);
    int64_t power = fixed_divide(fixed_minus_log2_uniform(rng_next(r)), d->b);
    return fixed_scale(fixed_multiply(d->a, one_more), -power);
}

static sim_ns empirical_of(const struct distribution *d, uint64_t word)
{
    sim_assert(d->table_count > 1);
    rng_word position = (rng_word) word * (d->table_count - 1);
    uint32_t below = (uint32_t) (position >> 64);
    sim_assert(below + 1 < d->table_count);
    int64_t within = (int64_t) ((uint64_t) position >> 32);
    return d->table[below] + fixed_multiply(d->table[below + 1] - d->table[below], within);
}

static sim_ns draw(const struct distribution *d, struct rng *r)
{
    switch ((enum distribution_kind) d->kind) {
    case DISTRIBUTION_CONSTANT:
        return d->a;
    case DISTRIBUTION_UNIFORM:
        return rng_between(r, d->a, d->b);
    case DISTRIBUTION_NORMAL:
        return draw_normal(d, r);
    case DISTRIBUTION_LOGNORMAL:
        return lognormal_at(d, fixed_normal(rng_next(r)));
    case DISTRIBUTION_EXPONENTIAL:
        return exponential_of(d, rng_next(r));
    case DISTRIBUTION_PARETO:
        return pareto_of(d, rng_next(r));
    case DISTRIBUTION_WEIBULL:
        return weibull_of(d, rng_next(r));
    case DISTRIBUTION_GAMMA:
        return draw_gamma(d, r);
    case DISTRIBUTION_EMPIRICAL:
        return d->table_count == 1 ? d->table[0] : empirical_of(d, rng_next(r));
    case DISTRIBUTION_KIND_COUNT:
        break;
    }
    sim_unreachable();
}

static sim_ns held(sim_ns value)
{
    return value > DISTRIBUTION_MAX ? DISTRIBUTION_MAX : value;
}

sim_ns distribution_draw(const struct distribution *d, struct rng *r)
{
    return held(draw(d, r));
}

/* The standard normal deviate that this share of all exceed, in parts of 2^64. */
static int64_t normal_quantile_of(uint64_t tail)
{
    const uint64_t smaller = tail >> 63 ? ~tail : tail;
    const int64_t z = fixed_normal(smaller > QUANTILE_TAIL_MIN ? smaller : QUANTILE_TAIL_MIN);
    return tail >> 63 ? -z : z;
}

static sim_ns normal_of(const struct distribution *d, uint64_t tail)
{
    return sim_add(d->a, fixed_multiply(d->b, normal_quantile_of(tail)));
}

/* Values below 0 are drawn again, so `tail` is a share of the others. */
static sim_ns quantile_of_normal(const struct distribution *d, uint64_t tail)
{
    uint64_t accepted = 0;
    for (uint64_t bit = UINT64_C(1) << 63; bit > UINT32_MAX; bit >>= 1)
        if (normal_of(d, accepted | bit) >= 0)
            accepted |= bit;
    return normal_of(d, (uint64_t) ((rng_word) tail * accepted >> 64));
}

static sim_ns quantile(const struct distribution *d, uint64_t tail)
{
    switch ((enum distribution_kind) d->kind) {
    case DISTRIBUTION_CONSTANT:
        return d->a;
    case DISTRIBUTION_UNIFORM:
        return d->b - (sim_ns) ((rng_word) tail * ((uint64_t) (d->b - d->a) + 1) >> 64);
    case DISTRIBUTION_NORMAL:
        return quantile_of_normal(d, tail);
    case DISTRIBUTION_LOGNORMAL:
        return lognormal_at(d, normal_quantile_of(tail));
    case DISTRIBUTION_EXPONENTIAL:
        return exponential_of(d, tail);
    case DISTRIBUTION_PARETO:
        return pareto_of(d, tail);
    case DISTRIBUTION_WEIBULL:
        return weibull_of(d, tail);
    case DISTRIBUTION_GAMMA:
        return fixed_scale(d->a, gamma_log2_quantile(d->b, tail));
    case DISTRIBUTION_EMPIRICAL:
        return d->table_count == 1 ? d->table[0] : empirical_of(d, ~tail);
    case DISTRIBUTION_KIND_COUNT:
        break;
    }
    sim_unreachable();
}

sim_ns distribution_quantile(const struct distribution *d, uint64_t tail)
{
    return held(quantile(d, tail > QUANTILE_TAIL_MIN ? tail : QUANTILE_TAIL_MIN));
}

/* The quantile 1 - 10^-6. It lies 4.7534 standard deviations above the mean of a normal
 * distribution, or 19.9316 times as far out as the point that halves an exponential tail. */
static sim_ns upper(const struct distribution *d)
{
    const int64_t z = INT64_C(20415855000), doublings = INT64_C(85605530000);
    int64_t e = fixed_multiply(doublings, LN2);
    switch ((enum distribution_kind) d->kind) {
    case DISTRIBUTION_CONSTANT:
        return d->a;
    case DISTRIBUTION_UNIFORM:
        return d->b;
    case DISTRIBUTION_NORMAL:
        return sim_add(d->a, fixed_multiply(d->b, z + FIXED_ONE));
    case DISTRIBUTION_LOGNORMAL:
        return fixed_scale(d->a, fixed_divide(fixed_multiply(d->b, z), LN2));
    case DISTRIBUTION_EXPONENTIAL:
        return fixed_multiply(d->a, e);
    case DISTRIBUTION_PARETO:
        return fixed_scale(d->a, fixed_divide(doublings, d->b));
    case DISTRIBUTION_WEIBULL:
        return fixed_scale(d->a, fixed_divide(fixed_log2((uint64_t) e), d->b));
    case DISTRIBUTION_GAMMA: /* by Chernoff, less than exp(-e) lies beyond 2 (shape + e) */
        return fixed_multiply(d->a, 2 * (d->b + e));
    case DISTRIBUTION_EMPIRICAL:
        return d->table[d->table_count - 1];
    case DISTRIBUTION_KIND_COUNT:
        break;
    }
    sim_unreachable();
}

sim_ns distribution_upper(const struct distribution *d)
{
    sim_assert(distribution_check(d) == NULL);
    return held(upper(d));
}

/* The quantile 10^-3, or less. It lies 3.0902 standard deviations below the mean of a normal
 * distribution, and 10^-3 is 2^-9.9658. */
static sim_ns lower(const struct distribution *d)
{
    const int64_t z = INT64_C(13272447000), halvings = INT64_C(42802718000);
    const int64_t one_over_e = INT64_C(1580030168);
    switch ((enum distribution_kind) d->kind) {
    case DISTRIBUTION_CONSTANT:
    case DISTRIBUTION_PARETO:
        return d->a;
    case DISTRIBUTION_UNIFORM:
        return d->a + (d->b - d->a) / 1000;
    case DISTRIBUTION_NORMAL:
        return fixed_multiply(d->b, z) < d->a ? d->a - fixed_multiply(d->b, z) : 0;
    case DISTRIBUTION_LOGNORMAL:
        return fixed_scale(d->a, -fixed_divide(fixed_multiply(d->b, z), LN2));
    case DISTRIBUTION_EXPONENTIAL:
        return d->a / 1000;
    case DISTRIBUTION_WEIBULL:
        return fixed_scale(d->a, -fixed_divide(halvings, d->b));
    case DISTRIBUTION_GAMMA: /* less than (e x / (scale shape))^shape lies below x */
        return fixed_scale(fixed_multiply(d->a, fixed_multiply(d->b, one_over_e)),
                           -fixed_divide(halvings, d->b));
    case DISTRIBUTION_EMPIRICAL:
        return d->table[(d->table_count - 1) / 1000];
    case DISTRIBUTION_KIND_COUNT:
        break;
    }
    sim_unreachable();
}

sim_ns distribution_lower(const struct distribution *d)
{
    return held(lower(d));
}
