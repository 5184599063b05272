/* The lengths of time that decide whether two events of a run are related. */
#ifndef CONCLAVE_RECORD_TIME_SCALE_H
#define CONCLAVE_RECORD_TIME_SCALE_H

#include "sim/scenario.h"

/* The longest election timeout of the scenario; 1 s if the algorithm declares none. */
sim_ns time_scale_timeout(const struct scenario *scenario);
/* How long the effect of a fault, or a series of split votes, usually lasts. */
sim_ns time_scale_reach(const struct scenario *scenario);

#endif
