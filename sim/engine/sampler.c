#include "sim/engine/sampler.h"

#include "sim/engine/world_state.h"
#include "sim/observe/elections_state.h"

void world_use_sampler(struct world *w, const struct sampler *sampler, uint64_t seed)
{
    w->sampler = sampler;
    w->samples_packets = sampler->sees_packets;
    world_reset(w, seed);
}

void world_reseed(struct world *w, uint64_t seed)
{
    w->seed = seed;
    for (node_id id = 0; id < w->total; id++)
        w->nodes[id].rng = rng_stream(seed, RNG_NODE, id, 0);
}

void world_begin_fault(struct world *w, uint32_t spec, sim_ns length, struct rng *stream)
{
    sim_assert(length > 0);
    sim_assert(w->current == NODE_NONE);
    w->cause = UINT64_MAX;
    w->given_length = length;
    schedule_begin_with(w, spec, stream);
    w->given_length = 0;
}

const struct election_row *world_last_election(const struct world *w)
{
    return election_rows_last(&w->elections->rows);
}

uint32_t world_link_class(const struct world *w, node_id node)
{
    sim_assert(node < w->total);
    return w->link_class[node];
}
