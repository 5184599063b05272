#include "sim/cluster/membership.h"

#include "sim/base/apart.h"
#include "sim/engine/world_state.h"

#define EVENT_NAME(name, word) word,
const char *const member_event_names[] = {MEMBER_EVENTS(EVENT_NAME)};

void membership_take(struct world *w, struct member_set set)
{
    w->membership.committed = set;
    w->membership.voter_count = member_count(set.voters);
    w->membership.voteless = member_bits_below(w->node_count) & ~set.voters;
}

void membership_reset(struct world *w)
{
    struct membership *m = &w->membership;
    m->voter_count = w->node_count;
    if (!w->scenario->members_change)
        return;
    sim_assert(w->node_count <= CHANGING_NODES_MAX);
    *m = (struct membership){0};
    membership_take(
        w, (struct member_set){.voters = member_bits_below(scenario_first_members(w->scenario))});
    m->unborn = m->behind = m->voteless;
    for (node_id id = 0; id < w->node_count; id++)
        m->nodes[id].set = m->committed;
    w->member_rows.count = 0;
    requests_reset(w);
}

/* ---- Questions ------------------------------------------------------------------------------- */

bool membership_votes(const struct world *w, node_id id)
{
    return w->membership.voteless == 0 || !member_is_in(w->membership.voteless, id);
}

bool membership_has(const struct world *w, node_id id)
{
    return membership_votes(w, id) || member_is_in(w->membership.committed.learners, id);
}

bool membership_is_in_use(const struct world *w, node_id id)
{
    return !member_is_in(w->membership.unborn | w->membership.dismissed, id);
}

uint32_t membership_voter_count(const struct world *w)
{
    return w->membership.voter_count;
}

uint32_t membership_majority(const struct world *w)
{
    return w->membership.voter_count / 2 + 1;
}

bool membership_most(const struct world *w, node_id leader, member_test *test)
{
    uint32_t missing = membership_majority(w);
    for (node_id id = 0; id < w->node_count && missing > 0; id++)
        missing -= membership_votes(w, id) && test(w, leader, id);
    return missing == 0;
}

struct member_set membership_committed(const struct world *w)
{
    return w->membership.committed;
}

struct member_set membership_known(const struct world *w, node_id id)
{
    sim_assert(id < CHANGING_NODES_MAX);
    return w->membership.nodes[id].set;
}

APART uint32_t membership_passing(const struct world *w, node_id leader, member_test *test)
{
    uint32_t nodes = 0;
    sim_assert(w->scenario->members_change);
    for (node_id id = 0; id < w->node_count; id++)
        nodes |= test(w, leader, id) ? member_bit(id) : 0;
    return nodes;
}

APART bool membership_are_enough(const struct world *w, node_id leader, uint32_t nodes)
{
    return member_set_has_majority(w->membership.committed, nodes)
           && member_set_has_majority(membership_known(w, leader), nodes);
}

uint32_t membership_behind(const struct world *w)
{
    return w->membership.behind;
}

static bool is_healed(const struct world *w, node_id, node_id id)
{
    return w->nodes[id].is_awake && world_in_core(w, id) && membership_has(w, id);
}

APART void membership_note_deposed(struct world *w, uint64_t term)
{
    const struct member_set set = membership_known(w, w->current);
    const uint32_t calm = w->algorithm->members->needs_agreement ? set.voters : member_set_all(set);
    for (node_id id = 0; id < w->node_count; id++)
        if (id != w->current && w->nodes[id].running && !member_is_in(calm, id)
            && world_view(w, id).term > term)
            w->membership.changed_at = w->now;
}

sim_ns membership_calm_since(const struct world *w)
{
    const uint32_t healed = membership_passing(w, NODE_NONE, is_healed);
    if (!member_set_has_majority(w->membership.committed, healed))
        return SIM_FOREVER;
    for (node_id id = 0; id < w->node_count; id++)
        if (w->nodes[id].is_awake && membership_votes(w, id)
            && (!membership_are_enough(w, id, healed)
                || (w->algorithm->members->needs_agreement
                    && membership_known(w, id).voters != w->membership.committed.voters)))
            return SIM_FOREVER;
    return w->membership.changed_at;
}

/* ---- Records and rows ------------------------------------------------------------------------ */

void membership_note(struct world *w, struct member_row row)
{
    const bool is_private = row.event == MEMBER_EVENT_KNOWS;
    row.at = w->now;
    row.set = is_private ? membership_known(w, row.node) : w->membership.committed;
    struct member_row *kept = is_private ? NULL : world_append(w, &w->member_rows, sizeof *kept);
    if (kept != NULL)
        *kept = row;
    struct record r = {.kind = RECORD_MEMBER,
                       .node = row.node,
                       .peer = NODE_NONE,
                       .detail = row.event,
                       .flags = (uint32_t) row.answer << 8 | (uint32_t) row.change,
                       .fault = row.fault,
                       .value = (int64_t) ((uint64_t) row.set.learners << 32 | row.set.voters)};
    world_record(w, &r);
}

struct member_row member_row_of(const struct record *r)
{
    sim_assert(r->kind == RECORD_MEMBER);
    return (struct member_row){.at = r->at,
                               .node = r->node,
                               .event = (enum member_event) r->detail,
                               .change = (enum member_change)(r->flags & 0xff),
                               .answer = (enum member_answer)(r->flags >> 8),
                               .set = {(uint32_t) r->value, (uint32_t) ((uint64_t) r->value >> 32)},
                               .fault = r->fault};
}
