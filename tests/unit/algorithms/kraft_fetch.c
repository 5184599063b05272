/* Fetches, liveness and the high watermark of KRaft by the rules of Kafka 4.0's raft/ (LeaderState,
 * FollowerState, KafkaRaftClient). */
#include <criterion/criterion.h>

#include "algorithms/kraft/kraft.h"
#include "tests/unit/algorithms/rig_node.h"

static struct rig *led_with(unsigned count, const char *option, const char *text)
{
    struct rig *b = rig_create(&kraft_algorithm, count);
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_forget(b);
    return b;
}

static struct rig *led(unsigned count)
{
    return led_with(count, NULL, NULL);
}

static const struct kraft *state_of(struct rig *b, node_id id)
{
    return rig_state(b, id);
}

static void fetch(struct rig *b, node_id from, uint64_t epoch, uint64_t correlation,
                  uint32_t offset, uint32_t last_epoch)
{
    rig_receive(b, 0, from, KRAFT_FETCH, struct kraft_fetch, .epoch = epoch,
                .correlation = correlation, .fetch_offset = offset,
                .last_fetched_epoch = last_epoch);
}

static const struct kraft_fetch_response *answer_to(struct rig *b, node_id to)
{
    const struct kraft_fetch_response *m = rig_last_sent(b, 0, to, KRAFT_FETCH_RESPONSE);
    cr_assert_not_null(m);
    return m;
}

/* ---- A leader's liveness --------------------------------------------------------------------- */

/* KR-cq */
Test(kraft_fetch, a_leader_without_fetches_of_a_majority_resigns_after_3000_ms)
{
    struct rig *b = led(3);
    rig_isolate(b, 0);
    sim_ns left = rig_timer(b, 0, KRAFT_TIMER_CHECK_QUORUM);
    cr_expect_eq(left, 3000 * MILLISECOND);
    rig_run(b, 2999 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_run(b, MILLISECOND);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

Test(kraft_fetch, fetches_of_a_majority_begin_the_time_anew_and_those_of_fewer_do_not)
{
    struct rig *b = led(5);
    rig_isolate(b, 0);
    rig_advance(b, 10 * MILLISECOND);
    for (uint64_t i = 1; rig_timer(b, 0, KRAFT_TIMER_CHECK_QUORUM) < 3 * SECOND; i++)
        fetch(b, 3 + (node_id) (i % 2), 1, 60 * SECOND + i, 1, 1); /* until a new period begins */
    rig_advance(b, SECOND);
    fetch(b, 1, 1, UINT64_MAX - 1, 1, 1);
    fetch(b, 1, 1, UINT64_MAX, 1, 1);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_CHECK_QUORUM), 2 * SECOND, "n2 counts once");
    fetch(b, 2, 1, UINT64_MAX, 1, 1);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_CHECK_QUORUM), 3 * SECOND);
    rig_destroy(b);
}

Test(kraft_fetch, the_fetch_timeout_is_an_option_and_the_check_one_and_a_half_of_it)
{
    struct rig *b = led_with(3, "fetch_timeout", "601ms");
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_CHECK_QUORUM), 901 * MILLISECOND);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_REQUEST), 300 * MILLISECOND);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 601 * MILLISECOND);
    rig_destroy(b);
}

Test(kraft_fetch, the_epoch_is_begun_again_with_all_voters_every_half_fetch_timeout)
{
    struct rig *b = led(3);
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_sent_count(b, 0, 1, KRAFT_BEGIN_QUORUM_EPOCH), 3);
    cr_expect_eq(rig_sent_count(b, 0, 2, KRAFT_BEGIN_QUORUM_EPOCH), 3);
    rig_destroy(b);
}

/* KAFKA-16926 */
Test(kraft_fetch, since_kafka_4_2_the_epoch_is_begun_again_only_with_voters_that_do_not_fetch)
{
    struct rig *b = led_with(3, "begin_epoch_to_all", "false");
    rig_run(b, 2900 * MILLISECOND);
    cr_expect_eq(rig_sent_count(b, 0, 1, KRAFT_BEGIN_QUORUM_EPOCH), 0);
    cr_expect_eq(rig_sent_count(b, 0, 2, KRAFT_BEGIN_QUORUM_EPOCH), 0);
    rig_isolate(b, 2);
    rig_run(b, 600 * MILLISECOND);
    cr_expect_eq(rig_sent_count(b, 0, 2, KRAFT_BEGIN_QUORUM_EPOCH), 0, "its last fetch is recent");
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_sent_count(b, 0, 1, KRAFT_BEGIN_QUORUM_EPOCH), 0);
    cr_expect_eq(rig_sent_count(b, 0, 2, KRAFT_BEGIN_QUORUM_EPOCH), 3);
    rig_destroy(b);
}

Test(kraft_fetch, since_kafka_4_2_a_new_leader_still_begins_its_epoch_with_all_voters)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "begin_epoch_to_all", "false");
    rig_start_all(b);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    cr_expect_eq(rig_sent_count(b, 0, 1, KRAFT_BEGIN_QUORUM_EPOCH), 1);
    cr_expect_eq(rig_sent_count(b, 0, 2, KRAFT_BEGIN_QUORUM_EPOCH), 1);
    rig_destroy(b);
}

/* ---- A follower's ---------------------------------------------------------------------------- */

Test(kraft_fetch, only_a_successful_fetch_shows_a_follower_that_its_leader_lives)
{
    struct rig *b = led(3);
    rig_run(b, 100 * MILLISECOND);
    rig_isolate(b, 1);
    sim_ns left = rig_timer(b, 1, KRAFT_TIMER_ELECTION);
    rig_advance(b, 50 * MILLISECOND);
    rig_receive(b, 1, 0, KRAFT_BEGIN_QUORUM_EPOCH, struct kraft_epoch, .epoch = 1, .leader = 0);
    rig_receive(b, 1, 0, KRAFT_FETCH_RESPONSE, struct kraft_fetch_response, .epoch = 1,
                .correlation = state_of(b, 1)->correlation, .leader = 0,
                .result = FETCH_NOT_LEADER);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), left - 50 * MILLISECOND);
    rig_fire(b, 1, KRAFT_TIMER_FETCH);
    rig_receive(b, 1, 0, KRAFT_FETCH_RESPONSE, struct kraft_fetch_response, .epoch = 1,
                .correlation = state_of(b, 1)->correlation, .leader = 0, .fetch_offset = 1,
                .high_watermark = 1);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 2 * SECOND, "always the same, never drawn");
    rig_destroy(b);
}

Test(kraft_fetch, a_follower_has_one_fetch_under_way_and_waits_for_it)
{
    struct rig *b = led_with(3, "max_idle_interval", "0ms");
    rig_run(b, 100 * MILLISECOND);
    rig_forget(b);
    rig_run(b, 300 * MILLISECOND);
    expect_not_sent(b, 1, 0, KRAFT_FETCH);
    rig_run(b, 150 * MILLISECOND); /* the leader waits 500 ms before it answers an empty fetch */
    cr_expect_eq(rig_sent_count(b, 1, 0, KRAFT_FETCH), 1);
    rig_destroy(b);
}

Test(kraft_fetch, how_long_the_leader_keeps_a_fetch_is_an_option)
{
    struct rig *b = led_with(3, "fetch_max_wait", "50ms");
    rig_run(b, 99 * MILLISECOND);
    rig_forget(b);
    rig_run(b, SECOND);
    unsigned fetches = rig_sent_count(b, 1, 0, KRAFT_FETCH);
    cr_expect(fetches >= 19 && fetches <= 25, "%u", fetches); /* a no-op causes three fetches */
    rig_destroy(b);
}

/* ---- No-ops (QuorumController) --------------------------------------------------------------- */

Test(kraft_fetch, the_active_controller_writes_a_no_op_every_500_ms_idle_or_not)
{
    struct rig *b = led(3);
    rig_run(b, 1400 * MILLISECOND);
    /* the first record of the epoch, and two no-ops */
    cr_expect_eq(rig_view(b, 1).last_index, 1 + 2);
    rig_operation(b, 0, 1);
    rig_run(b, 200 * MILLISECOND);
    cr_expect_eq(rig_view(b, 1).last_index, 1 + 3 + 1);
    cr_expect(state_of(b, 1)->heard_no_op);
    rig_destroy(b);
    b = led_with(3, "max_idle_interval", "0ms");
    rig_run(b, 1400 * MILLISECOND);
    cr_expect_eq(rig_view(b, 1).last_index, 1);
    rig_destroy(b);
}

/* The followers start to fetch at different times. */
Test(kraft_fetch, a_no_op_lets_the_fetch_timeouts_of_all_followers_end_together)
{
    struct rig *b = led_with(3, "fetch_max_wait", "700ms");
    for (node_id id = 1; id <= 2; id++) {
        rig_run(b, 100 * MILLISECOND);
        rig_restart(b, id);
    }
    rig_run(b, 200 * MILLISECOND);
    cr_expect_neq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), rig_timer(b, 2, KRAFT_TIMER_ELECTION));
    rig_run(b, 250 * MILLISECOND);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), rig_timer(b, 2, KRAFT_TIMER_ELECTION));
    rig_destroy(b);
}

Test(kraft_fetch, a_leader_that_resigned_writes_no_no_op)
{
    struct rig *b = led(3);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    cr_expect_lt(rig_timer(b, 0, KRAFT_TIMER_NO_OP), 0);
    rig_destroy(b);
}

/* KIP-1166. n2 fetches again when it has the record, and gets the news that it is committed. */
Test(kraft_fetch, a_new_high_watermark_ends_the_waiting_at_once)
{
    for (unsigned early = 0; early < 2; early++) {
        struct rig *b = led_with(3, "early_high_watermark", early ? "true" : "false");
        rig_run(b, 100 * MILLISECOND);
        rig_forget(b);
        rig_operation(b, 0, 1);
        rig_settle(b);
        cr_expect_eq(rig_view(b, 0).commit_index, 2);
        cr_expect_eq(rig_view(b, 1).commit_index, 1 + early);
        cr_expect_eq(rig_sent_count(b, 1, 0, KRAFT_FETCH), 1 + early);
        rig_destroy(b);
    }
}

Test(kraft_fetch, records_end_the_waiting_at_once)
{
    struct rig *b = led_with(3, "early_high_watermark", "false");
    rig_run(b, 100 * MILLISECOND);
    rig_forget(b);
    rig_operation(b, 0, 1);
    rig_settle(b);
    cr_expect_eq(answer_to(b, 1)->records, 1);
    cr_expect_eq(rig_view(b, 1).last_index, 2);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

Test(kraft_fetch, a_fetch_that_gets_no_answer_is_sent_again_after_the_wait_and_a_while)
{
    struct rig *b = led_with(3, "retransmission", "300ms");
    rig_run(b, 10 * MILLISECOND);
    uint64_t correlation = state_of(b, 1)->correlation;
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_FETCH), 790 * MILLISECOND);
    rig_cut(b, 0, 1);
    rig_forget(b);
    rig_run(b, 1200 * MILLISECOND);
    cr_expect_eq(rig_sent_count(b, 1, 0, KRAFT_FETCH), 2);
    cr_expect_eq(state_of(b, 1)->correlation, correlation);
    rig_destroy(b);
}

Test(kraft_fetch, a_fetch_that_is_answered_twice_is_taken_once)
{
    struct rig *b = led(3);
    rig_run(b, 100 * MILLISECOND);
    struct kraft_fetch_response twice = {.epoch = 1,
                                         .correlation = state_of(b, 1)->correlation,
                                         .leader = 0,
                                         .fetch_offset = 1,
                                         .records = 4,
                                         .records_epoch = 1};
    rig_receive_body(b, 1, 0, KRAFT_FETCH_RESPONSE, &twice);
    rig_receive_body(b, 1, 0, KRAFT_FETCH_RESPONSE, &twice);
    cr_expect_eq(rig_view(b, 1).last_index, 5);
    rig_destroy(b);
}

Test(kraft_fetch, after_the_request_timeout_a_follower_asks_another_voter_for_the_leader)
{
    struct rig *b = led_with(3, "request_timeout", "600ms");
    rig_run(b, 10 * MILLISECOND);
    rig_cut(b, 0, 1);
    b->draw_least = false;
    rig_forget(b);
    rig_run(b, 1800 * MILLISECOND);
    cr_expect_geq(rig_sent_count(b, 1, 0, KRAFT_FETCH), 1);
    cr_expect_eq(rig_view(b, 1).term, 1);
    struct rig *late = led(3); /* the default timeout is longer than this test */
    rig_run(late, 10 * MILLISECOND);
    rig_cut(late, 0, 1);
    rig_forget(late);
    rig_run(late, 1800 * MILLISECOND);
    expect_not_sent(late, 1, 2, KRAFT_FETCH);
    rig_destroy(late);
    rig_destroy(b);
}

Test(kraft_fetch, a_fetch_that_failed_is_repeated_after_the_retry_backoff)
{
    struct rig *b = led_with(3, "retry_backoff", "35ms");
    rig_receive(b, 1, 0, KRAFT_FETCH_RESPONSE, struct kraft_fetch_response, .epoch = 1,
                .correlation = state_of(b, 1)->correlation, .leader = 0,
                .result = FETCH_NOT_LEADER);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_FETCH), 35 * MILLISECOND);
    rig_destroy(b);
}

Test(kraft_fetch, a_voter_without_a_leader_finds_it_by_asking_anybody)
{
    struct rig *b = led(3);
    rig_run(b, 100 * MILLISECOND);
    rig_crash(b, 2);
    rig_wipe(b, 2);
    rig_isolate(b, 2);
    rig_start(b, 2);
    rig_heal_all(b);
    rig_fire(b, 2, KRAFT_TIMER_FETCH); /* no voter has contacted n3 yet */
    rig_settle(b);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

/* ---- Answers of a leader --------------------------------------------------------------------- */

Test(kraft_fetch, a_fetch_of_another_epoch_or_to_no_leader_is_refused)
{
    struct rig *b = led(3);
    fetch(b, 1, 0, 1, 0, 0);
    cr_expect_eq(answer_to(b, 1)->result, FETCH_FENCED_EPOCH);
    cr_expect_eq(answer_to(b, 1)->leader, 0);
    fetch(b, 1, 5, 2, 0, 0);
    cr_expect_eq(answer_to(b, 1)->result, FETCH_UNKNOWN_EPOCH);
    cr_expect_eq(rig_view(b, 0).term, 1, "a fetch raises nobody's epoch");
    rig_receive(b, 2, 1, KRAFT_FETCH, struct kraft_fetch, .epoch = 1, .correlation = 3);
    const struct kraft_fetch_response *m = rig_last_sent(b, 2, 1, KRAFT_FETCH_RESPONSE);
    cr_expect_eq(m->result, FETCH_NOT_LEADER);
    cr_expect_eq(m->leader, 0);
    rig_destroy(b);
}

Test(kraft_fetch, a_follower_whose_log_diverges_is_told_where_and_cuts_it)
{
    struct rig *b = led(3);
    rig_isolate(b, 0);
    rig_operation(b, 0, 1); /* offset 2 of epoch 1, which only n1 has */
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    /* n3 becomes prospective, so that it grants pre-votes */
    rig_fire(b, 2, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    rig_run(b, 4 * SECOND);
    node_id leader = rig_view(b, 1).role == ROLE_LEADER ? 1 : 2;
    cr_expect_eq(rig_view(b, leader).role, ROLE_LEADER);
    rig_heal_all(b);
    rig_run(b, 4 * SECOND);
    cr_expect_eq(rig_view(b, 0).leader, leader);
    cr_expect_eq(rig_view(b, 0).last_term, rig_view(b, leader).last_term);
    cr_expect_eq(rig_view(b, 0).last_index, rig_view(b, leader).last_index);
    cr_expect_eq(rig_operation_result(b, 0, 1), 0);
    rig_destroy(b);
}

Test(kraft_fetch, a_divergence_is_answered_with_the_end_of_the_largest_epoch_not_later)
{
    struct rig *b = led(3);
    fetch(b, 1, 1, UINT64_MAX, 9, 1);
    cr_expect_eq(answer_to(b, 1)->result, FETCH_DIVERGING);
    cr_expect_eq(answer_to(b, 1)->end_offset, 1);
    cr_expect_eq(answer_to(b, 1)->end_epoch, 1);
    rig_destroy(b);
}

Test(kraft_fetch, a_record_is_committed_when_a_majority_asks_for_the_next_one)
{
    struct rig *b = led(5);
    rig_run(b, 100 * MILLISECOND);
    rig_isolate(b, 0);
    rig_operation(b, 0, 1);
    fetch(b, 1, 1, UINT64_MAX, 2, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1, "two of five have it");
    fetch(b, 2, 1, UINT64_MAX, 1, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1, "n3 asks for it");
    fetch(b, 3, 1, UINT64_MAX, 2, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    cr_expect_eq(rig_view(b, 0).commit_index, 2);
    rig_destroy(b);
}

/* "The leader must commit one record from its own epoch before it is allowed to expose records from
 * any previous epoch." */
Test(kraft_fetch, records_of_earlier_epochs_are_committed_with_one_of_the_own)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "pre_vote", "false");
    rig_start_all(b);
    struct kraft *k = rig_state(b, 0);
    cr_assert(raft_log_append(&k->durable.log, rig_node(b, 0), 1, 3));
    k->durable.epoch = 1;
    rig_isolate(b, 0);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_receive(b, 0, 1, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .epoch = 2,
                .leader = NODE_NONE, .round = 1, .granted = true);
    expect_role(b, 0, ROLE_LEADER, 2);
    fetch(b, 1, 2, 1, 3, 1);
    cr_expect_eq(rig_view(b, 0).commit_index, 0);
    fetch(b, 1, 2, 2, 4, 2);
    cr_expect_eq(rig_view(b, 0).commit_index, 4);
    rig_destroy(b);
}

/* On a slow disk, records wait for one larger write, and not for many small ones. */
Test(kraft_fetch, records_that_arrive_during_a_write_are_written_together)
{
    struct rig *b = led(3);
    rig_run(b, 100 * MILLISECOND);
    b->sync_at_once = false;
    unsigned before = rig_persist_count(b, 0);
    for (uint64_t i = 1; i <= 9; i++)
        rig_operation(b, 0, i);
    cr_expect_eq(rig_persist_count(b, 0), before + 1);
    cr_expect_eq(rig_view(b, 0).last_index, 2);
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 0).last_index, 10);
    rig_destroy(b);
}

Test(kraft_fetch, a_leader_that_resigns_answers_waiting_fetches_and_fails_its_operations)
{
    struct rig *b = led(3);
    rig_run(b, 100 * MILLISECOND);
    rig_isolate(b, 0);
    rig_operation(b, 0, 1);
    fetch(b, 1, 1, UINT64_MAX, 2, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_operation(b, 0, 2);
    fetch(b, 2, 1, UINT64_MAX, 3, 1);
    rig_operation(b, 0, 3);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    cr_expect_eq(rig_operation_result(b, 0, 3), 0);
    rig_destroy(b);
}

/* ---- Options --------------------------------------------------------------------------------- */

static const char *wrong(struct rig *b, const char *option, const char *text, const char *named)
{
    const char *at = NULL;
    rig_set(b, option, text);
    const char *what = kraft_algorithm.check(rig_config(b, 0), 3, &at);
    cr_assert_str_eq(what == NULL ? "" : at, named, "%s %s", option, text);
    /* cppcheck-suppress returnDanglingLifetime ; the message is a constant */
    return what;
}

Test(kraft_fetch, durations_are_whole_milliseconds_and_waits_fit_into_each_other)
{
    static const char *const durations[]
        = {"election_timeout", "fetch_timeout",  "election_backoff_max", "request_timeout",
           "retry_backoff",    "fetch_max_wait", "retransmission"};
    for (size_t i = 0; i < sizeof durations / sizeof *durations; i++) {
        struct rig *b = rig_create(&kraft_algorithm, 3);
        (void) wrong(b, durations[i], "1500us", durations[i]);
        (void) wrong(b, durations[i], "0ms", durations[i]);
        rig_destroy(b);
    }
    struct rig *b = rig_create(&kraft_algorithm, 3);
    (void) wrong(b, "fetch_max_wait", "2s", "request_timeout");
    (void) wrong(b, "request_timeout", "3s", "");
    rig_destroy(b);
}
