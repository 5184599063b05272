/* Leader election by figure 2 of the Raft paper, rule by rule. */
#include <criterion/criterion.h>
#include <string.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig.h"

static struct rig *cluster(unsigned members)
{
    struct rig *b = rig_create(&raft_algorithm, members);
    rig_start_all(b);
    return b;
}

/* Figure 2, "RequestVote RPC", rule 2 (5.2): votedFor is persistent. */
Test(raft, a_node_grants_one_vote_per_term_even_across_a_restart)
{
    struct rig *b = cluster(3);
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 7);
    expect_sent(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 7, .granted = true);
    rig_restart(b, 0);
    rig_receive(b, 0, 2, REQUEST_VOTE, struct request_vote, .term = 7);
    expect_sent(b, 0, 2, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 7, .granted = false,
                .refusal = REFUSED_ALREADY_VOTED, .voted_for = 1);
    rig_destroy(b);
}

/* Figure 2, "All Servers". The code reads the term before it looks at the kind of message. */
Test(raft, every_message_begins_with_its_senders_term)
{
    for (uint32_t kind = 0; kind < raft_algorithm.message_count; kind++) {
        const struct field *first = &raft_algorithm.messages[kind].fields[0];
        cr_expect_str_eq(first->name, "term");
        cr_expect_eq(first->type, FIELD_TERM);
        cr_expect_eq(first->offset, 0);
    }
}

Test(raft, a_higher_term_in_any_answer_deposes_a_leader)
{
    static const unsigned answers[]
        = {REQUEST_VOTE_RESPONSE, PRE_VOTE_RESPONSE, APPEND_ENTRIES_RESPONSE};
    for (size_t i = 0; i < sizeof answers / sizeof *answers; i++) {
        struct rig *b = cluster(3);
        rig_fire(b, 0, TIMER_ELECTION);
        rig_settle(b);
        expect_role(b, 0, ROLE_LEADER, 1);
        _Alignas(8) unsigned char body[MESSAGE_BODY_MAX] = {0};
        memcpy(body, &(uint64_t){5}, sizeof(uint64_t));
        rig_receive_body(b, 0, 1, answers[i], body);
        expect_role(b, 0, ROLE_FOLLOWER, 5);
        expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_HIGHER_TERM);
        rig_destroy(b);
    }
}

/* Figure 2, "RequestVote RPC", rules 1 and 2. */
Test(raft, a_server_says_why_it_refuses_its_vote)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "initial_log", "distinct");
    rig_start_all(b);
    rig_receive(b, 2, 0, REQUEST_VOTE, struct request_vote, .term = 3);
    expect_sent(b, 2, 0, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 3,
                .refusal = REFUSED_OLDER_LOG);
    rig_receive(b, 2, 1, REQUEST_VOTE, struct request_vote, .term = 2, .last_log_term = 9);
    expect_sent(b, 2, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 3,
                .refusal = REFUSED_OLDER_TERM);
    rig_destroy(b);
}

/* Thesis 9.6. */
Test(raft, a_server_that_heard_from_its_leader_refuses_a_pre_vote_and_says_when_it_heard)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "pre_vote", "true");
    rig_start_all(b);
    rig_receive(b, 2, 1, APPEND_ENTRIES, struct append_entries, .term = 1);
    rig_advance(b, 42 * MILLISECOND);
    rig_receive(b, 2, 0, PRE_VOTE, struct request_vote, .term = 2);
    expect_sent(b, 2, 0, PRE_VOTE_RESPONSE, struct vote_response, .term = 1,
                .refusal = REFUSED_HEARD_LEADER, .leader = 1, .silence = 42 * MILLISECOND);
    rig_destroy(b);
}

/* Figure 2, "Persistent state": updated on stable storage before a server responds. */
Test(raft, a_vote_leaves_only_when_it_is_durable)
{
    struct rig *b = cluster(3);
    b->sync_at_once = false;
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 7);
    expect_not_sent(b, 0, 1, REQUEST_VOTE_RESPONSE);
    rig_sync(b, 0);
    expect_sent(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 7, .granted = true);
    rig_destroy(b);
}

Test(raft, an_election_takes_n_minus_1_requests_replies_and_heartbeats)
{
    for (unsigned n = 3; n <= 9; n += 2) {
        struct rig *b = cluster(n);
        rig_fire(b, 0, TIMER_ELECTION);
        rig_settle(b);
        cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, REQUEST_VOTE), n - 1);
        cr_expect_eq(rig_sent_count(b, NODE_NONE, 0, REQUEST_VOTE_RESPONSE), n - 1);
        cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, APPEND_ENTRIES), n - 1);
        expect_role(b, 0, ROLE_LEADER, 1);
        cr_expect_eq(rig_view(b, 0).commit_index, 1);
        rig_destroy(b);
    }
}

/* Thesis 6.2. The leader checks its quorum once in each election timeout, and can lose the quorum
 * just after a check. */
Test(raft, a_leader_that_is_cut_off_steps_down_after_one_to_two_timeouts)
{
    for (sim_ns cut_at = 0; cut_at < 150 * MILLISECOND; cut_at += 7 * MILLISECOND) {
        struct rig *b = rig_create(&raft_algorithm, 3);
        rig_set(b, "check_quorum", "true");
        rig_set(b, "heartbeat_interval", "5ms");
        rig_start_all(b);
        rig_fire(b, 0, TIMER_ELECTION);
        rig_run(b, 400 * MILLISECOND + cut_at);
        rig_isolate(b, 0);
        rig_forget(b);
        rig_run(b, 150 * MILLISECOND - 6 * MILLISECOND); /* the last answers can be 6 ms old */
        expect_role(b, 0, ROLE_LEADER, 1);
        rig_run(b, 156 * MILLISECOND);
        expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
        rig_destroy(b);
    }
}

Test(raft, a_leader_without_a_quorum_steps_down_within_two_timeouts_in_the_same_term)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "check_quorum", "true");
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_run(b, 400 * MILLISECOND);
    rig_isolate(b, 0);
    rig_run(b, 300 * MILLISECOND);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    rig_destroy(b);
}

/* Thesis 3.10. */
Test(raft, leadership_moves_to_the_target_in_one_term)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "pre_vote", "true");
    rig_set(b, "check_quorum", "true");
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_admin(b, 0, ADMIN_TRANSFER, 1);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 2);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    rig_destroy(b);
}

static struct rig *after_a_failed_transfer(void)
{
    struct rig *b = cluster(3);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_crash(b, 1);
    rig_admin(b, 0, ADMIN_TRANSFER, 1);
    expect_sent(b, 0, 1, TIMEOUT_NOW, struct timeout_now, .term = 1);
    rig_run(b, SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    return b;
}

Test(raft, a_step_down_after_a_failed_transfer_has_its_own_reason)
{
    struct rig *b = after_a_failed_transfer();
    rig_receive(b, 0, 2, REQUEST_VOTE, struct request_vote, .term = 2);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    rig_destroy(b);
}

Test(raft, a_transfer_whose_target_campaigns_late_is_still_a_transfer)
{
    struct rig *b = after_a_failed_transfer();
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 2, .transfer = true);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    rig_destroy(b);
}

/* Paper 5.3. */
Test(raft, an_operation_commits_with_a_majority_and_is_lost_when_overwritten)
{
    struct rig *b = cluster(3);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_operation(b, 0, 10);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 10), 1);
    rig_isolate(b, 0);
    rig_operation(b, 0, 11);
    rig_run(b, 2 * SECOND);
    cr_expect_eq(rig_operation_result(b, 0, 11), -1);
    rig_heal_all(b);
    rig_run(b, 2 * SECOND);
    cr_expect_eq(rig_operation_result(b, 0, 11), 0);
    cr_expect_eq(rig_view(b, 0).commit_index, rig_view(b, 1).commit_index);
    rig_destroy(b);
}
