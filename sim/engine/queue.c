#include "sim/engine/world_state.h"

void queue_add(struct world *w, struct queue *q, uint32_t kind, uint32_t slot)
{
    sim_assert(slot != NO_SLOT);
    uint32_t at = pool_take(&w->memory, &w->waiting);
    if (at == NO_SLOT) {
        world_out_of_memory(w);
        return;
    }
    *(struct waiting *) pool_at(&w->waiting, at)
        = (struct waiting){.next = NO_SLOT, .kind = kind, .slot = slot};
    if (q->first == NO_SLOT)
        q->first = at;
    else
        ((struct waiting *) pool_at(&w->waiting, q->last))->next = at;
    q->last = at;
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
