/* An operator, who knows only what the notes and the nodes' answers say. */
#include <criterion/criterion.h>

#include "algorithms/manual_failover.h"
#include "tests/unit/algorithms/rig.h"

#define OPERATOR 3u /* s1: its number follows those of the three members */

static struct rig *cluster(void)
{
    struct rig *b = rig_create(&manual_failover_algorithm, 3);
    rig_set(b, "reaction_time", "5m");
    rig_start_all(b);
    rig_settle(b);
    return b;
}

Test(manual_failover, the_first_in_line_is_primary_from_the_start)
{
    struct rig *b = cluster();
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    rig_destroy(b);
}

Test(manual_failover,
     the_operator_is_paged_after_three_missed_checks_and_switches_after_the_reaction)
{
    struct rig *b = cluster();
    rig_run(b, 15 * SECOND);
    rig_crash(b, 0);
    rig_run(b, 60 * SECOND);
    cr_expect_geq(rig_timer(b, OPERATOR, MANUAL_TIMER_REACTION), 0);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    rig_run(b, 5 * MINUTE);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(rig_view(b, 2).leader, 1);
    rig_destroy(b);
}

Test(manual_failover, a_primary_that_is_back_before_the_operator_stays)
{
    struct rig *b = cluster();
    rig_crash(b, 0);
    rig_run(b, 60 * SECOND);
    rig_restart(b, 0);
    rig_run(b, 6 * MINUTE);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

/* The operator cannot stop the old primary without access to its power switch. */
Test(manual_failover, a_primary_that_is_cut_off_goes_on_beside_the_new_one)
{
    struct rig *b = cluster();
    rig_isolate(b, 0);
    rig_run(b, 6 * MINUTE);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_heal_all(b);
    rig_run(b, 11 * SECOND);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    rig_destroy(b);
}

Test(manual_failover, a_planned_change_needs_no_wait)
{
    struct rig *b = cluster();
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 2);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 3);
    rig_destroy(b);
}

Test(manual_failover, the_operator_finds_the_primary_in_the_notes)
{
    struct rig *b = cluster();
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    rig_restart(b, OPERATOR);
    rig_run(b, 11 * SECOND);
    expect_role(b, 2, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(manual_failover, an_older_message_is_ignored)
{
    struct rig *b = cluster();
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    rig_receive(b, 0, OPERATOR, MANUAL_CHECK, struct manual_check, .epoch = 1, .primary = 0);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    rig_destroy(b);
}

/* Otherwise a crash could remove an epoch from the notes, and nodes that had heard of this epoch
 * would follow nobody. */
Test(manual_failover, the_operator_tells_nobody_of_a_primary_before_it_is_written_down)
{
    struct rig *b = cluster();
    rig_forget(b);
    b->sync_at_once = false;
    rig_receive(b, OPERATOR, 0, MANUAL_HANDOVER, struct manual_handover, .target = 1);
    expect_not_sent(b, OPERATOR, 2, ANY_KIND);
    rig_sync(b, OPERATOR);
    expect_sent(b, OPERATOR, 2, MANUAL_SWITCHOVER, struct manual_check, .epoch = 2, .primary = 1);
    rig_destroy(b);
}

Test(manual_failover, a_planned_change_is_a_transfer_and_a_failover_is_none)
{
    struct rig *b = cluster();
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_crash(b, 2);
    rig_run(b, 6 * MINUTE);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 3, NODE_NONE, CAMPAIGN_TIMEOUT);
    rig_destroy(b);
}

Test(manual_failover, a_check_whose_answer_is_on_its_way_is_not_missed)
{
    struct rig *b = rig_create(&manual_failover_algorithm, 3);
    rig_set(b, "failures", "1");
    rig_start_all(b);
    rig_settle(b);
    rig_fire(b, OPERATOR, MANUAL_TIMER_CHECK);
    rig_receive(b, OPERATOR, 0, MANUAL_HANDOVER, struct manual_handover, .target = 2);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 2);
    rig_destroy(b);
}
