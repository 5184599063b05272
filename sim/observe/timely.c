#include "sim/observe/timely.h"

#define CERTAIN (UINT64_C(1) << 32)
#define LOSS_MAX (CERTAIN / 50 + 1) /* 2 %, as the language rounds it */

bool network_loses(const struct scenario *s)
{
    bool loses = s->network.loss > 0 || s->network.has_burst;
    for (uint32_t k = 0; k < s->link_count; k++)
        loses = loses || s->links[k].conditions.loss > 0 || s->links[k].conditions.has_burst;
    return loses;
}

/* Few messages are lost in all, and in a burst no more than about four in a row. */
static bool loses_little(const struct link_conditions *c)
{
    const struct burst_loss *b = &c->burst;
    if (!c->has_burst)
        return c->loss <= LOSS_MAX;
    if (b->bad_to_good < CERTAIN / 4)
        return false;
    uint64_t bad = b->good_to_bad >> 8, good = b->bad_to_good >> 8; /* room for the products */
    uint64_t lost = bad * (b->loss_bad >> 8) + good * (b->loss_good >> 8);
    sim_assert(good > 0);
    return lost / (bad + good) << 8 <= LOSS_MAX;
}

/* Circuit breakers and adaptive timeouts make the bound longer, but no node's election timeout. */
static bool suits(const struct scenario *s, sim_ns delay, sim_ns bound)
{
    sim_assert(delay >= 0);
    const struct algorithm *a = s->algorithm;
    if (a->delay_bound != NULL)
        return delay <= a->delay_bound(s->config);
    if (a->patience != NULL && sim_times(delay, 4) > a->patience(s->config, s->nodes))
        return false;
    return sim_times(delay, 80) <= bound;
}

bool network_loses_much(const struct scenario *s)
{
    for (uint32_t k = 0; k < s->link_count; k++)
        if (!loses_little(&s->links[k].conditions))
            return true;
    return !loses_little(&s->network);
}

sim_ns network_longest_delay(const struct scenario *s)
{
    sim_ns latency = distribution_upper(&s->network.latency);
    for (uint32_t k = 0; k < s->link_count; k++) {
        const struct link_conditions *c = &s->links[k].conditions;
        if (c->has_latency && distribution_upper(&c->latency) > latency)
            latency = distribution_upper(&c->latency);
    }
    return sim_add(latency, scenario_disk_upper(s));
}

bool network_is_timely(const struct scenario *s, sim_ns bound)
{
    return !network_loses_much(s) && suits(s, network_longest_delay(s), bound);
}
