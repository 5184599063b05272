/* The event queue. Events fire by (at, sequence): a total order, so that the data structure
 * behind it can be exchanged without changing one result. */
#ifndef CONCLAVE_SIM_SCHEDULER_H
#define CONCLAVE_SIM_SCHEDULER_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/memory.h"
#include "sim/time.h"

#ifdef __cplusplus
extern "C" {
#endif

/* What is to happen. `slot` names it: an index into the world's pool of the kind, or a timer. */
struct event {
    sim_ns at;         /* >= the last popped event's */
    uint64_t sequence; /* set by scheduler_push(): order of creation, breaks ties; below 2^35 */
    uint32_t kind;     /* enum event_kind of the world; below 32 */
    uint32_t slot;     /* below 2^24 */
};

/* Bytes that one pending event takes. */
#define SCHEDULER_EVENT_SIZE 16u

/* The kind of event that is expected to be the most frequent, and to come soon. */
#define SCHEDULER_MESSAGE 1u

struct scheduler;

/* The structures, by name, so that a test can hold one against another. AUTO chooses by size. */
enum scheduler_structure {
    SCHEDULER_AUTO,
    SCHEDULER_SORTED_ARRAY, /* small queues only: O(n) a push */
    SCHEDULER_HEAP,
    SCHEDULER_STRUCTURE_COUNT
};

/* An empty queue; NULL when memory is out. `memory` is borrowed. */
struct scheduler *scheduler_create(const struct sim_memory *memory,
                                   enum scheduler_structure structure);
void scheduler_destroy(struct scheduler *s);
/* Forgets every event and starts sequence numbers at 0 again; keeps its memory. */
void scheduler_reset(struct scheduler *s);

/* False when memory is out. Fewer than 2^35 pushes between two resets: asserted, as are the
 * bounds of struct event. */
bool scheduler_push(struct scheduler *s, sim_ns at, uint32_t kind, uint32_t slot);
/* The earliest event, removed; false when there is none. */
bool scheduler_pop(struct scheduler *s, struct event *event);
/* The same, but false also when the earliest event comes after `until`. */
bool scheduler_pop_until(struct scheduler *s, sim_ns until, struct event *event);
/* The earliest event's instant, or SIM_FOREVER. */
sim_ns scheduler_next(const struct scheduler *s);
/* Whether the events are so many that scheduler_ahead() saves time. */
bool scheduler_is_large(const struct scheduler *s);
/* The earliest event and those that may follow it, if the events are a heap; for what takes time to
 * fetch from memory. Returns how many, at most SCHEDULER_AHEAD_MAX; nothing may depend on it. */
#define SCHEDULER_AHEAD_MAX 5u
uint32_t scheduler_ahead(const struct scheduler *s, struct event ahead[SCHEDULER_AHEAD_MAX]);

/* The instant of the latest event of this kind; 0: there is none. Looks at all events. */
sim_ns scheduler_latest(const struct scheduler *s, uint32_t kind);
/* Events pending now. */
uint32_t scheduler_count(const struct scheduler *s);

#ifdef __cplusplus
}
#endif

#endif
