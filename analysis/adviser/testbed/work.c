#include "analysis/adviser/testbed/work.h"

#include <math.h>

#include "analysis/adviser/testbed/writes.h"
#include "analysis/adviser/thresholds.h"
#include "analysis/base/builder.h"
#include "scenarios/language/read/reader.h"
#include "sim/cluster/times.h"
#include "sim/faults/fault.h"

sim_ns work_warm_up(const struct scenario *scenario)
{
    const struct distribution *time = &scenario->workload.warm_up;
    const sim_ns upper = distribution_upper(time);
    return upper > 0 ? (sim_ns) fmin((double) upper, MUCH * (double) distribution_mean(time)) : 0;
}

sim_ns work_usual_watchdog(const struct scenario *s)
{
    const bool stalls = scenario_separates_work(s) && scenario_has_effect(s, FAULT_STALLS);
    if (s->workload.watchdog == 0 && !scenario_has_effect(s, FAULT_HANGS) && !stalls)
        return 0;
    /* It must outlast a warm-up and a few writes, and leave a crashed leader to the election. */
    const double waiting = fmax(MUCH * (double) s->workload.interval, (double) times_timeout(s));
    return (sim_ns) (MARGIN_FACTOR * ((double) distribution_mean(&s->workload.warm_up) + waiting));
}

struct fix work_watchdog_fix(const struct scenario *s, sim_ns timeout, struct arena *arena)
{
    const sim_ns present = s->workload.watchdog;
    const char *text = arena_format(arena, "%s", exact_time(timeout).text);
    struct fix r = {.kind = FIX_ADDS};
    if (timeout == present)
        return r;
    fix_changes_set(&r.changes, "workload.watchdog", text);
    if (s->workload.interval == 0)
        writes_add(&r.changes, s, timeout / WRITES_TO_DETECT, arena);
    if (present > 0)
        fix_changes_set(&r.replaced, "workload.watchdog",
                        arena_format(arena, "%s", exact_time(present).text));
    r.cost = arena_format(
        arena,
        present > 0 && timeout > present
            ? "a hang is noticed only after %s"
            : "a process is also killed if its writes fail for %s for another reason",
        text);
    r.how = arena_format(arena,
                         "restart a leading process if none of its writes has succeeded for %s, "
                         "for example with a liveness probe",
                         text);
    return r;
}
