/* The times of a cluster by which storms, split brain and outages are judged.
 * They follow from the scenario alone. */
#ifndef CONCLAVE_SIM_TIMES_H
#define CONCLAVE_SIM_TIMES_H

#include "sim/scenario.h"

/* A long round trip on the slowest link. */
sim_ns times_round_trip(const struct scenario *scenario);
/* A long sync on the slowest disk. */
sim_ns times_sync(const struct scenario *scenario);
/* The same on a disk that has no settings of its own. */
sim_ns times_usual_sync(const struct scenario *scenario);
/* Two leaders that overlap no longer than this are only handing over. */
sim_ns times_handover(const struct scenario *scenario);
/* About as long as the slowest member waits for a silent leader; above 0, and at most a week. */
sim_ns times_timeout(const struct scenario *scenario);

#endif
