#include "sim/observe/stuck.h"

#include "sim/base/apart.h"
#include "sim/engine/world_state.h"
#include "sim/observe/timely.h"

static uint64_t bit(node_id id)
{
    return UINT64_C(1) << id;
}

static uint32_t server_count(const struct world *w)
{
    return w->node_count + w->scenario->services;
}

/* Such a fault leaves nodes connected, but can keep correct code from electing a leader. */
static bool network_is_degraded(const struct world *w)
{
    return world_filters_messages(w) || w->conditions[CONDITION_LOSS].count > 0
           || w->conditions[CONDITION_LATENCY].count > 0;
}

/* Then the algorithm has done its part: it has elected a leader. */
static bool has_leader_without_work(const struct world *w)
{
    for (node_id id = 0; w->work != NULL && id < w->node_count; id++)
        if (world_work(w, id) == WORK_WARM_UP || world_work(w, id) == WORK_HANG)
            return true;
    return false;
}

/* The nodes that have been healthy since the last change. */
static uint64_t healthy_nodes(const struct stuck *s, const struct world *w,
                              const struct member_history *members)
{
    uint64_t healthy = 0;
    if (network_is_degraded(w) || has_leader_without_work(w))
        return 0;
    for (node_id id = 0; id < server_count(w); id++) {
        const bool works = w->nodes[id].is_awake && !world_is_stopping(w, id)
                           && !world_is_slow(w, id) && world_is_healthy(w, id);
        if (works && members[id].started_at <= s->changed_at)
            healthy |= bit(id);
    }
    return healthy;
}

static uint64_t peers_of(const struct world *w, uint64_t healthy, node_id node)
{
    uint64_t peers = 0;
    for (node_id id = 0; (healthy & bit(node)) != 0 && id < server_count(w); id++)
        if ((healthy & bit(id)) != 0 && world_passes_both_ways(w, node, id))
            peers |= bit(id);
    return peers;
}

/* Whether this member, a majority of the members and all services reach each other. The greedy
 * search can overlook such a group, but never finds a wrong one. */
static bool has_quorum_around(const struct world *w, const uint64_t *peers, node_id member)
{
    uint64_t fitting = peers[member];
    uint32_t count = 0;
    for (node_id id = server_count(w); id-- > 0;) {
        const bool fits = (fitting & bit(id)) != 0;
        if (!fits && id >= w->node_count)
            return false;
        fitting &= fits ? peers[id] : fitting;
        count += fits && id < w->node_count;
    }
    return count >= membership_majority(w) && world_can_lead(w, member);
}

static bool has_quorum(const struct world *w, const uint64_t *peers)
{
    for (node_id id = 0; id < w->node_count; id++)
        if (has_quorum_around(w, peers, id))
            return true;
    return false;
}

/* Extends the healthy period to now, or begins a later one. */
static void extend(struct stuck *s, const struct world *w, const struct member_history *members)
{
    uint64_t latest[HISTORY_NODES_MAX] = {0};
    const uint64_t healthy = healthy_nodes(s, w, members);
    for (node_id id = 0; id < server_count(w); id++) {
        latest[id] = peers_of(w, healthy, id);
        s->peers[id] = s->since == s->changed_at ? latest[id] : s->peers[id] & latest[id];
    }
    if (has_quorum(w, s->peers))
        return;
    memcpy(s->peers, latest, sizeof latest);
    s->since = has_quorum(w, latest) ? s->changed_at : w->now;
}

APART void stuck_review(struct stuck *s, const struct world *w,
                        const struct member_history *members)
{
    const struct scenario *scenario = w->scenario;
    if (s->counted || s->changed_at == w->now || !member_history_is_kept(scenario))
        return;
    extend(s, w, members);
    s->changed_at = w->now;
    const sim_ns limit = STUCK_TIMEOUTS * s->timeout;
    s->counted = w->now - s->since >= limit && scenario->campaigns == CAMPAIGNS_AUTOMATIC
                 && network_is_timely(scenario, limit);
    s->count += s->counted;
}
