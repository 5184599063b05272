/* The writes that the advice adds to a scenario. */
#ifndef CONCLAVE_ADVICE_TESTBED_WRITES_H
#define CONCLAVE_ADVICE_TESTBED_WRITES_H

#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

#define WRITES_CHANGES_MAX 2u

/* The interval for this many writes per timeout, limited to what the disks can sustain. */
sim_ns writes_interval(const struct scenario *scenario, unsigned per_timeout);

/* Writes the changes with which clients write at this interval, or not at all with 0, and returns
 * their number. Unless the scenario names a guard, the writes get that of the algorithm. Clients of
 * a lock stay as they are. The arena owns the texts. */
unsigned writes_changes(const struct scenario *scenario, sim_ns interval, struct arena *arena,
                        struct override *changes);

#endif
