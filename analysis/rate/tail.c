#include "analysis/rate/tail.h"

#include <math.h>

#include "sim/base/quantile.h"

static constexpr double STEP_FACTOR = 0.7498942093324559; /* 10^(-1 / TAIL_STEPS_PER_DECADE) */

static sim_ns quantile_at(const struct distribution *d, double share)
{
    return distribution_quantile(d, share < 1 ? (uint64_t) (share * 0x1p64) : UINT64_MAX);
}

/* Equal samples, or a constant, give one length a share of its own. */
static struct tail_step step_at(const struct distribution *d, double share)
{
    const sim_ns length = quantile_at(d, share);
    if (quantile_at(d, share * 1.001) < length)
        return (struct tail_step){length, share};
    if (quantile_at(d, 1) >= length)
        return (struct tail_step){length, 1};
    double low = share, high = 1;
    while (high > low * 1.0001) {
        const double middle = sqrt(low * high);
        if (quantile_at(d, middle) >= length)
            low = middle;
        else
            high = middle;
    }
    return (struct tail_step){length, low};
}

void tail_open(struct tail_table *tail, const struct distribution *distribution)
{
    double share = 1;
    tail->distribution = *distribution;
    tail->steps[0] = (struct tail_step){0, 1};
    for (unsigned i = 1; i < TAIL_STEP_COUNT; i++) {
        share *= STEP_FACTOR;
        tail->steps[i] = step_at(distribution, share);
    }
}

sim_ns tail_draw(const struct tail_table *tail, unsigned step, struct rng *random)
{
    sim_assert(step < TAIL_STEP_COUNT);
    const struct tail_step *s = &tail->steps[step];
    const sim_ns length = quantile_at(&tail->distribution, s->share * random_share(random));
    return length > s->length ? length : s->length; /* a quantile is rounded */
}

unsigned tail_step_of(const struct tail_table *tail, sim_ns length)
{
    unsigned low = 0, high = TAIL_STEP_COUNT;
    while (high - low > 1) {
        const unsigned middle = (low + high) / 2;
        if (tail->steps[middle].length <= length)
            low = middle;
        else
            high = middle;
    }
    return low;
}

double tail_share_above(const struct tail_table *tail, sim_ns length)
{
    const unsigned step = tail_step_of(tail, length);
    return step == TAIL_STEP_COUNT - 1 ? 0 : tail->steps[step].share;
}

double tail_mean_excess(const struct tail_table *tail, sim_ns length)
{
    double sum = 0, share = 1;
    for (unsigned i = 1; i < TAIL_STEP_COUNT; i++) {
        const double next = share * STEP_FACTOR;
        const sim_ns middle = quantile_at(&tail->distribution, (share + next) / 2);
        sum += middle > length ? (share - next) * (double) (middle - length) : 0;
        share = next;
    }
    return sum;
}
