/* Finds when the cluster has recovered after the last heal, for the metric `recovery_time`. */
#ifndef CONCLAVE_SIM_RECOVERY_H
#define CONCLAVE_SIM_RECOVERY_H

#include "sim/observe/collector_state.h"

/* Call this after each change of a role or of the connectivity. It updates c->recovered_at. */
void recovery_look(struct collector *c, const struct world *w, sim_ns now);

#endif
