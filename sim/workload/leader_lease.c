#include "sim/workload/leader_lease.h"

#include "sim/base/names.h"

struct leader_lease {
    bool is_needed;
    bool is_held;  /* at the last review */
    sim_ns until;  /* on the member's clock; 0: it has none */
    sim_ns due_at; /* of the next review, if that is in the future */
};

static bool has_option(const struct scenario *s, node_id member)
{
    const struct algorithm *a = s->algorithm;
    const char *config = s->configs == NULL ? s->config : s->configs[member];
    for (uint32_t i = 0; i < a->option_count; i++)
        if (a->options[i].type == FIELD_BOOL && names_equal(a->options[i].name, "leader_lease"))
            return *(const bool *) (config + a->options[i].offset);
    return false;
}

bool leader_lease_create(struct world *w)
{
    const bool shows_lease = (w->algorithm->promises & LEASE_EXCLUSIVE) != 0;
    const bool has_rivals = w->node_count > 1;
    if (!shows_lease || !has_rivals || !workload_writes_outside(&w->scenario->workload))
        return true;
    for (node_id id = 0; id < w->node_count; id++) {
        if (!has_option(w->scenario, id))
            continue;
        if (w->leader_leases == NULL)
            w->leader_leases = memory_zeroed(&w->memory, w->total * sizeof *w->leader_leases);
        if (w->leader_leases == NULL)
            return false;
        w->leader_leases[id].is_needed = true;
    }
    return true;
}

void leader_lease_reset(struct world *w)
{
    for (node_id id = 0; w->leader_leases != NULL && id < w->node_count; id++)
        w->leader_leases[id] = (struct leader_lease){.is_needed = w->leader_leases[id].is_needed};
}

void leader_lease_destroy(struct world *w)
{
    memory_release(&w->memory, w->leader_leases, w->total * sizeof *w->leader_leases);
}

static bool is_needed(const struct world *w, node_id node)
{
    return w->leader_leases != NULL && w->leader_leases[node].is_needed;
}

bool leader_lease_is_missing(const struct world *w, node_id node)
{
    return is_needed(w, node) && node_monotonic(&w->nodes[node]) >= w->leader_leases[node].until;
}

/* Most leases are renewed before their end, so one waiting event is enough. */
static void review_at_end(struct world *w, node_id node)
{
    struct leader_lease *lease = &w->leader_leases[node];
    const sim_ns end = world_true_time(w, node, lease->until);
    const bool is_due_in_time = lease->due_at > w->now && lease->due_at <= end;
    if (is_due_in_time || end > w->end)
        return;
    lease->due_at = end;
    world_push(w, end, EVENT_LEADER_LEASE, node);
}

void leader_lease_review(struct world *w, node_id node)
{
    if (!is_needed(w, node))
        return;
    struct leader_lease *lease = &w->leader_leases[node];
    const bool was_held = lease->is_held;
    lease->is_held = !leader_lease_is_missing(w, node);
    if (lease->is_held)
        review_at_end(w, node);
    if (lease->is_held == was_held || world_work(w, node) != WORK_ACTIVE)
        return;
    const enum lease_change loss = lease->until == 0 ? LEASE_CHANGE_GIVEN_UP : LEASE_CHANGE_EXPIRED;
    struct record r = {.kind = lease->is_held ? RECORD_WORKS : RECORD_STOPS_WORKING,
                       .node = node,
                       .peer = NODE_NONE,
                       .detail = WORK_ACTIVE,
                       .flags = lease->is_held ? LEASE_CHANGE_GAINED : loss};
    world_record(w, &r);
}

bool leader_lease_note(struct world *w, node_id node, sim_ns until)
{
    if (!is_needed(w, node))
        return false;
    struct leader_lease *lease = &w->leader_leases[node];
    const bool is_renewal = lease->is_held && until >= lease->until;
    const bool has_changed = until != lease->until;
    lease->until = until;
    if (has_changed && !is_renewal) /* after a renewal, the review at the old end is soon enough */
        leader_lease_review(w, node);
    return w->nodes[node].leads && w->options.without_checks; /* else each change gets a look */
}
