/* Rules of Omni-Paxos, section 5, and of ble.rs in the paper's artifact (`takeover: alone`). */
#include <criterion/criterion.h>

#include "algorithms/ballot_leader_election/ballot_leader_election.h"
#include "tests/unit/algorithms/rig.h"

static struct rig *create(unsigned members)
{
    struct rig *b = rig_create(&ballot_leader_election_algorithm, members);
    rig_set(b, "takeover", "alone");
    return b;
}

static struct rig *cluster(unsigned members)
{
    struct rig *b = create(members);
    rig_start_all(b);
    return b;
}

static void rounds(struct rig *b, unsigned count)
{
    rig_run(b, count * 100 * MILLISECOND);
}

Test(ballot_leader_election, the_highest_ballot_among_candidates_leads_after_one_round)
{
    struct rig *b = cluster(5);
    rounds(b, 1);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 4);
    expect_role(b, 4, ROLE_LEADER, 5);
    rig_destroy(b);
}

Test(ballot_leader_election, a_server_without_a_majority_is_no_candidate)
{
    struct rig *b = cluster(3);
    rig_isolate(b, 2);
    rounds(b, 2);
    rig_forget(b);
    rig_receive(b, 2, 0, BLE_HEARTBEAT_REQUEST, struct heartbeat_request, .round = 9);
    expect_sent(b, 2, 0, BLE_HEARTBEAT_REPLY, struct heartbeat_reply, .round = 9,
                .candidate = false);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(ballot_leader_election, without_the_leaders_ballot_the_own_one_rises_above_it)
{
    struct rig *b = cluster(3);
    rounds(b, 1);
    rig_crash(b, 2); /* n3 has already answered in the present round */
    rounds(b, 2);
    /* n = 1, server n1 */
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 4, NODE_NONE, CAMPAIGN_TIMEOUT);
    expect_announced(b, 1, ANNOUNCED_CAMPAIGN, 5, NODE_NONE, CAMPAIGN_TIMEOUT);
    rounds(b, 2); /* a server can see the higher ballot of another one a round late */
    expect_role(b, 1, ROLE_LEADER, 5);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    rig_destroy(b);
}

Test(ballot_leader_election, answers_to_an_earlier_round_and_repeated_ones_do_not_count)
{
    struct rig *b = create(5);
    rig_start(b, 0);
    for (int repeated = 0; repeated < 3; repeated++)
        rig_receive(b, 0, 1, BLE_HEARTBEAT_REPLY, struct heartbeat_reply, .round = 1,
                    .candidate = true);
    rig_receive(b, 0, 2, BLE_HEARTBEAT_REPLY, struct heartbeat_reply, .round = 0,
                .candidate = true);
    rig_fire(b, 0, BLE_TIMER_ROUND);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_receive(b, 0, 1, BLE_HEARTBEAT_REPLY, struct heartbeat_reply, .round = 2,
                .candidate = true);
    rig_receive(b, 0, 2, BLE_HEARTBEAT_REPLY, struct heartbeat_reply, .round = 2);
    rig_fire(b, 0, BLE_TIMER_ROUND);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    rig_destroy(b);
}

/* LE3: the ballot of a server's next leader is never lower than that of the last one. */
Test(ballot_leader_election, ballots_of_leaders_only_rise_even_across_a_restart)
{
    struct rig *b = cluster(3);
    rounds(b, 1);
    rig_crash(b, 2);
    rounds(b, 4);
    cr_assert_eq(rig_view(b, 0).term, 5);
    rig_restart(b, 0);
    cr_expect_eq(rig_view(b, 0).term, 5);
    rig_restart(b, 2);
    rig_restart(b, 1);
    rounds(b, 4);
    node_id leader = rig_view(b, 0).leader;
    cr_assert_neq(leader, NODE_NONE);
    cr_expect_geq(rig_view(b, leader).term, 5);
    rig_destroy(b);
}

Test(ballot_leader_election, a_ballot_is_shown_only_when_it_is_durable)
{
    struct rig *b = cluster(3);
    rounds(b, 1);
    b->sync_at_once = false;
    rig_crash(b, 2);
    rig_fire(b, 0, BLE_TIMER_ROUND);
    rig_settle(b);
    rig_fire(b, 0, BLE_TIMER_ROUND); /* no reply had the leader's ballot, so n1 raises its own */
    rig_forget(b);
    rig_receive(b, 0, 1, BLE_HEARTBEAT_REQUEST, struct heartbeat_request, .round = 7);
    expect_not_sent(b, 0, 1, BLE_HEARTBEAT_REPLY);
    rig_sync(b, 0);
    expect_sent(b, 0, 1, BLE_HEARTBEAT_REPLY, struct heartbeat_reply, .n = 1, .round = 7,
                .candidate = true);
    rig_destroy(b);
}

/* Quorum loss: only the centre of the star reaches a majority. */
Test(ballot_leader_election, the_only_server_that_reaches_a_majority_leads_within_four_rounds)
{
    struct rig *b = cluster(5);
    rounds(b, 1);
    for (node_id a = 1; a < 5; a++)
        for (node_id c = a + 1; c < 5; c++)
            rig_cut(b, a, c);
    rounds(b, 1 + 4); /* the round in which the links were cut, and four more */
    cr_expect_eq(rig_view(b, 0).role, ROLE_LEADER);
    /* the centre tells the outer servers who leads, because they reach too few servers to find
     * out */
    for (node_id id = 1; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 0);
    expect_announced(b, 4, ANNOUNCED_STEP_DOWN, 5, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    rig_destroy(b);
}

/* Sequence Paxos, section 4: a new leader sends Prepare, and a server that has promised refuses
 * lower ballots. */
Test(ballot_leader_election, a_leader_repeats_its_request_to_live_servers_that_have_not_promised)
{
    struct rig *b = cluster(5);
    rig_crash(b, 0);
    rounds(b, 1);
    for (node_id id = 0; id < 4; id++)
        expect_sent(b, 4, id, BLE_PREPARE, struct prepare, .n = 0);
    rig_wipe(b, 0);
    rig_start(b, 0);
    rig_forget(b);
    rounds(b, 2); /* n1 missed the request of the first round */
    expect_sent(b, 4, 0, BLE_PREPARE, struct prepare, .n = 0);
    expect_not_sent(b, 4, 1, BLE_PREPARE);
    rig_crash(b, 0);
    rounds(b, 1);
    rig_forget(b);
    rounds(b, 2);
    expect_not_sent(b, 4, 0, BLE_PREPARE);
    rig_destroy(b);
}

Test(ballot_leader_election, a_promise_is_told_when_it_is_durable)
{
    struct rig *b = create(5);
    b->sync_at_once = false;
    rig_start(b, 0);
    rig_receive(b, 0, 3, BLE_PREPARE, struct prepare, .n = 7);
    cr_expect_eq(rig_view(b, 0).leader, 3);
    expect_not_sent(b, 0, 3, BLE_PROMISE);
    rig_sync(b, 0);
    expect_sent(b, 0, 3, BLE_PROMISE, struct promise, .n = 7);
    rig_destroy(b);
}

Test(ballot_leader_election, a_lower_ballot_than_the_promised_one_gets_no_promise)
{
    struct rig *b = create(5);
    rig_start(b, 0);
    rig_receive(b, 0, 3, BLE_PREPARE, struct prepare, .n = 7);
    rig_forget(b);
    rig_receive(b, 0, 4, BLE_PREPARE, struct prepare, .n = 6);
    cr_expect_eq(rig_view(b, 0).leader, 3);
    expect_not_sent(b, 0, 4, BLE_PROMISE);
    /* of two equal n, the lower server number has the lower ballot */
    rig_receive(b, 0, 2, BLE_PREPARE, struct prepare, .n = 7);
    expect_not_sent(b, 0, 2, BLE_PROMISE);
    rig_restart(b, 0);
    rig_receive(b, 0, 4, BLE_PREPARE, struct prepare, .n = 6);
    expect_not_sent(b, 0, 4, BLE_PROMISE);
    rig_destroy(b);
}

Test(ballot_leader_election, a_leader_that_is_stopped_steps_down_first)
{
    struct rig *b = cluster(3);
    rounds(b, 1);
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    expect_announced(b, 2, ANNOUNCED_STEP_DOWN, 3, NODE_NONE, STEP_DOWN_STOP);
    cr_expect_not(rig_is_up(b, 2));
    rig_destroy(b);
}

/* ---- Other quorums --------------------------------------------------------------------------- */

/* n1 reaches this number of other servers. They are candidates with lower ballots. */
static bool leads_with(const char *quorum, unsigned others, uint32_t own_weight)
{
    struct rig *b = create(5);
    rig_set(b, "quorum", quorum);
    rig_set_weight(b, 0, own_weight);
    rig_start(b, 0);
    for (int round = 0; round < 3; round++) { /* n1 finds no leader, raises its ballot, and leads */
        rig_fire(b, 0, BLE_TIMER_ROUND);
        const struct heartbeat_request *asked
            = rig_last_sent(b, 0, NODE_NONE, BLE_HEARTBEAT_REQUEST);
        for (node_id id = 1; id <= others; id++)
            rig_receive(b, 0, id, BLE_HEARTBEAT_REPLY, struct heartbeat_reply,
                        .round = asked->round);
    }
    rig_fire(b, 0, BLE_TIMER_ROUND);
    bool leads = rig_view(b, 0).role == ROLE_LEADER;
    rig_destroy(b);
    return leads;
}

Test(ballot_leader_election, a_server_that_reaches_a_quorum_may_lead)
{
    cr_expect(leads_with("majority", 2, 1) && !leads_with("majority", 1, 9));
    cr_expect(leads_with("all", 4, 1) && !leads_with("all", 3, 1));
    cr_expect(leads_with("2", 1, 1) && !leads_with("4", 2, 1));
    cr_expect(leads_with("weighted", 0, 5) && !leads_with("weighted", 0, 4));
}

Test(ballot_leader_election, agreement_is_guaranteed_only_if_a_server_may_take_over_alone)
{
    struct rig *b = create(3);
    const struct algorithm *a = &ballot_leader_election_algorithm;
    rig_set(b, "takeover", "alone");
    cr_expect_neq(a->promises_with(rig_config(b, 0), 3) & EVENTUAL_AGREEMENT, 0);
    rig_set(b, "takeover", "agreed");
    cr_expect_eq(a->promises_with(rig_config(b, 0), 3) & EVENTUAL_AGREEMENT, 0);
    rig_destroy(b);
}

Test(ballot_leader_election, a_leader_at_last_is_guaranteed_where_a_majority_is_enough)
{
    struct rig *b = create(5);
    static const char *const enough[] = {"majority", "3", "2"}, *const more[] = {"all", "4"};
    for (unsigned i = 0; i < 5; i++) {
        rig_set(b, "quorum", i < 3 ? enough[i] : more[i - 3]);
        uint32_t invariants = ballot_leader_election_algorithm.promises_with(rig_config(b, 0), 5);
        cr_expect_eq((invariants & EVENTUAL_LEADER) != 0, i < 3);
    }
    const char *option = NULL;
    rig_set(b, "quorum", "6");
    cr_expect_not_null(ballot_leader_election_algorithm.check(rig_config(b, 0), 5, &option));
    cr_expect_str_eq(option, "quorum");
    rig_destroy(b);
}

/* ble.rs compares first n, then priority, then pid. */
Test(ballot_leader_election, of_ballots_with_one_number_the_higher_priority_is_the_higher)
{
    struct rig *b = create(3);
    rig_set_priority(b, 0, 2);
    rig_set_priority(b, 1, 1);
    rig_start_all(b);
    rig_run(b, 1 * SECOND);
    expect_role(b, 0, ROLE_LEADER, rig_view(b, 1).term);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    rig_crash(b, 0);
    rig_run(b, 1 * SECOND);
    uint64_t term = rig_view(b, 1).term;
    expect_role(b, 1, ROLE_LEADER, term);
    rig_restart(b, 0); /* n2's ballot has a higher n, so it stays above that of n1 */
    rig_run(b, 1 * SECOND);
    expect_role(b, 1, ROLE_LEADER, term);
    rig_destroy(b);
}
