/* Which nodes the words of a selector mean when a fault begins. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

static struct toy t;

/* A crash hits the nodes that `item` selects at 500 ms. Returns these nodes as bits. The node
 * `also` is already down then; NODE_NONE: none. */
static uint32_t hit(uint32_t nodes, struct selector_item item, node_id also, uint64_t seed)
{
    toy_init(&t, nodes);
    t.config.leader = 2;
    t.scenario.seed = seed;
    static const uint32_t region_of[] = {0, 1, 0, 1, NODE_NONE, NODE_NONE, NODE_NONE};
    t.scenario.region_of = region_of;
    if (also != NODE_NONE)
        toy_fault(&t, "crash", 100 * MILLISECOND, 0, also);
    struct fault_spec *f = toy_fault(&t, "crash", 500 * MILLISECOND, 0, 0);
    t.items[(f - t.faults) * 3] = item;
    toy_run(&t);
    uint32_t set = 0;
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_CRASHED && t.records[i].at >= 500 * MILLISECOND)
            set |= 1u << t.records[i].node;
    toy_close(&t);
    return set;
}

static uint32_t size_of(uint32_t set)
{
    return (uint32_t) __builtin_popcount(set);
}

Test(select, the_name_of_a_region_selects_its_members)
{
    cr_expect_eq(hit(5, (struct selector_item){SELECTOR_REGION, 0}, NODE_NONE, 1), 0x5);
    cr_expect_eq(hit(5, (struct selector_item){SELECTOR_REGION, 1}, NODE_NONE, 1), 0xa);
}

Test(select, leader_selects_the_node_that_acts_as_leader)
{
    cr_expect_eq(hit(5, (struct selector_item){SELECTOR_LEADER, 0}, NODE_NONE, 1), 0x4);
    cr_expect_eq(hit(5, (struct selector_item){SELECTOR_LEADER, 0}, 2, 1), 0, "it is down");
}

Test(select, all_selects_every_member)
{
    cr_expect_eq(hit(5, (struct selector_item){SELECTOR_ALL, 0}, NODE_NONE, 1), 0x1f);
}

Test(select, follower_selects_a_running_node_that_does_not_lead)
{
    uint32_t seen = 0;
    for (uint64_t seed = 1; seed <= 100; seed++) {
        uint32_t set = hit(5, (struct selector_item){SELECTOR_FOLLOWER, 0}, 3, seed);
        cr_assert_eq(size_of(set), 1);
        seen |= set;
    }
    cr_expect_eq(seen, 0x13, "each of n1, n2 and n5 at some time, not n3 that leads, nor n4");
}

Test(select, random_selects_any_running_node)
{
    uint32_t seen = 0;
    for (uint64_t seed = 1; seed <= 100; seed++)
        seen |= hit(5, (struct selector_item){SELECTOR_RANDOM, 0}, 3, seed);
    cr_expect_eq(seen, 0x17);
}

Test(select, majority_selects_any_smallest_majority)
{
    for (uint32_t nodes = 3; nodes <= 6; nodes++) {
        uint32_t seen = 0;
        for (uint64_t seed = 1; seed <= 60; seed++) {
            uint32_t set
                = hit(nodes, (struct selector_item){SELECTOR_MAJORITY, 0}, NODE_NONE, seed);
            cr_assert_eq(size_of(set), nodes / 2 + 1);
            seen |= set;
        }
        cr_expect_eq(seen, (1u << nodes) - 1);
    }
}

Test(select, minority_selects_the_nodes_beside_a_majority)
{
    for (uint32_t nodes = 3; nodes <= 6; nodes++) {
        uint32_t seen = 0;
        for (uint64_t seed = 1; seed <= 60; seed++) {
            uint32_t set
                = hit(nodes, (struct selector_item){SELECTOR_MINORITY, 0}, NODE_NONE, seed);
            cr_assert_eq(size_of(set), nodes - nodes / 2 - 1);
            seen |= set;
        }
        cr_expect_eq(seen, (1u << nodes) - 1);
    }
}

Test(select, crashed_selects_the_nodes_that_are_down)
{
    toy_init(&t, 5);
    toy_fault(&t, "crash", 100 * MILLISECOND, 0, 1);
    toy_fault(&t, "crash", 100 * MILLISECOND, 0, 4);
    struct fault_spec *f = toy_fault(&t, "restart", 500 * MILLISECOND, 0, 0);
    t.items[(f - t.faults) * 3] = (struct selector_item){SELECTOR_CRASHED, 0};
    toy_run(&t);
    uint32_t set = 0;
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_STARTED && t.records[i].at == 500 * MILLISECOND)
            set |= 1u << t.records[i].node;
    cr_expect_eq(set, 0x12);
    toy_close(&t);
}
