/* A MongoDB primary: when it steps down, when it stays, and what it commits. */
#include <criterion/criterion.h>

#include "tests/unit/algorithms/mongodb_set.h"

#define S SECOND

/* ---- Stepping down --------------------------------------------------------------------------- */

/* "…it will choose an eligible secondary to run the replSetStepUp command… it will skip the dry-run
 * and immediately call for a real election." */
Test(mongodb_primary, a_step_down_hands_over_at_once_and_without_a_dry_run)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_forget(b);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    expect_sent(b, 0, 1, MONGODB_STEP_UP, struct mongodb_step_up, .term = 1);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(rig_announced_count(b, NODE_NONE, ANNOUNCED_PRE_CAMPAIGN), 0);
    expect_announced(b, 1, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}

/* chooseElectionHandoffCandidate: the highest priority, and of equal ones the lowest index. */
Test(mongodb_primary, the_handoff_goes_to_the_highest_priority_or_the_operators_choice)
{
    for (unsigned named = 0; named < 2; named++) {
        struct rig *b = rig_create(&mongodb_algorithm, 4);
        rig_set_priority(b, 0, 9);
        rig_set_priority(b, 2, 1);
        rig_start_all(b);
        rig_run(b, 1 * S);
        rig_fire(b, 0, MONGODB_TIMER_ELECTION);
        rig_run(b, 6 * S);
        rig_admin(b, 0, ADMIN_TRANSFER, named ? 3 : NODE_NONE);
        rig_settle(b);
        expect_role(b, named ? 3 : 2, ROLE_LEADER, 2);
        rig_destroy(b);
    }
}

/* "…while enableElectionHandoff is false, then nodes in the replica set will wait until the
 * election timeout triggers." */
Test(mongodb_primary, without_the_handoff_the_others_wait_for_their_timeouts)
{
    struct rig *b = mongodb_with_primary(3, "election_handoff", "false");
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    expect_not_sent(b, 0, NODE_NONE, MONGODB_STEP_UP);
    rig_run(b, 7 * S);
    /* only the first primary */
    cr_expect_eq(rig_announced_count(b, NODE_NONE, ANNOUNCED_LEAD), 1);
    rig_run(b, 5 * S);
    cr_expect_eq(rig_announced_count(b, NODE_NONE, ANNOUNCED_LEAD), 2);
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_LEAD), 1);
    rig_destroy(b);
}

Test(mongodb_primary, a_member_that_stepped_down_is_no_candidate_for_a_while)
{
    struct rig *b = mongodb_with_primary(3, "step_down_period", "30s");
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    rig_run(b, 2 * S);
    rig_fire(b, 0, MONGODB_TIMER_ELECTION);
    cr_expect_eq(rig_view(b, 0).role, ROLE_FOLLOWER);
    rig_run(b, 30 * S);
    rig_fire(b, 0, MONGODB_TIMER_ELECTION);
    cr_expect_eq(rig_view(b, 0).role, ROLE_PRE_CANDIDATE);
    rig_destroy(b);
}

/* "The lastApplied OpTime of the primary must be replicated to a majority of the nodes. At least
 * one of the up-to-date secondaries is also electable." */
Test(mongodb_primary, a_primary_steps_down_only_once_a_majority_has_caught_up)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_isolate(b, 0);
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_operation(b, 0, 2);
    cr_expect_eq(rig_operation_result(b, 0, 2), 0); /* meanwhile, the primary accepts no writes */
    rig_heal_all(b);
    rig_run(b, 6 * S);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

Test(mongodb_primary, a_primary_stays_when_nobody_catches_up_in_time)
{
    struct rig *b = mongodb_with_primary(3, "secondary_catchup_period", "3s");
    rig_isolate(b, 0);
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    cr_expect_eq(rig_timer(b, 0, MONGODB_TIMER_STEP_DOWN), 3 * S);
    rig_run(b, 4 * S);
    rig_heal_all(b);
    rig_run(b, 6 * S);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(mongodb_primary, a_set_of_one_is_shut_down_at_once)
{
    struct rig *b = rig_create(&mongodb_algorithm, 1);
    rig_start_all(b);
    rig_run(b, 1 * S);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect(!rig_is_up(b, 0));
    rig_destroy(b);
}

/* ---- Liveness -------------------------------------------------------------------------------- */

/* checkMemberTimeouts checks each member separately: now - lastUpdate >= electionTimeout. */
Test(mongodb_primary, a_primary_without_word_of_a_majority_steps_down_after_the_election_timeout)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_isolate(b, 0);
    sim_ns last = mongodb_state(b, 0)->members[1].heard_at;
    if (mongodb_state(b, 0)->members[2].heard_at > last)
        last = mongodb_state(b, 0)->members[2].heard_at;
    sim_ns until = last + 10 * S - b->now;
    rig_run(b, until - 1 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_run(b, 1 * MILLISECOND);
    cr_expect_eq(rig_view(b, 0).role, ROLE_FOLLOWER);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    rig_destroy(b);
}

/* prepareReplSetUpdatePositionCommand() leaves out the members that it has never heard from. */
Test(mongodb_primary, a_restarted_secondary_does_not_report_dead_members_as_alive)
{
    struct rig *b = mongodb_with_primary(5, NULL, NULL);
    for (node_id id = 1; id < 5; id++)
        rig_crash(b, id);
    rig_run(b, 3 * S);
    rig_start(b, 1);
    rig_run(b, 7 * S);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    rig_destroy(b);
}

/* "If primary A can't communicate with node B, but A can communicate with C which can communicate
 * with B, that is okay." But first the fetcher waits 17 s for A, which is time for one dry run. */
Test(mongodb_primary, a_secondary_out_of_reach_syncs_through_another_and_keeps_quiet)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_cut(b, 0, 2);
    for (uint64_t second = 1; second <= 120; second++) {
        rig_operation(b, 0, second);
        rig_run(b, 1 * S);
    }
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_announced_count(b, 2, ANNOUNCED_PRE_CAMPAIGN), 1);
    cr_expect_eq(mongodb_state(b, 2)->sync_source, 1);
    cr_expect_eq(rig_view(b, 2).last_index, rig_view(b, 0).last_index);
    cr_expect_not(mongodb_state(b, 0)->members[2].stale);
    rig_destroy(b);
}

/* The oplog of n3 lags. So n3 loses every dry run, and disturbs nobody. */
Test(mongodb_primary, without_chaining_a_secondary_out_of_reach_is_often_a_candidate_in_vain)
{
    struct rig *b = mongodb_with_primary(3, "chaining", "false");
    rig_cut(b, 0, 2);
    rig_run(b, 120 * S);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect(rig_announced_count(b, 2, ANNOUNCED_PRE_CAMPAIGN) > 5);
    rig_destroy(b);
}

Test(mongodb_primary, a_primary_that_hears_half_the_set_by_way_of_another_stays)
{
    struct rig *b = mongodb_with_primary(5, NULL, NULL);
    for (uint64_t second = 1; second <= 60; second++) {
        if (second % 20 == 1) /* n2 still hears all members, and each has time to change to it */
            rig_cut(b, 0, (node_id) (2 + second / 20));
        rig_operation(b, 0, second);
        rig_run(b, 1 * S);
    }
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_operation_result(b, 0, 50), 1);
    rig_destroy(b);
}

/* periodicNoopIntervalSecs: an idle primary writes no-ops. */
Test(mongodb_primary, an_idle_primary_writes_a_no_op_now_and_then)
{
    struct rig *b = mongodb_with_primary(3, "noop_interval", "4s");
    uint64_t before = rig_view(b, 0).last_index;
    rig_run(b, 41 * S);
    cr_expect_eq(rig_view(b, 0).last_index, before + 10);
    rig_destroy(b);
    b = mongodb_with_primary(3, "noop_interval", "0s");
    rig_run(b, 41 * S);
    cr_expect_eq(rig_view(b, 0).last_index, 1);
    rig_destroy(b);
}

/* "If a node is not PRIMARY and has no sync source, we increase the heartbeat rate." */
Test(mongodb_primary, members_without_a_sync_source_beat_faster)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_fire(b, 1, MONGODB_TIMER_HEARTBEAT);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_HEARTBEAT), 2 * S);
    rig_restart(b, 1);
    cr_expect(rig_timer(b, 1, MONGODB_TIMER_HEARTBEAT) <= 501 * MILLISECOND);
    rig_destroy(b);
}

/* ---- The oplog ------------------------------------------------------------------------------- */

Test(mongodb_primary, an_operation_that_a_majority_has_written_is_committed)
{
    struct rig *b = mongodb_with_primary(5, NULL, NULL);
    for (node_id id = 2; id < 5; id++)
        rig_isolate(b, id);
    rig_operation(b, 0, 1);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 1).last_index, 2);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1); /* two of five members have the operation */
    rig_heal_all(b);
    rig_run(b, 6 * S);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

Test(mongodb_primary, arbiters_do_not_count_for_commitment)
{
    struct rig *b = mongodb_with_primary(3, "arbiters", "1");
    rig_isolate(b, 1);
    rig_operation(b, 0, 1);
    rig_run(b, 3 * S);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1);
    cr_expect_eq(rig_view(b, 2).last_index, 0);
    rig_destroy(b);
}

Test(mongodb_primary, a_position_is_told_only_when_it_is_durable)
{
    struct rig *b = mongodb_with_primary(2, NULL, NULL);
    b->sync_at_once = false;
    rig_operation(b, 0, 1);
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 1).last_index, 2);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1);
    rig_sync(b, 1);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

/* SERVER-22136: a model checker found this bug. */
Test(mongodb_primary, a_position_of_a_later_term_is_not_counted_but_deposes)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_isolate(b, 0);
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_receive(b, 0, 1, MONGODB_UPDATE_POSITION, struct mongodb_update_position, .term = 2,
                .member = 1, .durable = {1, 2});
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1);
    rig_destroy(b);
}

/* "A node with uncommitted writes will roll back its changes and roll forward." */
Test(mongodb_primary, writes_in_a_minority_are_rolled_back)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_isolate(b, 0);
    for (uint64_t operation = 1; operation <= 5; operation++)
        rig_operation(b, 0, operation);
    rig_run(b, 30 * S);
    node_id next = rig_view(b, 1).leader;
    cr_assert(next == 1 || next == 2);
    rig_operation(b, next, 9);
    rig_run(b, 1 * S);
    cr_expect_eq(rig_view(b, 0).last_index, 6);
    rig_heal_all(b);
    rig_run(b, 10 * S);
    cr_expect_eq(rig_view(b, 0).last_index, rig_view(b, next).last_index);
    cr_expect_eq(rig_view(b, 0).last_term, rig_view(b, next).last_term);
    cr_expect_eq(rig_operation_result(b, 0, 1), 0);
    cr_expect_eq(rig_operation_result(b, 0, 5), 0);
    cr_expect_eq(rig_operation_result(b, next, 9), 1);
    rig_destroy(b);
}

Test(mongodb_primary, a_copy_of_an_answer_is_not_asked_on)
{
    struct rig *b = mongodb_with_primary(2, NULL, NULL);
    rig_operation(b, 0, 1);
    rig_settle(b);
    struct mongodb_batch copy
        = *(const struct mongodb_batch *) rig_last_sent(b, 0, 1, MONGODB_BATCH);
    rig_forget(b);
    rig_receive_body(b, 1, 0, MONGODB_BATCH, &copy);
    expect_silence(b);
    rig_destroy(b);
}

/* ---- Options --------------------------------------------------------------------------------- */

Test(mongodb_primary, options_that_make_no_sense_are_named)
{
    static const struct {
        const char *option, *text;
    } wrong[] = {{"arbiters", "3"},
                 {"election_timeout", "10us"},
                 {"heartbeat_interval", "0s"},
                 {"heartbeat_timeout", "0ms"}};
    for (unsigned i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        struct rig *b = rig_create(&mongodb_algorithm, 3);
        const char *option = NULL;
        cr_expect_null(mongodb_algorithm.check(rig_config(b, 0), 3, &option));
        cr_expect_null(option);
        rig_set(b, wrong[i].option, wrong[i].text);
        cr_expect_not_null(mongodb_algorithm.check(rig_config(b, 0), 3, &option));
        cr_expect_str_eq(option, wrong[i].option);
        cr_expect_not_null(mongodb_algorithm.check(rig_config(b, 0), 51, &option));
        rig_destroy(b);
    }
}

Test(mongodb_primary, an_election_in_time_is_guaranteed_only_with_enough_chance_and_data)
{
    struct rig *b = rig_create(&mongodb_algorithm, 3);
    cr_expect((mongodb_algorithm.promises_with(rig_config(b, 0), 3) & EVENTUAL_LEADER) == 0);
    rig_set(b, "election_timeout_offset", "50%");
    cr_expect((mongodb_algorithm.promises_with(rig_config(b, 0), 3) & EVENTUAL_LEADER) != 0);
    rig_set(b, "arbiters", "2");
    cr_expect((mongodb_algorithm.promises_with(rig_config(b, 0), 3) & EVENTUAL_LEADER) == 0);
    rig_destroy(b);
}
