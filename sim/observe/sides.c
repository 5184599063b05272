#include "sim/observe/sides.h"

#include "sim/scenario.h"

void sides_reset(struct side *sides, uint32_t members)
{
    for (node_id id = 0; id < members; id++)
        sides[id] = (struct side){.leader = NODE_NONE, .lost_at = TIME_NONE};
}

static bool serves(const struct world *w, node_id leader, node_id member)
{
    return leader != NODE_NONE && world_acts(w, leader)
           && world_passes_both_ways(w, leader, member);
}

static node_id find_leader(const struct world *w, node_id member)
{
    for (node_id id = 0; id < world_scenario(w)->nodes; id++)
        if (serves(w, id, member))
            return id;
    return NODE_NONE;
}

void sides_look(struct side *sides, const struct world *w, enum election_trigger by, sim_ns at)
{
    for (node_id id = 0; id < world_scenario(w)->nodes; id++) {
        struct side *side = &sides[id];
        const node_id leader = serves(w, side->leader, id) ? side->leader : find_leader(w, id);
        const bool had_leader = side->leader != NODE_NONE && side->lost_at == TIME_NONE;
        if (leader == id || !world_is_running(w, id))
            sides_reset(side, 1);
        else if (leader != NODE_NONE)
            *side = (struct side){.leader = leader, .lost_at = TIME_NONE};
        else if (had_leader)
            *side = (struct side){side->leader, at, by};
    }
}
