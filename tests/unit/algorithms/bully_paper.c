/* Bully with the rules of Garcia-Molina 1982, appendix I. */
#include <criterion/criterion.h>

#include "algorithms/bully/bully.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

static struct rig *nodes(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&bully_algorithm, members);
    rig_set(b, "rules", "paper");
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    rig_run(b, 90 * MS);
    cr_assert_eq(rig_leader_count(b), 1);
    rig_forget(b);
    return b;
}

static unsigned sent(struct rig *b, unsigned kind)
{
    return rig_sent_count(b, NODE_NONE, NODE_NONE, kind);
}

/* ---- Election(i) ----------------------------------------------------------------------------- */

Test(bully_paper, nodes_that_start_together_follow_the_highest)
{
    struct rig *b = nodes(5, NULL, NULL);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 4);
    rig_destroy(b);
}

Test(bully_paper, higher_nodes_are_asked_one_at_a_time)
{
    struct rig *b = nodes(5, NULL, NULL);
    rig_crash(b, 4);
    rig_fire(b, 1, TIMER_DETECTION); /* asks the coordinator first */
    cr_expect_eq(rig_sent_count(b, 1, 4, ARE_YOU_THERE), 1);
    cr_expect_eq(rig_timer(b, 1, TIMER_ELECTION), 21 * MS, "T = 2 T_m + T_p");
    rig_forget(b);
    rig_fire(b, 1, TIMER_ELECTION);
    cr_expect_eq(b->sent_count, 1);
    cr_expect_eq(rig_sent_count(b, 1, 2, ELECTION), 1);
    rig_settle(b); /* the answer ends the election */
    cr_expect_eq(sent(b, ELECTION), 1);
    cr_expect_eq(sent(b, ANSWER), 1);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

/* The next highest node asks the dead one, and calls the n-2 others three times. */
Test(bully_paper, an_election_of_n_takes_three_calls_for_each_lower_node)
{
    for (unsigned n = 3; n <= 9; n += 2) {
        struct rig *b = nodes(n, NULL, NULL);
        rig_crash(b, n - 1);
        rig_fire(b, n - 2, TIMER_DETECTION);
        rig_fire(b, n - 2, TIMER_ELECTION);
        rig_forget(b);
        rig_fire(b, n - 2, TIMER_ELECTION);
        rig_settle(b);
        expect_role(b, n - 2, ROLE_LEADER, 2);
        cr_expect_eq(sent(b, HALT), n - 2);
        cr_expect_eq(sent(b, NEW_COORDINATOR), n - 2);
        cr_expect_eq(sent(b, READY), n - 2);
        cr_expect_eq(b->sent_count, 2 * 3 * (n - 2), "each call has an answer");
        rig_destroy(b);
    }
}

Test(bully_paper, a_coordinator_leads_only_after_the_last_answer)
{
    struct rig *b = rig_create(&bully_algorithm, 2);
    rig_set(b, "rules", "paper");
    rig_start(b, 1);
    static const unsigned steps[] = {HALT, NEW_COORDINATOR, READY};
    for (uint32_t i = 0; i < 3; i++) {
        cr_expect_eq(rig_sent_count(b, 1, 0, steps[i]), 1);
        expect_role(b, 1, ROLE_CANDIDATE, 1);
        rig_receive(b, 1, 0, DONE, struct bully_return, .call = i + 1, .accepted = true);
    }
    expect_role(b, 1, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(bully_paper, a_halted_node_that_fails_makes_the_election_start_again)
{
    struct rig *b = nodes(3, NULL, NULL);
    rig_crash(b, 2);
    rig_fire(b, 1, TIMER_DETECTION);
    rig_fire(b, 1, TIMER_ELECTION);
    rig_fire(b, 1, TIMER_ELECTION); /* halts n1 */
    rig_receive(b, 1, 0, DONE, struct bully_return, .call = 4, .accepted = true);
    cr_expect_eq(rig_sent_count(b, 1, 0, NEW_COORDINATOR), 1);
    rig_crash(b, 0);
    rig_forget(b);
    rig_fire(b, 1, TIMER_ELECTION);
    cr_expect_eq(rig_sent_count(b, 1, 2, ELECTION), 1);
    rig_destroy(b);
}

/* ---- The procedures that others call --------------------------------------------------------- */

Test(bully_paper, a_node_accepts_only_the_coordinator_that_halted_it_last)
{
    struct rig *b = nodes(4, NULL, NULL);
    rig_receive(b, 0, 2, HALT, struct bully_call, .counter = 2, .call = 1);
    rig_receive(b, 0, 3, HALT, struct bully_call, .counter = 3, .call = 1);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_receive(b, 0, 2, NEW_COORDINATOR, struct bully_call, .counter = 2, .call = 2);
    rig_receive(b, 0, 2, READY, struct bully_call, .counter = 2, .call = 3);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_receive(b, 0, 3, READY, struct bully_call, .counter = 3, .call = 2);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE, "Ready comes after NewCoordinator");
    rig_receive(b, 0, 3, NEW_COORDINATOR, struct bully_call, .counter = 3, .call = 3);
    rig_receive(b, 0, 3, READY, struct bully_call, .counter = 3, .call = 4);
    cr_expect_eq(rig_view(b, 0).leader, 3);
    rig_destroy(b);
}

Test(bully_paper, halt_ends_the_leadership_and_the_election_of_a_lower_node)
{
    struct rig *b = nodes(3, NULL, NULL);
    rig_crash(b, 2);
    rig_run(b, 300 * MS);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_receive(b, 1, 2, HALT, struct bully_call, .counter = 3, .call = 1);
    expect_announced(b, 1, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    cr_expect_lt(rig_timer(b, 1, TIMER_ELECTION), 0);
    rig_destroy(b);
}

/* ---- Check(i), Timeout(i) and Recovery(i) ---------------------------------------------------- */

Test(bully_paper, the_coordinator_asks_all_others_whether_they_are_normal)
{
    struct rig *b = nodes(5, NULL, NULL);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(sent(b, ARE_YOU_NORMAL), 100 * 4);
    cr_expect_eq(sent(b, NORMAL_ANSWER), 100 * 4);
    cr_expect_eq(b->sent_count, 2 * 100 * 4, "there is nothing else to say");
    rig_destroy(b);
}

Test(bully_paper, a_restarted_lower_node_makes_the_coordinator_hold_an_election)
{
    struct rig *b = nodes(3, NULL, NULL);
    rig_restart(b, 0);
    rig_run(b, 200 * MS);
    expect_announced(b, 2, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    expect_role(b, 2, ROLE_LEADER, 2);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    cr_expect_eq(rig_view(b, 1).leader, 2);
    rig_destroy(b);
}

Test(bully_paper, a_restarted_higher_node_takes_over)
{
    struct rig *b = nodes(3, NULL, NULL);
    rig_crash(b, 2);
    rig_run(b, 300 * MS);
    rig_restart(b, 2);
    rig_run(b, 100 * MS);
    expect_role(b, 2, ROLE_LEADER, 3);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(bully_paper, a_member_that_hears_nothing_first_asks_its_coordinator)
{
    struct rig *b = nodes(3, NULL, NULL);
    rig_fire(b, 0, TIMER_DETECTION);
    rig_settle(b);
    cr_expect_eq(sent(b, ARE_YOU_THERE), 1);
    cr_expect_eq(sent(b, ELECTION), 0);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    rig_destroy(b);
}

/* The paper assumes that there are no partitions. After one, Check finds only normal nodes. */
Test(bully_paper, two_coordinators_stay_when_a_partition_heals)
{
    struct rig *b = nodes(3, NULL, NULL);
    rig_isolate(b, 2);
    rig_run(b, SECOND);
    rig_heal_all(b);
    rig_run(b, 60 * SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    rig_destroy(b);
}

/* ---- Not in the paper ------------------------------------------------------------------------ */

Test(bully_paper, with_require_majority_only_one_side_of_a_partition_has_a_coordinator)
{
    struct rig *b = nodes(5, "require_majority", "true");
    rig_isolate(b, 4);
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    expect_role(b, 3, ROLE_LEADER, rig_view(b, 0).term);
    rig_heal_all(b);
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(rig_view(b, 0).leader, 4);
    rig_destroy(b);
}

Test(bully_paper, a_promise_from_before_a_restart_does_not_count)
{
    struct rig *b = nodes(3, "require_majority", "true");
    rig_crash(b, 0);
    rig_restart(b, 2);
    cr_expect_eq(rig_view(b, 2).term, 2);
    rig_receive(b, 2, 1, DONE, struct bully_return, .counter = 1, .call = 1, .accepted = true);
    rig_fire(b, 2, TIMER_ELECTION); /* n1 does not answer */
    cr_expect_eq(sent(b, NEW_COORDINATOR), 0);
    rig_destroy(b);
}

Test(bully_paper, a_stopped_coordinator_hands_over_to_the_next)
{
    struct rig *b = nodes(3, "handoff", "true");
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}
