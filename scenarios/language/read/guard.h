/* The defaults of `workload.guard` and `workload.acknowledged_by`. */
#ifndef CONCLAVE_LANGUAGE_GUARD_H
#define CONCLAVE_LANGUAGE_GUARD_H

#include "sim/scenario.h"

/* Whether the algorithm gets the writes, but commits none: Raft with `replication: false`. */
bool guard_lacks_log(const struct scenario *s);
/* The guard of a workload that names none: scenario_auto_guard(), or GUARD_NONE if no write could
 * pass that one. */
uint32_t guard_default(const struct scenario *s);

#endif
