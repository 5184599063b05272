#include "analysis/adviser/testbed/writes.h"

#include "analysis/base/builder.h"

sim_ns writes_allowed_interval(const struct scenario *scenario, sim_ns interval)
{
    const struct workload *load = &scenario->workload;
    const bool is_rarer = interval == 0 || interval > load->interval;
    return load->watchdog > 0 && is_rarer ? load->interval : interval;
}

void writes_add(struct fix_changes *changes, const struct scenario *scenario, sim_ns interval,
                struct arena *arena)
{
    if (scenario->workload.kind != WORKLOAD_OPERATIONS)
        return;
    interval = writes_allowed_interval(scenario, interval);
    const char *text = arena_format(arena, "%s", exact_time(interval).text);
    fix_changes_set(changes, "workload.interval", text);
}

void writes_add_missing(struct fix_changes *changes, const struct scenario *scenario,
                        struct arena *arena)
{
    /* People copy this value. */
    const sim_ns interval = writes_interval(scenario, WRITES_TO_DETECT);
    writes_add(changes, scenario, interval - (interval > MILLISECOND ? interval % MILLISECOND : 0),
               arena);
}
