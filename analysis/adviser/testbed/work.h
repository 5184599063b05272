/* A leader's work can begin after its role, end after it, and hang. `warm_up` and `wind_down` are
 * facts, which all trials keep and wait for. The watchdog is a setting. */
#ifndef CONCLAVE_ADVISER_TESTBED_WORK_H
#define CONCLAVE_ADVISER_TESTBED_WORK_H

#include "analysis/settings/fixes.h"

/* A time that few warm-ups exceed; 0 without `warm_up`. */
sim_ns work_warm_up(const struct scenario *scenario);

/* The timeout of the watchdog from which a search begins. 0: the scenario gives no reason to add or
 * to change one, because no leader stays without working. */
sim_ns work_usual_watchdog(const struct scenario *scenario);

/* The change to a watchdog with this timeout. It is empty if the scenario has that one. The arena
 * owns its texts. */
struct fix work_watchdog_fix(const struct scenario *scenario, sim_ns timeout, struct arena *arena);

#endif
