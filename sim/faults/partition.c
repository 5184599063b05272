/* Partition: the members fall into groups that do not hear each other. Nodes that the scenario puts
 * in no group (services too) form one more group, unless group_of_services() places the services.
 * Then, and in drawn shapes, a service stays with the member on its machine. Without one, it joins
 * the largest listed group or the first drawn one, and reaches all of a bridge or ring. */
#include "sim/cluster/membership.h"
#include "sim/cluster/select_list.h"
#include "sim/faults/fault.h"
#include "sim/faults/schedule/groups.h"
#include "sim/faults/schedule/misses.h"
#include "sim/observer.h"
#include "sim/scenario.h"

static const struct field fields[] = {
    FIELD_NAMED("partition", struct fault_arguments, groups, FIELD_GROUPS, NULL,
                "lists of nodes; or halves, majority, ring; or {bridge: NODE}, {majority: NODE}",
                NULL),
};

static const char *const aliases[] = {"split", "network_partition", NULL};

static uint32_t total(const struct world *w)
{
    return world_node_count(w) + world_service_count(w);
}

/* Makes `other` all that is not in `set`. */
static void complement(const struct world *w, const struct node_set *set, struct node_set *other)
{
    sim_assert(set != other);
    for (uint32_t i = 0; i < other->word_count; i++)
        other->words[i] = 0;
    for (node_id id = 0; id < total(w); id++)
        if (!node_set_has(set, id))
            node_set_add(other, id);
}

static void clear(struct node_set *set)
{
    for (uint32_t i = 0; i < set->word_count; i++)
        set->words[i] = 0;
}

static void name_members(struct world *w, const struct node_set *set, bool first)
{
    sim_assert(set->word_count * 64 >= total(w));
    if (!first)
        schedule_name_target(w, NODE_NONE);
    for (node_id id = 0; id < total(w); id++)
        if (node_set_has(set, id))
            schedule_name_target(w, id);
}

/* Adds the services on the machines of the set's members. */
static void add_own_services(const struct world *w, struct node_set *set)
{
    for (node_id id = world_node_count(w); id < total(w); id++) {
        const node_id member = group_member_beside(world_scenario(w), id);
        if (member != NODE_NONE && node_set_has(set, member))
            node_set_add(set, id);
    }
}

/* Adds these, and the services that share no machine with a member. */
static void add_services(const struct world *w, struct node_set *set)
{
    add_own_services(w, set);
    for (node_id id = world_node_count(w); id < total(w); id++)
        if (group_member_beside(world_scenario(w), id) == NODE_NONE)
            node_set_add(set, id);
}

#define NO_GROUP UINT32_MAX

/* If the lists divide all members and name no service, the services would be alone, which nobody
 * means. Returns the largest group then, or the first of equal ones; else NO_GROUP. */
static uint32_t group_of_services(struct world *w, struct fault_instance *fault)
{
    const struct groups *g = &fault->arguments->groups;
    if (world_service_count(w) == 0)
        return NO_GROUP;
    struct rng preview = *fault->stream;
    struct grouping grouping = grouping_open(w, g, &preview);
    uint32_t largest = NO_GROUP, most = 0, listed = 0, members = 0;
    bool names_service = false;
    for (uint32_t i = 0; i < g->count; i++) {
        uint32_t size = 0;
        clear(&fault->from);
        grouping_select(&grouping, &g->listed[i], &preview, &fault->from);
        for (node_id id = 0; id < world_node_count(w); id++)
            size += node_set_has(&fault->from, id) && membership_has(w, id);
        names_service |= node_set_next(&fault->from, world_node_count(w)) != NODE_NONE;
        listed += size;
        if (size > most) {
            most = size;
            largest = i;
        }
    }
    grouping_close(&grouping);
    for (node_id id = 0; id < world_node_count(w); id++)
        members += membership_has(w, id);
    const bool divides_all = listed == members && most < members;
    return divides_all && !names_service ? largest : NO_GROUP;
}

/* Each listed group keeps to itself; both directions are cut as each side is `from` once. */
static void begin_listed(struct world *w, struct fault_instance *fault)
{
    const struct groups *g = &fault->arguments->groups;
    enum fault_miss miss = MISS_NO_LINK;
    bool divides = false;
    const uint32_t with_services = group_of_services(w, fault);
    struct grouping grouping = grouping_open(w, g, fault->stream);
    clear(&fault->target); /* gathers everyone who is in a group */
    for (uint32_t i = 0; i < g->count; i++) {
        clear(&fault->from);
        grouping_select(&grouping, &g->listed[i], fault->stream, &fault->from);
        if (i == with_services)
            add_services(w, &fault->from);
        else if (with_services != NO_GROUP)
            add_own_services(w, &fault->from);
        complement(w, &fault->from, &fault->to);
        name_members(w, &fault->from, i == 0);
        if (node_set_next(&fault->from, 0) == NODE_NONE)
            miss = schedule_why_nobody(w, &g->listed[i]);
        else if (node_set_next(&fault->to, 0) != NODE_NONE)
            divides = true;
        connectivity_begin_cut(w, fault->number, &fault->from, &fault->to);
        for (uint32_t word = 0; word < fault->from.word_count; word++)
            fault->target.words[word] |= fault->from.words[word];
    }
    grouping_close(&grouping);
    complement(w, &fault->target, &fault->from);
    connectivity_begin_cut(w, fault->number, &fault->from, &fault->target);
    if (!divides)
        schedule_miss(w, miss);
}

static void cut_both_ways(struct world *w, const struct fault_instance *fault)
{
    connectivity_begin_cut(w, fault->number, &fault->from, &fault->to);
    connectivity_begin_cut(w, fault->number, &fault->to, &fault->from);
    if (node_set_next(&fault->from, 0) == NODE_NONE || node_set_next(&fault->to, 0) == NODE_NONE)
        schedule_miss(w, MISS_NO_LINK);
}

static void begin_two(struct world *w, struct fault_instance *fault)
{
    complement(w, &fault->from, &fault->to);
    name_members(w, &fault->from, true);
    name_members(w, &fault->to, false);
    cut_both_ways(w, fault);
}

static bool some_node(const struct node_set *set, node_id *id)
{
    for (uint32_t word = 0; word < set->word_count; word++)
        if (set->words[word] != 0) {
            *id = word * 64 + (uint32_t) __builtin_ctzll(set->words[word]);
            return true;
        }
    return false;
}

/* Makes `from` the members of `target`, and random voters until it has `size` voters. Every such
 * set is equally likely. A service in `target` stands for the member on its machine. */
static void draw_members(struct world *w, struct fault_instance *fault, uint32_t size)
{
    sim_assert(size <= world_node_count(w));
    uint32_t left = membership_voter_count(w);
    clear(&fault->from);
    FOR_EACH_TARGET (id, fault) {
        const node_id member
            = id < world_node_count(w) ? id : group_member_beside(world_scenario(w), id);
        if (member == NODE_NONE || node_set_has(&fault->from, member))
            continue;
        node_set_add(&fault->from, member);
        size -= size > 0 && membership_votes(w, member);
        left -= membership_votes(w, member);
    }
    for (node_id id = 0; id < world_node_count(w); id++) {
        if (node_set_has(&fault->from, id) || !membership_votes(w, id))
            continue;
        if (rng_below(fault->stream, left) < size) {
            node_set_add(&fault->from, id);
            size--;
        }
        left--;
    }
    sim_assert(size == 0);
    add_services(w, &fault->from);
}

/* The members in `target` reach everyone; the others fall in two halves that do not meet. */
static void begin_bridge(struct world *w, struct fault_instance *fault)
{
    uint32_t others = 0;
    for (node_id id = 0; id < world_node_count(w); id++)
        others += membership_votes(w, id) && !node_set_has(&fault->target, id);
    uint32_t left = others, wanted = (others + 1) / 2;
    clear(&fault->from);
    clear(&fault->to);
    for (node_id id = 0; id < world_node_count(w); id++) {
        if (node_set_has(&fault->target, id))
            continue;
        if (membership_votes(w, id) && rng_below(fault->stream, left--) < wanted) {
            node_set_add(&fault->from, id);
            wanted--;
        } else {
            node_set_add(&fault->to, id);
        }
    }
    sim_assert(left == 0);
    sim_assert(wanted == 0);
    add_own_services(w, &fault->from);
    add_own_services(w, &fault->to);
    name_members(w, &fault->from, true);
    schedule_name_target(w, NODE_NONE);
    FOR_EACH_TARGET (id, fault)
        if (id < world_node_count(w))
            schedule_name_target(w, id);
    name_members(w, &fault->to, false);
    cut_both_ways(w, fault);
}

/* The next member after `id`, in steps of `step` around the ring. */
static node_id neighbour(const struct world *w, node_id id, uint32_t step)
{
    do
        id = (id + step) % world_node_count(w);
    while (!membership_has(w, id));
    return id;
}

static void begin_ring(struct world *w, struct fault_instance *fault)
{
    uint32_t members = world_node_count(w);
    uint32_t in_ring = 0;
    for (node_id id = 0; id < members; id++) {
        in_ring += membership_has(w, id);
        clear(&fault->from);
        clear(&fault->target);
        node_set_add(&fault->from, id);
        node_set_add(&fault->target, id);
        node_set_add(&fault->target, neighbour(w, id, 1));
        node_set_add(&fault->target, neighbour(w, id, members - 1));
        add_own_services(w, &fault->from);
        add_services(w, &fault->target);
        complement(w, &fault->target, &fault->to);
        schedule_name_target(w, id);
        connectivity_begin_cut(w, fault->number, &fault->from, &fault->to);
    }
    if (in_ring <= 3) /* all are neighbours */
        schedule_miss(w, MISS_NO_LINK);
}

static void begin(struct world *w, struct fault_instance *fault)
{
    const struct groups *g = &fault->arguments->groups;
    uint32_t members = world_node_count(w);
    node_id of = NODE_NONE;
    clear(&fault->target);
    if (!select_list(w, &g->of, fault->stream, &fault->target))
        misses_note_shortfall(w, schedule_why_nobody(w, &g->of));
    bool named = some_node(&fault->target, &of);
    switch ((enum groups_kind) g->kind) {
    case GROUPS_LISTED:
        begin_listed(w, fault);
        return;
    case GROUPS_BRIDGE:
        if (named && of < members)
            begin_bridge(w, fault);
        else
            schedule_miss(w, schedule_why_nobody(w, &g->of));
        return;
    case GROUPS_RING:
        begin_ring(w, fault);
        return;
    case GROUPS_HALVES:
        draw_members(w, fault, (membership_voter_count(w) + 1) / 2);
        begin_two(w, fault);
        return;
    case GROUPS_MAJORITY:
        if (!named && g->of.count > 0) {
            schedule_miss(w, schedule_why_nobody(w, &g->of));
            return;
        }
        draw_members(w, fault, membership_majority(w));
        begin_two(w, fault);
        return;
    }
    sim_unreachable();
}

static void end(struct world *w, struct fault_instance *fault)
{
    connectivity_end_cut(w, fault->number);
}

const struct fault_kind partition_fault = {
    .name = "partition",
    .about = "the network splits the members into groups that cannot reach each other",
    .example = "{at: 8s, for: 3s, partition: [[n1, n2], [n3, n4, n5]]}",
    .words = "{partition}",
    .fields = fields,
    .field_count = sizeof fields / sizeof *fields,
    .duration = FAULT_LASTING,
    .aliases = aliases,
    .in_chaos = true,
    .begin = begin,
    .end = end,
    .effects = FAULT_CUTS,
};
