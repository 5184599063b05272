/* The times of a cluster by which storms, split brain and outages are judged.
 * They follow from the scenario alone. */
#ifndef CONCLAVE_SIM_TIMES_H
#define CONCLAVE_SIM_TIMES_H

#include "sim/scenario.h"

struct world;

/* News of a new leader needs so many round trips to reach the old one, and to be answered. */
#define HANDOVER_ROUND_TRIPS 4
/* A leader that is paused for less than its election timeout divided by this keeps its role. */
#define TIMES_HARMLESS_SHARE 16

/* A long round trip on the slowest link. */
sim_ns times_round_trip(const struct scenario *scenario);
/* The same on the links over which two leaders learn of each other: theirs to the services, and
 * the link between them unless leadership depends on a store. Faults do not matter. */
sim_ns times_round_trip_of_leaders(const struct world *w, node_id one, node_id other);
/* A long sync on the slowest disk. */
sim_ns times_sync(const struct scenario *scenario);
/* The same on a disk that has no settings of its own. */
sim_ns times_usual_sync(const struct scenario *scenario);
/* About the longest handover of any two members. sim/observe/handover.h judges each one. */
sim_ns times_handover(const struct scenario *scenario);
/* The longest election timeout with the cluster's own options; 1 s if the algorithm names none. */
sim_ns times_election_timeout(const struct scenario *scenario);
/* The `failure_timeout` that these options amount to: the value of the option that the key would
 * set to 100 %, or the lower end of its range. 0: the algorithm has no such option. */
sim_ns times_implied_failure_timeout(const struct algorithm *a, const void *config);
/* The one timeout of a cluster, however it was written: the implied failure timeout, or else the
 * shortest election timeout. */
sim_ns times_failure_timeout(const struct scenario *scenario);
/* About as long as the slowest member waits for a silent leader; above 0, and at most a week. */
sim_ns times_timeout(const struct scenario *scenario);
/* Long enough for an overlap of two leaders to end, or to prove a split brain. */
sim_ns times_overlap(const struct scenario *scenario);
/* The lowest skew_bound() of any member. SIM_FOREVER: no member compares wall clocks. */
sim_ns times_skew_bound(const struct scenario *scenario);

#endif
