/* The rules of omnipaxos 0.2.2: ballot_leader_election.rs, and Prepare and Promise of
 * sequence_paxos/. A term is 5 n + place + 1 among five servers, where (n, server) is the ballot.
 */
#include <criterion/criterion.h>

#include "algorithms/ballot_leader_election/ballot_leader_election.h"
#include "tests/unit/algorithms/rig.h"

static struct rig *cluster(void)
{
    struct rig *b = rig_create(&ballot_leader_election_algorithm, 5);
    rig_start_all(b);
    return b;
}

static void rounds(struct rig *b, unsigned count)
{
    rig_run(b, count * 100 * MILLISECOND);
}

/* Ends the round of n1, in which n2 and n3 replied that they miss n5, a leader with ballot `n`. */
static void end_round_with_ballot(struct rig *b, uint64_t n)
{
    const struct heartbeat_request *asked = rig_last_sent(b, 0, NODE_NONE, BLE_HEARTBEAT_REQUEST);
    for (node_id id = 1; id <= 2; id++)
        rig_receive(b, 0, id, BLE_HEARTBEAT_STATUS, struct heartbeat_status, .n = n,
                    .leader_n = n + 1, .leader = 4, .round = asked->round);
    rig_fire(b, 0, BLE_TIMER_ROUND);
}

/* Ends the round of n1, in which n2, n3 … replied that they follow n5's first ballot. */
static void end_round_with(struct rig *b, unsigned replies, bool happy)
{
    const struct heartbeat_request *asked = rig_last_sent(b, 0, NODE_NONE, BLE_HEARTBEAT_REQUEST);
    for (node_id id = 1; id <= replies; id++)
        rig_receive(b, 0, id, BLE_HEARTBEAT_STATUS, struct heartbeat_status, .n = 1, .leader_n = 1,
                    .leader = 4, .round = asked->round, .happy = happy);
    rig_fire(b, 0, BLE_TIMER_ROUND);
}

/* n1 alone on the rig. It follows n5, which is silent from now on. */
static struct rig *follower_of_n5(void)
{
    struct rig *b = rig_create(&ballot_leader_election_algorithm, 5);
    rig_start(b, 0);
    rig_receive(b, 0, 4, BLE_PREPARE, struct prepare, .n = 1);
    end_round_with(b, 3, true);
    rig_forget(b);
    rig_fire(b, 0, BLE_TIMER_ROUND);
    return b;
}

Test(ballot_takeover, the_highest_first_ballot_leads_when_a_majority_has_promised)
{
    struct rig *b = cluster();
    rounds(b, 1);
    expect_sent(b, 4, 0, BLE_PREPARE, struct prepare, .n = 1);
    expect_role(b, 4, ROLE_LEADER, 10);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 4);
    rig_destroy(b);
}

Test(ballot_takeover, a_candidate_without_promises_does_not_lead)
{
    struct rig *b = rig_create(&ballot_leader_election_algorithm, 5);
    rig_start(b, 4);
    rig_fire(b, 4, BLE_TIMER_ROUND);
    expect_role(b, 4, ROLE_CANDIDATE, 10);
    rig_receive(b, 4, 0, BLE_PROMISE, struct promise, .n = 1);
    rig_receive(b, 4, 0, BLE_PROMISE, struct promise, .n = 1); /* the same promise twice */
    expect_role(b, 4, ROLE_CANDIDATE, 10);
    rig_receive(b, 4, 1, BLE_PROMISE, struct promise, .n = 1);
    expect_role(b, 4, ROLE_LEADER, 10);
    rig_destroy(b);
}

/* check_takeover(): all_neighbors_unhappy && im_quorum_connected */
Test(ballot_takeover, a_server_takes_over_only_if_all_that_it_hears_from_miss_the_leader_too)
{
    struct rig *b = follower_of_n5();
    end_round_with(b, 3, true);
    cr_expect_eq(rig_view(b, 0).leader, 4); /* only n1 misses the leader */
    end_round_with(b, 1, false);
    cr_expect_eq(rig_view(b, 0).leader, 4); /* n1 reaches no majority */
    end_round_with(b, 2, false);
    expect_role(b, 0, ROLE_CANDIDATE, 11); /* n = 2 is one above the leader's ballot */
    expect_sent(b, 0, 1, BLE_PREPARE, struct prepare, .n = 2);
    rig_destroy(b);
}

Test(ballot_takeover, a_server_that_alone_loses_the_leader_deposes_nobody)
{
    struct rig *b = cluster();
    rounds(b, 2);
    rig_cut(b, 3, 4); /* n4 hears of n5 only through others */
    rounds(b, 20);
    expect_role(b, 4, ROLE_LEADER, 10);
    cr_expect_eq(rig_view(b, 3).leader, 4);
    rig_destroy(b);
}

Test(ballot_takeover, the_only_server_that_reaches_a_majority_leads_within_four_rounds)
{
    struct rig *b = cluster();
    rounds(b, 1);
    for (node_id a = 1; a < 5; a++)
        for (node_id c = a + 1; c < 5; c++)
            rig_cut(b, a, c);
    rounds(b, 1 + 4); /* the round in which the links were cut, and four more */
    expect_role(b, 0, ROLE_LEADER, 11);
    for (node_id id = 1; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 0);
    expect_announced(b, 4, ANNOUNCED_STEP_DOWN, 10, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    rig_destroy(b);
}

/* RECOVERY_ROUND: a restarted server has the ballot 0. */
Test(ballot_takeover, a_restarted_leader_does_not_go_on_with_its_old_ballot)
{
    struct rig *b = cluster();
    rounds(b, 1);
    rig_restart(b, 4);
    expect_role(b, 4, ROLE_FOLLOWER, 10);
    cr_expect_eq(rig_view(b, 4).leader, NODE_NONE);
    rig_receive(b, 4, 0, BLE_HEARTBEAT_REQUEST, struct heartbeat_request, .round = 9);
    expect_sent(b, 4, 0, BLE_HEARTBEAT_STATUS, struct heartbeat_status, .n = 0, .leader_n = 1,
                .leader = 4, .round = 9, .happy = true);
    rounds(b, 6);
    unsigned leaders = 0;
    for (node_id id = 0; id < 5; id++)
        leaders += rig_view(b, id).role == ROLE_LEADER;
    cr_expect_eq(leaders, 1);
    cr_expect_gt(rig_view(b, 0).term, 10);
    rig_destroy(b);
}

Test(ballot_takeover, a_promise_is_told_when_it_is_durable_and_never_for_a_lower_ballot)
{
    struct rig *b = rig_create(&ballot_leader_election_algorithm, 5);
    b->sync_at_once = false;
    rig_start(b, 0);
    rig_receive(b, 0, 3, BLE_PREPARE, struct prepare, .n = 7);
    expect_not_sent(b, 0, 3, BLE_PROMISE);
    rig_sync(b, 0);
    expect_sent(b, 0, 3, BLE_PROMISE, struct promise, .n = 7);
    rig_restart(b, 0);
    cr_expect_eq(rig_view(b, 0).leader, 3);
    rig_receive(b, 0, 4, BLE_PREPARE, struct prepare, .n = 6);
    rig_sync(b, 0);
    expect_not_sent(b, 0, 4, BLE_PROMISE);
    rig_destroy(b);
}

Test(ballot_takeover, the_circuit_breaker_stops_a_server_that_takes_over_again_and_again)
{
    struct rig *b = rig_create(&ballot_leader_election_algorithm, 5);
    rig_set(b, "breaker_elections", "3");
    rig_start(b, 0);
    for (int i = 0; i < 20; i++) /* nobody follows n1, and nobody has a leader */
        end_round_with_ballot(b, 100u + (uint64_t) i);
    unsigned candidacies = rig_announced_count(b, 0, ANNOUNCED_CAMPAIGN);
    cr_expect(candidacies == 3, "%u candidacies", candidacies);
    rig_destroy(b);
}
