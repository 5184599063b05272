/* hashicorp/raft where it differs from the Raft paper. Each test has the name of a rule in the
 * library's raft.go or replication.go. */
#include <criterion/criterion.h>

#include "algorithms/hashicorp_raft/hashicorp_raft.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

/* All times are the shortest ones: a follower's timer fires once a second. */
static struct rig *servers(unsigned members)
{
    struct rig *b = rig_create(&hashicorp_raft_algorithm, members);
    b->draw_least = true;
    rig_start_all(b);
    return b;
}

static struct rig *led_by_first(unsigned members)
{
    struct rig *b = servers(members);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_run(b, 300 * MS);
    rig_forget(b);
    return b;
}

static void hear(struct rig *b, node_id id, node_id leader, uint64_t term)
{
    rig_receive(b, id, leader, APPEND_ENTRIES, struct append_entries, .term = term);
}

/* ---- runFollower() --------------------------------------------------------------------------- */

Test(hashicorp_raft, a_heartbeat_does_not_restart_a_followers_timer)
{
    struct rig *b = servers(3);
    hear(b, 0, 1, 1);
    sim_ns left = rig_timer(b, 0, TIMER_ELECTION);
    rig_advance(b, 700 * MS);
    hear(b, 0, 1, 1);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), left - 700 * MS);
    rig_destroy(b);
}

/* The leader is silent from 0.7 s on. The timer fires after 1 s, and sees a silence of only 0.3 s.
 * So the follower notices the loss after 2 s. */
Test(hashicorp_raft, a_follower_notices_a_lost_leader_only_when_its_own_timer_fires)
{
    struct rig *b = servers(3);
    rig_advance(b, 700 * MS);
    hear(b, 0, 1, 1);
    rig_fire(b, 0, TIMER_ELECTION);
    cr_expect_eq(b->now, SECOND);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    rig_fire(b, 0, TIMER_ELECTION);
    cr_expect_eq(b->now, 2 * SECOND);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 1);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_destroy(b);
}

Test(hashicorp_raft, a_granted_vote_counts_as_contact)
{
    struct rig *b = servers(3);
    rig_advance(b, 900 * MS);
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 1);
    expect_sent(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = true);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

Test(hashicorp_raft, a_candidate_that_becomes_a_follower_draws_a_new_timeout)
{
    struct rig *b = servers(3);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_advance(b, 900 * MS);
    hear(b, 0, 1, 3);
    expect_role(b, 0, ROLE_FOLLOWER, 3);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), SECOND);
    rig_destroy(b);
}

/* ---- requestVote(), requestPreVote() --------------------------------------------------------- */

Test(hashicorp_raft, a_server_that_knows_a_leader_refuses_votes_however_long_that_leader_is_silent)
{
    struct rig *b = servers(3);
    hear(b, 0, 1, 4);
    rig_advance(b, 60 * SECOND);
    rig_receive(b, 0, 2, PRE_VOTE, struct request_vote, .term = 5);
    rig_receive(b, 0, 2, REQUEST_VOTE, struct request_vote, .term = 9);
    for (unsigned kind = REQUEST_VOTE_RESPONSE; kind <= PRE_VOTE_RESPONSE; kind += 2)
        expect_sent(b, 0, 2, kind, struct vote_response, .term = 4, .refusal = REFUSED_HAS_LEADER,
                    .leader = 1, .voted_for = NODE_NONE, .silence = 60 * SECOND);
    expect_role(b, 0, ROLE_FOLLOWER, 4);
    rig_destroy(b);
}

Test(hashicorp_raft, the_known_leader_itself_gets_the_vote)
{
    struct rig *b = servers(3);
    hear(b, 0, 1, 4);
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 5);
    expect_sent(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 5, .granted = true);
    rig_destroy(b);
}

Test(hashicorp_raft, a_server_grants_pre_votes_as_soon_as_its_own_timer_has_fired)
{
    struct rig *b = servers(3);
    hear(b, 0, 1, 4);
    rig_advance(b, SECOND);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_receive(b, 0, 2, PRE_VOTE, struct request_vote, .term = 5);
    expect_sent(b, 0, 2, PRE_VOTE_RESPONSE, struct vote_response, .term = 5, .granted = true);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 4);
    rig_destroy(b);
}

/* ---- runCandidate() -------------------------------------------------------------------------- */

Test(hashicorp_raft, a_refused_candidate_waits_for_its_election_timeout_and_tries_again)
{
    struct rig *b = rig_create(&hashicorp_raft_algorithm, 3);
    b->draw_least = true;
    rig_set(b, "election_timeout", "3s");
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    for (node_id id = 1; id < 3; id++)
        rig_receive(b, 0, id, PRE_VOTE_RESPONSE, struct vote_response, .term = 0);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 0);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), 3 * SECOND);
    rig_forget(b);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_sent(b, 0, 1, PRE_VOTE, struct request_vote, .term = 1);
    rig_destroy(b);
}

/* A pre-vote is about the next term. So a refusal from that term is no news. */
Test(hashicorp_raft, only_a_refusal_from_after_the_next_term_ends_a_pre_vote)
{
    struct rig *b = servers(5);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_receive(b, 0, 1, PRE_VOTE_RESPONSE, struct vote_response, .term = 1);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 0);
    rig_receive(b, 0, 2, PRE_VOTE_RESPONSE, struct vote_response, .term = 2);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    rig_destroy(b);
}

Test(hashicorp_raft, without_pre_vote_a_candidate_raises_the_term_at_once)
{
    struct rig *b = rig_create(&hashicorp_raft_algorithm, 3);
    rig_set(b, "pre_vote", "false");
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_sent(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 1);
    rig_destroy(b);
}

/* ---- Leaders --------------------------------------------------------------------------------- */

Test(hashicorp_raft, a_leader_that_no_quorum_has_answered_for_the_lease_steps_down)
{
    struct rig *b = led_by_first(5);
    rig_cut(b, 0, 1);
    rig_cut(b, 0, 2);
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_cut(b, 0, 3);
    rig_run(b, 440 * MS); /* at most 50 ms have passed since n4's last answer */
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_run(b, 70 * MS); /* the lease lasts 500 ms, and checks are up to 10 ms apart */
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    rig_destroy(b);
}

/* heartbeat() looks only at whether there is an answer; handleStaleTerm(). */
Test(hashicorp_raft, a_later_term_deposes_a_leader_only_in_the_answer_to_entries)
{
    struct rig *b = led_by_first(3);
    rig_receive(b, 0, 1, APPEND_ENTRIES_RESPONSE, struct append_response, .term = 7);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_receive(b, 0, 1, APPEND_ENTRIES_RESPONSE, struct append_response, .term = 7, .round = 1);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

Test(hashicorp_raft, heartbeats_and_their_answers_do_not_wait_for_the_disk)
{
    struct rig *b = led_by_first(3);
    b->sync_at_once = false;
    rig_operation(b, 0, 1);
    rig_occupy_disk(b, 0, 10 * SECOND);
    rig_settle(b);
    rig_forget(b);
    rig_run(b, 2 * SECOND);
    cr_expect_geq(rig_sent_count(b, 0, 1, APPEND_ENTRIES), 18, "one after 100 ms each");
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

/* The threads that handle heartbeats go on, but the one that looks at the lease does not. */
Test(hashicorp_raft, a_leader_that_writes_to_its_disk_does_not_look_at_its_lease)
{
    struct rig *b = led_by_first(3);
    rig_occupy_disk(b, 0, SECOND);
    rig_isolate(b, 0);
    rig_run(b, 900 * MS);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_occupy_disk(b, 0, 0);
    rig_run(b, SECOND);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

/* ---- Transfers of leadership ----------------------------------------------------------------- */

Test(hashicorp_raft, in_a_transfer_servers_vote_although_they_know_a_leader)
{
    struct rig *b = led_by_first(3);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 2);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    expect_not_sent(b, 2, 0, PRE_VOTE);
    rig_destroy(b);
}

Test(hashicorp_raft, a_transfer_ends_after_an_election_timeout)
{
    struct rig *b = led_by_first(3);
    rig_crash(b, 2);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_operation(b, 0, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), 0, "a leader accepts nothing in a transfer");
    rig_run(b, SECOND);
    rig_operation(b, 0, 2);
    rig_settle(b);
    rig_run(b, 100 * MS);
    cr_expect_eq(rig_operation_result(b, 0, 2), 1);
    rig_destroy(b);
}

/* ErrLeadershipTransferInProgress */
Test(hashicorp_raft, a_second_order_does_not_prolong_a_transfer)
{
    struct rig *b = led_by_first(3);
    rig_crash(b, 2);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_run(b, 900 * MS);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_run(b, 100 * MS);
    rig_operation(b, 0, 1);
    rig_run(b, 100 * MS);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

/* Until then, it refuses every change of the members. */
Test(hashicorp_raft, a_single_server_commits_its_first_entry_without_a_client)
{
    struct rig *b = led_by_first(1);
    cr_expect_eq(rig_view(b, 0).commit_index, 1);
    rig_destroy(b);
}
