/* How KRaft's messages travel: when a request has to wait or fails, when a connection closes, and
 * when a message has its effect. */
#include <criterion/criterion.h>

#include "algorithms/kraft/kraft.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

/* n1 leads epoch 1. Each voter has asked each other one, and so has a connection to it. */
static struct rig *led_voters_with(const char *option, const char *value)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "connections", "true");
    rig_set(b, option, value);
    rig_start_all(b);
    rig_run(b, 900 * MS);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_run(b, 2100 * MS);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_forget(b);
    return b;
}

static struct rig *led_voters(void)
{
    return led_voters_with("request_failures", "false");
}

static void answer_step(struct rig *b, node_id to, node_id from)
{
    const struct kraft_connect *asked = rig_last_sent(b, to, from, KRAFT_CONNECT);
    cr_assert_not_null(asked);
    const uint32_t step = asked->step;
    rig_forget(b);
    rig_receive(b, to, from, KRAFT_CONNECT_RESPONSE, struct kraft_connect, .step = step);
}

Test(kraft_connections, a_request_on_an_open_connection_goes_at_once)
{
    struct rig *b = led_voters();
    rig_run(b, 9 * 60 * SECOND);
    rig_forget(b);
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    cr_expect_eq(rig_sent_count(b, 1, 2, KRAFT_VOTE), 1);
    expect_not_sent(b, 1, 2, KRAFT_CONNECT);
    rig_destroy(b);
}

Test(kraft_connections, after_ten_idle_minutes_a_request_waits_for_two_round_trips)
{
    struct rig *b = led_voters();
    rig_run(b, 10 * 60 * SECOND);
    rig_forget(b);
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    for (int round_trip = 0; round_trip < 2; round_trip++) {
        expect_not_sent(b, 1, 2, KRAFT_VOTE);
        answer_step(b, 1, 2);
    }
    cr_expect_eq(rig_sent_count(b, 1, 2, KRAFT_VOTE), 1);
    rig_destroy(b);
}

Test(kraft_connections, a_timeout_closes_the_connection_and_the_next_attempt_waits_for_50_ms)
{
    struct rig *b = led_voters();
    rig_fire(b, 1, KRAFT_TIMER_ELECTION); /* its fetch times out in the same moment */
    expect_not_sent(b, 1, 0, KRAFT_VOTE);
    expect_not_sent(b, 1, 0, KRAFT_CONNECT);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_CONNECT), 50 * MS);
    rig_fire(b, 1, KRAFT_TIMER_CONNECT);
    cr_expect_eq(rig_sent_count(b, 1, 0, KRAFT_CONNECT), 1);
    rig_destroy(b);
}

Test(kraft_connections, no_fetch_gets_ahead_of_the_vote_if_both_timeouts_end_together)
{
    struct rig *b = led_voters();
    rig_advance(b, rig_timer(b, 1, KRAFT_TIMER_ELECTION));
    rig_fire(b, 1, KRAFT_TIMER_FETCH);
    expect_silence(b);
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    cr_expect_eq(rig_sent_count(b, 1, 2, KRAFT_VOTE), 1);
    rig_destroy(b);
}

Test(kraft_connections, a_node_that_follows_a_new_leader_does_not_connect_to_the_old_one)
{
    struct rig *b = led_voters();
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    rig_receive(b, 1, 2, KRAFT_BEGIN_QUORUM_EPOCH, struct kraft_epoch, .epoch = 2, .leader = 2);
    rig_fire(b, 1, KRAFT_TIMER_CONNECT);
    expect_not_sent(b, 1, 0, KRAFT_CONNECT);
    rig_destroy(b);
}

Test(kraft_connections, a_request_waits_for_the_answer_to_the_one_before_it)
{
    struct rig *b = led_voters();
    const struct kraft *k = rig_state(b, 1);
    const uint64_t parked = k->correlation;
    rig_receive(b, 1, 0, KRAFT_END_QUORUM_EPOCH, struct kraft_end_epoch, .epoch = 1, .leader = 0,
                .successors = 2);
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    expect_not_sent(b, 1, 0, KRAFT_VOTE);
    rig_receive(b, 1, 0, KRAFT_FETCH_RESPONSE, struct kraft_fetch_response, .epoch = 1,
                .correlation = parked, .leader = 0, .result = FETCH_NOT_LEADER);
    cr_expect_eq(rig_sent_count(b, 1, 0, KRAFT_VOTE), 1);
    rig_destroy(b);
}

Test(kraft_connections, each_refusal_doubles_the_wait_up_to_500_ms)
{
    static const sim_ns waits[] = {50 * MS, 100 * MS, 200 * MS, 400 * MS, 500 * MS, 500 * MS};
    struct rig *b = led_voters();
    rig_fire(b, 0, KRAFT_TIMER_REQUEST);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE); /* EndQuorumEpoch waits behind BeginQuorumEpoch */
    for (size_t i = 0; i < sizeof waits / sizeof *waits; i++) {
        rig_disconnect(b, 0, 1);
        cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_CONNECT), waits[i]);
        rig_fire(b, 0, KRAFT_TIMER_CONNECT);
    }
    rig_destroy(b);
}

/* ---- request_failures ------------------------------------------------------------------------ */

Test(kraft_connections, after_a_failed_fetch_a_follower_asks_another_voter_at_once)
{
    struct rig *b = led_voters_with("request_failures", "true");
    for (int failure = 0; failure < 8; failure++) { /* whatever it draws */
        rig_disconnect(b, 1, 0);
        cr_assert_eq(rig_timer(b, 1, KRAFT_TIMER_FETCH), 0);
        rig_fire(b, 1, KRAFT_TIMER_FETCH);
        cr_expect_eq(rig_sent_count(b, 1, 2, KRAFT_FETCH), 1);
        rig_run(b, SECOND);
        rig_forget(b);
    }
    rig_destroy(b);
}

Test(kraft_connections, a_failed_vote_request_is_repeated_20_ms_after_the_wait_to_reconnect)
{
    struct rig *b = led_voters_with("request_failures", "true");
    rig_isolate(b, 1);
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    cr_assert_eq(rig_sent_count(b, 1, 2, KRAFT_VOTE), 1);
    b->draw_least = true; /* the wait is 40 ms */
    rig_disconnect(b, 1, 2);
    rig_run(b, 59 * MS);
    expect_not_sent(b, 1, 2, KRAFT_CONNECT);
    rig_heal(b, 1, 2);
    rig_run(b, 1 * MS);
    cr_expect_eq(rig_sent_count(b, 1, 2, KRAFT_VOTE), 2);
    rig_destroy(b);
}

Test(kraft_connections, each_timeout_of_a_handshake_doubles_the_next_one_up_to_30_s)
{
    static const sim_ns timeouts[] = {8 * SECOND, 16 * SECOND, 24 * SECOND, 24 * SECOND};
    struct rig *b = led_voters_with("request_failures", "true");
    b->draw_least = true;
    rig_cut(b, 0, 1);
    rig_disconnect(b, 0, 1);
    while (rig_sent_count(b, 0, 1, KRAFT_CONNECT) == 0)
        rig_run(b, 100 * MS);
    for (size_t i = 0; i < sizeof timeouts / sizeof *timeouts; i++) {
        const struct kraft_connect *step = rig_last_sent(b, 0, 1, KRAFT_CONNECT);
        const uint32_t attempt = step->step;
        rig_run(b, timeouts[i] - SECOND);
        step = rig_last_sent(b, 0, 1, KRAFT_CONNECT);
        cr_expect_eq(step->step, attempt);
        rig_run(b, 2 * SECOND); /* the next BeginQuorumEpoch begins the next attempt */
        step = rig_last_sent(b, 0, 1, KRAFT_CONNECT);
        cr_expect_eq(step->step, attempt + 1);
    }
    rig_destroy(b);
}

Test(kraft_connections, a_vote_request_of_an_earlier_state_is_not_repeated)
{
    struct rig *b = led_voters_with("request_failures", "true");
    rig_isolate(b, 1);
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    rig_receive(b, 1, 0, KRAFT_BEGIN_QUORUM_EPOCH, struct kraft_epoch, .epoch = 2, .leader = 0);
    rig_disconnect(b, 1, 2);
    rig_heal_all(b);
    rig_forget(b);
    rig_run(b, 200 * MS);
    expect_not_sent(b, 1, 2, KRAFT_VOTE);
    rig_destroy(b);
}

Test(kraft_connections, a_timeout_is_noticed_with_the_next_request_which_then_fails)
{
    struct rig *b = led_voters_with("request_failures", "true");
    rig_isolate(b, 0);
    rig_fire(b, 0, KRAFT_TIMER_REQUEST);
    rig_advance(b, 2500 * MS);
    rig_forget(b);
    rig_receive(b, 0, 1, KRAFT_BEGIN_QUORUM_EPOCH, struct kraft_epoch, .epoch = 2, .leader = 1);
    expect_not_sent(b, 0, 1, KRAFT_CONNECT);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_FETCH), 0, "the fetch from n2 has failed");
    rig_destroy(b);
}

/* ---- update_voter and handling_time ---------------------------------------------------------- */

Test(kraft_connections, a_follower_sends_one_update_which_restarts_its_fetch_timeout)
{
    struct rig *b = led_voters_with("update_voter", "true");
    rig_restart(b, 1);
    rig_run(b, 1999 * MS);
    expect_not_sent(b, 1, 0, KRAFT_UPDATE_VOTER);
    rig_advance(b, 1 * MS);
    rig_fire(b, 0, KRAFT_TIMER_NO_OP);
    const void *records = rig_last_sent(b, 0, 1, KRAFT_FETCH_RESPONSE);
    rig_receive_body(b, 1, 0, KRAFT_FETCH_RESPONSE, records);
    cr_assert_eq(rig_sent_count(b, 1, 0, KRAFT_UPDATE_VOTER), 1);
    rig_advance(b, 5 * MS);
    rig_receive(b, 1, 0, KRAFT_UPDATE_VOTER_RESPONSE, struct kraft_epoch, .epoch = 1, .leader = 0);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 2 * SECOND);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_sent_count(b, 1, 0, KRAFT_UPDATE_VOTER), 1);
    rig_destroy(b);
}

Test(kraft_connections, a_leader_that_has_resigned_accepts_no_update)
{
    struct rig *b = led_voters();
    rig_receive(b, 0, 1, KRAFT_UPDATE_VOTER, struct kraft_epoch, .epoch = 1, .leader = 0);
    expect_sent(b, 0, 1, KRAFT_UPDATE_VOTER_RESPONSE, struct kraft_epoch, .epoch = 1, .leader = 0);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    rig_receive(b, 0, 1, KRAFT_UPDATE_VOTER, struct kraft_epoch, .epoch = 1, .leader = 0);
    expect_sent(b, 0, 1, KRAFT_UPDATE_VOTER_RESPONSE, struct kraft_epoch, .epoch = 1,
                .leader = NODE_NONE);
    rig_destroy(b);
}

Test(kraft_connections, each_vote_request_has_its_effect_after_its_own_handling_time)
{
    struct rig *b = led_voters_with("handling_time", "5ms");
    rig_receive(b, 1, 2, KRAFT_VOTE, struct kraft_vote, .epoch = 1, .pre_vote = true);
    rig_advance(b, 2 * MS);
    rig_receive(b, 1, 0, KRAFT_VOTE, struct kraft_vote, .epoch = 1, .pre_vote = true);
    expect_silence(b);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_HANDLING), 3 * MS);
    rig_fire(b, 1, KRAFT_TIMER_HANDLING);
    cr_expect_eq(rig_sent_count(b, 1, 2, KRAFT_VOTE_RESPONSE), 1);
    expect_not_sent(b, 1, 0, KRAFT_VOTE_RESPONSE);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_HANDLING), 2 * MS);
    rig_destroy(b);
}
