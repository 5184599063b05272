/* Notices the faults without a target or an effect, and counts them for each entry. */
#ifndef CONCLAVE_SIM_MISSES_H
#define CONCLAVE_SIM_MISSES_H

#include "sim/faults/fault.h"
#include "sim/result.h"
#include "sim/scenario.h"

/* False when memory is out. */
bool misses_create(struct world *w);
void misses_reset(struct world *w);
void misses_destroy(struct world *w);

/* Why a fault with these nodes cannot hit anybody, or MISS_NONE. Call it before the kind's
 * begin(), which may find a reason of its own. */
enum fault_miss misses_of_selection(const struct world *w, const struct fault_kind *kind,
                                    const struct fault_instance *fault);
/* Whether a fault with `at` is aimed at the leader while the start still has several. It then hits
 * one of them, but tests no failover. Call it before the kind's begin(). */
bool misses_comes_too_early(const struct world *w, const struct fault_spec *spec);
/* The fault that begins now does only a part of what its entry says. The entry counts as missed,
 * but the occurrence can still be a cause, and a step passes. The first reason counts. */
void misses_note_shortfall(struct world *w, enum fault_miss reason);
/* A written fault waits for a leader. That is why it is missed, if no occurrence ever begins. */
void misses_note_wait(struct world *w, uint32_t spec);
/* Whether it has waited, and none of its occurrences has begun since. */
bool misses_is_waiting(const struct world *w, uint32_t spec);
/* Counts an occurrence that has begun. An omitted one stays a hit, whatever follows. */
void misses_count(struct world *w, struct fault_row *row, bool is_too_early, bool is_omitted);
/* The fault of this number (as record.fault) has met a message, or its node starts again. Only
 * calls in the instant world.newest_fault_at matter. */
void misses_note_effect(struct world *w, uint32_t fault);
/* The run has ended. Returns the rows for run_result.misses. */
const struct miss_row *misses_finish(struct world *w, uint32_t *count);

/* Calls process_campaign(), and returns why the node did not react; MISS_NONE: it did. */
enum fault_miss misses_campaign(struct world *w, node_id node);

#endif
