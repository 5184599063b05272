/* Short runs of a scenario, for `check`: do healthy leaders stay leaders, and does a disk stall
 * delay any write? */
#ifndef CONCLAVE_RUNNER_TRIAL_H
#define CONCLAVE_RUNNER_TRIAL_H

#include "scenarios/language/warnings/warnings.h"

/* So many events take a few tenths of a second. A limit in events, unlike one in seconds, gives the
 * same result on each machine. */
#define TRIAL_EVENTS UINT64_C(2000000)

/* In a larger cluster, each event takes longer, and so many events show only seconds. */
#define TRIAL_NODES_MAX 100u

/* Whether some advice about the scenario depends on short runs. */
bool trial_is_needed(const struct scenario *scenario);

/* Runs the scenario with the seeds 1, 2, 3 and so on, until there were so many events. Returns
 * false for a larger cluster, or if no run was possible. */
bool trial_run(const struct scenario *scenario, uint64_t events_max, struct short_runs *trial);

#endif
