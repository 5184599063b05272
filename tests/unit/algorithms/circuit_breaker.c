/* The circuit breaker: its three states, and its effect on the algorithms. */
#include <criterion/criterion.h>

#include "algorithms/ballot_leader_election/ballot_leader_election.h"
#include "algorithms/raft/raft.h"
#include "algorithms/shared/circuit_breaker.h"
#include "algorithms/viewstamped_replication/viewstamped_replication.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

static const struct breaker_options options
    = {.elections = 3, .window = 10 * SECOND, .cool_down = 5 * SECOND};
static sim_ns room[3];

static struct circuit_breaker opened(void)
{
    struct circuit_breaker b;
    breaker_begin(&b, &options, room);
    for (int i = 1; i <= 3; i++)
        breaker_election(&b, i * SECOND);
    return b;
}

Test(circuit_breaker, a_closed_breaker_lets_every_candidacy_through)
{
    struct circuit_breaker b;
    breaker_begin(&b, &options, room);
    breaker_election(&b, 1 * SECOND);
    breaker_election(&b, 2 * SECOND);
    cr_expect_eq(breaker_wait(&b, 2 * SECOND), 0);
}

Test(circuit_breaker, too_many_elections_within_the_window_open_the_breaker_for_the_cool_down)
{
    struct circuit_breaker b = opened();
    cr_expect_eq(breaker_wait(&b, 3 * SECOND), 5 * SECOND);
    cr_expect_eq(breaker_wait(&b, 7 * SECOND), 1 * SECOND);
}

Test(circuit_breaker, elections_that_are_further_apart_leave_the_breaker_closed)
{
    struct circuit_breaker b;
    breaker_begin(&b, &options, room);
    for (int i = 0; i < 20; i++)
        breaker_election(&b, i * 5001 * MS);
    cr_expect_eq(breaker_wait(&b, 100 * SECOND), 0);
    breaker_election(&b, 95020 * MS);
    cr_expect_gt(breaker_wait(&b, 100 * SECOND), 0);
}

Test(circuit_breaker, after_the_cool_down_one_candidacy_is_let_through)
{
    struct circuit_breaker b = opened();
    cr_expect_eq(breaker_wait(&b, 8 * SECOND), 0);
    cr_expect_eq(b.state, BREAKER_HALF_OPEN);
}

Test(circuit_breaker, a_candidacy_that_fails_opens_the_breaker_again)
{
    struct circuit_breaker b = opened();
    breaker_wait(&b, 8 * SECOND);
    breaker_election(&b, 8 * SECOND);
    cr_expect_eq(breaker_wait(&b, 9 * SECOND), 5 * SECOND);
    cr_expect_eq(breaker_wait(&b, 13 * SECOND), 1 * SECOND);
}

Test(circuit_breaker, a_message_from_a_leader_closes_a_half_open_breaker)
{
    struct circuit_breaker b = opened();
    breaker_wait(&b, 8 * SECOND);
    breaker_leader(&b, 9 * SECOND);
    cr_expect_eq(b.state, BREAKER_CLOSED);
    breaker_election(&b, 9 * SECOND); /* elections before that no longer count */
    breaker_election(&b, 10 * SECOND);
    cr_expect_eq(breaker_wait(&b, 10 * SECOND), 0);
}

Test(circuit_breaker, only_a_leader_after_the_cool_down_closes_the_breaker)
{
    struct circuit_breaker b = opened();
    breaker_leader(&b, 4 * SECOND);
    cr_expect_eq(breaker_wait(&b, 4 * SECOND), 4 * SECOND);
    breaker_leader(&b, 8 * SECOND);
    cr_expect_eq(b.state, BREAKER_CLOSED);
}

Test(circuit_breaker, without_a_number_of_elections_there_is_no_breaker)
{
    struct circuit_breaker b;
    struct breaker_options none = {.elections = 0};
    breaker_begin(&b, &none, room);
    for (int i = 0; i < 100; i++)
        breaker_election(&b, i);
    cr_expect_eq(breaker_wait(&b, 100), 0);
    cr_expect_eq(breaker_delay(&none), 0);
    cr_expect_gt(breaker_delay(&options), 0);
}

/* ---- In the algorithms ----------------------------------------------------------------------- */

static struct rig *cluster(const struct algorithm *algorithm, unsigned members)
{
    struct rig *b = rig_create(algorithm, members);
    rig_set(b, "breaker_elections", "3");
    rig_set(b, "breaker_window", "10s");
    rig_set(b, "breaker_cool_down", "5s");
    rig_start_all(b);
    return b;
}

Test(circuit_breaker, a_server_of_raft_holds_no_elections_after_the_storm_and_tries_once)
{
    struct rig *b = cluster(&raft_algorithm, 3);
    for (int i = 0; i < 3; i++)
        rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 3);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_FOLLOWER, 3);
    sim_ns wait = rig_timer(b, 0, TIMER_ELECTION);
    cr_expect(wait > 4700 * MS && wait <= 5300 * MS, "%lld", (long long) wait);
    rig_fire(b, 0, TIMER_ELECTION); /* the breaker lets one candidacy through */
    expect_role(b, 0, ROLE_CANDIDATE, 4);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_FOLLOWER, 4);
    cr_expect_gt(rig_timer(b, 0, TIMER_ELECTION), 5 * SECOND);
    rig_destroy(b);
}

Test(circuit_breaker, terms_that_others_begin_count_too)
{
    struct rig *b = cluster(&raft_algorithm, 3);
    for (uint64_t term = 1; term <= 3; term++)
        rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = term);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_FOLLOWER, 3);
    rig_destroy(b);
}

Test(circuit_breaker, a_server_that_is_no_candidate_still_votes)
{
    struct rig *b = cluster(&raft_algorithm, 3);
    for (int i = 0; i < 3; i++)
        rig_fire(b, 0, TIMER_ELECTION);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 9);
    expect_sent(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 9, .granted = true);
    rig_destroy(b);
}

Test(circuit_breaker, a_leader_that_is_elected_closes_the_breaker)
{
    struct rig *b = cluster(&raft_algorithm, 3);
    for (int i = 0; i < 5; i++)
        rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 4);
    rig_receive(b, 0, 1, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 4, .granted = true);
    expect_role(b, 0, ROLE_LEADER, 4);
    rig_receive(b, 0, 1, APPEND_ENTRIES, struct append_entries, .term = 5, .round = 1);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 6);
    rig_destroy(b);
}

Test(circuit_breaker, a_leader_that_is_heard_closes_the_breaker)
{
    struct rig *b = cluster(&raft_algorithm, 3);
    for (int i = 0; i < 5; i++)
        rig_fire(b, 0, TIMER_ELECTION);
    rig_receive(b, 0, 1, APPEND_ENTRIES, struct append_entries, .term = 5, .round = 1);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 6);
    rig_destroy(b);
}

Test(circuit_breaker, a_transfer_that_the_leader_asks_for_is_not_held_back)
{
    struct rig *b = cluster(&raft_algorithm, 3);
    for (int i = 0; i < 4; i++)
        rig_fire(b, 0, TIMER_ELECTION);
    rig_receive(b, 0, 1, APPEND_ENTRIES, struct append_entries, .term = 5, .round = 1);
    rig_receive(b, 0, 1, TIMEOUT_NOW, struct timeout_now, .term = 5);
    expect_role(b, 0, ROLE_CANDIDATE, 6);
    rig_destroy(b);
}

Test(circuit_breaker, a_backup_stops_asking_for_views)
{
    struct rig *b = cluster(&viewstamped_replication_algorithm, 5);
    rig_settle(b);
    for (int i = 0; i < 3; i++)
        rig_fire(b, 2, VR_TIMER_VIEW_CHANGE);
    expect_role(b, 2, ROLE_CANDIDATE, 4);
    rig_fire(b, 2, VR_TIMER_VIEW_CHANGE);
    expect_role(b, 2, ROLE_CANDIDATE, 4);
    cr_expect_gt(rig_timer(b, 2, VR_TIMER_VIEW_CHANGE), 3 * SECOND);
    rig_receive(b, 2, 3, VR_START_VIEW, struct vr_view, .view = 8); /* n3 still follows leaders */
    cr_expect_eq(rig_view(b, 2).leader, 3);
    rig_destroy(b);
}

Test(circuit_breaker, a_server_of_omni_paxos_stops_raising_its_ballot)
{
    struct rig *b = rig_create(&ballot_leader_election_algorithm, 3);
    rig_set(b, "takeover", "alone");
    rig_set(b, "breaker_elections", "3");
    rig_start_all(b);
    rig_run(b, 1 * SECOND);
    rig_isolate(b, 0);
    uint64_t before = rig_view(b, 1).term;
    /* the leader appears and disappears, and is not always a candidate */
    for (int i = 0; i < 40; i++) {
        rig_fire(b, 1, BLE_TIMER_ROUND);
        const struct heartbeat_request *asked
            = rig_last_sent(b, 1, NODE_NONE, BLE_HEARTBEAT_REQUEST);
        rig_receive(b, 1, 2, BLE_HEARTBEAT_REPLY, struct heartbeat_reply, .n = 100u + (uint64_t) i,
                    .round = asked->round, .candidate = i % 2 == 0);
    }
    cr_expect_gt(rig_view(b, 1).term, before);
    cr_expect_lt(rig_announced_count(b, 1, ANNOUNCED_CAMPAIGN), 5);
    rig_destroy(b);
}
