/* Adds a crash of the leader to a regression test. Without one, a change can pass by never
 * replacing a leader. */
#ifndef CONCLAVE_SEARCH_SHRINK_CRASH_H
#define CONCLAVE_SEARCH_SHRINK_CRASH_H

#include "analysis/search/shrink/sketch.h"

/* In the order of preference. */
enum crash_time { CRASH_MEANWHILE, CRASH_AFTERWARDS, CRASH_NEVER };

/* `now` is the scenario that the sketch describes. The crash leaves a cluster with this `timeout`
 * enough time for a failover, so the duration can grow. False: the scenario has no such time, and
 * the sketch is unchanged. */
bool sketch_add_crash(struct sketch *sketch, const struct scenario *now, enum crash_time time,
                      sim_ns timeout);

#endif
