/* An entry's `kind` is the number of its fault, and `slot` the fault's slot, or PERMANENT. */
#include "sim/machine/causes.h"

/* A fault without an end gives its slot back at once. Nothing that begins later can outlast it, so
 * it is the last entry of its list. */
#define PERMANENT (NO_SLOT - 1)

static const struct waiting *entry_at(const struct world *w, uint32_t place)
{
    return pool_at(&w->waiting, place);
}

uint32_t causes_oldest(const struct world *w, const struct queue *causes)
{
    return causes->first == NO_SLOT ? 0 : entry_at(w, causes->first)->kind;
}

bool causes_are_permanent(const struct world *w, const struct queue *causes)
{
    return causes->first != NO_SLOT && entry_at(w, causes->last)->slot == PERMANENT;
}

void causes_add(struct world *w, struct queue *causes)
{
    sim_assert(w->fault != 0);
    sim_assert(w->node_faults.mask != 0);
    if (causes_are_permanent(w, causes))
        return;
    struct active_fault *f = schedule_fault(w, w->fault_slot);
    f->node_count++;
    queue_add(w, causes, w->fault, f->active ? w->fault_slot : PERMANENT);
}

bool causes_remove(struct world *w, struct queue *causes)
{
    for (uint32_t i = causes->first; i != NO_SLOT; i = entry_at(w, i)->next)
        if (entry_at(w, i)->kind == w->fault) {
            queue_remove(w, causes, entry_at(w, i)->slot);
            return true;
        }
    return false;
}

void causes_clear(struct world *w, struct queue *causes)
{
    for (struct waiting cause; queue_take(w, causes, &cause);)
        continue;
}

void causes_end(struct world *w, struct queue *causes, node_id node)
{
    for (struct waiting cause; queue_take(w, causes, &cause);) {
        if (cause.slot == PERMANENT)
            continue;
        struct node_set targets = schedule_set(w, cause.slot, SET_TARGET);
        node_set_remove(&targets, node);
        if (--schedule_fault(w, cause.slot)->node_count == 0)
            schedule_end_soon(w, cause.slot);
    }
}

void causes_end_due(struct world *w, const struct queue *causes)
{
    while (causes->first != NO_SLOT && !w->settled) {
        const uint32_t slot = entry_at(w, causes->first)->slot;
        const struct active_fault *f = slot == PERMANENT ? NULL : schedule_fault(w, slot);
        if (f == NULL || !f->active || f->ends_at != w->now)
            return;
        schedule_end(w, slot);
    }
}
