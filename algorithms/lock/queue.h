/* The option `queue`: the refused requests, in the order of their arrival. */
#ifndef CONCLAVE_ALGORITHMS_LOCK_QUEUE_H
#define CONCLAVE_ALGORITHMS_LOCK_QUEUE_H

#include "algorithms/lock/lock.h"

#define LOCK_QUEUE_MAX 32u /* further waiters join with a later request, when there is room */

struct lock_queue {
    uint32_t count;
    struct lock_request requests[LOCK_QUEUE_MAX];
};

/* A repeated request keeps its place. One with a new owner replaces it, and goes to the end. */
void lock_queue_join(struct lock_queue *q, const struct lock_request *request);
/* The client need not be in the queue. */
void lock_queue_leave(struct lock_queue *q, node_id client);

#endif
