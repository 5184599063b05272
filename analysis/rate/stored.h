/* The rate of false failovers of stored runs. `sweep` stores it, so other commands seldom simulate.
 * `run` is the first run of a variant. All functions return NULL or false with *failure. */
#ifndef CONCLAVE_RATE_STORED_H
#define CONCLAVE_RATE_STORED_H

#include "analysis/rate/rule.h"
#include "analysis/store/query.h"
#include "scenarios/language/text/arena.h"

/* The stored rate, with more runs if the test needs them. It is unknown for a shard, for runs that
 * no longer repeat, and unless everyday_exists(). The database owns it, and each call for the same
 * run returns the same object. */
const struct rate *rate_of_stored(struct database *d, int64_t run, struct rate_test test,
                                  struct failure *failure);

/* Sets *command to "conclave why DB RUN --set … --seed 1 --election 2", which shows one false
 * failover of that rate; or to NULL. */
bool rate_stored_example(struct database *d, int64_t run, struct arena *arena, const char **command,
                         struct failure *failure);

#endif
