/* Conditions that faults set for a while: of the network, and of a node's messages and disk. */
#include "sim/engine/world_state.h"

static bool has_ended(const struct world *w, uint32_t occurrence)
{
    return schedule_row(w, occurrence)->end != SIM_FOREVER;
}

static void add_condition(struct world *w, enum condition which, struct active_condition condition)
{
    sim_assert(which < CONDITION_COUNT);
    sim_assert(!has_ended(w, condition.occurrence));
    struct active_condition *added = world_append(w, &w->conditions[which], sizeof *added);
    if (added != NULL)
        *added = condition;
    network_faults_changed(w);
}

void conditions_set_loss(struct world *w, uint32_t occurrence, uint64_t rate)
{
    sim_assert(schedule_has_effect(w, FAULT_LOSES));
    silence_note_loss(w, rate);
    add_condition(w, CONDITION_LOSS,
                  (struct active_condition){.occurrence = occurrence, .rate = rate});
}

void conditions_set_duplicate(struct world *w, uint32_t occurrence, uint64_t rate)
{
    add_condition(w, CONDITION_DUPLICATE,
                  (struct active_condition){.occurrence = occurrence, .rate = rate});
}

void conditions_set_latency(struct world *w, uint32_t occurrence,
                            const struct distribution *latency)
{
    sim_assert(latency != NULL);
    sim_assert(schedule_has_effect(w, FAULT_DELAYS));
    silence_note_latency(w, latency);
    add_condition(w, CONDITION_LATENCY,
                  (struct active_condition){.occurrence = occurrence, .latency = latency});
}

static enum condition_links links_of(const struct fault_arguments *a)
{
    if (a->target.count > 0)
        return LINKS_OF;
    if (a->between.ends[0].count > 0)
        return LINKS_BETWEEN;
    return a->from.count > 0 ? LINKS_ONE_WAY : LINKS_ALL;
}

void conditions_limit(struct world *w, const struct fault_instance *fault)
{
    enum condition_links links = links_of(fault->arguments);
    sim_assert(fault->slot < w->faults.count);
    const struct fault_row *row = schedule_row(w, fault->number);
    if (links == LINKS_OF && row->target_count == 0)
        schedule_name_target(w, NODE_NONE); /* no target at all means the whole network */
    for (unsigned which = 0; which < CONDITION_COUNT; which++) {
        struct active_condition *items = w->conditions[which].items;
        for (uint32_t i = w->conditions[which].count;
             i-- > 0 && items[i].occurrence == fault->number;) {
            items[i].links = links;
            items[i].slot = fault->slot;
        }
    }
}

static bool applies(const struct world *w, const struct active_condition *c, node_id from,
                    node_id to)
{
    if (c->links == LINKS_ALL)
        return true;
    if (c->links == LINKS_OF) {
        const struct node_set of = schedule_set(w, c->slot, SET_TARGET);
        return node_set_has(&of, from) || node_set_has(&of, to);
    }
    const struct node_set one = schedule_set(w, c->slot, SET_FROM);
    sim_assert(c->links == LINKS_BETWEEN || c->links == LINKS_ONE_WAY);
    const struct node_set other = schedule_set(w, c->slot, SET_TO);
    return (node_set_has(&one, from) && node_set_has(&other, to))
           || (c->links == LINKS_BETWEEN && node_set_has(&one, to) && node_set_has(&other, from));
}

const struct active_condition *conditions_find(const struct world *w, enum condition which,
                                               node_id from, node_id to)
{
    const struct active_condition *items = w->conditions[which].items;
    sim_assert(from < w->total);
    sim_assert(to < w->total);
    for (uint32_t i = w->conditions[which].count; i-- > 0;)
        if (!has_ended(w, items[i].occurrence) && applies(w, &items[i], from, to))
            return &items[i];
    return NULL;
}

static void drop_ended_conditions(struct world *w)
{
    for (unsigned which = 0; which < CONDITION_COUNT; which++) {
        struct active_condition *items = w->conditions[which].items;
        uint32_t kept = 0;
        for (uint32_t i = 0; i < w->conditions[which].count; i++)
            if (!has_ended(w, items[i].occurrence))
                items[kept++] = items[i];
        w->conditions[which].count = kept;
    }
    w->ended_condition_count = 0;
}

/* The last condition of a list never has ended: conditions_newest() returns it. Other conditions
 * that have ended stay until they may be half of all. So each one costs little among many. */
void conditions_clear(struct world *w, uint32_t occurrence)
{
    uint32_t total = 0;
    sim_assert(has_ended(w, occurrence));
    for (unsigned which = 0; which < CONDITION_COUNT; which++) {
        const struct active_condition *items = w->conditions[which].items;
        uint32_t *count = &w->conditions[which].count;
        while (*count > 0 && has_ended(w, items[*count - 1].occurrence))
            --*count;
        total += *count;
    }
    if (++w->ended_condition_count > total / 2)
        drop_ended_conditions(w);
    silence_note_change(w);
    network_faults_changed(w);
}

/* ---- Slow nodes ------------------------------------------------------------------------------ */

static uint32_t times(uint32_t slow, uint32_t thousandths)
{
    uint64_t product = (uint64_t) slow * thousandths / 1000;
    return product > 1000000000 ? 1000000000 : (uint32_t) product;
}

void conditions_find_slowness(const struct world *w, struct node *n)
{
    struct node_faults *faults = node_faults(n);
    sim_assert(faults->slow_is_old);
    const struct active_slow *slows = w->slows.items;
    faults->slow = 1000;
    for (uint32_t i = 0; i < w->slows.count; i++)
        if (slows[i].node == n->id && !has_ended(w, slows[i].occurrence))
            faults->slow = times(faults->slow, slows[i].thousandths);
    faults->slow_is_old = false;
}

uint32_t conditions_node_fault(const struct world *w, node_id node)
{
    const struct active_slow *slows = w->slows.items;
    sim_assert(node < w->total);
    for (uint32_t i = w->slows.count; i-- > 0;)
        if (slows[i].node == node && slows[i].thousandths > 1000
            && !has_ended(w, slows[i].occurrence))
            return slows[i].occurrence + 1;
    return 0;
}

uint32_t conditions_link_fault(const struct world *w, node_id from, node_id to)
{
    const struct active_condition *latency = conditions_on_link(w, CONDITION_LATENCY, from, to);
    const uint32_t faults[] = {latency == NULL ? 0 : latency->occurrence + 1,
                               conditions_node_fault(w, from), conditions_node_fault(w, to)};
    uint32_t last = 0;
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        last = faults[i] > last ? faults[i] : last;
    sim_assert(last <= w->faults_begun);
    return last;
}

uint64_t world_delayed_messages(const struct world *w)
{
    return w->delayed;
}

bool world_is_slow(const struct world *w, node_id node)
{
    sim_assert(node < w->total);
    return conditions_slowness(w, &w->nodes[node]) != 1000 || world_disk_is_stalled(w, node)
           || w->nodes[node].is_busy;
}

void conditions_slow(struct world *w, uint32_t occurrence, node_id node, uint32_t thousandths)
{
    sim_assert(node < w->total);
    if (!node_parts_divide_faults(w))
        return;
    struct node_faults *faults = node_faults(&w->nodes[node]);
    struct active_slow *added = world_append(w, &w->slows, sizeof *added);
    if (added == NULL)
        return;
    *added = (struct active_slow){occurrence, node, thousandths};
    faults->slow = times(faults->slow, thousandths);
    silence_note_slowness(w, faults->slow);
    network_faults_changed(w);
}

static void drop_ended(struct world *w)
{
    struct active_slow *slows = w->slows.items;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < w->slows.count; i++)
        if (!has_ended(w, slows[i].occurrence))
            slows[kept++] = slows[i];
    w->slows.count = kept;
    w->ended_slow_count = 0;
}

/* Entries that have ended stay until they are half of the list, and the node's factor is computed
 * when it is needed. So one fault costs little among many. */
void conditions_unslow(struct world *w, uint32_t occurrence, node_id node)
{
    sim_assert(has_ended(w, occurrence));
    sim_assert(node < w->total);
    node_faults(&w->nodes[node])->slow_is_old = true;
    if (++w->ended_slow_count > w->slows.count / 2)
        drop_ended(w);
    silence_note_change(w);
    network_faults_changed(w);
}
