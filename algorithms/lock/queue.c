#include "algorithms/lock/queue.h"

void lock_queue_join(struct lock_queue *q, const struct lock_request *request)
{
    for (uint32_t i = 0; i < q->count; i++)
        if (q->requests[i].owner == request->owner)
            return;
    lock_queue_leave(q, request->client);
    if (q->count < LOCK_QUEUE_MAX)
        q->requests[q->count++] = *request;
}

void lock_queue_leave(struct lock_queue *q, node_id client)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < q->count; i++)
        if (q->requests[i].client != client)
            q->requests[kept++] = q->requests[i];
    q->count = kept;
}
