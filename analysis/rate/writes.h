/* How often clients write in the runs to which Conclave adds writes. */
#ifndef CONCLAVE_RATE_WRITES_H
#define CONCLAVE_RATE_WRITES_H

#include "sim/scenario.h"

/* Writes per timeout. An outage is only known to one interval, so printed values need many writes.
 * But writes are most of a run's events, so the search makes do with fewer. */
#define WRITES_TO_MEASURE 32u
#define WRITES_TO_DETECT 10u

/* The interval for this many writes per timeout, limited to what the disks can sustain. */
sim_ns writes_interval(const struct scenario *scenario, unsigned per_timeout);

/* Whether it stalls a disk, but has no writes, which are all that a stalled disk delays. */
bool scenario_lacks_writes(const struct scenario *scenario);

#endif
