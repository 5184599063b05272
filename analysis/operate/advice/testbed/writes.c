#include "analysis/operate/advice/testbed/writes.h"

#include "analysis/base/builder.h"
#include "scenarios/language/text/units.h"
#include "sim/cluster/times.h"

#define SYNCS_APART 2 /* else the writes pile up, and all of them fail */

sim_ns writes_interval(const struct scenario *scenario, unsigned per_timeout)
{
    const sim_ns wanted = times_timeout(scenario) / per_timeout + 1,
                 least = sim_times(times_sync(scenario), SYNCS_APART);
    return wanted > least ? wanted : least;
}

unsigned writes_changes(const struct scenario *scenario, sim_ns interval, struct arena *arena,
                        struct override *changes)
{
    const uint32_t guard = scenario_natural_guard(scenario);
    char text[UNIT_TEXT_MAX];
    if (scenario->workload.kind != WORKLOAD_OPERATIONS)
        return 0;
    write_duration(text, interval);
    changes[0] = (struct override){"workload.interval", builder_format(arena, "%s", text)};
    /* A system's file already sets the guard. */
    if (interval == 0 || scenario->workload.guard_written || *scenario->system != '\0'
        || guard == GUARD_NONE)
        return 1;
    changes[1] = (struct override){"workload.guard", operation_guard_names[guard]};
    return WRITES_CHANGES_MAX;
}
