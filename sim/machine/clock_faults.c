/* What faults do to the clocks of a node. */
#include "sim/engine/world_state.h"
#include "sim/workload/leader_lease.h"

void process_jump_clock(struct world *w, node_id node, sim_ns by)
{
    sim_assert(node < w->total);
    struct node *n = &w->nodes[node];
    if (!node_parts_divide_clocks(w))
        return;
    node_clock(n)->wall_offset = sim_add(node_clock(n)->wall_offset, by);
    struct record r = {.kind = RECORD_CLOCK_JUMPED,
                       .node = node,
                       .peer = NODE_NONE,
                       .fault = w->fault,
                       .value = by};
    world_record(w, &r);
}

/* Timers that are armed keep their local deadline, which the new rate moves in true time. */
void process_set_drift(struct world *w, node_id node, int64_t drift_ppb)
{
    sim_assert(node < w->total);
    struct node *n = &w->nodes[node];
    sim_assert(drift_ppb >= -CLOCK_DRIFT_MAX_PPB);
    sim_assert(drift_ppb <= CLOCK_DRIFT_MAX_PPB);
    if (!node_parts_divide_clocks(w))
        return;
    struct clock_line *clock = &node_clock(n)->line, before = *clock;
    *clock = (struct clock_line){.true_base = w->now,
                                 .local_base = clock_local(&before, w->now),
                                 .drift_ppb = (int32_t) drift_ppb};
    n->has_true_clock = clock_is_true(clock);
    struct record r = {.kind = RECORD_CLOCK_DRIFTED,
                       .node = node,
                       .peer = NODE_NONE,
                       .fault = w->fault,
                       .value = drift_ppb};
    world_record(w, &r);
    leader_lease_review(w, node);
    for (uint32_t i = 0; i < w->timer_count; i++) {
        struct timer *t = w->timers[i] == NULL ? NULL : &w->timers[i][node];
        if (t == NULL || t->deadline == SIM_FOREVER || t->deadline <= w->now)
            continue;
        t->deadline = clock_true(clock, clock_local(&before, t->deadline));
        sim_assert(t->deadline >= w->now);
        if (t->deadline >= t->queued || t->deadline > w->end)
            continue;
        t->queued = t->deadline;
        world_push(w, t->deadline, EVENT_TIMER, world_timer_slot(w, node, i));
    }
}
