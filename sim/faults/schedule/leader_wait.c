#include "sim/faults/schedule/leader_wait.h"

#include "sim/cluster/select_list.h"
#include "sim/faults/schedule/occurrences.h"
#include "sim/observe/collector.h"
#include "sim/observe/elections.h"

static bool selects_leader(const struct selector *s)
{
    for (uint32_t i = 0; i < s->count; i++)
        if (s->items[i].kind == SELECTOR_LEADER || s->items[i].kind == SELECTOR_LEADER_REGION)
            return true;
    return false;
}

static bool names_leader(const struct fault_arguments *a)
{
    for (uint32_t i = 0; i < a->groups.count; i++)
        if (selects_leader(&a->groups.listed[i]))
            return true;
    return selects_leader(&a->target) || selects_leader(&a->from) || selects_leader(&a->to)
           || selects_leader(&a->between.ends[0]) || selects_leader(&a->between.ends[1])
           || selects_leader(&a->groups.of);
}

static bool is_one_time(const struct fault_spec *f)
{
    return !f->recurring && f->step == 0;
}

/* A restart acts only on nodes that are down, and the next leader would not be one of them. */
static bool can_wait(const struct fault_spec *f)
{
    if (f->wait_for_leader)
        return true;
    const bool only_starts = fault_kinds[f->kind]->effects == FAULT_STARTS;
    return is_one_time(f) && !f->never_waits && !only_starts && names_leader(&f->arguments);
}

uint64_t leader_wait_interest(const struct world *w)
{
    for (uint32_t spec = 0; spec < w->scenario->fault_count; spec++)
        if (can_wait(&w->scenario->faults[spec]))
            return collector_observer(w->collector).interest;
    return 0;
}

/* A fault that hits one of the start's several leaders would test no failover. */
static bool ends_wait(const struct world *w, const struct fault_spec *f)
{
    if (elections_start_is_contested(w->elections))
        return false;
    return f->wait_for_leader ? collector_has_usable_leader(w->collector)
                              : select_leader(w) != NODE_NONE;
}

/* The machine of a killed leader can still serve, but the selector `leader` does not find it.
 * A second leader of the start can appear between the end of a wait and the fault. */
static bool has_leader(const struct world *w, uint32_t spec)
{
    const struct fault_spec *f = &w->scenario->faults[spec];
    if (misses_is_waiting(w, spec) && elections_start_is_contested(w->elections))
        return false;
    return select_named_leader(w) != NODE_NONE && (!f->wait_for_leader || ends_wait(w, f));
}

void leader_wait_share(struct world *w, uint32_t spec)
{
    if (spec >= w->scenario->fault_count) /* of `chaos` or `hiccups` */
        return;
    const struct fault_spec *f = &w->scenario->faults[spec];
    struct shared_leader *shared = &w->shared_leader;
    if (!is_one_time(f) || f->at.min != f->at.max)
        return;
    if (shared->node == NODE_NONE || shared->at != f->at.min || shared->found != w->now)
        *shared = (struct shared_leader){f->at.min, w->now, .node = select_leader(w)};
    shared->applies = shared->node != NODE_NONE && !f->wait_for_leader;
}

bool leader_wait_defers(struct world *w, uint32_t spec)
{
    if (spec >= w->scenario->fault_count) /* of `chaos` or `hiccups` */
        return false;
    const struct fault_spec *f = &w->scenario->faults[spec];
    if (!can_wait(f) || has_leader(w, spec))
        return false;
    misses_note_wait(w, spec);
    uint32_t *waiting = world_append(w, &w->leader_waits, sizeof *waiting);
    if (waiting != NULL)
        *waiting = spec;
    return true;
}

void leader_wait_look(struct world *w)
{
    const sim_ns due = w->now + 1;
    uint32_t *waiting = w->leader_waits.items;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->leader_waits.count; i++) {
        const struct fault_spec *f = &w->scenario->faults[waiting[i]];
        if (!ends_wait(w, f))
            waiting[kept++] = waiting[i];
        else if (due < occurrences_end(w->scenario, f))
            world_push(w, due, EVENT_FAULT_BEGIN, waiting[i]);
    }
    w->leader_waits.count = kept;
}
