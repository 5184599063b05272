/* Loss, duplicates and latency of some links. n1 sends to n2, n2 to n3, and n3 to n1. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

static struct toy t;

static struct fault_arguments *begin(const char *kind)
{
    toy_init(&t, 3);
    struct fault_arguments *a
        = &toy_fault(&t, kind, 100 * MILLISECOND, 200 * MILLISECOND, NODE_NONE)->arguments;
    a->rate = UINT64_C(1) << 32;
    a->latency = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .a = 3 * MILLISECOND};
    return a;
}

static const struct selector n1 = {&(const struct selector_item){SELECTOR_NODE, 0}, 1};
static const struct selector n2 = {&(const struct selector_item){SELECTOR_NODE, 1}, 1};
static const struct selector n3 = {&(const struct selector_item){SELECTOR_NODE, 2}, 1};
static const struct selector leader = {&(const struct selector_item){SELECTOR_LEADER, 0}, 1};

static void expect_lost(uint32_t from_n1, uint32_t from_n2, uint32_t from_n3)
{
    toy_run(&t);
    cr_expect_eq(toy_count(&t, RECORD_LOST, 0), from_n1);
    cr_expect_eq(toy_count(&t, RECORD_LOST, 1), from_n2);
    cr_expect_eq(toy_count(&t, RECORD_LOST, 2), from_n3);
    toy_close(&t);
}

Test(conditions, without_links_a_loss_applies_to_the_whole_network)
{
    begin("loss");
    expect_lost(20, 20, 20);
}

Test(conditions, the_loss_of_a_node_applies_to_what_the_node_sends_and_receives)
{
    begin("loss")->target = n1;
    expect_lost(20, 0, 20);
}

Test(conditions, the_loss_of_a_leader_that_does_not_exist_hits_no_node)
{
    begin("loss")->target = leader;
    t.faults[0].never_waits = true;
    toy_run(&t);
    cr_expect_eq(toy_count(&t, RECORD_LOST, 0), 0);
    cr_expect_eq(t.result->faults[0].target_count, 1, "no target at all is the whole network");
    cr_expect_eq(t.result->fault_targets[0], NODE_NONE);
    toy_close(&t);
}

Test(conditions, the_loss_between_two_nodes_applies_in_both_directions)
{
    begin("loss")->between = (struct selector_pair){{n2, n1}};
    expect_lost(20, 0, 0);
    begin("loss")->between = (struct selector_pair){{n1, n2}};
    expect_lost(20, 0, 0);
}

Test(conditions, the_loss_from_a_node_to_another_applies_in_one_direction)
{
    struct fault_arguments *a = begin("loss");
    a->from = n2;
    a->to = n1;
    expect_lost(0, 0, 0);
    a = begin("loss");
    a->from = n1;
    a->to = n2;
    expect_lost(20, 0, 0);
}

Test(conditions, latency_and_duplicates_can_be_those_of_one_node)
{
    begin("latency")->target = n3;
    toy_run(&t);
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_SENT && t.records[i].at >= 100 * MILLISECOND
            && t.records[i].at < 300 * MILLISECOND)
            cr_expect_eq(t.records[i].fault, t.records[i].node == 0 ? 0 : 1);
    toy_close(&t);
    begin("duplicate")->target = n3;
    toy_run(&t);
    cr_expect_eq(toy_count(&t, RECORD_DUPLICATED, 0), 0);
    cr_expect_eq(toy_count(&t, RECORD_DUPLICATED, 1), 20);
    toy_close(&t);
}

Test(conditions, the_newest_condition_of_a_link_counts_until_it_ends)
{
    begin("loss");
    struct fault_arguments *a
        = &toy_fault(&t, "loss", 150 * MILLISECOND, 50 * MILLISECOND, 0)->arguments;
    a->rate = 0; /* n1 loses no message for a while, but the other nodes do */
    expect_lost(15, 20, 15);
    begin("loss")->target = n1;
    toy_fault(&t, "loss", 150 * MILLISECOND, 400 * MILLISECOND, 1)->arguments.rate = 0;
    expect_lost(5, 0, 20); /* the first condition ends during the second one */
}
