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

/* Draws the last stall of each source with regular gaps. It must precede stalls_start(). */
void stalls_draw_past(struct draw_log *log);
/* Begins the oldest of these stalls that is younger than *age and can have moved the leader, and
 * sets *age to its own. False: there is none. */
bool stalls_repeat_past(struct draw_log *log, struct world *w, sim_ns *age);

/* Lets the sources begin now, as if they had always been there. `phase` is the present place in the
 * recordings; it can be negative. */
void stalls_start(struct draw_log *log, node_id leader, sim_ns now, sim_ns phase);
/* Who leads depends on the ages of the repeated stalls, so their sources must not have extra ones
 * at any age. Allows these only near the end of the gap, if the run ends within `horizon`. */
void stalls_set_hazards(struct draw_log *log, sim_ns horizon);
struct next_stall stalls_next(const struct draw_log *log);
/* The world must be at its time. */
void stalls_begin(struct draw_log *log, struct world *w, struct next_stall stall);

/* Begins a usual stall of this source, unless that is longer than the timeout. */
void stalls_begin_short(struct draw_log *log, struct world *w, uint32_t source);
/* Until when a stall keeps its source from having an extra one. */
sim_ns stalls_rest_end(const struct rate_model *m, const struct recurrence *r,
                       const struct logged_draw *stall);

#endif
