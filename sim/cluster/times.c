#include "sim/cluster/times.h"

#include "sim/base/names.h"
#include "sim/network/link_table.h"

#define TIMEOUT_MAX (7 * DAY) /* thousands of timeouts still fit into a sim_ns */

/* The longest of a few draws. distribution_upper() would follow a heavy tail for minutes. */
static sim_ns long_latency(const struct distribution *latency)
{
    struct rng stream = rng_stream(0, RNG_LINK, 0, 0);
    sim_ns longest = 0;
    for (unsigned i = 0; i < 20; i++)
        longest = sim_max(longest, distribution_draw(latency, &stream));
    return longest;
}

sim_ns times_round_trip(const struct scenario *s)
{
    sim_ns longest = long_latency(&s->network.latency);
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency)
            longest = sim_max(longest, long_latency(&s->links[i].conditions.latency));
    return sim_times(longest, 2);
}

static sim_ns round_trip_between(const struct world *w, node_id one, node_id other)
{
    const struct link_conditions *there = link_table_at(w, one, other);
    const struct link_conditions *back = link_table_at(w, other, one);
    const sim_ns latency = long_latency(&there->latency);
    return sim_add(latency, back == there ? latency : long_latency(&back->latency));
}

sim_ns times_round_trip_of_leaders(const struct world *w, node_id one, node_id other)
{
    const bool meet_only_in_store = w->needs.what == NEEDS_STORE;
    sim_ns longest = meet_only_in_store ? 0 : round_trip_between(w, one, other);
    for (node_id service = w->node_count; service < w->total; service++) {
        longest = sim_max(longest, round_trip_between(w, one, service));
        longest = sim_max(longest, round_trip_between(w, other, service));
    }
    return longest;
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
            longest = sim_max(longest, long_latency(&s->machines[id]->disk_sync));
    return longest;
}

sim_ns times_handover(const struct scenario *s)
{
    /* Fencing shuts the old leader out with the first write of the new one. */
    return sim_add(sim_times(times_round_trip(s), HANDOVER_ROUND_TRIPS),
                   s->workload.guard == GUARD_FENCING ? s->workload.interval : 0);
}

sim_ns times_election_timeout(const struct scenario *s)
{
    return s->algorithm->patience == NULL ? SECOND : s->algorithm->patience(s->config, s->nodes);
}

sim_ns times_implied_failure_timeout(const struct algorithm *a, const void *config)
{
    const struct scaled_time *t = a->scaled_times;
    while (t != NULL && t->option != NULL && t->percent != 100)
        t++;
    for (uint32_t i = 0; t != NULL && t->option != NULL && i < a->option_count; i++)
        if (names_equal(a->options[i].name, t->option)) /* a range begins with its lower end */
            return *(const sim_ns *) ((const char *) config + a->options[i].offset);
    return 0;
}

sim_ns times_failure_timeout(const struct scenario *s)
{
    const sim_ns implied = times_implied_failure_timeout(s->algorithm, s->config);
    if (implied > 0)
        return implied;
    const struct algorithm *a = s->algorithm;
    return a->least_patience != NULL ? a->least_patience(s->config) : times_election_timeout(s);
}

sim_ns times_timeout(const struct scenario *s)
{
    const struct algorithm *a = s->algorithm;
    sim_ns timeout = sim_add(times_round_trip(s), 1);
    for (node_id id = 0; id < s->nodes; id++)
        timeout = sim_max(timeout,
                          a->patience != NULL ? a->patience(s->configs[id], s->nodes) : SECOND);
    return timeout < TIMEOUT_MAX ? timeout : TIMEOUT_MAX;
}

sim_ns times_overlap(const struct scenario *s)
{
    const sim_ns handover = times_handover(s);
    return sim_add(handover, sim_max(times_timeout(s), handover / HANDOVER_ROUND_TRIPS + 1));
}

sim_ns times_skew_bound(const struct scenario *scenario)
{
    const struct algorithm *of = scenario->algorithm;
    if ((of->assumptions & ASSUMES_BOUNDED_SKEW) == 0)
        return SIM_FOREVER;
    if (of->skew_bound == NULL)
        return 0;
    sim_ns lowest = of->skew_bound(scenario->config);
    for (node_id id = 0; scenario->configs != NULL && id < scenario->nodes; id++) {
        const sim_ns own = of->skew_bound(scenario->configs[id]);
        lowest = own < lowest ? own : lowest;
    }
    return lowest;
}
