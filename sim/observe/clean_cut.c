#include "sim/observe/clean_cut.h"

#include "sim/network/conditions.h"

static bool is_awake(const struct world *w, node_id node)
{
    return world_is_running(w, node) && !world_is_paused(w, node);
}

static bool loses_or_delays(const struct world *w, node_id from, node_id to)
{
    const struct active_condition *loss = conditions_on_link(w, CONDITION_LOSS, from, to);
    return (loss != NULL && loss->rate > 0)
           || conditions_on_link(w, CONDITION_LATENCY, from, to) != NULL;
}

/* Whether a fault makes the exchange of `node` with `other` slow or unreliable. */
static bool is_degraded(const struct world *w, node_id node, node_id other)
{
    return world_is_slow(w, node) || loses_or_delays(w, node, other)
           || loses_or_delays(w, other, node);
}

static bool is_cleanly_cut(const struct world *w, node_id node, uint32_t total)
{
    sim_assert(!world_in_core(w, node));
    uint32_t ways = 0, open = 0;
    bool has_degraded_link = false;
    if (!is_awake(w, node))
        return true;
    for (node_id other = 0; other < total; other++) {
        if (!world_in_core(w, other))
            continue;
        if (world_holds(w, node, other) || world_holds(w, other, node))
            return false;
        has_degraded_link |= is_degraded(w, node, other);
        ways += 2;
        open
            += (uint32_t) silence_lets_arrive(w, node, other) + silence_lets_arrive(w, other, node);
    }
    return open == 0 || (open == ways && !has_degraded_link);
}

bool are_joined(const struct world *w, node_id a, node_id b)
{
    return silence_lets_arrive(w, a, b) && silence_lets_arrive(w, b, a);
}

/* Outside of the core, but as much with it as those in it. */
static bool is_with_core(const struct world *w, node_id node, uint32_t total)
{
    sim_assert(node < total);
    node_id member = 0;
    while (member < total && !world_in_core(w, member))
        member++;
    return !world_in_core(w, node) && is_awake(w, node) && member < total
           && are_joined(w, node, member);
}

bool clean_cut(const struct world *w, uint32_t members, uint32_t total)
{
    sim_assert(members <= total);
    for (node_id id = 0; id < members; id++) {
        if (world_in_core(w, id))
            continue;
        if (!is_cleanly_cut(w, id, total))
            return false;
        if (!is_with_core(w, id, total))
            continue;
        for (node_id other = 0; other < id; other++)
            if (is_with_core(w, other, total) && !are_joined(w, id, other))
                return false;
    }
    return true;
}

bool links_are_whole(const struct world *w, uint32_t members)
{
    for (node_id id = 0; id < members; id++) {
        if (world_in_core(w, id) || !is_awake(w, id))
            continue;
        for (node_id other = 0; other < members; other++) {
            bool there = silence_lets_arrive(w, id, other),
                 back = silence_lets_arrive(w, other, id);
            if (other != id && is_awake(w, other)
                && (there != back || (there && is_degraded(w, id, other))))
                return false;
        }
    }
    return true;
}
