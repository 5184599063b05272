#include "sim/engine/world_state.h"

uint32_t queue_insert(struct world *w, struct queue *q, uint32_t place, struct waiting event)
{
    sim_assert(event.slot != NO_SLOT);
    const uint32_t at = pool_take(&w->memory, &w->waiting);
    if (at == NO_SLOT) {
        world_out_of_memory(w);
        return NO_SLOT;
    }
    uint32_t *link
        = place == NO_SLOT ? &q->first : &((struct waiting *) pool_at(&w->waiting, place))->next;
    event.next = *link;
    *link = at;
    *(struct waiting *) pool_at(&w->waiting, at) = event;
    if (event.next == NO_SLOT)
        q->last = at;
    return at;
}

void queue_add(struct world *w, struct queue *q, uint32_t kind, uint32_t slot)
{
    (void) queue_insert(w, q, queue_last(q), (struct waiting){.kind = kind, .slot = slot});
}

bool queue_take(struct world *w, struct queue *q, struct waiting *first)
{
    uint32_t at = q->first;
    if (at == NO_SLOT)
        return false;
    *first = *(struct waiting *) pool_at(&w->waiting, at);
    q->first = first->next;
    sim_assert(at != q->last || q->first == NO_SLOT); /* nothing follows the last one */
    pool_give(&w->waiting, at);
    return true;
}

void queue_remove(struct world *w, struct queue *q, uint32_t slot)
{
    uint32_t before = NO_SLOT;
    for (uint32_t *link = &q->first; *link != NO_SLOT;) {
        const uint32_t at = *link;
        struct waiting *event = pool_at(&w->waiting, at);
        if (event->slot == slot) {
            *link = event->next;
            if (q->last == at)
                q->last = before;
            pool_give(&w->waiting, at);
            return;
        }
        before = at;
        link = &event->next;
    }
}
