#include "sim/network/holds.h"

struct hold holds_find(const struct world *w, node_id from, node_id to, unsigned kind)
{
    struct filter *filter = filters_hold(w, from, to, kind);
    if (filter != NULL)
        return (struct hold){&filter->held, filter->occurrence + 1};
    struct cut *cut = connectivity_hold(w, from, to);
    return cut == NULL ? NO_HOLD : (struct hold){&cut->held, cut->occurrence + 1};
}

void holds_keep(struct world *w, struct hold hold, uint32_t slot, sim_ns due)
{
    const enum event_kind kind = w->connections != NULL ? EVENT_ARRIVE : EVENT_DELIVER;
    const struct waiting message = {.kind = kind, .slot = slot, .due = due};
    (void) queue_insert(w, hold.queue, queue_last(hold.queue), message);
    const struct parcel *parcel = pool_at(&w->parcels, slot);
    network_note(w, RECORD_HELD, &w->nodes[parcel->from], parcel->to, parcel->kind, parcel + 1, 0,
                 hold.fault);
}

static uint64_t sending_of(const struct world *w, const struct waiting *message)
{
    return network_cause(w, pool_at(&w->parcels, message->slot));
}

/* The last entry that was not sent after the message, or NO_SLOT. It searches from `place`. */
static uint32_t place_in_order(const struct world *w, const struct queue *q, uint32_t place,
                               const struct waiting *message)
{
    uint32_t next = place == NO_SLOT ? q->first : place;
    while (next != NO_SLOT) {
        const struct waiting *other = pool_at(&w->waiting, next);
        if (sending_of(w, other) > sending_of(w, message))
            break;
        place = next;
        next = other->next;
    }
    return place;
}

static void let_go(struct world *w, const struct waiting *message)
{
    sim_ns at = message->due > w->now ? message->due : w->now;
    if (message->kind == EVENT_ARRIVE)
        at = connections_release(w, message->slot, at);
    if (at <= w->end)
        world_push(w, at, message->kind, message->slot);
    else
        pool_give(&w->parcels, message->slot); /* the run ends before the message arrives */
}

void holds_release(struct world *w, struct queue *held)
{
    const struct queue *previous = NULL;
    uint32_t place = NO_SLOT; /* of the previous message in its new queue */
    for (struct waiting message; queue_take(w, held, &message);) {
        const struct parcel *parcel = pool_at(&w->parcels, message.slot);
        const struct hold other = holds_on_message(w, parcel->from, parcel->to, parcel->kind);
        sim_assert(other.queue != held);
        if (other.queue == NULL) {
            let_go(w, &message);
            continue;
        }
        place = place_in_order(w, other.queue, other.queue == previous ? place : NO_SLOT, &message);
        place = queue_insert(w, other.queue, place, message);
        previous = other.queue;
    }
}
