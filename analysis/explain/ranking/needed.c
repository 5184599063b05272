#include "analysis/explain/ranking/needed.h"

#include "analysis/explain/history/faults.h"
#include "analysis/record/time_scale.h"

uint32_t needed_faults(const struct removal *removals, uint32_t count)
{
    uint32_t near = 0, remote = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct removal *r = &removals[i];
        if (!r->is_tested || 3 * r->left > r->whole)
            continue;
        if (r->is_remote)
            remote |= 1u << i;
        else
            near |= 1u << i;
    }
    return near != 0 ? near : remote;
}

/* The cluster takes a timeout to recover from a fault. Some effects outlast their fault. */
static bool is_in_force(const struct run_record *record, uint32_t fault, sim_ns at)
{
    const struct run_result *r = &record->result;
    return fault_does(r, fault, FAULT_ADJUSTS | FAULT_ERASES | FAULT_CHANGES_MEMBERS)
           || sim_add(fault_end(r, fault), time_scale_timeout(record->scenario)) >= at;
}

bool entry_was_over(const struct run_record *record, uint32_t entry, sim_ns at)
{
    const struct run_result *r = &record->result;
    bool had_begun = false;
    for (uint32_t i = 0; i < r->fault_count && r->faults[i].begin <= at; i++) {
        if (r->faults[i].miss != MISS_NONE
            || fault_entry(record->scenario, r->faults[i].spec) != entry)
            continue;
        if (is_in_force(record, i, at))
            return false;
        had_begun = true;
    }
    return had_begun;
}
