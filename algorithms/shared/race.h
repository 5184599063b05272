/* A race of equal members for a key in a store. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_RACE_H
#define CONCLAVE_ALGORITHMS_SHARED_RACE_H

#include "sim/algorithm.h"

/* Whether the seed breaks ties. Where it draws no phases, the scenario decides the order. */
static inline bool race_is_drawn(struct node *self)
{
    return node_phase(self, SIM_FOREVER) != 0;
}

/* Like node_phase(), but independent of the other timers that begin at the same instant. */
static inline sim_ns race_own_phase(struct node *self, sim_ns period)
{
    return race_is_drawn(self) ? node_random_range(self, (struct sim_range) {0, period - 1}) : 0;
}

/* How long a member waits before it enters the race: less than a microsecond. With equal latencies,
 * the store would otherwise always serve the member with the lowest number first. */
static inline sim_ns race_delay(struct node *self)
{
    if (!race_is_drawn(self))
        return 0;
    return node_random_range(self, (struct sim_range) {1, MICROSECOND - 1});
}

/* Sends a store's news to all members. With equal latencies, the first one to be notified wins.
 * Real stores have no fixed order, so the seed shuffles the members, in batches from a random one
 * on. `send` is node_send() or node_send_after_sync(). */
static inline void race_notify(struct node *self, typeof(node_send) *send, unsigned kind,
                               const void *body)
{
    constexpr uint32_t BATCH = 64;
    const uint32_t count = node_count(self);
    const bool is_drawn = race_is_drawn(self);
    const node_id first = is_drawn ? (node_id) node_random(self, count) : 0;
    for (uint32_t done = 0; done < count; done += BATCH) {
        const uint32_t size = count - done < BATCH ? count - done : BATCH;
        node_id order[BATCH];
        for (uint32_t i = 0; i < size; i++) {
            const uint32_t place = is_drawn ? (uint32_t) node_random(self, i + 1) : i;
            if (place < i)
                order[i] = order[place];
            order[place] = (first + done + i) % count;
        }
        for (uint32_t i = 0; i < size; i++)
            send(self, order[i], kind, body);
    }
}

#endif
