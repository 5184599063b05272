/* What a leader must reach: without it, the cluster is not available. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

#define MS MILLISECOND

static struct toy t;
static struct algorithm declared;
static struct leader_needs needed;

static struct leader_needs needs(const void *, unsigned)
{
    return needed;
}

/* n3 and n4 follow in one group, the others in another one. */
static void groups(const void *, unsigned nodes, const uint32_t *, uint32_t *group_of)
{
    for (node_id id = 0; id < nodes; id++)
        group_of[id] = id == 2 || id == 3;
}

/* Of five nodes, n1 leads from the start. Each number in `crashed` is a node that crashes at
 * 500 ms. Returns whether the cluster is available after that. */
static bool is_available(struct leader_needs leaders_need, const node_id *crashed, uint32_t count)
{
    needed = leaders_need;
    toy_init(&t, 5);
    declared = toy_algorithm;
    declared.needs = needs;
    declared.groups = groups;
    t.scenario.algorithm = &declared;
    t.config.leader = 0;
    for (uint32_t i = 0; i < count; i++)
        toy_fault(&t, "crash", 500 * MS, 0, crashed[i]);
    toy_run(&t);
    double availability = toy_metric(&t, "availability");
    cr_assert(availability == 1 || availability == 0.5, "%g", availability);
    toy_close(&t);
    return availability == 1;
}
#define AVAILABLE(need, ...)                                                                       \
    is_available((struct leader_needs){.what = need}, (const node_id[]){__VA_ARGS__},              \
                 sizeof((const node_id[]){__VA_ARGS__}) / sizeof(node_id))

Test(needs, a_leader_can_need_a_majority_of_the_nodes)
{
    cr_assert(AVAILABLE(NEEDS_MAJORITY, 1, 2));
    cr_assert_not(AVAILABLE(NEEDS_MAJORITY, 1, 2, 3));
}

Test(needs, a_leader_can_need_no_other_node)
{
    cr_assert(AVAILABLE(NEEDS_NOBODY, 1, 2, 3, 4));
    cr_assert_not(AVAILABLE(NEEDS_NOBODY, 0));
}

Test(needs, a_leader_can_need_a_number_of_nodes)
{
    static const node_id two[] = {1, 2};
    cr_assert_not(is_available((struct leader_needs){NEEDS_COUNT, 4}, two, 2));
    cr_assert(is_available((struct leader_needs){NEEDS_COUNT, 4}, two, 1));
    cr_assert(is_available((struct leader_needs){NEEDS_COUNT, 3}, two, 2));
}

Test(needs, a_leader_can_need_a_majority_in_a_majority_of_groups)
{
    cr_assert(AVAILABLE(NEEDS_GROUPS, 1));
    cr_assert_not(AVAILABLE(NEEDS_GROUPS, 2));
    cr_assert_not(AVAILABLE(NEEDS_GROUPS, 1, 4));
}

Test(needs, a_leader_can_need_a_majority_of_the_votes)
{
    static const uint32_t weights[] = {3, 1, 1, 0, 0};
    needed = (struct leader_needs){.what = NEEDS_WEIGHT};
    toy_init(&t, 5);
    declared = toy_algorithm;
    declared.needs = needs;
    t.scenario.algorithm = &declared;
    t.scenario.weights = weights;
    t.config.leader = 0;
    toy_fault(&t, "isolate", 200 * MS, 300 * MS, 0);
    toy_fault(&t, "isolate", 600 * MS, 100 * MS, 1);
    toy_run(&t);
    toy_near(toy_metric(&t, "availability"), 1); /* n1 has three of five votes */
    toy_close(&t);
}
