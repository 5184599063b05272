/* The writes that the advice adds to a scenario. They show lost, stale and refused writes. */
#ifndef CONCLAVE_ADVISER_TESTBED_WRITES_H
#define CONCLAVE_ADVISER_TESTBED_WRITES_H

#include "analysis/rate/writes.h"
#include "analysis/settings/fixes.h"

/* A watchdog judges the leader by its writes, so with one they are never rarer than in the
 * scenario. 0 stands for no writes. */
sim_ns writes_allowed_interval(const struct scenario *scenario, sim_ns interval);

/* Adds the changes with which clients write at this interval, or not at all with 0. Unless the
 * scenario names a guard, the writes get that of the algorithm. Clients of a lock stay as they are.
 * The arena owns the texts. */
void writes_add(struct fix_changes *changes, const struct scenario *scenario, sim_ns interval,
                struct arena *arena);

/* Adds the writes for a scenario that has none. They are the same for all its candidates. */
void writes_add_missing(struct fix_changes *changes, const struct scenario *scenario,
                        struct arena *arena);

#endif
