/* Why an outage begins, as far as the elections do not know it: health, work and the store. */
#ifndef CONCLAVE_SIM_OUTAGE_CAUSES_H
#define CONCLAVE_SIM_OUTAGE_CAUSES_H

#include "sim/observe/collector_state.h"

/* The cause of the outage that this record begins. */
enum outage_cause outage_causes_find(const struct collector *c, const struct world *w,
                                     const struct record *r);

/* The start also ends when a fault leaves no member able to lead. The outage gets its row only with
 * the first usable leader, so a run without one has never led. Call this during the start, after
 * each update of c->available and before outages_end(). */
void outage_causes_review_blockade(struct collector *c, const struct world *w,
                                   const struct record *r);

/* Stalled disks block the start, too, if nobody wins until they work again. Call this after a disk
 * stall has begun or ended. */
void outage_causes_review_disks(struct collector *c, const struct world *w);

/* The first warm-up belongs to the start. If that leader falls, or hangs beyond it, this ends
 * the start and begins an outage; else a run without any work would have no downtime. Call it
 * after each update of c->available. */
void outage_causes_review_start(struct collector *c, const struct world *w, const struct record *r);

/* Tells the clients that an outage begins, so that their failed writes count from now on. */
void outage_causes_note_begin(const struct world *w, sim_ns at);

#endif
