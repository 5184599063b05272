#include "sim/engine/world_state.h"

#define CERTAIN (UINT64_C(1) << 32)
#define SCANNED_NODES_MAX 64u /* with more, only the newest leader's links end a silence on time */

/* ---- One link -------------------------------------------------------------------------------- */

static bool loses_all(const struct link_conditions *link)
{
    if (!link->has_burst)
        return link->loss >= CERTAIN;
    const struct burst_loss *b = &link->burst;
    const bool when_good = b->loss_good >= CERTAIN, when_bad = b->loss_bad >= CERTAIN;
    const bool stays_good = b->good_to_bad == 0;
    const bool stays_bad = b->good_to_bad >= CERTAIN && b->bad_to_good == 0;
    return (when_good || stays_bad) && (when_bad || stays_good);
}

static sim_ns slowed(sim_ns time, uint32_t thousandths)
{
    return thousandths == 1000 ? time : sim_times(time, thousandths) / 1000;
}

static sim_ns patience_of(const struct world *w, node_id node)
{
    const struct algorithm *a = w->algorithm;
    return a->patience == NULL ? world_patience(w)
                               : a->patience(w->scenario->configs[node], w->node_count);
}

static sim_ns delay_of(const struct world *w, node_id from, node_id to)
{
    const struct active_condition *set = conditions_on_link(w, CONDITION_LATENCY, from, to);
    const sim_ns latency
        = distribution_lower(set != NULL ? set->latency : &link_table_at(w, from, to)->latency);
    return slowed(slowed(latency, conditions_slowness(w, &w->nodes[from])),
                  conditions_slowness(w, &w->nodes[to]));
}

/* Until when the delay makes the link silent, unless a fault changes it; 0: not at all. */
static sim_ns late_until(const struct world *w, node_id from, node_id to)
{
    const struct workload *load = &w->scenario->workload;
    const sim_ns delay = delay_of(w, from, to), round_trip = sim_times(delay, 2);
    if (delay <= patience_of(w, to))
        return 0;
    const bool clients_give_up = load->interval > 0 && load->timeout > 0;
    if (clients_give_up && round_trip > load->timeout)
        return SIM_FOREVER;
    const uint32_t fault = conditions_link_fault(w, from, to);
    return sim_add(fault == 0 ? 0 : schedule_row(w, fault - 1)->begin, round_trip);
}

static bool may_be_late(const struct silence *s)
{
    const sim_ns latency
        = s->of_table.latency > s->of_faults.latency ? s->of_table.latency : s->of_faults.latency;
    return slowed(slowed(latency, s->slowness), s->slowness) > s->shortest_patience;
}

bool silence_covers(const struct world *w, node_id from, node_id to)
{
    sim_assert(from != to);
    if (world_holds(w, from, to))
        return true;
    const struct active_condition *loss = conditions_on_link(w, CONDITION_LOSS, from, to);
    if (loss != NULL ? loss->rate >= CERTAIN : loses_all(link_table_at(w, from, to)))
        return true;
    return may_be_late(&w->silence) && w->now < late_until(w, from, to);
}

/* ---- The end of a silence that no fault ends ------------------------------------------------- */

static sim_ns sooner(const struct world *w, sim_ns first, sim_ns other)
{
    return other > w->now && other < first ? other : first;
}

static sim_ns next_end_at(const struct world *w, node_id node, sim_ns first)
{
    for (node_id other = 0; other < w->total; other++)
        if (other != node)
            first = sooner(w, sooner(w, first, late_until(w, node, other)),
                           late_until(w, other, node));
    return first;
}

static void plan_next_end(struct world *w)
{
    sim_ns first = SIM_FOREVER;
    if (w->total <= SCANNED_NODES_MAX)
        for (node_id node = 0; node < w->total; node++)
            first = next_end_at(w, node, first);
    else if (w->newest_leader != NODE_NONE)
        first = next_end_at(w, w->newest_leader, first);
    if (first >= w->silence.due || first > w->end)
        return;
    w->silence.due = first;
    world_push(w, first, EVENT_REQUESTS, SLOT_OF_SILENCE);
}

/* ---- All links ------------------------------------------------------------------------------- */

void silence_open(struct world *w)
{
    struct silence *s = &w->silence;
    const void *const *configs = w->scenario->configs;
    for (size_t i = 0; i < (size_t) w->class_count * w->class_count; i++) {
        const sim_ns latency = distribution_lower(&w->links[i].latency);
        if (latency > s->of_table.latency)
            s->of_table.latency = latency;
        s->of_table.loses_all |= loses_all(&w->links[i]);
    }
    s->shortest_patience = patience_of(w, 0);
    for (node_id id = 1; id < w->total; id++)
        if (configs[id] != configs[id - 1] && patience_of(w, id) < s->shortest_patience)
            s->shortest_patience = patience_of(w, id);
}

/* The worst values stay until the last fault of their kind has ended. So one fault costs little
 * among many. */
static void find_possible(struct world *w)
{
    struct silence *s = &w->silence;
    if (w->conditions[CONDITION_LOSS].count == 0)
        s->of_faults.loses_all = false;
    if (w->conditions[CONDITION_LATENCY].count == 0)
        s->of_faults.latency = 0;
    if (w->slows.count == 0)
        s->slowness = 1000;
    const bool is_late = may_be_late(s);
    s->is_possible
        = is_late || w->hold_count > 0 || s->of_table.loses_all || s->of_faults.loses_all;
    s->has_changed = false;
    if (is_late)
        plan_next_end(w);
}

void silence_reset(struct world *w)
{
    w->silence.due = SIM_FOREVER;
    find_possible(w);
}

void silence_note_change(struct world *w)
{
    w->silence.has_changed = true;
}

void silence_note_loss(struct world *w, uint64_t rate)
{
    w->silence.of_faults.loses_all |= rate >= CERTAIN;
    silence_note_change(w);
}

void silence_note_latency(struct world *w, const struct distribution *latency)
{
    const sim_ns lower = distribution_lower(latency);
    if (lower > w->silence.of_faults.latency)
        w->silence.of_faults.latency = lower;
    silence_note_change(w);
}

void silence_note_slowness(struct world *w, uint32_t thousandths)
{
    if (thousandths > w->silence.slowness)
        w->silence.slowness = thousandths;
    silence_note_change(w);
}

void silence_review(struct world *w)
{
    const bool was_possible = w->silence.is_possible;
    if (!w->silence.has_changed)
        return;
    find_possible(w);
    if (was_possible || w->silence.is_possible)
        world_tell_of_silence(w);
}

void silence_due(struct world *w)
{
    sim_assert(w->events > 0);
    w->events--; /* only observers notice this event, so the run does not count it */
    if (w->silence.due == w->now)
        w->silence.due = SIM_FOREVER;
    silence_note_change(w);
    silence_review(w);
}
