#include "sim/observe/recovery.h"

#include "sim/cluster/membership.h"

/* The node that leads the cluster as it should: it acts, reaches what it needs, and if it needs
 * members, these follow it. Or NODE_NONE. */
static node_id accepted_leader(const struct collector *c, const struct world *w)
{
    for (uint32_t i = 0; c->available && i < c->leading_count; i++) {
        node_id leader = c->leading[i].node;
        sim_assert(leader < c->scenario->nodes);
        if (world_acts(w, leader) && world_is_usable(w, leader) && world_is_followed(w, leader))
            return leader;
    }
    return NODE_NONE;
}

static bool all_follow(const struct collector *c, const struct world *w, node_id leader)
{
    sim_assert(leader < c->scenario->nodes);
    for (node_id id = 0; id < c->scenario->nodes; id++)
        if (world_is_running(w, id) && !world_is_paused(w, id) && world_view(w, id).leader != leader
            && membership_has(w, id) && world_passes_both_ways(w, leader, id))
            return false;
    return true;
}

/* A node that comes back with a higher term deposes the leader. The heal is the reason for that
 * outage, so the cluster has not recovered before. The node can no longer do this once it follows
 * the leader. */
static bool is_undone(const struct collector *c)
{
    uint32_t last = c->outages.count;
    sim_assert(c->healed);
    if (c->available || last == 0)
        return false;
    const struct outage_row *row = (const struct outage_row *) c->outages.rows + (last - 1);
    return row->cause == OUTAGE_TIMEOUT || row->cause == OUTAGE_TAKEOVER;
}

void recovery_look(struct collector *c, const struct world *w, sim_ns now)
{
    sim_assert(now >= c->healed_at);
    /* Several records tell of one heal. Only after the last of them are all nodes connected. */
    if (!c->healed || (c->recovered_for_good && now > c->healed_at))
        return;
    if (c->recovered && !c->available) {
        c->recovered = !is_undone(c);
        c->recovered_for_good = c->recovered;
        return;
    }
    node_id leader = accepted_leader(c, w);
    if (leader == NODE_NONE)
        return;
    if (!c->recovered)
        c->recovered_at = now;
    c->recovered = true;
    c->recovered_for_good = all_follow(c, w, leader);
}
