#include "sim/steps/condition.h"

#include "sim/steps/cursor.h"

struct asking {
    const struct world *world;
    node_id leader;
    const struct clause *comparison;
    node_id bound[CLAUSE_GROUPS_MAX]; /* the node that each of its groups stands for now */
    struct condition_answer answer;
};

struct value {
    bool exists;
    int64_t number;
};

static bool is_active_member(const struct world *w, node_id id)
{
    return id < w->node_count && w->nodes[id].running && membership_has(w, id);
}

static bool means(const struct asking *a, struct who who, node_id id)
{
    const struct world *w = a->world;
    switch (who.kind) {
    case WHO_NODE:
        return id == who.index;
    case WHO_LEADER:
        return id == a->leader;
    case WHO_NAME:
        return steps_has_name(w, id, who.index);
    case WHO_REGION:
        return id < w->node_count && w->scenario->region_of[id] == who.index;
    case WHO_ALL:
    case WHO_ANY:
        return is_active_member(w, id);
    }
    sim_unreachable();
}

/* ---- Values ---------------------------------------------------------------------------------- */

static node_id node_of(const struct asking *a, struct who who)
{
    if (who.kind == WHO_NODE)
        return who.index;
    if (who.kind == WHO_LEADER)
        return a->leader;
    for (uint32_t i = 0; i < a->comparison->group_count; i++) {
        const struct who group = a->comparison->groups[i].who;
        if (group.kind == who.kind && group.index == who.index)
            return a->bound[i];
    }
    sim_unreachable();
}

static struct value of_node(node_id id)
{
    return (struct value){id != NODE_NONE, id};
}

static struct value of_number(uint64_t number)
{
    return (struct value){true, number < INT64_MAX ? (int64_t) number : INT64_MAX};
}

static struct value term_before(const struct cursor_of_steps *cursor, uint32_t name)
{
    const bool has_term = ((cursor->names_with_term >> name) & 1) != 0;
    return has_term ? of_number(cursor->terms_before[name]) : (struct value){0};
}

static struct value field_of(const struct asking *a, const struct clause *c)
{
    if (c->number == NODE_FIELD_TERM_BEFORE)
        return term_before(a->world->steps, c->who.index);
    const node_id id = node_of(a, c->who);
    if (id == NODE_NONE || !world_is_running(a->world, id))
        return (struct value){0};
    const struct node_view view = world_view(a->world, id);
    switch ((enum node_field) c->number) {
    case NODE_FIELD_ROLE:
        return of_number(view.role);
    case NODE_FIELD_TERM:
        return of_number(view.term);
    case NODE_FIELD_LEADER:
        return of_node(view.leader);
    case NODE_FIELD_VOTE:
        return of_node(view.voted_for);
    case NODE_FIELD_LAST_INDEX:
        return of_number(view.last_index);
    case NODE_FIELD_LAST_TERM:
        return of_number(view.last_term);
    case NODE_FIELD_COMMIT_INDEX:
        return of_number(view.commit_index);
    case NODE_FIELD_TERM_BEFORE:
    case NODE_FIELD_COUNT:
        break;
    }
    sim_unreachable();
}

/* A removed node that still acts as leader counts, or `leaders == 1` would hide it. */
static struct value count_of(const struct world *w, enum role role)
{
    uint64_t count = 0;
    for (node_id id = 0; id < w->node_count; id++) {
        const bool can_count = role == ROLE_LEADER || membership_has(w, id);
        count += can_count && w->nodes[id].is_awake && world_view(w, id).role == role;
    }
    return of_number(count);
}

/* The same leaders as those that end an outage. */
static struct value usable_leaders(const struct world *w)
{
    uint64_t count = 0;
    for (node_id id = 0; id < w->node_count; id++)
        count += world_serves(w, id) && world_is_usable(w, id);
    return of_number(count);
}

static struct value value_of(const struct asking *a, const struct clause *c)
{
    if (c->kind == CLAUSE_CONSTANT || c->kind == CLAUSE_NONE)
        return (struct value){c->kind == CLAUSE_CONSTANT, c->number};
    if (c->kind == CLAUSE_COUNT)
        return count_of(a->world, (enum role) c->number);
    if (c->kind == CLAUSE_USABLE_LEADERS)
        return usable_leaders(a->world);
    if (c->kind == CLAUSE_NODE)
        return of_node(node_of(a, c->who));
    if (c->kind == CLAUSE_FIELD)
        return field_of(a, c);
    sim_assert(c->kind == CLAUSE_ADD || c->kind == CLAUSE_SUBTRACT);
    const struct value x = value_of(a, c->left), y = value_of(a, c->right);
    int64_t result;
    const bool overflows = c->kind == CLAUSE_ADD
                               ? __builtin_add_overflow(x.number, y.number, &result)
                               : __builtin_sub_overflow(x.number, y.number, &result);
    return (struct value){x.exists && y.exists && !overflows, result};
}

/* ---- Truths ---------------------------------------------------------------------------------- */

static bool compare(struct asking *a, const struct clause *c)
{
    const struct value x = value_of(a, c->left), y = value_of(a, c->right);
    if (c->left->kind == CLAUSE_NONE || c->right->kind == CLAUSE_NONE)
        return (x.exists == y.exists) == (c->kind == CLAUSE_EQUAL);
    if (!x.exists || !y.exists) {
        a->answer.met_none |= c->kind == CLAUSE_NOT_EQUAL;
        return false;
    }
    if (x.number < y.number)
        return c->kind == CLAUSE_LESS || c->kind == CLAUSE_LESS_EQUAL
               || c->kind == CLAUSE_NOT_EQUAL;
    if (x.number > y.number)
        return c->kind == CLAUSE_GREATER || c->kind == CLAUSE_GREATER_EQUAL
               || c->kind == CLAUSE_NOT_EQUAL;
    return c->kind == CLAUSE_EQUAL || c->kind == CLAUSE_LESS_EQUAL
           || c->kind == CLAUSE_GREATER_EQUAL;
}

/* Tries the nodes of the groups from `group` on. A group without nodes is a missing value. */
static bool compare_groups(struct asking *a, const struct clause *c, uint32_t group)
{
    a->comparison = c;
    if (group == c->group_count)
        return compare(a, c);
    const struct clause_group *g = &c->groups[group];
    a->bound[group] = NODE_NONE;
    for (node_id id = 0; id < a->world->total; id++) {
        if (!means(a, g->who, id))
            continue;
        a->bound[group] = id;
        if (compare_groups(a, c, group + 1) == g->one_is_enough)
            return g->one_is_enough;
    }
    return a->bound[group] == NODE_NONE ? compare_groups(a, c, group + 1) : !g->one_is_enough;
}

/* Whether the word meant this node at the moment of the deed. */
static bool meant(const struct asking *a, struct who who, const struct deed *d, node_id id)
{
    if (who.kind == WHO_LEADER)
        return id == d->leader;
    if (who.kind == WHO_ALL || who.kind == WHO_ANY)
        return id == d->node ? d->node_is_active : d->peer_is_active;
    return means(a, who, id);
}

static bool is_action(const struct asking *a, const struct clause *c, const struct deed *d)
{
    const bool is_the_kind
        = d->kind == c->number
          && (c->message == NULL || message_is_named(a->world->algorithm, d->message, c->message));
    const bool is_the_peer
        = !c->has_peer || (d->peer != NODE_NONE && meant(a, c->peer, d, d->peer));
    return is_the_kind && is_the_peer && meant(a, c->who, d, d->node);
}

static bool was_done(struct asking *a, const struct clause *c)
{
    const struct cursor_of_steps *cursor = a->world->steps;
    const struct deed *deeds = cursor->deeds.items;
    for (uint32_t i = cursor->deeds_used; i < cursor->deeds.count; i++) {
        if (!is_action(a, c, &deeds[i]))
            continue;
        if (i >= a->answer.deeds_used)
            a->answer.deeds_used = i + 1;
        return true;
    }
    return false;
}

static bool holds(struct asking *a, const struct clause *c)
{
    if (c->kind == CLAUSE_AND)
        return holds(a, c->left) && holds(a, c->right);
    if (c->kind == CLAUSE_OR)
        return holds(a, c->left) || holds(a, c->right);
    if (c->kind == CLAUSE_NOT)
        return !holds(a, c->left);
    if (c->kind == CLAUSE_ACTION)
        return was_done(a, c);
    sim_assert(c->kind >= CLAUSE_LESS && c->kind <= CLAUSE_NOT_EQUAL);
    return compare_groups(a, c, 0);
}

struct condition_answer condition_ask(const struct world *w, const struct clause *condition)
{
    struct asking a
        = {.world = w, .leader = select_leader(w), .answer.deeds_used = w->steps->deeds_used};
    a.answer.holds = holds(&a, condition);
    return a.answer;
}

struct deed condition_deed(const struct world *w, const struct record *r, node_id leader)
{
    return (struct deed){.kind = r->kind,
                         .node = r->node,
                         .peer = r->peer,
                         .message = r->detail,
                         .leader = leader,
                         .node_is_active = is_active_member(w, r->node),
                         .peer_is_active = is_active_member(w, r->peer)};
}

bool condition_names_record(const struct world *w, const struct clause *actions,
                            const struct record *r)
{
    if (actions->kind == CLAUSE_OR)
        return condition_names_record(w, actions->left, r)
               || condition_names_record(w, actions->right, r);
    sim_assert(actions->kind == CLAUSE_ACTION);
    if (actions->number != r->kind)
        return false;
    const bool needs_leader = actions->who.kind == WHO_LEADER || actions->peer.kind == WHO_LEADER;
    const struct deed deed = condition_deed(w, r, needs_leader ? select_leader(w) : NODE_NONE);
    return is_action(&(struct asking){.world = w}, actions, &deed);
}

uint64_t condition_interest(const struct clause *condition)
{
    if (condition == NULL)
        return 0;
    if (condition->kind == CLAUSE_ACTION)
        return UINT64_C(1) << condition->number;
    return condition_interest(condition->left) | condition_interest(condition->right);
}
