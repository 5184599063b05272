/* Single servers of etcd's Raft library, without a network. */
#include <criterion/criterion.h>

#include "analysis/program/foreign/etcd_raft.h"
#include "analysis/program/foreign/etcd_raft_server.h"
#include "tests/unit/algorithms/rig.h"

#define TICK 0

static struct rig *b;

static void open(void)
{
    b = rig_create(&etcd_raft_algorithm, 3);
    b->draw_least = true;
}

static void close(void)
{
    rig_destroy(b);
}

TestSuite(etcd_raft, .init = open, .fini = close);

#define expect_sent_message(from_, to_, kind, ...)                                                 \
    expect_sent(b, from_, to_, kind, struct etcd_message, __VA_ARGS__)
#define receive(to_, from_, kind, type_, ...)                                                      \
    rig_receive(b, to_, from_, kind, struct etcd_message, .type = type_, .from = (from_) + 1,      \
                .to = (to_) + 1, __VA_ARGS__)

/* Lets the server hear nothing until its election timeout ends and it becomes a candidate. */
static void campaign(node_id id)
{
    rig_forget(b);
    for (int ticks = 0; ticks < 20 && rig_sent_count(b, id, NODE_NONE, ANY_KIND) == 0; ticks++)
        rig_fire(b, id, TICK);
}

static void elect(node_id id)
{
    campaign(id);
    rig_settle(b);
    cr_assert_eq(rig_view(b, id).role, ROLE_LEADER);
}

Test(etcd_raft, starts_as_follower_behind_the_snapshot_that_names_the_members)
{
    rig_start_all(b);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    cr_expect_eq(rig_view(b, 0).last_index, 1);
    cr_expect_eq(rig_view(b, 0).commit_index, 0);
    expect_announced(b, 0, ANNOUNCED_FOLLOW, 1, NODE_NONE, 0);
}

Test(etcd_raft, option_tick_interval_sets_how_often_time_passes)
{
    rig_set(b, "tick_interval", "7ms");
    rig_start_all(b);
    cr_expect_eq(rig_timer(b, 0, TICK), 7 * MILLISECOND);
    rig_fire(b, 0, TICK);
    cr_expect_eq(rig_timer(b, 0, TICK), 7 * MILLISECOND);
}

Test(etcd_raft, option_tick_offset_moves_the_first_tick)
{
    rig_set(b, "tick_offset", "30ms..30ms");
    rig_start_all(b);
    cr_expect_eq(rig_timer(b, 0, TICK), 130 * MILLISECOND);
    rig_fire(b, 0, TICK);
    cr_expect_eq(rig_timer(b, 0, TICK), 100 * MILLISECOND);
}

Test(etcd_raft, ticks_begin_at_different_times_unless_an_offset_is_set)
{
    b->draw_least = false;
    rig_start_all(b);
    sim_ns first = rig_timer(b, 0, TICK), second = rig_timer(b, 1, TICK);
    cr_expect_neq(first, second);
    cr_expect(first >= 100 * MILLISECOND && first <= 200 * MILLISECOND);
}

/* etcdserver/raft.go, start(): the same loop writes to the disk and passes on the ticks. */
Test(etcd_raft, ticks_that_come_while_the_server_waits_for_its_disk_are_lost_except_for_one)
{
    rig_start_all(b);
    elect(0);
    b->sync_at_once = false;
    rig_operation(b, 0, 1);
    rig_forget(b);
    for (int ticks = 0; ticks < 5; ticks++)
        rig_fire(b, 0, TICK);
    expect_not_sent(b, 0, 1, MESSAGE_HEARTBEAT);
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_sent_count(b, 0, 1, MESSAGE_HEARTBEAT), 1);
}

Test(etcd_raft, becomes_a_candidate_at_the_tick_that_ends_the_silence)
{
    rig_start_all(b);
    campaign(0);
    cr_expect_eq(b->now, SECOND);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    expect_sent_message(0, 1, MESSAGE_VOTE, .term = 2, .index = 1, .log_term = 1);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TIMEOUT);
    expect_announced(b, 0, ANNOUNCED_VOTE, 2, 0, 0);
}

Test(etcd_raft, option_election_ticks_sets_the_silence)
{
    rig_set(b, "election_ticks", "3");
    rig_start_all(b);
    campaign(0);
    cr_expect_eq(b->now, 300 * MILLISECOND);
}

Test(etcd_raft, option_heartbeat_ticks_sets_how_long_a_leader_is_silent)
{
    rig_set(b, "heartbeat_ticks", "4");
    rig_start_all(b);
    elect(0);
    rig_forget(b);
    for (int tick = 0; tick < 3; tick++)
        rig_fire(b, 0, TICK);
    expect_not_sent(b, 0, 1, MESSAGE_HEARTBEAT);
    rig_fire(b, 0, TICK);
    expect_sent_message(0, 1, MESSAGE_HEARTBEAT, .term = 2, .commit = 2);
}

/* The library takes its random numbers only from the node's own stream. */
Test(etcd_raft, draws_its_timeouts_from_the_node)
{
    sim_ns started[4];
    b->draw_least = false;
    rig_start_all(b);
    for (int i = 0; i < 2; i++) {
        campaign(0);
        started[i] = b->now;
    }
    rig_destroy(b);
    b = rig_create(&etcd_raft_algorithm, 3);
    rig_start_all(b);
    for (int i = 2; i < 4; i++) {
        campaign(0);
        started[i] = b->now;
    }
    cr_expect_eq(started[0], started[2]);
    cr_expect_eq(started[1], started[3]);
    cr_expect(started[0] >= SECOND && started[0] < 2 * SECOND);
}

Test(etcd_raft, option_pre_vote_asks_before_the_term_is_raised)
{
    rig_set(b, "pre_vote", "true");
    rig_start_all(b);
    campaign(0);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 1);
    expect_announced(b, 0, ANNOUNCED_PRE_CAMPAIGN, 2, NODE_NONE, 0);
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_PRE_CAMPAIGN), 1);
    expect_sent_message(0, 1, MESSAGE_PRE_VOTE, .term = 2, .index = 1, .log_term = 1);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 2);
}

Test(etcd_raft, a_majority_makes_it_leader)
{
    rig_start_all(b);
    rig_isolate(b, 2);
    elect(0);
    expect_announced(b, 0, ANNOUNCED_LEAD, 2, NODE_NONE, 0);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    expect_announced(b, 1, ANNOUNCED_VOTE, 2, 0, 0);
}

Test(etcd_raft, asks_for_votes_only_when_its_own_is_durable)
{
    rig_start_all(b);
    b->sync_at_once = false;
    for (int tick = 0; tick < 10; tick++)
        rig_fire(b, 0, TICK);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    expect_not_sent(b, 0, 1, MESSAGE_VOTE);
    rig_sync(b, 0);
    expect_sent_message(0, 1, MESSAGE_VOTE, .term = 2, .index = 1, .log_term = 1);
}

/* Meanwhile, the library's state changes. The server learns that when its disk has finished. */
Test(etcd_raft, tells_nothing_new_while_it_writes)
{
    rig_start_all(b);
    b->sync_at_once = false;
    unsigned before = rig_persist_count(b, 0);
    for (int tick = 0; tick < 10; tick++)
        rig_fire(b, 0, TICK);
    receive(0, 1, MESSAGE_VOTE_RESP, ETCD_VOTE_RESP, .term = 4, .reject = true);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    cr_expect_eq(rig_persist_count(b, 0), before + 1);
    rig_sync(b, 0);
    rig_settle(b);
    expect_role(b, 0, ROLE_FOLLOWER, 4);
    cr_expect_eq(rig_persist_count(b, 0), before + 2);
}

Test(etcd_raft, grants_a_vote_only_when_it_is_durable)
{
    rig_start_all(b);
    b->sync_at_once = false;
    receive(1, 0, MESSAGE_VOTE, ETCD_VOTE, .term = 2, .index = 1, .log_term = 1);
    expect_not_sent(b, 1, 0, MESSAGE_VOTE_RESP);
    rig_sync(b, 1);
    expect_sent_message(1, 0, MESSAGE_VOTE_RESP, .term = 2);
}

Test(etcd_raft, restarts_with_its_durable_term_and_vote)
{
    rig_start_all(b);
    receive(1, 0, MESSAGE_VOTE, ETCD_VOTE, .term = 7, .index = 1, .log_term = 1);
    rig_restart(b, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 7);
    cr_expect_eq(rig_view(b, 1).voted_for, 0);
    rig_forget(b);
    receive(1, 2, MESSAGE_VOTE, ETCD_VOTE, .term = 7, .index = 1, .log_term = 1);
    expect_sent_message(1, 2, MESSAGE_VOTE_RESP, .term = 7, .reject = true);
}

Test(etcd_raft, loses_in_a_crash_what_was_not_durable)
{
    rig_start_all(b);
    b->sync_at_once = false;
    receive(1, 0, MESSAGE_VOTE, ETCD_VOTE, .term = 7, .index = 1, .log_term = 1);
    rig_restart(b, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
}

Test(etcd_raft, restarts_with_its_log)
{
    /* so that the server can become a candidate although there is a leader */
    rig_set(b, "check_quorum", "false");
    rig_start_all(b);
    elect(0);
    rig_operation(b, 0, 77);
    rig_settle(b);
    rig_restart(b, 1);
    cr_expect_eq(rig_view(b, 1).last_index, 3);
    cr_expect_eq(rig_view(b, 1).last_term, 2);
    elect(1);
    cr_expect_eq(rig_view(b, 1).last_index, 4);
}

Test(etcd_raft, a_wiped_server_does_not_become_a_candidate)
{
    rig_start_all(b);
    rig_crash(b, 1);
    rig_wipe(b, 1);
    rig_advance(b, SECOND);
    rig_start(b, 1);
    rig_forget(b);
    for (int tick = 0; tick < 40; tick++)
        rig_fire(b, 1, TICK);
    expect_silence(b);
}

/* The message of the library is "Was the raft log corrupted, truncated, or lost?". */
Test(etcd_raft, a_wiped_server_panics_when_the_leader_tells_it_what_is_committed)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND);
    rig_crash(b, 1);
    rig_wipe(b, 1);
    rig_start(b, 1);
    rig_run(b, 200 * MILLISECOND);
    cr_expect_not(rig_is_up(b, 1));
    expect_sent(b, 1, 1, MESSAGE_FAILED, struct etcd_raft_failed, .defect = DEFECT_LOG_LOST);
}

Test(etcd_raft, commits_an_operation_that_a_majority_stored)
{
    rig_start_all(b);
    elect(0);
    rig_operation(b, 0, 77);
    cr_expect_eq(rig_operation_result(b, 0, 77), -1);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 77), 1);
    cr_expect_eq(rig_view(b, 0).commit_index, 3);
}

Test(etcd_raft, a_leader_sends_entries_while_it_writes_and_commits_them_behind)
{
    rig_start_all(b);
    elect(0);
    b->sync_at_once = false;
    rig_forget(b);
    rig_operation(b, 0, 77);
    expect_sent_message(0, 1, MESSAGE_APP, .term = 2, .index = 2, .log_term = 2, .entries = 1,
                        .commit = 2);
    rig_settle(b);
    expect_not_sent(b, 1, 0, MESSAGE_APP_RESP);
    rig_sync(b, 1);
    rig_settle(b);
    expect_sent_message(1, 0, MESSAGE_APP_RESP, .term = 2, .index = 3);
    cr_expect_eq(rig_operation_result(b, 0, 77), -1, "its own entry is not yet durable");
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 77), 1);
}

Test(etcd_raft, an_operation_that_another_leader_overwrites_fails)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND);
    rig_isolate(b, 0);
    rig_operation(b, 0, 77);
    rig_run(b, 5 * SECOND);
    cr_expect_eq(rig_operation_result(b, 0, 77), -1);
    rig_heal_all(b);
    rig_run(b, 5 * SECOND);
    cr_expect_eq(rig_operation_result(b, 0, 77), 0);
}

Test(etcd_raft, an_operation_on_a_follower_fails)
{
    rig_start_all(b);
    rig_operation(b, 1, 5);
    cr_expect_eq(rig_operation_result(b, 1, 5), 0);
}

Test(etcd_raft, a_lone_member_leads_and_commits_once_its_disk_is_done)
{
    rig_destroy(b);
    b = rig_create(&etcd_raft_algorithm, 1);
    b->draw_least = true;
    rig_start_all(b);
    b->sync_at_once = false;
    for (int tick = 0; tick < 10; tick++)
        rig_fire(b, 0, TICK);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    rig_sync(b, 0);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 2);
    rig_operation(b, 0, 77);
    cr_expect_eq(rig_operation_result(b, 0, 77), -1);
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 77), 1);
}

Test(etcd_raft, hands_leadership_over_to_the_wanted_server)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 3);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 3, NODE_NONE, CAMPAIGN_TRANSFER);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_TRANSFER);
}

Test(etcd_raft, a_step_down_after_a_failed_transfer_has_its_own_reason)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND);
    rig_crash(b, 2);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 2);
    rig_isolate(b, 2);
    rig_start(b, 2);
    rig_run(b, 5 * SECOND);
    rig_heal_all(b);
    rig_run(b, SECOND);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_HIGHER_TERM);
}

/* etcd's MoveLeader answers ErrNotLeader. Version 3.4 has no ForgetLeader. */
Test(etcd_raft, a_follower_moves_and_forgets_no_leader)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 50 * MILLISECOND);
    rig_forget(b);
    rig_admin(b, 1, ADMIN_TRANSFER, 2);
    rig_admin(b, 1, ADMIN_FORGET_LEADER, NODE_NONE);
    expect_silence(b);
    cr_expect_eq(rig_view(b, 1).leader, 0);
}

Test(etcd_raft, hands_leadership_over_before_it_stops)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect(rig_is_up(b, 0));
    rig_settle(b);
    cr_expect_not(rig_is_up(b, 0));
    cr_expect_eq(rig_view(b, 1).role == ROLE_LEADER || rig_view(b, 2).role == ROLE_LEADER, 1);
}

Test(etcd_raft, stops_in_the_end_where_nobody_takes_over)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND);
    rig_isolate(b, 0);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect(rig_is_up(b, 0));
    rig_run(b, 2500 * MILLISECOND);
    cr_expect_not(rig_is_up(b, 0));
}

Test(etcd_raft, option_stop_transfers_false_ends_at_once)
{
    rig_set(b, "stop_transfers", "false");
    rig_start_all(b);
    elect(0);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_not(rig_is_up(b, 0));
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_STOP);
}

Test(etcd_raft, a_leader_without_a_quorum_steps_down)
{
    rig_start_all(b);
    elect(0);
    rig_isolate(b, 0);
    rig_run(b, 2100 * MILLISECOND);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_LOST_QUORUM);
}

Test(etcd_raft, option_check_quorum_false_lets_it_lead_on)
{
    rig_set(b, "check_quorum", "false");
    rig_start_all(b);
    elect(0);
    rig_isolate(b, 0);
    rig_run(b, 2100 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, 2);
}

Test(etcd_raft, with_check_quorum_a_follower_of_a_live_leader_ignores_candidates)
{
    rig_start_all(b);
    elect(0);
    rig_forget(b);
    receive(1, 2, MESSAGE_VOTE, ETCD_VOTE, .term = 3, .index = 9, .log_term = 2);
    expect_silence(b);
    receive(1, 2, MESSAGE_VOTE, ETCD_VOTE, .term = 3, .index = 9, .log_term = 2, .transfer = true);
    expect_sent_message(1, 2, MESSAGE_VOTE_RESP, .term = 3);
}

static void commit(unsigned operations)
{
    for (uint64_t operation = 1; operation <= operations; operation++) {
        rig_operation(b, 0, operation);
        rig_settle(b);
    }
}

Test(etcd_raft, options_of_snapshots_bound_the_log)
{
    rig_set(b, "snapshot_count", "10");
    rig_set(b, "snapshot_catch_up", "4");
    rig_start_all(b);
    elect(0);
    commit(50);
    const struct etcd_raft_disk *disk = rig_durable(b, 0);
    cr_expect_geq(disk->log.snapshot_index, 40);
    cr_expect_leq(disk_log_entries(&disk->log), 16);
    cr_expect_geq(disk_log_entries(&disk->log), 4);
    cr_expect_eq(disk_log_last(&disk->log).index, 52);
}

Test(etcd_raft, installs_a_snapshot_and_restarts_with_it)
{
    rig_set(b, "snapshot_count", "10");
    rig_set(b, "snapshot_catch_up", "4");
    rig_start_all(b);
    elect(0);
    rig_isolate(b, 2);
    commit(50);
    rig_heal_all(b);
    rig_run(b, 500 * MILLISECOND);
    cr_expect_gt(rig_sent_count(b, 0, 2, MESSAGE_SNAP), 0);
    cr_expect_eq(rig_view(b, 2).last_index, 52);
    rig_restart(b, 2);
    cr_expect_eq(rig_view(b, 2).last_index, 52);
    rig_run(b, 500 * MILLISECOND);
    cr_expect_eq(rig_view(b, 2).leader, 0);
}

Test(etcd_raft, option_snapshot_ticks_is_when_a_snapshot_counts_as_lost)
{
    rig_set(b, "snapshot_count", "10");
    rig_set(b, "snapshot_catch_up", "4");
    rig_set(b, "snapshot_ticks", "3");
    rig_start_all(b);
    elect(0);
    rig_isolate(b, 2);
    commit(50);
    rig_forget(b);
    receive(0, 2, MESSAGE_HEARTBEAT_RESP, ETCD_HEARTBEAT_RESP, .term = 2);
    receive(0, 2, MESSAGE_APP_RESP, ETCD_APP_RESP, .term = 2, .index = 52, .reject = true,
            .reject_hint = 2);
    cr_assert_eq(rig_sent_count(b, 0, 2, MESSAGE_SNAP), 1);
    rig_run(b, 200 * MILLISECOND);
    receive(0, 2, MESSAGE_HEARTBEAT_RESP, ETCD_HEARTBEAT_RESP, .term = 2);
    cr_expect_eq(rig_sent_count(b, 0, 2, MESSAGE_SNAP), 1, "one is on its way");
    rig_run(b, 200 * MILLISECOND);
    receive(0, 2, MESSAGE_HEARTBEAT_RESP, ETCD_HEARTBEAT_RESP, .term = 2);
    cr_expect_eq(rig_sent_count(b, 0, 2, MESSAGE_SNAP), 2);
}

Test(etcd_raft, refuses_options_that_the_library_would)
{
    static const struct {
        const char *option, *text;
    } wrong[]
        = {{"tick_interval", "0ns"},      {"heartbeat_ticks", "0"}, {"heartbeat_ticks", "10"},
           {"election_ticks", "1000001"}, {"snapshot_count", "0"},  {"snapshot_count", "1200"},
           {"snapshot_catch_up", "0"},    {"snapshot_ticks", "0"}};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        struct rig *other = rig_create(&etcd_raft_algorithm, 3);
        const char *option = NULL;
        rig_set(other, wrong[i].option, wrong[i].text);
        cr_expect_not_null(etcd_raft_algorithm.check(rig_config(other, 0), 3, &option));
        cr_expect_str_eq(option, wrong[i].option);
        rig_destroy(other);
    }
}
