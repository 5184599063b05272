/* Begins the stalls of a run: those that its sources draw or replay, and the extra ones of a
 * bias. */
#ifndef CONCLAVE_RATE_STALLS_H
#define CONCLAVE_RATE_STALLS_H

#include "analysis/rate/draw_log.h"

struct next_stall {
    sim_ns at; /* SIM_FOREVER: there is none */
    uint32_t source;
    bool is_extra;
};

/* Lets the sources begin now, as if they had always been there. `phase` is the present place in the
 * recordings; it can be negative. */
void stalls_start(struct draw_log *log, node_id leader, sim_ns now, sim_ns phase);
struct next_stall stalls_next(const struct draw_log *log);
/* The world must be at its time. */
void stalls_begin(struct draw_log *log, struct world *w, struct next_stall stall);

/* Begins a usual stall of this source, unless that is longer than the timeout. */
void stalls_begin_short(struct draw_log *log, struct world *w, uint32_t source);
/* Until when a stall keeps its source from having an extra one. */
sim_ns stalls_rest_end(const struct rate_model *m, const struct recurrence *r,
                       const struct logged_draw *stall);

#endif
