#include "analysis/rate/writes.h"

#include "sim/cluster/times.h"

#define SYNCS_APART 2 /* else the writes pile up, and all of them fail */

sim_ns writes_interval(const struct scenario *scenario, unsigned per_timeout)
{
    const sim_ns wanted = times_timeout(scenario) / per_timeout + 1,
                 least = sim_times(times_sync(scenario), SYNCS_APART);
    return wanted > least ? wanted : least;
}

static bool stalls_disk(const struct fault_spec *f)
{
    return (fault_kinds[f->kind]->effects & FAULT_STALLS) != 0;
}

bool scenario_lacks_writes(const struct scenario *s)
{
    bool has_stall = false;
    for (uint32_t i = 0; i < s->fault_count; i++)
        has_stall |= stalls_disk(&s->faults[i]);
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        has_stall |= stalls_disk(&s->hiccups[i].fault);
    return has_stall && s->workload.interval == 0;
}
