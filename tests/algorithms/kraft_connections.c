/* KRaft's option `connections`: when a request has to wait, and when a connection closes. */
#include <criterion/criterion.h>

#include "algorithms/kraft/kraft.h"
#include "tests/algorithms/rig.h"

#define MS MILLISECOND

/* n1 leads epoch 1. Each voter has asked each other one, and so has a connection to it. */
static struct rig *led_voters(void)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "connections", "true");
    rig_start_all(b);
    rig_run(b, 900 * MS);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_run(b, 2100 * MS);
    rig_forget(b);
    return b;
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
