/* A MongoDB process that shuts down, and members that do not answer. */
#include <criterion/criterion.h>

#include "tests/unit/algorithms/mongodb_set.h"

#define S SECOND

/* ---- Shutdown: shutdownTask() in mongod_main.cpp --------------------------------------------- */

Test(mongodb_shutdown, a_stopped_primary_hands_over_and_its_process_lives_for_15_seconds_more)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_STOP);
    rig_run(b, 1 * S);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(mongodb_state(b, 1)->mode, MONGODB_WRITABLE, "the old primary has answered");
    rig_run(b, 13 * S);
    cr_expect(rig_is_up(b, 0));
    rig_run(b, 1 * S);
    cr_expect(!rig_is_up(b, 0));
    rig_destroy(b);
}

/* "If we're in terminal shutdown … we'll refuse to vote in elections." */
Test(mongodb_shutdown, a_member_that_shuts_down_neither_votes_nor_becomes_a_candidate)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    cr_assert(rig_is_up(b, 2));
    rig_receive(b, 2, 1, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 2,
                .applied = {1, 99});
    expect_sent(b, 2, 1, MONGODB_VOTE, struct mongodb_vote, .term = 2, .granted = false);
    rig_fire(b, 2, MONGODB_TIMER_ELECTION);
    cr_expect_eq(rig_view(b, 2).role, ROLE_FOLLOWER);
    rig_destroy(b);
}

Test(mongodb_shutdown, a_primary_that_nobody_can_replace_ends_after_the_shutdown_timeout)
{
    struct rig *b = mongodb_with_primary(3, "shutdown_timeout", "4s");
    rig_isolate(b, 0);
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_eq(rig_timer(b, 0, MONGODB_TIMER_SHUTDOWN), 4 * S);
    rig_run(b, 3 * S);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_run(b, 1 * S);
    cr_expect(!rig_is_up(b, 0));
    rig_destroy(b);
}

/* n1 is isolated, and has an operation that no secondary has. */
static struct rig *irreplaceable_primary(void)
{
    struct rig *b = mongodb_with_primary(3, "secondary_catchup_period", "2s");
    rig_isolate(b, 0);
    rig_operation(b, 0, 1);
    rig_settle(b);
    return b;
}

Test(mongodb_shutdown, the_end_of_an_earlier_step_down_does_not_cancel_the_handoff_of_a_shutdown)
{
    struct rig *b = irreplaceable_primary();
    rig_admin(b, 0, ADMIN_TRANSFER, 1);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_run(b, 3 * S);
    rig_operation(b, 0, 2);
    cr_expect_eq(rig_operation_result(b, 0, 2), 0, "it still refuses writes");
    rig_heal_all(b);
    rig_run(b, 4 * S);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(mongodb_shutdown, a_primary_that_steps_down_refuses_another_transfer)
{
    struct rig *b = irreplaceable_primary();
    rig_admin(b, 0, ADMIN_TRANSFER, 1);
    rig_run(b, 1 * S);
    rig_admin(b, 0, ADMIN_TRANSFER, 1);
    cr_expect_eq(rig_timer(b, 0, MONGODB_TIMER_STEP_DOWN), 1 * S);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_crash(b, 2);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_heal_all(b);
    rig_run(b, 4 * S);
    expect_sent(b, 0, 1, MONGODB_STEP_UP, struct mongodb_step_up, .term = 1);
    rig_destroy(b);
}

Test(mongodb_shutdown, a_set_of_one_and_an_arbiter_end_at_once)
{
    struct rig *b = rig_create(&mongodb_algorithm, 1);
    rig_start_all(b);
    rig_run(b, 1 * S);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect(!rig_is_up(b, 0));
    rig_destroy(b);
    b = mongodb_with_primary(3, "arbiters", "1");
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    cr_expect(!rig_is_up(b, 2));
    rig_destroy(b);
}

/* ---- Attempts to reach a member: prepareHeartbeatRequestV1() ------------------------------ */

Test(mongodb_shutdown, a_new_primary_gives_an_attempt_that_is_under_way_no_more_time)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_isolate(b, 2);
    rig_run(b, 7 * S);
    sim_ns since = mongodb_state(b, 1)->members[2].asked_at;
    cr_assert_gt(since, 0);
    rig_admin(b, 0, ADMIN_TRANSFER, 1);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(mongodb_state(b, 1)->mode, MONGODB_CATCHING_UP);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_SILENCE), since + 10 * S - b->now);
    rig_run(b, since + 10 * S - b->now);
    cr_expect_eq(mongodb_state(b, 1)->mode, MONGODB_WRITABLE);
    rig_destroy(b);
}

/* After a failure, the next attempt begins one interval later. */
Test(mongodb_shutdown, a_silent_member_is_asked_again_every_12_seconds)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_isolate(b, 2);
    rig_run(b, 2 * S);
    sim_ns first = mongodb_state(b, 0)->members[2].asked_at;
    rig_run(b, first + 10 * S - b->now);
    cr_expect_eq(mongodb_state(b, 0)->members[2].asked_at, MONGODB_NEVER);
    cr_expect(!mongodb_state(b, 0)->members[2].up);
    rig_run(b, 2 * S);
    cr_expect_eq(mongodb_state(b, 0)->members[2].asked_at, first + 12 * S);
    rig_destroy(b);
}

/* kMaxHeartbeatRetries is 2. */
Test(mongodb_shutdown, a_member_that_refuses_three_connections_counts_as_down)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_isolate(b, 2);
    rig_run(b, 2 * S);
    rig_forget(b);
    for (unsigned i = 0; i < 2; i++) {
        rig_disconnect(b, 0, 2);
        cr_expect(mongodb_state(b, 0)->members[2].up);
        cr_expect_eq(rig_sent_count(b, 0, 2, MONGODB_HEARTBEAT), i + 1);
    }
    rig_disconnect(b, 0, 2);
    cr_expect(!mongodb_state(b, 0)->members[2].up);
    cr_expect_eq(rig_sent_count(b, 0, 2, MONGODB_HEARTBEAT), 2);
    rig_destroy(b);
}
