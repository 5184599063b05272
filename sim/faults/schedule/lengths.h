/* How long an occurrence of a fault lasts. */
#ifndef CONCLAVE_SIM_FAULTS_LENGTHS_H
#define CONCLAVE_SIM_FAULTS_LENGTHS_H

#include "sim/base/rng.h"
#include "sim/world.h"

/* Whether the fault has no `for`, or one of at least `duration`. */
bool lengths_is_endless(const struct scenario *scenario, const struct fault_spec *s);
/* `s` is the fault with the number `spec`. SIM_FOREVER: it has no end. */
sim_ns lengths_draw(const struct world *w, uint32_t spec, const struct fault_spec *s,
                    struct rng *stream);

#endif
