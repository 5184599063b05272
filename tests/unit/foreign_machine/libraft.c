/* Single servers of the C Raft library, without a network. */
#include <criterion/criterion.h>

#include "analysis/program/foreign/libraft.h"
#include "analysis/program/foreign/libraft_server.h"
#include "tests/unit/algorithms/rig.h"

#define TICK 0

static struct rig *b;

static void open(void)
{
    libraft_use_heaps();
    b = rig_create(&libraft_algorithm, 3);
    b->draw_least = true;
}

static void close(void)
{
    rig_destroy(b);
}

TestSuite(libraft, .init = open, .fini = close);

/* Lets the server hear nothing until its election timeout ends and it becomes a candidate. */
static void campaign(node_id id)
{
    rig_forget(b);
    for (int ticks = 0; ticks < 12 && rig_sent_count(b, id, NODE_NONE, ANY_KIND) == 0; ticks++)
        rig_fire(b, id, TICK);
}

static void elect(node_id id)
{
    campaign(id);
    rig_settle(b);
    cr_assert_eq(rig_view(b, id).role, ROLE_LEADER);
}

Test(libraft, starts_as_follower_with_the_members_entry)
{
    rig_start_all(b);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    cr_expect_eq(rig_view(b, 0).last_index, 1);
    cr_expect_eq(rig_view(b, 0).commit_index, 0);
    expect_announced(b, 0, ANNOUNCED_FOLLOW, 1, NODE_NONE, 0);
}

Test(libraft, looks_at_its_clock_each_heartbeat_timeout)
{
    rig_start_all(b);
    cr_expect_eq(rig_timer(b, 0, TICK), 100 * MILLISECOND);
    rig_fire(b, 0, TICK);
    cr_expect_eq(rig_timer(b, 0, TICK), 100 * MILLISECOND);
}

Test(libraft, option_tick_sets_how_often_it_looks)
{
    rig_set(b, "tick", "7ms");
    rig_start_all(b);
    cr_expect_eq(rig_timer(b, 0, TICK), 7 * MILLISECOND);
}

Test(libraft, option_tick_offset_moves_the_first_tick)
{
    rig_set(b, "tick_offset", "30ms..30ms");
    rig_start_all(b);
    cr_expect_eq(rig_timer(b, 0, TICK), 130 * MILLISECOND);
    rig_fire(b, 0, TICK);
    cr_expect_eq(rig_timer(b, 0, TICK), 100 * MILLISECOND);
}

Test(libraft, becomes_a_candidate_at_the_tick_that_ends_the_silence)
{
    rig_start_all(b);
    campaign(0);
    cr_expect_eq(b->now, SECOND);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    expect_sent(b, 0, 1, MESSAGE_REQUEST_VOTE, struct libraft_request_vote, .term = 2,
                .last_log_index = 1, .last_log_term = 1);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TIMEOUT);
    expect_announced(b, 0, ANNOUNCED_VOTE, 2, 0, 0);
}

Test(libraft, option_election_timeout_sets_the_silence)
{
    rig_set(b, "election_timeout", "300ms");
    rig_start_all(b);
    campaign(0);
    cr_expect_eq(b->now, 300 * MILLISECOND);
}

Test(libraft, option_heartbeat_timeout_sets_how_long_a_leader_is_silent)
{
    rig_set(b, "election_timeout", "100ms");
    rig_set(b, "heartbeat_timeout", "40ms");
    rig_set(b, "tick", "10ms");
    rig_start_all(b);
    elect(0);
    rig_forget(b);
    for (int ticks = 0; ticks < 12; ticks++)
        rig_fire(b, 0, TICK);
    cr_expect_eq(rig_sent_count(b, 0, 1, MESSAGE_APPEND_ENTRIES), 3);
}

Test(libraft, option_pre_vote_asks_before_the_term_is_raised)
{
    rig_set(b, "pre_vote", "true");
    rig_start_all(b);
    campaign(0);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 1);
    expect_announced(b, 0, ANNOUNCED_PRE_CAMPAIGN, 2, NODE_NONE, 0);
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_PRE_CAMPAIGN), 1);
    expect_sent(b, 0, 1, MESSAGE_PRE_VOTE, struct libraft_request_vote, .term = 2,
                .last_log_index = 1, .last_log_term = 1);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 2);
}

Test(libraft, a_majority_makes_it_leader)
{
    rig_start_all(b);
    rig_isolate(b, 2);
    elect(0);
    expect_announced(b, 0, ANNOUNCED_LEAD, 2, NODE_NONE, 0);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    expect_announced(b, 1, ANNOUNCED_VOTE, 2, 0, 0);
}

Test(libraft, asks_for_votes_only_when_its_own_is_durable)
{
    rig_start_all(b);
    b->sync_at_once = false;
    campaign(0); /* the server sends nothing, so campaign() uses all its ticks */
    expect_role(b, 0, ROLE_CANDIDATE, rig_view(b, 0).term);
    expect_not_sent(b, 0, 1, MESSAGE_REQUEST_VOTE);
    rig_sync(b, 0);
    cr_expect_gt(rig_sent_count(b, 0, 1, MESSAGE_REQUEST_VOTE), 0);
}

Test(libraft, term_and_vote_are_two_writes)
{
    rig_start_all(b);
    unsigned before = rig_persist_count(b, 0);
    campaign(0);
    cr_expect_eq(rig_persist_count(b, 0), before + 2);
}

Test(libraft, grants_a_vote_only_when_it_is_durable)
{
    rig_start_all(b);
    b->sync_at_once = false;
    rig_receive(b, 1, 0, MESSAGE_REQUEST_VOTE, struct libraft_request_vote, .term = 2,
                .last_log_index = 1, .last_log_term = 1);
    expect_not_sent(b, 1, 0, MESSAGE_REQUEST_VOTE_RESULT);
    rig_sync(b, 1);
    expect_sent(b, 1, 0, MESSAGE_REQUEST_VOTE_RESULT, struct libraft_request_vote_result, .term = 2,
                .vote_granted = true);
}

Test(libraft, restarts_with_its_durable_term_and_vote)
{
    rig_start_all(b);
    rig_receive(b, 1, 0, MESSAGE_REQUEST_VOTE, struct libraft_request_vote, .term = 7,
                .last_log_index = 1, .last_log_term = 1);
    rig_restart(b, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 7);
    cr_expect_eq(rig_view(b, 1).voted_for, 0);
    rig_forget(b);
    rig_receive(b, 1, 2, MESSAGE_REQUEST_VOTE, struct libraft_request_vote, .term = 7,
                .last_log_index = 1, .last_log_term = 1);
    expect_sent(b, 1, 2, MESSAGE_REQUEST_VOTE_RESULT, struct libraft_request_vote_result, .term = 7,
                .vote_granted = false);
}

Test(libraft, loses_in_a_crash_what_was_not_durable)
{
    rig_start_all(b);
    b->sync_at_once = false;
    rig_receive(b, 1, 0, MESSAGE_REQUEST_VOTE, struct libraft_request_vote, .term = 7,
                .last_log_index = 1, .last_log_term = 1);
    rig_restart(b, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
}

Test(libraft, a_wiped_server_is_no_voter_until_the_leader_told_it_the_members)
{
    rig_start_all(b);
    elect(0);
    rig_crash(b, 1);
    rig_wipe(b, 1);
    rig_advance(b, SECOND);
    rig_start(b, 1);
    rig_forget(b);
    rig_receive(b, 1, 2, MESSAGE_REQUEST_VOTE, struct libraft_request_vote, .term = 3,
                .last_log_index = 9, .last_log_term = 3, .disrupt_leader = true);
    expect_sent(b, 1, 2, MESSAGE_REQUEST_VOTE_RESULT, struct libraft_request_vote_result, .term = 3,
                .vote_granted = false);
}

Test(libraft, commits_an_operation_that_a_majority_stored)
{
    rig_start_all(b);
    elect(0);
    rig_operation(b, 0, 77);
    cr_expect_eq(rig_operation_result(b, 0, 77), -1);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 77), 1);
    cr_expect_eq(rig_view(b, 0).commit_index, 2);
}

Test(libraft, acknowledges_entries_only_when_they_are_durable)
{
    rig_start_all(b);
    elect(0);
    b->sync_at_once = false;
    rig_forget(b);
    rig_operation(b, 0, 77);
    rig_settle(b);
    expect_not_sent(b, 1, 0, MESSAGE_APPEND_ENTRIES_RESULT);
    cr_expect_eq(rig_operation_result(b, 0, 77), -1);
    rig_sync(b, 1);
    rig_settle(b);
    expect_sent(b, 1, 0, MESSAGE_APPEND_ENTRIES_RESULT, struct libraft_append_entries_result,
                .term = 2, .last_log_index = 2);
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 77), 1);
}

Test(libraft, writes_that_wait_for_the_disk_go_together)
{
    rig_start_all(b);
    elect(0);
    b->sync_at_once = false;
    unsigned before = rig_persist_count(b, 0);
    for (uint64_t operation = 1; operation <= 5; operation++)
        rig_operation(b, 0, operation);
    cr_expect_eq(rig_persist_count(b, 0), before + 1);
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_persist_count(b, 0), before + 2);
}

Test(libraft, an_operation_on_a_follower_fails)
{
    rig_start_all(b);
    rig_operation(b, 1, 5);
    cr_expect_eq(rig_operation_result(b, 1, 5), 0);
}

Test(libraft, a_leader_takes_only_so_many_operations_that_are_not_committed)
{
    rig_start_all(b);
    elect(0);
    for (uint64_t operation = 1; operation <= 520; operation++)
        rig_operation(b, 0, operation);
    cr_expect_eq(rig_operation_result(b, 0, 512), -1);
    cr_expect_eq(rig_operation_result(b, 0, 513), 0);
}

Test(libraft, hands_leadership_over_to_the_wanted_server)
{
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND); /* until the leader knows the length of n3's log */
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 3);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 3, NODE_NONE, CAMPAIGN_TRANSFER);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_TRANSFER);
}

Test(libraft, ends_at_once_when_it_is_stopped)
{
    rig_start_all(b);
    elect(0);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_not(rig_is_up(b, 0));
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_STOP);
}

Test(libraft, option_stop_transfers_hands_over_first)
{
    rig_set(b, "stop_transfers", "true");
    rig_start_all(b);
    elect(0);
    rig_run(b, 200 * MILLISECOND);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect(rig_is_up(b, 0));
    rig_settle(b);
    cr_expect_not(rig_is_up(b, 0));
    cr_expect_eq(rig_view(b, 1).role == ROLE_LEADER || rig_view(b, 2).role == ROLE_LEADER, 1);
}

Test(libraft, a_leader_without_a_quorum_steps_down)
{
    rig_start_all(b);
    elect(0);
    rig_isolate(b, 0);
    rig_run(b, 2100 * MILLISECOND);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_LOST_QUORUM);
}

static void commit(unsigned operations)
{
    for (uint64_t operation = 1; operation <= operations; operation++) {
        rig_operation(b, 0, operation);
        rig_settle(b);
    }
}

/* dqlite's Raft ends its process if another log contradicts its committed entries. */
Test(libraft, a_leader_that_gives_up_in_a_later_term_leads_no_more)
{
    rig_start_all(b);
    elect(0);
    rig_operation(b, 0, 77);
    rig_settle(b);
    cr_assert_eq(rig_view(b, 0).commit_index, 2);
    rig_receive(b, 0, 1, MESSAGE_APPEND_ENTRIES, struct libraft_append_entries, .term = 3,
                .prev_log_index = 1, .prev_log_term = 1, .entries = 1, .run_count = 1,
                .runs = {{.term_and_type = 3 * 4 + RAFT_COMMAND, .last = 2}});
    expect_sent(b, 0, 0, MESSAGE_FAILED, struct libraft_failed, .defect = DEFECT_UNAVAILABLE);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 2, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    cr_expect_neq(rig_view(b, 0).role, ROLE_LEADER);
}

Test(libraft, options_of_snapshots_bound_the_log)
{
    rig_set(b, "snapshot_threshold", "10");
    rig_set(b, "snapshot_trailing", "4");
    rig_start_all(b);
    elect(0);
    commit(50);
    const struct disk_log *disk = rig_durable(b, 0);
    cr_expect_gt(disk->snapshot_index, 40);
    cr_expect_leq(disk_log_entries(disk), 14);
    cr_expect_geq(disk_log_entries(disk), 4);
    cr_expect_eq(disk_log_last(disk).index, 51);
}

/* A follower was cut off. When the leader hears from it again, the leader sends the missing entries
 * as a snapshot. */
Test(libraft, installs_a_snapshot_and_restarts_with_it)
{
    rig_set(b, "snapshot_threshold", "10");
    rig_set(b, "snapshot_trailing", "4");
    rig_start_all(b);
    elect(0);
    rig_isolate(b, 2);
    commit(50);
    rig_heal_all(b);
    rig_run(b, 500 * MILLISECOND);
    cr_expect_gt(rig_sent_count(b, 0, 2, MESSAGE_INSTALL_SNAPSHOT), 0);
    cr_expect_eq(rig_view(b, 2).last_index, 51);
    rig_restart(b, 2);
    cr_expect_eq(rig_view(b, 2).last_index, 51);
    rig_run(b, 500 * MILLISECOND);
    cr_expect_eq(rig_view(b, 2).leader, 0);
}

/* The answer to a snapshot is lost. The leader must send the snapshot again after this timeout, and
 * not before. */
static unsigned snapshots_sent_in(const char *timeout, sim_ns time)
{
    rig_set(b, "snapshot_threshold", "10");
    rig_set(b, "snapshot_trailing", "4");
    rig_set(b, "install_snapshot_timeout", timeout);
    rig_start_all(b);
    elect(0);
    rig_isolate(b, 2);
    commit(50);
    /* n3 sends the same message again and again, but never acknowledges the snapshot. */
    rig_receive(b, 0, 2, MESSAGE_APPEND_ENTRIES_RESULT, struct libraft_append_entries_result,
                .term = 2, .rejected = 51, .last_log_index = 1);
    for (sim_ns passed = 0; passed < time; passed += 100 * MILLISECOND) {
        rig_run(b, 100 * MILLISECOND);
        rig_receive(b, 0, 2, MESSAGE_APPEND_ENTRIES_RESULT, struct libraft_append_entries_result,
                    .term = 2, .rejected = 51, .last_log_index = 1);
    }
    return rig_sent_count(b, 0, 2, MESSAGE_INSTALL_SNAPSHOT);
}

Test(libraft, option_install_snapshot_timeout_says_when_a_snapshot_is_sent_again)
{
    cr_expect_gt(snapshots_sent_in("300ms", 3 * SECOND), 2);
}

Test(libraft, sends_no_snapshot_again_before_that_timeout)
{
    cr_expect_eq(snapshots_sent_in("30s", 3 * SECOND), 1);
}

Test(libraft, a_crash_leaves_nothing_in_the_heap_of_the_next_process)
{
    rig_start_all(b);
    elect(0);
    commit(20);
    rig_restart(b, 0);
    const struct libraft_server *s = *(struct libraft_server *const *) rig_state(b, 0);
    size_t at_start = s->heap.taken;
    rig_restart(b, 0);
    s = *(struct libraft_server *const *) rig_state(b, 0);
    cr_expect_eq(s->heap.taken, at_start);
}
