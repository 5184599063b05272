/* Faults that hit one node after the other. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

static struct toy t;

static void restart_in_order(const struct selector_item *items, uint32_t count)
{
    toy_init(&t, 3);
    struct fault_spec *f
        = toy_fault(&t, "rolling_restart", 100 * MILLISECOND, 50 * MILLISECOND, NODE_NONE);
    f->arguments.target = (struct selector){items, count};
    f->arguments.pause_between = 100 * MILLISECOND;
    f->never_waits = true; /* the toy has no leader */
    toy_run(&t);
}

static void expect_row(uint32_t row, node_id node, sim_ns begin)
{
    const struct fault_row *f = &t.result->faults[row];
    cr_assert_eq(f->target_count, 1);
    cr_expect_eq(t.result->fault_targets[f->target_begin], node);
    cr_expect_eq(f->begin, begin);
    cr_expect_eq(f->end, begin + 50 * MILLISECOND);
}

Test(series, a_rolling_restart_restarts_one_node_after_the_other)
{
    static const struct selector_item all = {SELECTOR_ALL, 0};
    restart_in_order(&all, 1);
    cr_assert_eq(t.result->fault_count, 3);
    for (node_id id = 0; id < 3; id++) {
        expect_row(id, id, (100 + 150 * id) * MILLISECOND);
        cr_expect_eq(toy_count(&t, RECORD_CRASHED, id), 1);
        cr_expect_eq(toy_count(&t, RECORD_STARTED, id), 2);
    }
    toy_close(&t);
}

Test(series, the_nodes_come_in_the_order_of_the_scenario_and_only_once)
{
    static const struct selector_item items[] = {{SELECTOR_NODE, 2}, {SELECTOR_ALL, 0}};
    restart_in_order(items, 2);
    cr_assert_eq(t.result->fault_count, 3);
    expect_row(0, 2, 100 * MILLISECOND);
    expect_row(1, 0, 250 * MILLISECOND);
    expect_row(2, 1, 400 * MILLISECOND);
    toy_close(&t);
}

Test(series, a_series_without_a_node_is_one_fault_that_hits_no_node)
{
    static const struct selector_item leader = {SELECTOR_LEADER, 0};
    restart_in_order(&leader, 1);
    cr_assert_eq(t.result->fault_count, 1);
    cr_expect_eq(t.result->faults[0].target_count, 0);
    toy_close(&t);
}
