#include "sim/observe/old_leaders.h"

#include "sim/cluster/needs.h"
#include "sim/engine/world_state.h"
#include "sim/observe/invariants_state.h"

static bool has_store(const struct world *w)
{
    return w->needs.what == NEEDS_STORE || w->algorithm->serves_without_store;
}

/* The store of a plain lock may answer before its disk has the grant. */
static bool keeps_terms_on_disk(const struct world *w, node_id service)
{
    return w->nodes[service].has_durable && !w->invariants->assumptions.store_lost
           && !w->algorithm->only_holds_lock;
}

bool old_leaders_store_may_repeat_terms(const struct world *w)
{
    for (node_id id = w->node_count; has_store(w) && id < w->total; id++)
        if (w->nodes[id].incarnation > 1 && !keeps_terms_on_disk(w, id))
            return true;
    return false;
}

/* A wipe restarts its targets one after the other, so the newest leader's turn may still come. */
static bool is_wiped_with_newest(const struct world *w, node_id node)
{
    if (w->fault == 0 || !w->nodes[node].was_wiped)
        return false;
    const struct fault_row *row = schedule_row(w, w->fault - 1);
    const node_id *targets = w->fault_targets.items;
    for (uint32_t i = 0; i < row->target_count; i++)
        if (targets[row->target_begin + i] == w->newest_leader)
            return true;
    return false;
}

/* Where services appoint the leader, as Sentinel does, a member without data takes its term from
 * its configuration. That term stays an old one, unless the newest leader has lost its data too. */
bool old_leaders_forgets_terms(const struct world *w, node_id node)
{
    const bool is_appointed = w->scenario->services > 0 && !has_store(w);
    return !is_appointed || node == w->newest_leader || is_wiped_with_newest(w, node);
}

/* Without a quorum or a service, each side of a partition counts its own terms. */
static bool terms_order_leaders(const struct world *w)
{
    const struct assumptions *a = &w->invariants->assumptions;
    const bool are_shared = !needs_no_votes(w->scenario);
    const bool are_unique
        = (a->properties & ELECTION_SAFETY) != 0 && !w->algorithm->only_holds_lock;
    const bool may_repeat
        = (a->broken & ASSUMES_DURABLE_STORAGE) != 0 || old_leaders_store_may_repeat_terms(w);
    return are_shared && are_unique && !may_repeat;
}

bool old_leaders_wins_late(const struct world *w, node_id member, uint64_t term)
{
    if (w->newest_leader == NODE_NONE || w->newest_leader == member)
        return false;
    const struct node *newest = &w->nodes[w->newest_leader];
    return newest->leads && term < node_office(newest)->term && terms_order_leaders(w);
}
