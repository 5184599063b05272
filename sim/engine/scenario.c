/* What a scenario says about its guard, its faults and single nodes. */
#include "sim/scenario.h"

const char *const operation_guard_names[] = {"none", "fencing", "quorum", NULL};

uint32_t scenario_natural_guard(const struct scenario *s)
{
    if (s->algorithm->natural_guard == NULL)
        return GUARD_NONE;
    const uint32_t guard = s->algorithm->natural_guard(s->config, s->nodes);
    return guard <= GUARD_QUORUM ? guard : GUARD_NONE; /* a plug-in may return any number */
}

uint32_t scenario_auto_guard(const struct scenario *s)
{
    const uint32_t guard = scenario_natural_guard(s);
    return guard == GUARD_QUORUM && workload_writes_outside(&s->workload) ? GUARD_NONE : guard;
}

bool scenario_replicates_writes(const struct scenario *s)
{
    return s->algorithm->on_operation != NULL && !workload_writes_outside(&s->workload);
}

sim_ns scenario_liveness_bound(const struct scenario *s)
{
    sim_assert(s->algorithm->liveness_bound != NULL);
    const sim_ns bound = s->algorithm->liveness_bound(s->config, s->nodes);
    const bool has_hops = s->topology != NULL && s->topology->diameter > 1;
    return has_hops ? sim_times(bound, s->topology->diameter) : bound;
}

struct machine scenario_machine(const struct scenario *s, node_id id)
{
    sim_assert(id < scenario_node_total(s));
    if (s->machines != NULL && s->machines[id] != NULL)
        return *s->machines[id];
    return (struct machine){.drift_min_ppb = s->drift_min_ppb,
                            .drift_max_ppb = s->drift_max_ppb,
                            .clock_offset = s->clock_offset,
                            .disk_sync = s->disk_sync,
                            .disk_lie = s->disk_lie};
}

sim_ns scenario_disk_upper(const struct scenario *s)
{
    sim_ns upper = distribution_upper(&s->disk_sync);
    for (node_id id = 0; s->machines != NULL && id < s->nodes + s->services; id++) {
        sim_ns own = s->machines[id] == NULL ? 0 : distribution_upper(&s->machines[id]->disk_sync);
        upper = own > upper ? own : upper;
    }
    return upper;
}

bool scenario_has_effect(const struct scenario *s, uint32_t effects)
{
    uint32_t found = 0;
    for (uint32_t i = 0; i < s->fault_count; i++)
        found |= fault_kinds[s->faults[i].kind]->effects;
    for (uint32_t i = 0; s->chaos.faults > 0 && i < s->chaos.kind_count; i++)
        found |= fault_kinds[s->chaos.kinds[i]]->effects;
    return (found & effects) != 0;
}

bool scenario_separates_work(const struct scenario *s)
{
    const struct workload *load = &s->workload;
    bool hangs = scenario_has_effect(s, FAULT_HANGS);
    /* The estimate of false failovers turns recurring faults into such sources. */
    for (uint32_t i = 0; i < s->hiccup_count; i++)
        hangs |= (fault_kinds[s->hiccups[i].fault.kind]->effects & FAULT_HANGS) != 0;
    return distribution_upper(&load->warm_up) > 0 || distribution_upper(&load->wind_down) > 0
           || load->watchdog > 0 || hangs;
}
