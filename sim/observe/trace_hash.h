/* The run's fingerprint: a 64-bit hash over the fields of every record. Two runs with the same hash
 * did the same, event by event.
 *
 * Kinds of records, messages, timers and faults enter the hash by their names. So one more of a
 * kind, anywhere in its list, changes no hash of a run that does not use it. Fields of a message
 * enter in their declared order; remarks do not (sim/field.h). */
#ifndef CONCLAVE_SIM_TRACE_HASH_H
#define CONCLAVE_SIM_TRACE_HASH_H

#include "sim/base/rng.h"
#include "sim/memory.h"
#include "sim/observer.h"
#include "sim/scenario.h"

struct trace_hash;

/* NULL when memory is out. The scenario is borrowed. */
struct trace_hash *trace_hash_create(const struct sim_memory *memory,
                                     const struct scenario *scenario);
void trace_hash_reset(struct trace_hash *t);   /* NULL is fine */
void trace_hash_destroy(struct trace_hash *t); /* NULL is fine */
/* Every record, in order. */
void trace_hash_record(struct trace_hash *t, const struct record *r);

#define TRACE_HASH_LEFT UINT64_C(0x243f6a8885a308d3)
#define TRACE_HASH_RIGHT UINT64_C(0x9e3779b97f4a7c15)
/* Both halves of a product of 64-bit numbers, folded: every bit of either reaches every bit out. */
static inline uint64_t trace_hash_mix(uint64_t a, uint64_t b)
{
    return rng_fold(a ^ TRACE_HASH_LEFT, b ^ TRACE_HASH_RIGHT);
}

/* A record's `node` and `peer` as one number. */
static inline uint64_t trace_hash_nodes(node_id node, node_id peer)
{
    return (uint64_t) node << 32 | peer;
}
/* These four do the same as trace_hash_record() for the most frequent records. SENT, DELIVERED and
 * TIMER_FIRED have no flags here; `message` and `timer` are what other records have as `detail`. */
void trace_hash_sent(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                     uint32_t message, const void *body);
void trace_hash_delivered(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                          uint32_t message);
void trace_hash_timer(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                      uint32_t timer);
void trace_hash_synced(struct trace_hash *t, sim_ns at, uint64_t nodes, uint64_t cause,
                       uint32_t flags);
uint64_t trace_hash_value(const struct trace_hash *t); /* 0 for NULL */

#endif
