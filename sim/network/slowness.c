/* Nodes whose messages and disks a fault slows down. */
#include "sim/network/slowness.h"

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
        if (slows[i].node == n->id && !conditions_have_ended(w, slows[i].occurrence))
            faults->slow = times(faults->slow, slows[i].thousandths);
    faults->slow_is_old = false;
}

uint32_t conditions_node_fault(const struct world *w, node_id node)
{
    const struct active_slow *slows = w->slows.items;
    sim_assert(node < w->total);
    for (uint32_t i = w->slows.count; i-- > 0;)
        if (slows[i].node == node && slows[i].thousandths > 1000
            && !conditions_have_ended(w, slows[i].occurrence))
            return slows[i].occurrence + 1;
    return 0;
}

uint32_t conditions_link_fault(const struct world *w, node_id from, node_id to)
{
    const struct active_condition *latency = conditions_on_link(w, CONDITION_LATENCY, from, to);
    const uint32_t faults[]
        = {conditions_fault(latency), conditions_node_fault(w, from), conditions_node_fault(w, to)};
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
        if (!conditions_have_ended(w, slows[i].occurrence))
            slows[kept++] = slows[i];
    w->slows.count = kept;
    w->ended_slow_count = 0;
}

/* Entries that have ended stay until they are half of the list, and the node's factor is computed
 * when it is needed. So one fault costs little among many. */
void conditions_unslow(struct world *w, uint32_t occurrence, node_id node)
{
    sim_assert(conditions_have_ended(w, occurrence));
    sim_assert(node < w->total);
    node_faults(&w->nodes[node])->slow_is_old = true;
    if (++w->ended_slow_count > w->slows.count / 2)
        drop_ended(w);
    silence_note_change(w);
    network_faults_changed(w);
}

/* ---- One link -------------------------------------------------------------------------------- */

/* The index of the first entry that is not before this occurrence and node. */
static uint32_t first_entry(const struct world *w, uint32_t occurrence, node_id node)
{
    const struct active_slow *slows = w->slows.items;
    uint32_t first = 0, after = w->slows.count;
    while (first < after) {
        const uint32_t middle = first + (after - first) / 2;
        const struct active_slow *s = &slows[middle];
        const bool is_before
            = s->occurrence == occurrence ? s->node < node : s->occurrence < occurrence;
        if (is_before)
            first = middle + 1;
        else
            after = middle;
    }
    return first;
}

static bool slows_node(const struct world *w, uint32_t occurrence, node_id node)
{
    const struct active_slow *slows = w->slows.items;
    const uint32_t i = first_entry(w, occurrence, node);
    return i < w->slows.count && slows[i].occurrence == occurrence && slows[i].node == node;
}

/* The factor of the faults that slow the receiver, but not the sender. */
static uint32_t slowness_of_receiver_alone(const struct world *w, node_id from, node_id to)
{
    const struct active_slow *slows = w->slows.items;
    uint32_t factor = 1000;
    for (uint32_t i = 0; i < w->slows.count; i = first_entry(w, slows[i].occurrence + 1, 0)) {
        const uint32_t fault = slows[i].occurrence;
        const bool spares_sender = slows_node(w, fault, to) && !slows_node(w, fault, from);
        if (spares_sender && !conditions_have_ended(w, fault))
            factor = times(factor, slows[i].thousandths);
    }
    return factor;
}

sim_ns slowness_multiply(const struct world *w, node_id from, node_id to, sim_ns latency)
{
    const uint32_t of_sender = conditions_slowness(w, &w->nodes[from]);
    uint32_t of_receiver = conditions_slowness(w, &w->nodes[to]);
    if (of_sender != 1000 && of_receiver != 1000)
        of_receiver = slowness_of_receiver_alone(w, from, to);
    return slowness_times(slowness_times(latency, of_sender), of_receiver);
}
