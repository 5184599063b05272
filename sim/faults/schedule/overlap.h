/* Keeps the stalls of one entry apart. A paused process begins no second garbage collection, so two
 * stalls of one entry must not add up to a length that the entry does not have. */
#ifndef CONCLAVE_SIM_OVERLAP_H
#define CONCLAVE_SIM_OVERLAP_H

#include "sim/faults/schedule/schedule.h"

/* Whether the occurrence of `spec` that is due now is a recurring `pause`, `disk_stall` or
 * `isolate` of a node that the same entry still stalls. Measured stalls are never skipped.
 * `stream` is that of the occurrence. Overwrites the target of `slot`, which must be idle. */
bool overlap_skips(const struct world *w, uint32_t spec, const struct fault_spec *fault,
                   struct rng stream, uint32_t slot);

#endif
