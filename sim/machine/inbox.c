#include "sim/machine/inbox.h"

#include "sim/base/apart.h"

/* ---- The list of one node -------------------------------------------------------------------- */

static struct late_message *late_at(const struct world *w, uint32_t late)
{
    return pool_at(&w->late_messages, late);
}

/* Returns the new slot, or NO_SLOT when memory is out. */
static uint32_t append(struct world *w, struct node_faults *of, uint32_t parcel)
{
    const uint32_t late = pool_take(&w->memory, &w->late_messages);
    if (late == NO_SLOT) {
        world_out_of_memory(w);
        return NO_SLOT;
    }
    *late_at(w, late) = (struct late_message){
        .previous = of->inbox.last, .next = NO_SLOT, .parcel = parcel, .arrived = w->now};
    if (of->inbox.last == NO_SLOT)
        of->inbox.first = late;
    else
        late_at(w, of->inbox.last)->next = late;
    of->inbox.last = late;
    return late;
}

/* Returns the message's parcel. */
static uint32_t take_out(struct world *w, struct node_faults *of, uint32_t late)
{
    const struct late_message m = *late_at(w, late);
    sim_assert(m.parcel != NO_SLOT);
    if (m.previous == NO_SLOT)
        of->inbox.first = m.next;
    else
        late_at(w, m.previous)->next = m.next;
    if (m.next == NO_SLOT)
        of->inbox.last = m.previous;
    else
        late_at(w, m.next)->previous = m.previous;
    late_at(w, late)->parcel = NO_SLOT;
    if (m.event_count == 0)
        pool_give(&w->late_messages, late);
    return m.parcel;
}

static void deliver_at(struct world *w, uint32_t late, sim_ns at)
{
    late_at(w, late)->due = at;
    late_at(w, late)->event_count++;
    world_push(w, at, EVENT_INBOX, late);
}

/* ---- Messages -------------------------------------------------------------------------------- */

static bool selects(const struct world *w, const struct active_fault *f, uint32_t kind)
{
    const struct fault_arguments *a = f->arguments;
    if (a->number > 0 && f->deferred == a->number)
        return false;
    for (uint32_t i = 0; i < a->only.count; i++)
        if (message_is_named(w->algorithm, kind, a->only.names[i]))
            return true;
    return a->only.count == 0;
}

/* The oldest fault from the occurrence `first` on that selects such a message, or NULL. */
static struct active_fault *oldest_delay(const struct world *w, const struct node *n, uint32_t kind,
                                         uint32_t first)
{
    for (uint32_t at = node_faults(n)->delays.first; at != NO_SLOT;) {
        const struct waiting *delay = pool_at(&w->waiting, at);
        struct active_fault *f = schedule_fault(w, delay->slot);
        if (f->occurrence >= first && selects(w, f, kind))
            return f;
        at = delay->next;
    }
    return NULL;
}

static void note_wait(struct world *w, const struct parcel *parcel, uint32_t fault)
{
    struct record r = {.kind = RECORD_HELD,
                       .node = parcel->from,
                       .peer = parcel->to,
                       .detail = parcel->kind,
                       .fault = fault,
                       .value = HELD_AT_RECEIVER,
                       .body = parcel + 1};
    network_blame(w, parcel);
    world_record(w, &r);
    if (w->now == w->newest_fault_at)
        misses_note_effect(w, fault);
}

static bool has_delay(const struct fault_arguments *busy)
{
    return busy->latency.kind != DISTRIBUTION_CONSTANT || busy->latency.a > 0;
}

sim_ns inbox_least_delay(const struct fault_arguments *busy)
{
    if (busy->only.count > 0 || busy->number > 0)
        return 0;
    return has_delay(busy) ? distribution_lower(&busy->latency) : SIM_FOREVER;
}

/* Until when the fault makes a message wait, unless the fault ends before. */
static sim_ns draw_due(struct active_fault *f, sim_ns arrived)
{
    const struct distribution *delay = &f->arguments->latency;
    f->deferred++;
    return has_delay(f->arguments) ? sim_add(arrived, distribution_draw(delay, &f->stream))
                                   : SIM_FOREVER;
}

static void wait_for(struct world *w, uint32_t late, const struct active_fault *f, sim_ns due)
{
    struct late_message *m = late_at(w, late);
    m->occurrence = f->occurrence;
    m->due = SIM_FOREVER;
    /* At the fault's end, an event of its own would let the message overtake earlier ones. */
    if (due <= w->end && due != f->ends_at)
        deliver_at(w, late, due);
    note_wait(w, pool_at(&w->parcels, m->parcel), f->occurrence + 1);
}

APART bool inbox_catch(struct world *w, const struct node *n, uint32_t slot)
{
    const struct parcel *parcel = pool_at(&w->parcels, slot);
    struct active_fault *f = oldest_delay(w, n, parcel->kind, 0);
    if (f == NULL || parcel->from == n->id)
        return false;
    const uint32_t late = append(w, node_faults(n), slot);
    if (late == NO_SLOT)
        return false;
    wait_for(w, late, f, draw_due(f, w->now));
    return true;
}

/* A message passes the faults from the oldest to the newest. All count their delays from its
 * arrival, so the longest one decides. */
static bool waits_for_newer_fault(struct world *w, const struct node *n, uint32_t late)
{
    const struct late_message *m = late_at(w, late);
    const struct parcel *parcel = pool_at(&w->parcels, m->parcel);
    for (struct active_fault *f = oldest_delay(w, n, parcel->kind, m->occurrence + 1); f != NULL;
         f = oldest_delay(w, n, parcel->kind, f->occurrence + 1)) {
        const sim_ns due = draw_due(f, m->arrived);
        if (due > w->now) {
            wait_for(w, late, f, due);
            return true;
        }
    }
    return false;
}

APART void inbox_due(struct world *w, uint32_t late)
{
    struct late_message *m = late_at(w, late);
    sim_assert(m->event_count > 0);
    if (m->parcel == NO_SLOT) {
        if (--m->event_count == 0)
            pool_give(&w->late_messages, late);
        return;
    }
    const struct parcel *parcel = pool_at(&w->parcels, m->parcel);
    struct node *n = &w->nodes[parcel->to];
    if (process_park(w, n, EVENT_INBOX, late))
        return;
    m->event_count--;
    const bool is_of_ended_fault = w->now < m->due;
    if (!is_of_ended_fault && !waits_for_newer_fault(w, n, late))
        process_deliver_late(w, take_out(w, node_faults(n), late));
}

void inbox_process_ended(struct world *w, const struct node *n)
{
    const uint64_t cause = w->cause;
    struct node_faults *of = node_faults(n);
    while (of->inbox.first != NO_SLOT)
        network_release_parcel(w, take_out(w, of, of->inbox.first));
    w->cause = cause;
}

/* ---- Faults ---------------------------------------------------------------------------------- */

void inbox_begin_delay(struct world *w, struct fault_instance *fault)
{
    sim_assert(schedule_has_effect(w, FAULT_DEFERS));
    if (!node_parts_divide_faults(w))
        return;
    FOR_EACH_TARGET (id, fault) {
        queue_add(w, &node_faults(&w->nodes[id])->delays, EVENT_FAULT_END, fault->slot);
        w->nodes[id].is_busy = true;
        silence_note_busy(w, fault->arguments, +1);
    }
}

void inbox_end_delay(struct world *w, struct fault_instance *fault)
{
    FOR_EACH_TARGET (id, fault) {
        struct node_faults *of = node_faults(&w->nodes[id]);
        queue_remove(w, &of->delays, fault->slot);
        w->nodes[id].is_busy = of->delays.first != NO_SLOT;
        silence_note_busy(w, fault->arguments, -1);
        for (uint32_t late = of->inbox.first; late != NO_SLOT; late = late_at(w, late)->next)
            if (late_at(w, late)->occurrence == fault->number)
                deliver_at(w, late, w->now);
    }
}
