/* When the leadership goes back to an older leader, where leaders need no votes. */
#include <criterion/criterion.h>

#include "algorithms/shared/needs.h"
#include "tests/unit/sim/toy.h"

#define MS MILLISECOND

/* n1 leads five members. Then n2 wins, and n3 follows it; n1 never stops leading. */
#define TWO_LEADERS                                                                                \
    {100 * MS, 0, TOY_LEAD, 1, 0}, {110 * MS, 1, TOY_FOLLOW, 1, 0},                                \
        {110 * MS, 2, TOY_FOLLOW, 1, 0}, {110 * MS, 3, TOY_FOLLOW, 1, 0},                          \
        {110 * MS, 4, TOY_FOLLOW, 1, 0}, {300 * MS, 1, TOY_STAND, 2, 0},                           \
        {310 * MS, 1, TOY_LEAD, 2, 0},                                                             \
    {                                                                                              \
        320 * MS, 2, TOY_FOLLOW, 2, 1                                                              \
    }

static struct toy t;
static struct algorithm without_votes;

static void open_toy(void)
{
    toy_init(&t, 5);
    without_votes = toy_algorithm;
    without_votes.needs = needs_nobody;
    t.scenario.algorithm = &without_votes;
}

static void close_toy(void)
{
    toy_close(&t);
}

TestSuite(comebacks, .init = open_toy, .fini = close_toy);

Test(comebacks, each_turn_with_a_higher_term_and_a_majority_is_a_leader_change)
{
    TOY_SCRIPT_OF(&t, TWO_LEADERS, {320 * MS, 3, TOY_FOLLOW, 2, 1}, {400 * MS, 0, TOY_LEAD, 3, 0},
                  {410 * MS, 4, TOY_FOLLOW, 3, 0}, {420 * MS, 2, TOY_FOLLOW, 3, 0},
                  {500 * MS, 1, TOY_LEAD, 4, 0}, {510 * MS, 3, TOY_FOLLOW, 4, 1},
                  {520 * MS, 4, TOY_FOLLOW, 4, 1});
    toy_run(&t);
    cr_assert_eq(t.result->comeback_count, 2);
    cr_expect_eq(t.result->comebacks[0], 420 * MS);
    cr_expect_eq(t.result->comebacks[1], 520 * MS);
    toy_near(toy_metric(&t, "leader_changes"), 3);
}

Test(comebacks, leaders_that_outbid_each_other_change_nothing_while_their_members_stay)
{
    TOY_SCRIPT_OF(&t, TWO_LEADERS, {320 * MS, 3, TOY_FOLLOW, 2, 1}, {400 * MS, 0, TOY_LEAD, 3, 0},
                  {410 * MS, 4, TOY_FOLLOW, 3, 0}, {500 * MS, 1, TOY_LEAD, 4, 0},
                  {510 * MS, 2, TOY_FOLLOW, 4, 1});
    toy_run(&t);
    toy_near(toy_metric(&t, "leader_changes"), 1);
}

Test(comebacks, members_that_only_hear_the_older_leader_do_not_bring_it_back)
{
    TOY_SCRIPT_OF(&t, TWO_LEADERS, {400 * MS, 2, TOY_FOLLOW, 2, 0});
    toy_run(&t);
    toy_near(toy_metric(&t, "leader_changes"), 1);
}

Test(comebacks, half_of_the_running_members_is_no_majority)
{
    toy_fault(&t, "crash", 350 * MS, 0, 4);
    TOY_SCRIPT_OF(&t, TWO_LEADERS, {400 * MS, 0, TOY_LEAD, 3, 0}, {410 * MS, 3, TOY_FOLLOW, 3, 0});
    toy_run(&t);
    toy_near(toy_metric(&t, "leader_changes"), 1);
}

Test(comebacks, isolated_members_do_not_raise_the_majority)
{
    for (node_id id = 1; id <= 3; id++)
        toy_fault(&t, "isolate", 350 * MS, 0, id);
    TOY_SCRIPT_OF(&t, TWO_LEADERS, {340 * MS, 3, TOY_FOLLOW, 2, 1}, {400 * MS, 0, TOY_LEAD, 3, 0},
                  {410 * MS, 4, TOY_FOLLOW, 3, 0});
    toy_run(&t);
    toy_near(toy_metric(&t, "leader_changes"), 2);
}

Test(comebacks, members_that_are_down_do_not_raise_the_majority)
{
    toy_fault(&t, "crash", 350 * MS, 0, 3);
    toy_fault(&t, "crash", 350 * MS, 0, 4);
    TOY_SCRIPT_OF(&t, TWO_LEADERS, {400 * MS, 0, TOY_LEAD, 3, 0}, {410 * MS, 2, TOY_FOLLOW, 3, 0});
    toy_run(&t);
    toy_near(toy_metric(&t, "leader_changes"), 2);
}
