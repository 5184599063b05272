/* What each option of raft changes, and the rules of timers (Raft paper 5.2; AvailSim). */
#include <criterion/criterion.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

static struct rig *started(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&raft_algorithm, members);
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    return b;
}

/* Like etcd's TestPastElectionTimeout, with ticks of a nanosecond. */
Test(raft_options, election_timeouts_are_drawn_evenly_from_the_whole_range)
{
    struct rig *b = started(3, "election_timeout", "10ns..19ns");
    unsigned at_most[21] = {0}, draws = 5000;
    for (unsigned i = 0; i < draws; i++) {
        rig_restart(b, 0);
        sim_ns drawn = rig_timer(b, 0, TIMER_ELECTION);
        cr_assert(drawn >= 10 && drawn <= 19);
        for (sim_ns e = drawn; e <= 20; e++)
            at_most[e]++;
    }
    static const struct {
        unsigned ticks;
        double share;
    } known[] = {{5, 0}, {10, .1}, {13, .4}, {15, .6}, {18, .9}, {20, 1}};
    for (unsigned i = 0; i < 6; i++) {
        double share = at_most[known[i].ticks] / (double) draws;
        cr_assert(share > known[i].share - .02 && share < known[i].share + .02, "%u ticks: %f",
                  known[i].ticks, share);
    }
    rig_destroy(b);
}

Test(raft_options, a_fixed_timeout_is_the_minimum_of_the_range)
{
    struct rig *b = started(3, "timeouts", "fixed");
    for (node_id id = 0; id < 3; id++)
        cr_expect_eq(rig_timer(b, id, TIMER_ELECTION), 150 * MS);
    rig_destroy(b);
}

Test(raft_options, a_candidate_waits_for_its_own_timeout)
{
    struct rig *b = started(3, "candidate_timeout", "23ms..46ms");
    rig_fire(b, 0, TIMER_ELECTION);
    sim_ns wait = rig_timer(b, 0, TIMER_ELECTION);
    cr_expect(wait >= 23 * MS && wait <= 46 * MS);
    rig_destroy(b);
}

Test(raft_options, a_heartbeat_postpones_the_election)
{
    struct rig *b = started(3, NULL, NULL);
    rig_advance(b, 100 * MS);
    rig_receive(b, 1, 0, APPEND_ENTRIES, struct append_entries, .term = 1);
    cr_expect_geq(rig_timer(b, 1, TIMER_ELECTION), 150 * MS);
    rig_destroy(b);
}

Test(raft_options, a_refused_vote_does_not_postpone_the_election)
{
    struct rig *b = started(3, "initial_log", "distinct");
    sim_ns before = rig_timer(b, 2, TIMER_ELECTION);
    rig_advance(b, 10 * MS);
    rig_receive(b, 2, 0, REQUEST_VOTE, struct request_vote, .term = 1);
    expect_sent(b, 2, 0, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = false);
    cr_expect_eq(rig_timer(b, 2, TIMER_ELECTION), before - 10 * MS);
    rig_destroy(b);
}

Test(raft_options, a_candidate_that_steps_down_keeps_its_timer)
{
    struct rig *b = started(3, NULL, NULL);
    rig_fire(b, 0, TIMER_ELECTION);
    sim_ns before = rig_timer(b, 0, TIMER_ELECTION);
    rig_advance(b, 5 * MS);
    rig_receive(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 7, .granted = false);
    expect_role(b, 0, ROLE_FOLLOWER, 7);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), before - 5 * MS);
    rig_destroy(b);
}

Test(raft_options, distinct_logs_differ_and_the_shorter_one_gets_no_vote)
{
    struct rig *b = started(3, "initial_log", "distinct");
    cr_expect_lt(rig_view(b, 0).last_index, rig_view(b, 1).last_index);
    cr_expect_lt(rig_view(b, 1).last_index, rig_view(b, 2).last_index);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    cr_expect_neq(rig_view(b, 0).role, ROLE_LEADER);
    rig_destroy(b);
}

Test(raft_options, a_quorum_of_all_needs_every_vote)
{
    struct rig *b = started(3, "quorum", "all");
    rig_fire(b, 0, TIMER_ELECTION);
    rig_receive(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = true);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_receive(b, 0, 2, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = true);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(raft_options, a_quorum_of_one_elects_every_candidate)
{
    struct rig *b = started(3, "quorum", "1");
    rig_fire(b, 0, TIMER_ELECTION);
    rig_fire(b, 1, TIMER_ELECTION);
    rig_settle(b);
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_LEAD), 1);
    cr_expect_eq(rig_announced_count(b, 1, ANNOUNCED_LEAD), 1);
    rig_destroy(b);
}

Test(raft_options, weights_make_one_vote_a_majority)
{
    struct rig *b = rig_create(&raft_algorithm, 5);
    rig_set(b, "quorum", "weighted");
    rig_set_weight(b, 1, 4);
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_receive(b, 0, 2, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = true);
    rig_receive(b, 0, 3, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = true);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_receive(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = true);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(raft_options, a_leader_lease_runs_from_the_sending_of_the_round_that_was_acknowledged)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "leader_lease", "true");
    rig_set(b, "clock_drift_bound", "0ppm");
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    sim_ns sent = b->now;
    rig_advance(b, 20 * MS);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 0).lease_until, sent + 150 * MS);
    rig_destroy(b);
}

static struct rig *with_lease(const char *option, const char *text)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "leader_lease", "true");
    rig_set(b, "clock_drift_bound", "0ppm");
    rig_set(b, option, text);
    rig_start_all(b);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    return b;
}

Test(raft_options, a_round_trip_of_many_heartbeat_intervals_extends_the_lease)
{
    struct rig *b = with_lease("heartbeat_interval", "1ms");
    for (int i = 0; i < 20; i++)
        rig_fire(b, 0, TIMER_HEARTBEAT);
    const sim_ns sent = b->now - 19 * MS;
    rig_receive(b, 0, 1, APPEND_ENTRIES_RESPONSE, struct append_response, .term = 1, .round = 2,
                .success = true);
    cr_expect_eq(rig_view(b, 0).lease_until, sent + 150 * MS);
    rig_destroy(b);
}

Test(raft_options, the_heartbeats_of_dynatune_extend_the_lease_while_a_quorum_answers)
{
    struct rig *b = with_lease("timeouts", "dynatune");
    rig_isolate(b, 2);
    rig_run(b, 1 * SECOND);
    const sim_ns until = rig_view(b, 0).lease_until;
    cr_expect(until > b->now && until <= b->now + 150 * MS);
    rig_isolate(b, 1);
    rig_run(b, 1 * SECOND);
    cr_expect_eq(rig_view(b, 0).lease_until, until);
    rig_destroy(b);
}

Test(raft_options, a_tuned_heartbeat_of_an_older_term_gets_no_answer_that_grants_a_lease)
{
    struct rig *b = with_lease("timeouts", "dynatune");
    const sim_ns until = rig_view(b, 0).lease_until;
    rig_advance(b, 10 * MS);
    rig_receive(b, 1, 0, TUNED_HEARTBEAT, struct tuned_heartbeat, .term = 0, .sent = b->now,
                .number = 1);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 0).lease_until, until);
    rig_destroy(b);
}

Test(raft_options, a_follower_protects_the_lease_after_a_late_response_has_raised_its_term)
{
    struct rig *b = started(3, "leader_lease", "true");
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_receive(b, 1, 2, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 2);
    rig_receive(b, 1, 2, REQUEST_VOTE, struct request_vote, .term = 2, .last_log_term = 2);
    expect_not_sent(b, 1, 2, REQUEST_VOTE_RESPONSE);
    rig_advance(b, 150 * MS);
    rig_receive(b, 1, 2, REQUEST_VOTE, struct request_vote, .term = 2, .last_log_term = 2);
    cr_expect_eq(rig_sent_count(b, 1, 2, REQUEST_VOTE_RESPONSE), 1);
    rig_destroy(b);
}

Test(raft_options, a_leader_that_is_stopped_hands_over_first)
{
    struct rig *b = started(3, "stop_transfers", "true");
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, TIMEOUT_NOW), 1);
    rig_settle(b);
    cr_expect(rig_view(b, 1).role == ROLE_LEADER || rig_view(b, 2).role == ROLE_LEADER);
    rig_destroy(b);
}

Test(raft_options, without_replication_logs_stay_as_they_were)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "initial_log", "distinct");
    rig_set(b, "replication", "false");
    rig_start_all(b);
    uint64_t before[] = {rig_view(b, 0).last_index, rig_view(b, 1).last_index};
    rig_fire(b, 2, TIMER_ELECTION);
    rig_settle(b);
    rig_fire(b, 2, TIMER_HEARTBEAT);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 2); /* the initial entries are from term 1 */
    cr_expect_eq(rig_view(b, 0).leader, 2);
    cr_expect_eq(rig_view(b, 0).last_index, before[0]);
    cr_expect_eq(rig_view(b, 1).last_index, before[1]);
    rig_destroy(b);
}

/* Howard 2015, 4.3. */
Test(raft_options, with_backoff_the_timeout_doubles_after_each_election_that_is_refused)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "candidate_timeout", "20ms..20ms");
    rig_set(b, "candidate_backoff", "true");
    rig_start_all(b);
    for (uint64_t round = 0; round < 4; round++) {
        rig_fire(b, 0, TIMER_ELECTION);
        cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), (20 << round) * MS);
        for (node_id id = 1; id < 3; id++)
            rig_receive(b, 0, id, REQUEST_VOTE_RESPONSE, struct vote_response, .term = round + 1,
                        .granted = false);
    }
    rig_destroy(b);
}

/* KIP-996. */
Test(raft_options, with_kafkas_pre_vote_a_server_refuses_while_it_follows_a_leader)
{
    struct rig *b = started(3, "pre_vote", "kafka");
    rig_receive(b, 1, 0, PRE_VOTE, struct request_vote, .term = 1);
    expect_sent(b, 1, 0, PRE_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = true);
    rig_receive(b, 1, 2, APPEND_ENTRIES, struct append_entries, .term = 1);
    rig_advance(b, 10 * SECOND); /* the time since the last heartbeat does not matter */
    rig_forget(b);
    rig_receive(b, 1, 0, PRE_VOTE, struct request_vote, .term = 2, .last_log_index = 9,
                .last_log_term = 1);
    expect_sent(b, 1, 0, PRE_VOTE_RESPONSE, struct vote_response, .term = 1, .granted = false);
    rig_destroy(b);
}

/* Figure 13: the leader has discarded entries that the follower lacks. */
Test(raft_options, a_follower_far_behind_gets_a_snapshot_and_then_the_rest)
{
    struct rig *b = started(3, NULL, NULL);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_isolate(b, 2);
    for (uint64_t operation = 1; operation <= 5; operation++) {
        rig_operation(b, 0, operation);
        rig_settle(b);
    }
    cr_assert_eq(rig_view(b, 2).last_index, 1);
    rig_heal_all(b);
    rig_forget(b);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    rig_settle(b);
    expect_sent(b, 0, 2, INSTALL_SNAPSHOT, struct install_snapshot, .term = 1,
                .last_included_index = 6, .last_included_term = 1);
    rig_operation(b, 0, 6);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 2).last_index, 7);
    cr_expect_eq(rig_view(b, 2).last_term, 1);
    cr_expect_eq(rig_view(b, 2).commit_index, 6);
    rig_destroy(b);
}
