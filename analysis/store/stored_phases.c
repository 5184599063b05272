#include "analysis/store/stored_phases.h"

#include <string.h>

#include "scenarios/language/systems/system.h"

#define FIRST_VERSION_OF_DRAWN_PHASES "0.17.0"

/* These drew no phase, except for the check script of `vrrp`. A plug-in may have drawn one. */
static bool had_fixed_timers(const struct algorithm *algorithm)
{
    static const char *const names[]
        = {"fast_leader_election", "hashicorp_raft", "hierarchical", "invitation",
           "kafka_controller",     "kraft",          "lease",        "libraft",
           "manual_failover",      "mongodb",        "patroni",      "raft",
           "textbook_lease",       "textbook_raft",  "vrrp",         "zookeeper_recipe"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strcmp(algorithm->name, names[i]) == 0)
            return true;
    return false;
}

struct scenario *scenario_with_stored_phases(struct scenario *scenario, const char *version,
                                             struct diagnostics *diagnostics)
{
    const bool fixes_timers = had_fixed_timers(scenario->algorithm);
    const bool is_old = system_compare_versions(version, FIRST_VERSION_OF_DRAWN_PHASES) < 0;
    const bool would_differ
        = fixes_timers || scenario->workload.interval > 0 || scenario->transport == TRANSPORT_TCP;
    if (!is_old || !would_differ || scenario->phases != PHASES_DRAWN)
        return scenario;
    const struct override phases = {"phases", fixes_timers ? "fixed" : "fixed_writes"};
    struct scenario *result = scenario_changed(scenario, &phases, 1, diagnostics);
    scenario_free(scenario);
    return result;
}
