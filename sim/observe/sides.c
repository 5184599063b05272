#include "sim/observe/sides.h"

#include "sim/cluster/membership.h"
#include "sim/scenario.h"

bool sides_is_in_majority(const struct world *w, node_id member)
{
    const uint32_t members = world_scenario(w)->nodes;
    uint32_t connected = 0;
    for (node_id id = 0; id < members; id++)
        connected += world_passes_both_ways(w, member, id);
    sim_assert(connected > 0); /* itself */
    return connected >= membership_majority(w);
}

bool sides_have_majority(const struct world *w)
{
    for (node_id id = 0; id < world_scenario(w)->nodes; id++)
        if (sides_is_in_majority(w, id))
            return true;
    return false;
}

void sides_reset(struct side *sides, uint32_t members)
{
    for (node_id id = 0; id < members; id++)
        sides[id] = (struct side){.leader = NODE_NONE, .lost_at = TIME_NONE};
}

bool side_has_leader(const struct side *side)
{
    return side->leader != NODE_NONE && side->lost_at == TIME_NONE;
}

static bool serves(const struct world *w, node_id leader, node_id member)
{
    return world_acts(w, leader) && world_passes_both_ways(w, leader, member);
}

/* Outside a majority, a member that is down, or is the lost leader itself, waits for nobody. */
static bool awaits_successor(const struct side *side, const struct world *w, node_id member)
{
    const bool is_follower = side->leader != member && world_is_running(w, member);
    return is_follower || sides_is_in_majority(w, member);
}

/* Gives the leader to the members within its reach that have none, and returns their number. */
static uint32_t assign_leader(struct side *sides, const struct world *w, node_id leader)
{
    uint32_t assigned = 0;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++) {
        if (side_has_leader(&sides[id]) || !serves(w, leader, id))
            continue;
        sides[id] = (struct side){.leader = leader, .lost_at = TIME_NONE};
        assigned++;
    }
    return assigned;
}

void sides_look(struct side *sides, const struct world *w, enum election_trigger by, sim_ns at)
{
    const uint32_t members = world_scenario(w)->nodes;
    uint32_t leaderless = 0;
    for (node_id id = 0; id < members; id++) {
        struct side *side = &sides[id];
        if (side_has_leader(side) && !serves(w, side->leader, id))
            *side = (struct side){side->leader, at, by};
        if (side->lost_at != TIME_NONE && !awaits_successor(side, w, id))
            sides_reset(side, 1);
        leaderless += !side_has_leader(side);
    }
    for (node_id id = 0; id < members && leaderless > 0; id++)
        if (world_acts(w, id))
            leaderless -= assign_leader(sides, w, id);
}

void sides_note_step_down(struct side *sides, const struct world *w, const struct record *r)
{
    const bool yields = r->detail == STEP_DOWN_HIGHER_TERM || r->detail == STEP_DOWN_TRANSFER;
    for (node_id id = 0; yields && id < world_scenario(w)->nodes; id++)
        if (side_has_leader(&sides[id]) && sides[id].leader == r->node)
            sides_reset(&sides[id], 1);
    sides_look(sides, w, r->detail == STEP_DOWN_STOP ? TRIGGER_STOP : TRIGGER_TIMEOUT, r->at);
}

struct side sides_latest_loss(const struct side *sides, const struct world *w, node_id member)
{
    static_assert(TIME_NONE < 0, "no loss is earlier than any loss");
    struct side latest = sides[member];
    if (side_has_leader(&latest))
        return latest;
    for (node_id id = 0; id < world_scenario(w)->nodes; id++)
        if (sides[id].lost_at > latest.lost_at && world_passes_both_ways(w, member, id))
            latest = sides[id];
    return latest;
}
