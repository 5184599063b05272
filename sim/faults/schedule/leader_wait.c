#include "sim/faults/schedule/leader_wait.h"

#include "sim/observe/collector.h"
#include "sim/observe/elections.h"

uint64_t leader_wait_interest(const struct world *w)
{
    for (uint32_t spec = 0; spec < w->scenario->fault_count; spec++)
        if (w->scenario->faults[spec].wait_for_leader)
            return collector_observer(w->collector).interest;
    return 0;
}

/* A fault that hits one of the start's several leaders would test no failover. */
static bool may_have_leader(const struct world *w)
{
    return collector_has_usable_leader(w->collector) && !elections_start_is_contested(w->elections);
}

/* The machine of a killed leader can still serve, but the selector `leader` does not find it. */
static bool has_leader(const struct world *w)
{
    return may_have_leader(w) && select_leader(w) != NODE_NONE;
}

bool leader_wait_defers(struct world *w, uint32_t spec)
{
    sim_assert(spec < w->scenario->fault_count);
    sim_assert(w->scenario->faults[spec].wait_for_leader);
    if (has_leader(w))
        return false;
    misses_note_wait(w, spec);
    uint32_t *waiting = world_append(w, &w->leader_waits, sizeof *waiting);
    if (waiting != NULL)
        *waiting = spec;
    return true;
}

void leader_wait_look(struct world *w)
{
    if (w->leader_waits.count == 0 || !may_have_leader(w))
        return;
    const sim_ns due = w->now + 1;
    const uint32_t *waiting = w->leader_waits.items;
    for (uint32_t i = 0; i < w->leader_waits.count; i++) {
        const sim_ns until = w->scenario->faults[waiting[i]].until;
        if (due < w->scenario->duration && (until == 0 || due < until))
            world_push(w, due, EVENT_FAULT_BEGIN, waiting[i]);
    }
    w->leader_waits.count = 0;
}
