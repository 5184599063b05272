/* The health of the program that serves a node's clients, as a local check would find it. */
#include "sim/machine/health.h"

#include "sim/machine/causes.h"
#include "sim/workload/work.h"

bool world_is_healthy(const struct world *w, node_id node)
{
    sim_assert(node < w->total);
    return node_is_healthy(&w->nodes[node]);
}

void health_fail(struct world *w, node_id node, int change)
{
    sim_assert(change == 1 || change == -1);
    sim_assert(change == -1 || schedule_has_effect(w, FAULT_SICKENS));
    if (w->algorithm->health_rule == NULL || !node_parts_divide_faults(w))
        return;
    const bool was_healthy = world_is_healthy(w, node);
    sim_assert(change == 1 || !was_healthy);
    node_faults(&w->nodes[node])->ailments += (uint32_t) change;
    if (was_healthy != world_is_healthy(w, node)) /* observers look again whom clients can use */
        world_note(w, RECORD_CONNECTIVITY, NODE_NONE, NODE_NONE, 0, 0);
}

/* ---- Hangs ----------------------------------------------------------------------------------- */

uint32_t health_hang_of(const struct node *n)
{
    return causes_oldest(n->world, &node_faults(n)->hangs);
}

static void drop_target(struct world *w, uint32_t fault, node_id node)
{
    struct node_set targets = schedule_set(w, fault, SET_TARGET);
    node_set_remove(&targets, node);
    if (node_set_next(&targets, 0) == NODE_NONE)
        schedule_end_soon(w, fault);
}

void health_begin_hang(struct world *w, struct fault_instance *fault)
{
    sim_assert(schedule_has_effect(w, FAULT_HANGS));
    if (!node_parts_divide_faults(w))
        return;
    bool has_member = false;
    FOR_EACH_TARGET (id, fault) {
        has_member |= id < w->node_count;
        if (id < w->node_count && w->nodes[id].running) {
            causes_add(w, &node_faults(&w->nodes[id])->hangs);
            work_note_hang(w, id);
        } else {
            drop_target(w, fault->slot, id);
        }
    }
    if (node_set_next(&fault->target, 0) == NODE_NONE)
        schedule_miss(w, has_member ? MISS_DOWN : MISS_NOBODY);
}

void health_end_hang(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault) {
        if (causes_remove(w, &node_faults(&w->nodes[id])->hangs))
            work_note_hang(w, id);
    }
}

void health_process_ended(struct world *w, const struct node *n)
{
    causes_end(w, &node_faults(n)->hangs, n->id);
}
