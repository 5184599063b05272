#include "sim/observe/convergence.h"

#include "sim/base/apart.h"
#include "sim/cluster/membership.h"
#include "sim/engine/inspect.h"
#include "sim/observe/elections_state.h"

bool convergence_applies(const struct scenario *s)
{
    return s->services == 0;
}

sim_ns convergence_round_time(const struct scenario *s)
{
    for (uint32_t i = 0; i < s->link_count; i++)
        if (s->links[i].conditions.has_latency)
            return 0;
    return s->network.latency.kind == DISTRIBUTION_CONSTANT ? s->network.latency.a : 0;
}

void convergence_reset(struct convergence *c, const struct scenario *s)
{
    *c = (struct convergence){
        .begin = TIME_NONE, .end = TIME_NONE, .is_awaited = convergence_applies(s)};
}

/* A member's view may show what it announces only at the end of its callback. */
static bool straggles(const struct elections *e, const struct world *w, const struct record *r,
                      node_id id)
{
    if (!world_is_running(w, id) || !membership_has(w, id) || leaderships_has(&e->leaderships, id))
        return false;
    if (r->node == id && r->kind == RECORD_STARTED)
        return true;
    const bool announces = r->node == id && r->kind == RECORD_FOLLOWED;
    const node_id followed = announces ? r->peer : world_view(w, id).leader;
    return followed >= e->scenario->nodes || !leaderships_has(&e->leaderships, followed);
}

/* The search goes on from the last straggler, so a large cluster is not read again for each
 * follower. */
static APART void end_if_all_follow(struct elections *e, const struct world *w,
                                    const struct record *r)
{
    struct convergence *c = &e->convergence;
    for (uint32_t left = e->scenario->nodes; left > 0; left--) {
        if (straggles(e, w, r, c->straggler))
            return;
        c->straggler = (c->straggler + 1) % e->scenario->nodes;
    }
    c->end = r->at;
    c->is_awaited = false;
}

void convergence_look(struct elections *e, const struct world *w, const struct record *r)
{
    struct convergence *c = &e->convergence;
    sim_assert(c->is_awaited);
    const bool campaigns = r->kind == RECORD_PRE_CAMPAIGNED || r->kind == RECORD_CAMPAIGNED;
    if (c->begin == TIME_NONE && (campaigns || r->kind == RECORD_LED))
        c->begin = r->at;
    if (r->kind == RECORD_LED)
        c->won = r->at;
    const bool have_all_begun = e->leader.unbegun == 0;
    if (!campaigns && have_all_begun && e->leaderships.open_count == 1)
        end_if_all_follow(e, w, r);
}

/* An announcement that was lost, or that reached only some members, is a failure to converge. */
static bool winner_stays_silent(const struct elections *e, const struct world *w)
{
    if (e->leaderships.open_count != 1 || !world_is_idle(w) || world_has_lost_messages(w))
        return false;
    for (node_id id = 0; id < e->scenario->nodes; id++) {
        const bool is_other = world_is_running(w, id) && !leaderships_has(&e->leaderships, id);
        if (is_other && world_view(w, id).leader != NODE_NONE)
            return false;
    }
    return true;
}

void convergence_end_if_silent(struct elections *e, const struct world *w)
{
    struct convergence *c = &e->convergence;
    if (c->is_awaited && c->begin != TIME_NONE && winner_stays_silent(e, w)) {
        c->end = c->won;
        c->is_awaited = false;
    }
}

void convergence_finish(struct elections *e, const struct world *w)
{
    struct convergence *c = &e->convergence;
    convergence_end_if_silent(e, w);
    const sim_ns message_at = e->rows.early_message_at;
    if (message_at != TIME_NONE && (c->begin == TIME_NONE || message_at < c->begin))
        c->begin = message_at;
    sim_assert(c->end == TIME_NONE || c->begin != TIME_NONE);
    sim_assert(c->end == TIME_NONE || c->begin <= c->end);
}
