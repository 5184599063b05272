/* What the world does before and after each callback of the algorithm. */
#include "sim/base/apart.h"
#include "sim/engine/node_rules.h"
#include "sim/engine/world_state.h"
#include "sim/observe/invariants.h"
#include "sim/workload/leader_lease.h"

/* A callback may take one of each: have them ready. */
static APART bool provide_blocks(struct world *w)
{
    struct blocks *const kinds[] = {&w->workspaces, &w->annexes};
    for (unsigned i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (kinds[i]->size > 0 && !blocks_provide(&w->memory, kinds[i]))
            return false;
    w->lacks_blocks = false;
    return true;
}

void *world_enter(struct world *w, struct node *n)
{
    sim_assert(w->current == NODE_NONE);
    sim_debug_assert(n->is_awake);
    if (w->lacks_blocks && !provide_blocks(w)) {
        world_out_of_memory(w);
        return NULL;
    }
    w->current = n->id;
    w->election_messages_before = w->election_messages;
    return w->states + w->state_size * n->id;
}

static bool agrees(const struct node *n, const struct node_view *view)
{
    return node_keeps(n, RULE_VIEW_LEADS, (view->role == ROLE_LEADER) == n->leads)
           && node_keeps(n, RULE_VIEW_FOLLOWS,
                         !n->world->follows || view->leader == n->world->followed);
}

static APART void look_after_callback(struct world *w, struct node *n, const void *state)
{
    sim_assert(w->current == n->id);
    sim_assert(w->guest == NULL);
    struct node_view now = w->algorithm->view(state);
    bool look_again = false, is_sound = world_may_enter(w) && agrees(n, &now);
    if (is_sound && !w->options.without_checks && n->id < w->node_count)
        look_again = invariants_after_callback(w->invariants, w, n->id, &now);
    if (w->leader_leases != NULL && is_sound)
        look_again |= leader_lease_note(w, n->id, now.lease_until);
    w->current = NODE_NONE;
    w->follows = false;
    node_disk(n)->open_write = NO_SLOT;
    n->must_look = look_again;
    if (is_sound)
        process_exit_if_asked(w, n);
}

static bool shows_the_same(const struct world *w, const struct node *n, const void *state)
{
    const struct node_view now = w->algorithm->view(state);
    if (n->id >= w->node_count) /* the invariants watch no service */
        return (now.role == ROLE_LEADER) == n->leads;
    return invariants_have_seen(&w->watched[n->id], &now);
}

/* After most callbacks, a node shows the same view as before. */
void world_end_callback(struct world *w, struct node *n, const void *state)
{
    if (n->must_look || (n->must_ask && !shows_the_same(w, n, state))) {
        look_after_callback(w, n, state);
        return;
    }
    sim_debug_assert(w->options.without_checks || shows_the_same(w, n, state));
    w->current = NODE_NONE;
}
