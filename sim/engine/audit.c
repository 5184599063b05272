/* Checks at the end of a run that sums, counts and lists of the world agree. The check of
 * everything takes too long for each event. */
#include "sim/engine/world_state.h"
#include "sim/machine/kernel.h"

static bool is_awake(const struct world *w, node_id id)
{
    return ((w->awake[id / 64] >> id % 64) & 1) != 0;
}

static void audit_timers(const struct world *w, const struct node *n)
{
    for (uint32_t i = 0; i < w->timer_count; i++) {
        if (w->timers[i] == NULL)
            continue;
        const struct timer *t = &w->timers[i][n->id];
        const bool is_of_kernel = n->has_kernel && i == KERNEL_TIMER;
        sim_assert(n->running || is_of_kernel || t->deadline == SIM_FOREVER);
        /* An overdue timer waits for the end of a pause, or fires at this instant. */
        sim_assert(t->deadline >= w->now || node_faults(n)->pauses > 0 || t->queued == w->now);
    }
}

static uint32_t length_of(const struct world *w, const struct queue *q)
{
    uint32_t length = 0;
    for (uint32_t at = q->first; at != NO_SLOT; length++) {
        sim_assert(length < w->waiting.used);
        at = ((const struct waiting *) pool_at(&w->waiting, at))->next;
    }
    return length;
}

/* Each free slot is free once; what is not free is in use. */
static uint32_t count_in_use(const struct pool *p)
{
    uint32_t in_use = p->used;
    sim_assert(p->used <= p->capacity);
    for (uint32_t slot = p->free; slot != NO_SLOT; in_use--) {
        sim_assert(slot < p->used);
        sim_assert(in_use > 0);
        memcpy(&slot, pool_at(p, slot), sizeof slot);
    }
    return in_use;
}

static void audit_nodes(const struct world *w)
{
    uint32_t running = 0, workspaces = 0, annexes = 0;
    for (node_id id = 0; id < w->total; id++) {
        const struct node *n = &w->nodes[id];
        const struct node_faults *faults = node_faults(n);
        bool acts = n->running && faults->pauses == 0;
        sim_assert(n->id == id);
        sim_assert(n->is_awake == acts);
        sim_assert(n->running || !n->leads);
        sim_assert(!n->running || faults->downs.first == NO_SLOT || world_is_stopping(w, id));
        sim_assert(!n->leads || n->office > 0);
        sim_assert(n->has_durable || n->kept_annex == 0);
        sim_assert(n->annex == 0 || n->annex != n->kept_annex);
        sim_assert(n->running || n->workspace + n->annex == 0);
        sim_assert(faults->pauses > 0 || faults->parked.first == NO_SLOT);
        sim_assert(node_disk(n)->stalls > 0 || node_disk(n)->stalled.first == NO_SLOT);
        sim_assert(is_awake(w, id) == (acts && id < w->node_count));
        running += acts && id < w->node_count;
        workspaces += n->workspace != 0;
        annexes += n->annex != 0;
        annexes += n->kept_annex != 0;
        audit_timers(w, n);
    }
    sim_assert(running == w->running_count);
    sim_assert(workspaces == w->workspaces.in_use);
    sim_assert(annexes <= w->annexes.in_use); /* the others belong to writes */
}

/* No message is delivered or lost that was not sent. */
static void audit_messages(const struct world *w)
{
    uint64_t sent = 0;
    for (uint32_t kind = 0; kind < w->algorithm->message_count; kind++) {
        const struct traffic_row *t = &w->traffic[kind];
        sim_assert(t->delivered + t->lost <= t->sent + t->duplicated);
        sent += t->sent;
    }
    sim_assert(sent == w->messages);
    sim_assert(w->election_messages <= sent);
    sim_assert(w->messages_between_regions <= sent);
    sim_assert(w->delayed <= 2 * sent);
}

/* Each slot that is taken from a pool is in some list. */
static void audit_pools(const struct world *w)
{
    const struct cut *cuts = w->cuts.items;
    uint32_t waiting = 0;
    for (node_id id = 0; id < w->total; id++) { /* an entry that stands for all nodes is empty */
        const struct node_faults *faults = node_faults(&w->nodes[id]);
        waiting += length_of(w, &faults->parked) + length_of(w, &faults->series)
                   + length_of(w, &faults->hangs) + length_of(w, &faults->downs)
                   + length_of(w, &faults->freezes) + length_of(w, &faults->delays)
                   + length_of(w, &faults->owned)
                   + length_of(w, &node_disk(&w->nodes[id])->stalled);
    }
    for (uint32_t i = 0; i < w->cuts.count; i++)
        waiting += length_of(w, &cuts[i].held);
    for (uint32_t i = 0; i < w->filters.count; i++)
        waiting += length_of(w, &((const struct filter *) w->filters.items)[i].held);
    waiting += connections_waiting(w);
    sim_assert(count_in_use(&w->waiting) == waiting);
    sim_assert(count_in_use(&w->operations) <= w->operation_number);
    sim_assert(count_in_use(&w->parcels) <= w->messages + scheduler_count(w->scheduler) + waiting
                                                + count_in_use(&w->late_messages));
    sim_assert(count_in_use(&w->writes) <= scheduler_count(w->scheduler) + waiting);
}

static void audit_cuts(const struct world *w)
{
    const struct cut *cuts = w->cuts.items;
    uint32_t open = 0, holding = 0, ended = 0;
    for (uint32_t i = 0; i < w->cuts.count; i++) {
        sim_assert(i == 0 || cuts[i].occurrence >= cuts[i - 1].occurrence);
        sim_assert(cuts[i].occurrence < w->faults_begun);
        sim_assert(!cuts[i].ended || cuts[i].held.first == NO_SLOT);
        ended += cuts[i].ended;
        holding += cuts[i].hold && !cuts[i].ended;
        open += !cuts[i].hold && !cuts[i].ended;
    }
    sim_assert(open == w->cut_count);
    sim_assert(holding == w->hold_count);
    sim_assert(ended == w->ended_cut_count);
}

static void audit_faults(const struct world *w)
{
    const struct active_fault *faults = w->faults.items;
    const struct fault_row *rows = w->fault_rows.items;
    const uint64_t *idle = w->idle_faults.items;
    uint32_t targets = 0;
    for (uint32_t i = 0; i < w->faults.count; i++) {
        sim_assert(faults[i].active != (((idle[i / 64] >> i % 64) & 1) != 0));
        sim_assert(faults[i].occurrence < w->faults_begun);
        sim_assert(!faults[i].active || schedule_row(w, faults[i].occurrence)->end == SIM_FOREVER);
    }
    for (uint32_t i = 0; i < w->fault_rows.count; i++) {
        sim_assert(rows[i].begin <= rows[i].end);
        sim_assert(i == 0 || rows[i].begin >= rows[i - 1].begin);
        sim_assert(rows[i].target_begin == targets);
        targets += rows[i].target_count;
    }
    sim_assert(targets == w->fault_targets.count);
}

static uint32_t order_of(const struct world *w, node_id id)
{
    return node_office(&w->nodes[id])->order;
}

static void audit_leaders(const struct world *w)
{
    uint32_t newest = 0;
    for (node_id id = 0; id < w->node_count; id++)
        newest = order_of(w, id) > newest ? order_of(w, id) : newest;
    sim_assert(newest == w->led_count);
    sim_assert((newest == 0) == (w->newest_leader == NODE_NONE));
    sim_assert(newest == 0 || order_of(w, w->newest_leader) == newest);
}

void audit_world(const struct world *w)
{
    sim_assert(w->now <= w->end);
    sim_assert(w->current == NODE_NONE);
    sim_assert(w->guest == NULL);
    audit_nodes(w);
    audit_messages(w);
    audit_pools(w);
    audit_cuts(w);
    audit_faults(w);
    audit_leaders(w);
}
