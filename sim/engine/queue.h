/* Queues of events that wait for a fault to end, in order of arrival. */
#ifndef CONCLAVE_SIM_QUEUE_H
#define CONCLAVE_SIM_QUEUE_H

#include "sim/base/pool.h"
#include "sim/time.h"

struct world;

struct waiting { /* an event that waits for a fault to end */
    uint32_t next, kind, slot;
    sim_ns due; /* of a held message: when it would have arrived */
};

struct queue { /* slots of world.waiting, which all queues share */
    uint32_t first, last;
};

#define EMPTY_QUEUE ((struct queue){NO_SLOT, NO_SLOT})

/* Adds an event. When memory is out, the run ends. */
void queue_add(struct world *w, struct queue *q, uint32_t kind, uint32_t slot);
/* Adds an event behind the entry `place`, or at the front for NO_SLOT. Returns its entry, which is
 * NO_SLOT when memory is out. */
uint32_t queue_insert(struct world *w, struct queue *q, uint32_t place, struct waiting event);
/* The last entry, or NO_SLOT. */
static inline uint32_t queue_last(const struct queue *q)
{
    return q->first == NO_SLOT ? NO_SLOT : q->last;
}
/* Removes the first event and copies it to *first. False: the queue is empty. */
bool queue_take(struct world *w, struct queue *q, struct waiting *first);
/* Removes the first event with this slot, if there is one. It looks at all events before it. */
void queue_remove(struct world *w, struct queue *q, uint32_t slot);

#endif
