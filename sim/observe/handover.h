/* Decides during the run whether two leaders are only handing over, or have split brain.
 *
 * Fencing orders the writes of leaders with different tokens, so their overlap is a handover.
 * Any other two effective leaders are rivals. They get HANDOVER_ROUND_TRIPS round trips to learn of
 * each other, and none if a fault separates them. Only the configured latency of the links that
 * carry this news counts: no other link, and no fault, makes the allowance longer. */
#ifndef CONCLAVE_SIM_HANDOVER_H
#define CONCLAVE_SIM_HANDOVER_H

#include "sim/observe/collector_state.h"

/* Sets c->rivals. Call it after each look at the leaders that finds two effective ones. */
void handover_find_rivals(struct collector *c, const struct world *w);

/* These judge the last row of c->overlaps. It has just been added, has become longer by `time`, or
 * has turned out to be caused by a lost message. */
void handover_begin(struct collector *c);
void handover_extend(struct collector *c, sim_ns time);
void handover_note_lost_message(struct collector *c);

/* For the record of a stale write: whether it came later than a handover and its own duration
 * explain. */
bool handover_is_late_write(const struct collector *c, const struct world *w,
                            const struct record *write);

/* The begin of the open overlap, which may have no row yet; or TIME_NONE. */
sim_ns handover_overlap_since(const struct collector *c);

#endif
