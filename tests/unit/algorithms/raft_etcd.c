/* Scripts after etcd-io/raft's own tests: raft_test.go, raft_paper_test.go and testdata. */
#include <criterion/criterion.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig.h"

static struct rig *led_by_first(const char *pre_vote, const char *check_quorum)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "pre_vote", pre_vote);
    rig_set(b, "check_quorum", check_quorum);
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    return b;
}

struct round {
    unsigned size;
    const char *answers; /* of the second node on: y, n or - */
    enum role role;
};

/* TestLeaderElectionInOneRoundRPC */
Test(raft_etcd, one_round_of_votes_ends_with_a_leader_a_follower_or_a_candidate)
{
    static const struct round rounds[]
        = {{1, "", ROLE_LEADER},       {3, "yy", ROLE_LEADER},      {3, "y-", ROLE_LEADER},
           {5, "yyyy", ROLE_LEADER},   {5, "yyy-", ROLE_LEADER},    {5, "yy--", ROLE_LEADER},
           {3, "nn", ROLE_FOLLOWER},   {5, "nnnn", ROLE_FOLLOWER},  {5, "ynnn", ROLE_FOLLOWER},
           {3, "--", ROLE_CANDIDATE},  {5, "y---", ROLE_CANDIDATE}, {5, "nn--", ROLE_CANDIDATE},
           {5, "----", ROLE_CANDIDATE}};
    for (size_t i = 0; i < sizeof rounds / sizeof *rounds; i++) {
        struct rig *b = rig_create(&raft_algorithm, rounds[i].size);
        rig_start_all(b);
        rig_fire(b, 0, TIMER_ELECTION);
        for (node_id id = 1; id < rounds[i].size; id++)
            if (rounds[i].answers[id - 1] != '-')
                rig_receive(b, 0, id, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1,
                            .granted = rounds[i].answers[id - 1] == 'y');
        expect_role(b, 0, rounds[i].role, 1);
        rig_destroy(b);
    }
}

/* testdata/checkquorum.txt; thesis 4.2.3. */
Test(raft_etcd, with_check_quorum_servers_that_hear_from_a_leader_ignore_requests_for_votes)
{
    struct rig *b = led_by_first("false", "true");
    rig_fire(b, 1, TIMER_ELECTION);
    expect_role(b, 1, ROLE_CANDIDATE, 2);
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 9, .last_log_index = 9,
                .last_log_term = 9);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_not_sent(b, 0, 1, REQUEST_VOTE_RESPONSE);
    rig_destroy(b);
}

/* TestFreeStuckCandidateWithCheckQuorum: its answer has a higher term, which deposes the leader. */
Test(raft_etcd, a_candidate_that_everybody_ignores_deposes_the_leader_by_its_answer)
{
    struct rig *b = led_by_first("false", "true");
    rig_isolate(b, 2);
    rig_fire(b, 2, TIMER_ELECTION);
    rig_fire(b, 2, TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 2, ROLE_CANDIDATE, 3);
    rig_heal_all(b);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    rig_settle(b);
    expect_role(b, 0, ROLE_FOLLOWER, 3);
    rig_destroy(b);
}

/* testdata/prevote.txt */
Test(raft_etcd, etcds_pre_vote_compares_logs_and_the_thesiss_asks_for_the_leader_too)
{
    struct rig *etcd = led_by_first("etcd", "false"), *thesis = led_by_first("thesis", "false");
    rig_receive(etcd, 2, 1, PRE_VOTE, struct request_vote, .term = 2, .last_log_index = 1,
                .last_log_term = 1);
    expect_sent(etcd, 2, 1, PRE_VOTE_RESPONSE, struct vote_response, .term = 2, .granted = true);
    rig_receive(thesis, 2, 1, PRE_VOTE, struct request_vote, .term = 2, .last_log_index = 1,
                .last_log_term = 1);
    expect_sent(thesis, 2, 1, PRE_VOTE_RESPONSE, struct vote_response, .term = 1);
    rig_destroy(etcd);
    rig_destroy(thesis);
}

/* testdata/forget_leader.txt */
Test(raft_etcd, forgetting_the_leader_keeps_the_term_and_the_timer)
{
    struct rig *b = led_by_first("false", "false");
    sim_ns left = rig_timer(b, 1, TIMER_ELECTION);
    rig_admin(b, 0, ADMIN_FORGET_LEADER, NODE_NONE);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_admin(b, 1, ADMIN_FORGET_LEADER, NODE_NONE);
    expect_announced(b, 1, ANNOUNCED_FOLLOW, 1, NODE_NONE, 0);
    cr_expect_eq(rig_timer(b, 1, TIMER_ELECTION), left);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    rig_destroy(b);
}

/* TestLeaderTransferTimeout */
Test(raft_etcd, a_transfer_to_a_lagging_isolated_target_is_aborted_after_an_election_timeout)
{
    struct rig *b = led_by_first("false", "false");
    rig_isolate(b, 2);
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_operation(b, 0, 2);
    cr_expect_eq(rig_operation_result(b, 0, 2), 0);
    rig_run(b, 150 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_operation(b, 0, 3);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 3), 1);
    rig_destroy(b);
}

/* n3 hears no heartbeats until its election timeout has passed; n2 hears all of them. */
static void third_times_out(struct rig *b)
{
    rig_isolate(b, 2);
    while (rig_timer(b, 2, TIMER_ELECTION) > 75 * MILLISECOND) {
        rig_fire(b, 0, TIMER_HEARTBEAT);
        rig_settle(b);
    }
    rig_heal_all(b);
    rig_fire(b, 2, TIMER_ELECTION);
    rig_settle(b);
}

/* TestDisruptiveFollower: terms here begin at 0, etcd's at 1. */
Test(raft_etcd, a_disruptive_follower_deposes_the_leader_by_answering_its_heartbeat)
{
    struct rig *b = led_by_first("false", "true");
    third_times_out(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 2, ROLE_CANDIDATE, 2);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    rig_settle(b);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    expect_role(b, 2, ROLE_CANDIDATE, 2);
    rig_destroy(b);
}

/* The end of TestFreeStuckCandidateWithCheckQuorum. */
Test(raft_etcd, a_candidate_that_deposed_the_leader_can_lead_in_the_next_term)
{
    struct rig *b = led_by_first("false", "true");
    rig_isolate(b, 2);
    rig_fire(b, 2, TIMER_ELECTION);
    rig_settle(b);
    rig_heal_all(b);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    rig_settle(b);
    rig_advance(b, 400 * MILLISECOND);
    rig_fire(b, 2, TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 3);
    rig_destroy(b);
}

/* testdata/prevote_checkquorum.txt */
Test(raft_etcd, with_pre_vote_and_check_quorum_an_impatient_follower_changes_nothing)
{
    struct rig *b = led_by_first("etcd", "true");
    third_times_out(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 2).term, 1);
    cr_expect_eq(rig_announced_count(b, 2, ANNOUNCED_CAMPAIGN), 0);
    rig_destroy(b);
}
