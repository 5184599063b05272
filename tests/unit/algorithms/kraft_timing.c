/* How long a voter of KRaft waits if options replace Kafka's random timeout: fixed timeouts, phi
 * accrual, the circuit breaker. */
#include <criterion/criterion.h>

#include "algorithms/kraft/kraft.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND
#define S SECOND

static struct rig *voters(const char *option, const char *text)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, option, text);
    return b;
}

/* n1 leads epoch 1, and the others fetch from it. */
static void elect(struct rig *b)
{
    rig_start_all(b);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
}

static const struct kraft *state_of(struct rig *b, node_id id)
{
    return rig_state(b, id);
}

static void answer_with(struct rig *b, node_id to, uint32_t records, bool no_op)
{
    const struct kraft *k = state_of(b, to);
    rig_receive(b, to, 0, KRAFT_FETCH_RESPONSE, struct kraft_fetch_response,
                .epoch = k->durable.epoch, .correlation = k->correlation, .leader = 0,
                .fetch_offset = raft_log_last(&k->durable.log), .records = records,
                .records_epoch = 1, .no_op = no_op);
}

static void answer(struct rig *b, node_id to, uint32_t records)
{
    answer_with(b, to, records, false);
}

static void answer_no_op(struct rig *b, node_id to)
{
    answer_with(b, to, 1, true);
}

/* ---- Timeouts -------------------------------------------------------------------------------- */

Test(kraft_timing, fixed_election_timeouts_are_all_alike)
{
    struct rig *b = voters("timeouts", "fixed");
    rig_start_all(b);
    for (node_id id = 0; id < 3; id++)
        cr_expect_eq(rig_timer(b, id, KRAFT_TIMER_ELECTION), 1 * S);
    rig_destroy(b);
}

static uint32_t invariants_with(const char *timeouts, const char *lost_election)
{
    struct rig *b = voters("timeouts", timeouts);
    rig_set(b, "lost_election", lost_election);
    uint32_t invariants = kraft_algorithm.promises_with(rig_config(b, 0), 3);
    rig_destroy(b);
    return invariants;
}

/* KAFKA-18345: with equal waits, replicas always become candidates at the same time. */
Test(kraft_timing, an_eventual_leader_is_guaranteed_where_candidates_part_in_the_end)
{
    const uint32_t safety
        = kraft_algorithm.promises & ~(uint32_t) (EVENTUAL_LEADER | EVENTUAL_AGREEMENT);
    cr_expect_eq(invariants_with("randomized", "wait"), kraft_algorithm.promises);
    cr_expect_eq(invariants_with("phi_accrual", "wait"), kraft_algorithm.promises);
    cr_expect_eq(invariants_with("randomized", "backoff"), safety);
    cr_expect_eq(invariants_with("fixed", "wait"), safety);
}

/* An idle leader answers a fetch when it writes the next no-op, or else after fetch_max_wait. Here,
 * both take 500 ms, and messages take no time: 500 + 5.226 × 10 ms. */
Test(kraft_timing, a_follower_waits_by_the_rhythm_of_no_ops_or_empty_answers)
{
    static const char *const idle[][2] = {{"0ms", "500ms"}, {"500ms", "700ms"}};
    for (int i = 0; i < 2; i++) {
        struct rig *b = voters("timeouts", "phi_accrual");
        rig_set(b, "window", "20");
        rig_set(b, "max_idle_interval", idle[i][0]);
        rig_set(b, "fetch_max_wait", idle[i][1]);
        elect(b);
        rig_run(b, 20 * S);
        answer(b, 1, 1);
        sim_ns wait = rig_timer(b, 1, KRAFT_TIMER_ELECTION);
        cr_expect(wait > 500 * MS && wait < 560 * MS, "%lld", (long long) wait);
        rig_destroy(b);
    }
}

/* A client writes every 100 ms, and a no-op follows 7 ms after every fifth record. */
Test(kraft_timing, a_no_op_soon_after_a_record_does_not_shorten_the_estimate)
{
    struct rig *b = voters("timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    elect(b);
    for (int i = 0; i < 200; i++) {
        rig_advance(b, (i % 5 == 1 ? 93 : 100) * MS);
        answer(b, 1, 1);
        if (i % 5 == 0) {
            rig_advance(b, 7 * MS);
            answer_no_op(b, 1);
        }
    }
    cr_expect_gt(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 500 * MS);
    rig_destroy(b);
}

/* Fifty operations follow each other, and then there are none. An idle leader then answers as late
 * as before. */
Test(kraft_timing, answers_with_records_do_not_shorten_the_estimate)
{
    struct rig *b = voters("timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    elect(b);
    rig_run(b, 20 * S);
    for (int i = 0; i < 50; i++) {
        rig_advance(b, 10 * MS);
        answer(b, 1, 1);
    }
    cr_expect_gt(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 500 * MS);
    rig_destroy(b);
}

Test(kraft_timing, a_leader_of_another_epoch_is_estimated_anew)
{
    struct rig *b = voters("timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    elect(b);
    rig_run(b, 20 * S);
    rig_receive(b, 1, 0, KRAFT_BEGIN_QUORUM_EPOCH, struct kraft_epoch, .epoch = 2, .leader = 0);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 2 * S);
    answer(b, 1, 0);
    sim_ns wait = rig_timer(b, 1, KRAFT_TIMER_ELECTION);
    cr_expect(wait > 1100 * MS && wait < 1200 * MS, "%lld", (long long) wait); /* 500 ms ± 1/4 */
    rig_destroy(b);
}

/* ---- Circuit breaker ------------------------------------------------------------------------- */

static struct rig *with_breaker(const char *pre_vote)
{
    struct rig *b = voters("pre_vote", pre_vote);
    rig_set(b, "breaker_elections", "3");
    rig_set(b, "breaker_window", "10s");
    rig_set(b, "breaker_cool_down", "20s");
    return b;
}

/* Other voters have begun three epochs. */
static struct rig *after_a_storm(const char *pre_vote)
{
    struct rig *b = with_breaker(pre_vote);
    rig_start_all(b);
    for (uint64_t epoch = 1; epoch <= 3; epoch++)
        rig_receive(b, 1, 2, KRAFT_VOTE, struct kraft_vote, .epoch = epoch, .round = 1);
    rig_forget(b);
    return b;
}

Test(kraft_timing, after_so_many_epochs_a_voter_does_not_even_ask_for_pre_votes)
{
    struct rig *b = after_a_storm("true");
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    expect_role(b, 1, ROLE_FOLLOWER, 3);
    expect_not_sent(b, 1, 2, KRAFT_VOTE);
    sim_ns wait = rig_timer(b, 1, KRAFT_TIMER_ELECTION);
    cr_expect(wait > 18 * S && wait <= 22 * S, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(kraft_timing, the_own_candidacies_count_too)
{
    struct rig *b = with_breaker("false");
    rig_set(b, "lost_election", "wait");
    rig_start_all(b);
    for (int i = 0; i < 3; i++)
        rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 3);
    rig_forget(b);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 3);
    expect_silence(b);
    /* nor does n1 repeat its vote requests */
    cr_expect_lt(rig_timer(b, 0, KRAFT_TIMER_REQUEST), 0);
    rig_destroy(b);
}

/* Otherwise a refusal would end the cool-down after a short backoff. */
Test(kraft_timing, a_candidate_that_is_held_back_does_not_back_off_into_the_next_epoch)
{
    struct rig *b = with_breaker("false");
    rig_set(b, "lost_election", "wait");
    rig_start_all(b);
    for (int i = 0; i < 3; i++)
        rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_set(b, "lost_election", "backoff");
    struct kraft *k = rig_state(b, 0);
    k->backing_off = true;
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    sim_ns wait = rig_timer(b, 0, KRAFT_TIMER_ELECTION);
    for (node_id id = 1; id < 3; id++)
        rig_receive(b, 0, id, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .epoch = 3,
                    .leader = NODE_NONE, .round = k->round);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), wait);
    cr_expect_gt(wait, 15 * S);
    rig_destroy(b);
}

/* The follower no longer hears its leader, so it must let other candidates win. */
Test(kraft_timing, a_follower_that_is_held_back_grants_pre_votes)
{
    for (int held = 0; held < 2; held++) {
        struct rig *b = with_breaker("true");
        elect(b);
        rig_run(b, 600 * MS);
        struct kraft *k = rig_state(b, 1);
        k->detector.breaker->state = BREAKER_OPEN;
        k->detector.breaker->open_until = 100 * S;
        if (held)
            rig_fire(b, 1, KRAFT_TIMER_ELECTION);
        expect_role(b, 1, ROLE_FOLLOWER, 1);
        rig_receive(b, 1, 2, KRAFT_VOTE, struct kraft_vote, .epoch = 1, .round = 1,
                    .last_offset = 9, .last_epoch = 1, .pre_vote = true);
        const struct kraft_vote_response *m = rig_last_sent(b, 1, 2, KRAFT_VOTE_RESPONSE);
        cr_expect_eq(m->granted, held);
        rig_destroy(b);
    }
}

Test(kraft_timing, a_transfer_that_was_asked_for_is_not_held_back)
{
    for (int requested = 0; requested < 2; requested++) {
        struct rig *b = with_breaker("true");
        elect(b);
        struct kraft *k = rig_state(b, 1);
        k->detector.breaker->state = BREAKER_OPEN;
        k->detector.breaker->open_until = 100 * S;
        rig_receive(b, 1, 0, KRAFT_END_QUORUM_EPOCH, struct kraft_end_epoch, .epoch = 1,
                    .leader = 0, .successors = 2, .requested = requested);
        rig_fire(b, 1, KRAFT_TIMER_ELECTION);
        cr_expect_eq(rig_view(b, 1).role, requested ? ROLE_PRE_CANDIDATE : ROLE_FOLLOWER);
        rig_destroy(b);
    }
}

Test(kraft_timing, before_pre_vote_the_one_that_is_let_through_is_a_candidate_after_its_backoff)
{
    struct rig *b = with_breaker("false");
    rig_start_all(b);
    while (rig_announced_count(b, 0, ANNOUNCED_CAMPAIGN) < 3)
        rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    cr_assert_eq(state_of(b, 0)->detector.breaker->state, BREAKER_OPEN);
    for (int i = 0; i < 4 && rig_view(b, 0).term == 3; i++)
        rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 4);
    rig_destroy(b);
}

Test(kraft_timing, a_fetch_that_succeeds_closes_the_breaker_and_so_does_the_own_election)
{
    struct rig *b = with_breaker("true");
    elect(b);
    struct kraft *k = rig_state(b, 1);
    k->detector.breaker->state = BREAKER_HALF_OPEN;
    answer(b, 1, 0);
    cr_expect_eq(k->detector.breaker->state, BREAKER_CLOSED);
    k->detector.breaker->state = BREAKER_OPEN;
    k->detector.breaker->open_until = 0;
    rig_crash(b, 0);
    ((struct kraft *) rig_state(b, 2))->fetched = false; /* n3 now grants pre-votes */
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 1).role, ROLE_LEADER);
    cr_expect_eq(k->detector.breaker->state, BREAKER_CLOSED);
    rig_destroy(b);
}

/* ---- Load ------------------------------------------------------------------------------------ */

Test(kraft_timing, a_busy_follower_waits_longer_by_its_load)
{
    struct rig *b = voters("load_aware", "true");
    elect(b);
    rig_set_load(b, 1, 790);
    answer(b, 1, 0);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 2000 * MS);
    rig_set_load(b, 1, 800);
    answer(b, 1, 0);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 3600 * MS);
    rig_set(b, "load_threshold", "90%");
    answer(b, 1, 0);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 2000 * MS);
    rig_destroy(b);
}

Test(kraft_timing, a_busy_successor_lets_those_pass_that_come_after_it)
{
    struct rig *b = voters("load_aware", "true");
    elect(b);
    rig_set_load(b, 1, 900);
    for (node_id id = 1; id < 3; id++)
        rig_receive(b, id, 0, KRAFT_END_QUORUM_EPOCH, struct kraft_end_epoch, .epoch = 1,
                    .leader = 0, .position = id - 1, .successors = 2);
    cr_expect_gt(rig_timer(b, 1, KRAFT_TIMER_ELECTION), rig_timer(b, 2, KRAFT_TIMER_ELECTION));
    rig_destroy(b);
}

Test(kraft_timing, a_leader_that_becomes_busy_resigns)
{
    struct rig *b = voters("load_aware", "true");
    elect(b);
    rig_run(b, 1 * S);
    rig_set_load(b, 0, 900);
    rig_run(b, 1 * S);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    rig_destroy(b);
}

/* All nodes were busy at the election. If this leader resigned, a busy cluster would hold elections
 * for ever. */
Test(kraft_timing, a_leader_that_was_busy_from_the_start_stays_and_so_does_one_that_does_not_look)
{
    for (int aware = 0; aware < 2; aware++) {
        struct rig *b = voters("load_aware", aware ? "true" : "false");
        if (aware)
            rig_set_load(b, 0, 900);
        elect(b);
        rig_set_load(b, 0, 900);
        rig_run(b, 5 * S);
        expect_role(b, 0, ROLE_LEADER, 1);
        rig_destroy(b);
    }
}

Test(kraft_timing, with_a_millisecond_clock_a_fetch_timeout_ends_in_the_millisecond_of_its_deadline)
{
    struct rig *b = voters("millisecond_clock", "true");
    elect(b);
    const sim_ns truncated = 300 * MICROSECOND;
    rig_shift_wall(b, 1, truncated);
    sim_ns earliest = SIM_FOREVER, latest = 0;
    for (int i = 0; i < 200; i++) {
        answer(b, 1, 0);
        rig_forget(b);
        const sim_ns wait = rig_timer(b, 1, KRAFT_TIMER_ELECTION) + truncated;
        earliest = wait < earliest ? wait : earliest;
        latest = wait > latest ? wait : latest;
    }
    cr_expect_geq(earliest, 2 * S);
    cr_expect_lt(earliest, 2 * S + MS / 10);
    cr_expect_gt(latest, 2 * S + MS - MS / 10);
    cr_expect_lt(latest, 2 * S + MS);
    rig_destroy(b);
}

Test(kraft_timing, time_passes_between_two_rounds_of_begin_quorum_epoch)
{
    struct rig *b = voters("fetch_timeout", "1ms");
    elect(b);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_REQUEST), 1 * MS);
    rig_destroy(b);
}
