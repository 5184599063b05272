/* What tests ask a rig: which messages and announcements the nodes made, and in which state they
 * are. */
#include "tests/unit/algorithms/rig_node.h"

#include <string.h>

void rig_forget(struct rig *b)
{
    b->sent_count = b->own_first = b->announced_count = b->finished_count = 0;
}

struct node_view rig_view(const struct rig *b, node_id node)
{
    const struct node *n = rig_node(b, node);
    rig_demand(n->state != NULL, "the node never started");
    return b->algorithm->view(n->state);
}

void *rig_state(struct rig *b, node_id node)
{
    return rig_node(b, node)->state;
}

bool rig_leads(const struct rig *b, node_id node)
{
    return rig_is_up(b, node) && rig_view(b, node).role == ROLE_LEADER;
}

unsigned rig_leader_count(const struct rig *b)
{
    unsigned count = 0;
    for (node_id id = 0; id < b->members; id++)
        count += rig_leads(b, id);
    return count;
}

sim_ns rig_timer(const struct rig *b, node_id node, unsigned timer)
{
    const struct node *n = rig_node(b, node);
    rig_demand(timer < b->algorithm->timer_count, "no such timer");
    if (n->deadlines[timer] == SIM_FOREVER)
        return -1;
    sim_ns left = n->deadlines[timer] - node_monotonic(n);
    return left > 0 ? left : 0;
}

static bool matches(const struct sent_message *m, node_id from, node_id to, unsigned kind)
{
    return (from == NODE_NONE || m->from == from) && (to == NODE_NONE || m->to == to)
           && (kind == ANY_KIND || m->kind == kind);
}

unsigned rig_sent_count(const struct rig *b, node_id from, node_id to, unsigned kind)
{
    unsigned count = 0;
    for (size_t i = 0; i < b->sent_count; i++)
        count += matches(&b->sent[i], from, to, kind);
    return count;
}

const void *rig_last_sent(const struct rig *b, node_id from, node_id to, unsigned kind)
{
    for (size_t i = b->sent_count; i-- > 0;)
        if (matches(&b->sent[i], from, to, kind))
            return b->sent[i].body;
    return NULL;
}

static bool is_given(const struct field *f, const void *body)
{
    static const unsigned char none[sizeof(uint64_t)] = {0};
    return !f->is_remark || memcmp((const char *) body + f->offset, none, field_size(f->type)) != 0;
}

static bool equal_bodies(const struct message_kind *kind, const void *sent, const void *wanted)
{
    for (uint32_t i = 0; i < kind->field_count; i++) {
        const struct field *f = &kind->fields[i];
        const char *a = (const char *) sent + f->offset, *c = (const char *) wanted + f->offset;
        if (is_given(f, wanted) && memcmp(a, c, field_size(f->type)) != 0)
            return false;
    }
    return true;
}

bool rig_has_sent(const struct rig *b, node_id from, node_id to, unsigned kind, const void *body)
{
    rig_demand(kind < b->algorithm->message_count, "no such message");
    for (size_t i = 0; i < b->sent_count; i++)
        if (matches(&b->sent[i], from, to, kind)
            && equal_bodies(&b->algorithm->messages[kind], b->sent[i].body, body))
            return true;
    return false;
}

unsigned rig_announced_count(const struct rig *b, node_id node, enum announcement_kind kind)
{
    unsigned count = 0;
    for (size_t i = 0; i < b->announced_count; i++)
        count
            += (node == NODE_NONE || b->announced[i].node == node) && b->announced[i].kind == kind;
    return count;
}

bool rig_has_announced(const struct rig *b, struct announcement wanted)
{
    for (size_t i = 0; i < b->announced_count; i++) {
        const struct announcement *a = &b->announced[i];
        if (a->node == wanted.node && a->kind == wanted.kind && a->term == wanted.term
            && a->peer == wanted.peer && a->reason == wanted.reason)
            return true;
    }
    return false;
}

int rig_operation_result(const struct rig *b, node_id node, uint64_t operation)
{
    for (size_t i = 0; i < b->finished_count; i++)
        if (b->finished[i].node == node && b->finished[i].operation == operation)
            return b->finished[i].committed;
    return -1;
}
