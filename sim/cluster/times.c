#include "sim/cluster/times.h"

/* News of a new leader needs so many round trips to reach the old one, and to be answered. */
#define HANDOVER_ROUND_TRIPS 4
#define TIMEOUT_MAX (7 * DAY) /* thousands of timeouts still fit into a sim_ns */

static sim_ns longer(sim_ns a, sim_ns b)
{
    return a > b ? a : b;
}

/* The longest of a few draws. distribution_upper() would follow a heavy tail for minutes. */
static sim_ns long_latency(const struct distribution *latency)
{
    struct rng stream = rng_stream(0, RNG_LINK, 0, 0);
    sim_ns longest = 0;
    for (unsigned i = 0; i < 20; i++)
        longest = longer(longest, distribution_draw(latency, &stream));
    return longest;
}

sim_ns times_round_trip(const struct scenario *s)
{
    sim_ns longest = long_latency(&s->network.latency);
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency)
            longest = longer(longest, long_latency(&s->links[i].conditions.latency));
    return sim_times(longest, 2);
}

sim_ns times_usual_sync(const struct scenario *s)
{
    return long_latency(&s->disk_sync);
}

sim_ns times_sync(const struct scenario *s)
{
    sim_ns longest = times_usual_sync(s);
    for (node_id id = 0; s->machines != NULL && id < s->nodes + s->services; id++)
        if (s->machines[id] != NULL)
            longest = longer(longest, long_latency(&s->machines[id]->disk_sync));
    return longest;
}

sim_ns times_handover(const struct scenario *s)
{
    /* Fencing shuts the old leader out with the first write of the new one. */
    return sim_add(sim_times(times_round_trip(s), HANDOVER_ROUND_TRIPS),
                   s->workload.guard == GUARD_FENCING ? s->workload.interval : 0);
}

sim_ns times_timeout(const struct scenario *s)
{
    const struct algorithm *a = s->algorithm;
    sim_ns timeout = times_handover(s) / HANDOVER_ROUND_TRIPS + 1;
    for (node_id id = 0; id < s->nodes; id++)
        timeout
            = longer(timeout, a->patience != NULL ? a->patience(s->configs[id], s->nodes) : SECOND);
    return timeout < TIMEOUT_MAX ? timeout : TIMEOUT_MAX;
}
