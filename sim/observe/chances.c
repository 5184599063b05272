/* Which candidates can win, as nodes and links are now. */
#include "sim/cluster/needs.h"
#include "sim/observe/elections_state.h"

/* Whether any member could lead. That may take a look at every link, so the answer is kept until
 * nodes or links change. */
static bool is_electable(struct elections *e, const struct world *w)
{
    if (e->knows_electable)
        return e->is_electable;
    e->knows_electable = true;
    e->is_electable = false;
    for (node_id id = 0; id < e->scenario->nodes && !e->is_electable; id++)
        e->is_electable
            = e->leader.needs_nobody ? world_reaches_majority(w, id) : world_can_lead(w, id);
    return e->is_electable;
}

bool chances_is_hopeless(struct elections *e, const struct world *w, node_id node)
{
    sim_assert(node < e->scenario->nodes);
    return !world_could_win(w, node) && is_electable(e, w);
}

bool chances_has_hope(struct elections *e, const struct world *w)
{
    if (elections_are_without_votes(e) || !newest_leader_is_healthy(&e->leader))
        return true;
    for (uint32_t i = 0; i < e->candidacies.count; i++) {
        const struct candidacy *c = candidacies_at(&e->candidacies, i);
        if (c->open && c->election == e->rows.count && !chances_is_hopeless(e, w, c->node))
            return true;
    }
    return e->candidacies.open_count == 0; /* they may follow a winner that does not lead yet */
}

bool chances_has_quorum(struct elections *e, const struct world *w)
{
    return is_electable(e, w) || (!e->leader.needs_nobody && needs_has_delayed_quorum(w));
}

bool chances_is_rival(const struct elections *e, const struct world *w, const struct candidacy *c,
                      const struct candidacy *winner)
{
    const bool is_recent = winner->at - c->at <= e->rows.election_timeout;
    return c->open && c->is_hopeless && is_recent
           && world_passes_both_ways(w, c->node, winner->node);
}
