/* An operator's commands to a process. */
#include "sim/engine/world_state.h"

/* `command` is one of enum admin_command, or ADMIN_CAMPAIGN. */
static void give_command(struct world *w, struct node *n, uint32_t command, node_id target)
{
    uint64_t cause = w->cause;
    struct record r = {
        .kind = RECORD_ADMIN, .node = n->id, .peer = target, .detail = command, .fault = w->fault};
    w->cause = world_record(w, &r);
    void *state = world_may_enter(w) ? world_enter(w, n) : NULL;
    if (state == NULL)
        return;
    if (command == ADMIN_CAMPAIGN)
        w->algorithm->on_campaign(state, n);
    else
        w->algorithm->on_admin(state, n, (enum admin_command) command, target);
    world_end_callback(w, n, state);
    w->cause = cause;
}

void process_admin(struct world *w, node_id node, enum admin_command command, node_id target)
{
    sim_assert(command <= ADMIN_FORGET_LEADER);
    sim_assert(command != ADMIN_TRANSFER || schedule_has_effect(w, FAULT_HANDS_OVER));
    sim_assert(target == NODE_NONE || target < w->total);
    sim_assert(node < w->total);
    struct node *n = &w->nodes[node];
    if (n->is_awake && w->algorithm->on_admin != NULL)
        give_command(w, n, command, target);
}

bool process_campaign(struct world *w, node_id node)
{
    sim_assert(w->algorithm->on_campaign != NULL);
    sim_assert(node < w->node_count);
    struct node *n = &w->nodes[node];
    if (!n->is_awake || n->leads)
        return false;
    give_command(w, n, ADMIN_CAMPAIGN, NODE_NONE);
    return true;
}
