#include "sim/engine/run_end.h"

#include "sim/engine/world_state.h"
#include "sim/faults/schedule/lengths.h"
#include "sim/observe/clients.h"
#include "sim/observe/collector.h"
#include "sim/observe/handover.h"

bool scenario_has_open_end(const struct scenario *s)
{
    return !s->ends_with_steps && s->campaigns != CAMPAIGNS_MANUAL && s->settle == 0;
}

bool fault_may_outlast_duration(const struct scenario *s, const struct fault_spec *spec)
{
    return scenario_has_open_end(s) && !spec->recurring && !lengths_is_endless(s, spec)
           && fault_kinds[spec->kind]->duration != FAULT_ONE_BY_ONE;
}

uint64_t world_event_count(const struct world *w)
{
    return w->events;
}

sim_ns world_fault_ends_at(const struct world *w, const struct fault_row *row)
{
    const struct active_fault *faults = w->faults.items;
    for (uint32_t slot = 0; slot < w->faults.count; slot++)
        if (faults[slot].active && faults[slot].occurrence == row->occurrence)
            return faults[slot].ends_at;
    sim_unreachable();
}

sim_ns world_down_since(const struct world *w)
{
    uint32_t count;
    const sim_ns failing_since = clients_failing_since(w->clients, w->now);
    const struct outage_row *outages = collector_outages(w->collector, &count);
    if (collector_has_usable_leader(w->collector) || count == 0)
        return failing_since;
    const sim_ns begin = outages[count - 1].begin;
    return failing_since != TIME_NONE && failing_since < begin ? failing_since : begin;
}

sim_ns world_stalled_write_since(const struct world *w)
{
    return clients_stalled_since(w->clients, w->now);
}

bool world_may_hide_write_outage(const struct world *w)
{
    return clients_failing_since(w->clients, w->now) == TIME_NONE
           && world_stalled_write_since(w) != TIME_NONE;
}

void world_fail_waiting_writes(struct world *w, struct sim_range begun)
{
    clients_fail_waiting(w->clients, begun);
}

sim_ns world_overlap_since(const struct world *w)
{
    return handover_overlap_since(w->collector);
}

uint32_t world_leader_count(const struct world *w)
{
    uint32_t count = 0;
    for (node_id id = 0; id < w->node_count; id++)
        count += w->nodes[id].leads || world_holds_office(w, id);
    return count;
}

void world_keep_endless_faults(struct world *w)
{
    const struct scenario *s = w->scenario;
    w->faults_end = w->now;
    for (uint32_t slot = 0; slot < w->faults.count; slot++) {
        struct active_fault *f = schedule_fault(w, slot);
        if (!f->active || f->ends_at == SIM_FOREVER)
            continue;
        if (f->spec < s->fault_count && lengths_is_endless(s, &s->faults[f->spec]))
            f->ends_at = SIM_FOREVER; /* schedule_end_on_time() then ignores its event */
        else if (f->ends_at > w->faults_end)
            w->faults_end = f->ends_at;
    }
}
