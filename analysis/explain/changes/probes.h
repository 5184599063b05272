/* Runs in which a standard fault replaces those of the scenario. They show drawbacks of a change
 * that the scenario does not exercise. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_PROBES_H
#define CONCLAVE_EXPLAIN_CHANGES_PROBES_H

#include "analysis/explain/changes/remedies.h"
#include "analysis/explain/changes/sample.h"

enum change_probe_kind { PROBE_CRASH, PROBE_ISOLATION, PROBE_COUNT };

struct change_probe {
    struct fix_changes set; /* what makes the probe from the row's scenario */
    struct change_sample sample;
};

/* Runs both probes, with at most so many seeds each. False: *setup->failure says why. */
bool change_probes_run(struct change_probe probes[PROBE_COUNT], const struct scenario *scenario,
                       unsigned seeds_max, struct change_setup *setup, struct arena *arena);
/* In seconds. INFINITY: most runs got no new leader. NAN: no leader crashed. */
double change_probes_failover(const struct change_probe probes[PROBE_COUNT]);
/* Whether the isolation of the leader leads to this problem. */
bool change_probes_show(const struct change_probe probes[PROBE_COUNT], enum problem_topic topic);

/* NULL if the changes are refused, or if memory is out; then the arena has failed. */
struct scenario *change_apply(const struct scenario *scenario, const struct fix_changes *changes,
                              struct arena *arena);

#endif
