#include "scenarios/language/read/latency_bound.h"

#include <string.h>

#include "scenarios/language/read/reader.h"
#include "sim/cluster/times.h"

/* The first message of a connection arrives after SYN, SYN-ACK and its own trip. */
#define TRIPS_WITH_HANDSHAKE 3

/* The upper end of a heavy tail lies at minutes, so a long round trip limits the result. */
static sim_ns highest_latency(const struct scenario *s)
{
    sim_ns highest = distribution_upper(&s->network.latency);
    for (uint32_t i = 0; i < s->link_count; i++) {
        const struct link_conditions *c = &s->links[i].conditions;
        if (c->has_latency && distribution_upper(&c->latency) > highest)
            highest = distribution_upper(&c->latency);
    }
    const sim_ns round_trip = times_round_trip(s);
    return highest < round_trip ? highest : round_trip;
}

bool latency_bound_follows_network(const struct yaml *root, const struct algorithm *a,
                                   const char *option)
{
    for (const struct scaled_time *t = a->scaled_times; t != NULL && t->option != NULL; t++)
        if (t->bounds_latency && strcmp(t->option, option) == 0)
            return yaml_find(yaml_find(root, a->name, NULL), option, NULL) == NULL;
    return false;
}

bool latency_bound_fit(const struct reader *r, void *config)
{
    const struct algorithm *a = r->scenario->algorithm;
    const unsigned trips = r->scenario->transport == TRANSPORT_TCP ? TRIPS_WITH_HANDSHAKE : 1;
    bool changed = false;
    for (uint32_t i = 0; i < a->option_count; i++) {
        if (!latency_bound_follows_network(r->root, a, a->options[i].name))
            continue;
        const sim_ns latency = sim_times(highest_latency(r->scenario), trips);
        sim_ns *bound = (void *) ((char *) config + a->options[i].offset);
        if (*bound < latency) {
            *bound = latency;
            changed = true;
        }
    }
    return changed;
}
