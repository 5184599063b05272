/* When the stalls of `hiccups:` begin. */
#ifndef CONCLAVE_SIM_STALL_TIMES_H
#define CONCLAVE_SIM_STALL_TIMES_H

#include "sim/engine/world_state.h"

/* The random stream for one draw of this source. */
struct rng stall_stream(const struct world *w, const struct hiccup_source *h, uint64_t draw);
/* The time of the recording's n-th stall, with repetitions; negative: before the run. */
sim_ns stall_recorded_at(const struct world *w, const struct hiccup_source *h, uint32_t n);
/* The time of the first stall of a source without a recording, whose first draw was `gap`. */
sim_ns stall_first_at(const struct world *w, const struct hiccup_source *h, sim_ns gap);

#endif
