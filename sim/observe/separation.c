#include "sim/observe/separation.h"

#include "sim/cluster/needs.h"
#include "sim/cluster/times.h"
#include "sim/engine/inspect.h"

/* NULL if the member is no effective leader. */
static const struct leading_member *effective_leader(const struct collector *c, node_id node)
{
    for (uint32_t i = 0; i < c->leading_count; i++)
        if (c->leading[i].node == node && c->leading[i].is_effective)
            return &c->leading[i];
    return NULL;
}

bool separation_between(const struct collector *c, const struct world *w, node_id one,
                        node_id other)
{
    if (needs_of(c->scenario).what == NEEDS_STORE)
        return !world_can_lead(w, one) || !world_can_lead(w, other);
    return !world_passes_both_ways(w, one, other);
}

bool separation_exists(const struct collector *c, const struct world *w)
{
    sim_assert(c->effective >= 2);
    for (uint32_t i = 0; i < c->leading_count; i++) {
        const node_id node = c->leading[i].node;
        if (!c->leading[i].is_effective || node == c->newer.node)
            continue;
        if (separation_between(c, w, node, c->newer.node))
            return true;
    }
    return false;
}

/* Any peer counts at first, because a winner may send before it reports that it leads. */
static void remember(struct collector *c, node_id node, node_id peer, sim_ns at)
{
    const struct leading_member *earlier = effective_leader(c, c->lost_from[node]);
    const bool was_of_leader = earlier != NULL && c->lost_at[node] >= earlier->since;
    if (was_of_leader && effective_leader(c, peer) == NULL)
        return;
    c->lost_from[node] = peer;
    c->lost_at[node] = at;
}

void separation_note_loss(struct collector *c, const struct record *r)
{
    sim_assert(r->kind == RECORD_LOST);
    const bool is_of_network
        = r->flags == LOSS_CHANCE || r->flags == LOSS_CUT || r->flags == LOSS_LATE;
    if (!is_of_network || r->node >= c->scenario->nodes || r->peer >= c->scenario->nodes)
        return;
    remember(c, r->peer, r->node, r->at);
    /* A lost question to a leader also loses its answer. */
    if (effective_leader(c, r->peer) != NULL && effective_leader(c, r->node) == NULL)
        remember(c, r->node, r->peer, r->at);
}

bool separation_delayed(const struct collector *c, const struct world *w, node_id node,
                        sim_ns begin)
{
    sim_assert(node < c->scenario->nodes);
    const struct leading_member *loser = effective_leader(c, node);
    const struct leading_member *winner = effective_leader(c, c->lost_from[node]);
    if (loser == NULL || winner == NULL || c->lost_at[node] < winner->since)
        return false;
    if (c->lost_at[node] >= begin)
        return true;
    /* If the later leader steps down, nobody took over. A recent loss, such as that of the winner's
     * announcement, then caused the overlap. Only the round trip that ends it is forgiven. */
    const bool is_newcomer = loser->since > winner->since && loser->since >= begin;
    const sim_ns round_trip = times_round_trip_of_leaders(w, node, winner->node);
    const sim_ns age = begin - c->lost_at[node];
    const bool is_recent = age <= world_election_timeout(w) || age <= round_trip;
    return is_newcomer && is_recent && c->since - begin > round_trip;
}
