/* The steps that take no time: they begin or end faults, name nodes, or start a write. */
#ifndef CONCLAVE_SIM_STEPS_ACTS_H
#define CONCLAVE_SIM_STEPS_ACTS_H

#include "sim/steps/cursor.h"

/* Takes the present step, which is a STEP_FAULT, a STEP_PICK, a STEP_WRITE or a STEP_END. */
enum step_outcome acts_take(struct world *w);

/* Whether the fault only changes the network, and needs no running node to select its nodes. */
bool acts_can_precede_start(const struct fault_spec *spec);

/* The random stream of the present step. */
struct rng acts_stream(const struct world *w);

#endif
