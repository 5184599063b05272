/* How long a secondary of MongoDB waits if options replace MongoDB's random timeout: fixed
 * timeouts, phi accrual, the circuit breaker. */
#include <criterion/criterion.h>

#include "algorithms/mongodb/mongodb.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND
#define S SECOND

static struct rig *set_up(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&mongodb_algorithm, members);
    b->draw_least = true;
    rig_set(b, option, text);
    return b;
}

/* The first member is primary in term 1, and all members know that. */
static void elect(struct rig *b)
{
    rig_start_all(b);
    rig_run(b, 1 * S);
    rig_fire(b, 0, MONGODB_TIMER_ELECTION);
    rig_run(b, 1 * S);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_assert_eq(rig_view(b, 1).leader, 0);
}

static void answer(struct rig *b, node_id to, node_id from)
{
    rig_receive(b, to, from, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response,
                .term = 1, .is_primary = true, .primary = 0, .sync_source = NODE_NONE);
}

/* ---- Timeouts -------------------------------------------------------------------------------- */

Test(mongodb_timing, fixed_timeouts_have_no_offset)
{
    struct rig *b = set_up(3, "timeouts", "fixed");
    b->draw_least = false;
    rig_start_all(b);
    for (unsigned i = 0; i < 100; i++) {
        answer(b, 1, 0);
        cr_assert_eq(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 10 * S);
    }
    rig_destroy(b);
}

Test(mongodb_timing, an_eventual_primary_is_guaranteed_with_much_chance_in_the_timeouts_only)
{
    struct rig *b = set_up(3, "election_timeout_offset", "100%");
    cr_expect_neq(mongodb_algorithm.promises_with(rig_config(b, 0), 3) & EVENTUAL_LEADER, 0);
    rig_set(b, "timeouts", "fixed");
    cr_expect_eq(mongodb_algorithm.promises_with(rig_config(b, 0), 3) & EVENTUAL_LEADER, 0);
    rig_destroy(b);
}

/* The primary answers heartbeats at once, and there is one every 2 s. The timeout becomes 2 s +
 * 5.226 × 10 ms when the window no longer contains the first, estimated samples. */
Test(mongodb_timing, a_secondary_waits_by_the_rhythm_of_the_primarys_answers)
{
    struct rig *b = set_up(3, "timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    elect(b);
    rig_run(b, 60 * S);
    answer(b, 1, 0); /* a repeated answer restarts the timer, but is no new sample */
    sim_ns wait = rig_timer(b, 1, MONGODB_TIMER_ELECTION);
    cr_expect(wait > 2050 * MS && wait < 2060 * MS, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(mongodb_timing, the_offset_is_a_share_of_the_estimate)
{
    struct rig *b = set_up(3, "timeouts", "phi_accrual");
    rig_set(b, "election_timeout_offset", "100%");
    rig_set(b, "window", "20");
    elect(b);
    rig_run(b, 60 * S);
    b->draw_least = false;
    sim_ns most = 0;
    for (unsigned i = 0; i < 2000; i++) {
        answer(b, 1, 0);
        sim_ns wait = rig_timer(b, 1, MONGODB_TIMER_ELECTION);
        most = wait > most ? wait : most;
    }
    cr_expect(most > 4000 * MS && most < 4120 * MS, "%lld", (long long) most);
    rig_destroy(b);
}

/* This secondary gets no answers from the primary, so it has no samples. */
Test(mongodb_timing, a_secondary_that_hears_of_the_primary_only_from_others_waits_as_configured)
{
    struct rig *b = set_up(3, "timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    elect(b);
    rig_run(b, 60 * S);
    rig_cut(b, 0, 1);
    struct mongodb *m = rig_state(b, 1);
    m->sync_source = 2;
    rig_receive(b, 1, 2, MONGODB_BATCH, struct mongodb_batch, .term = 1, .primary = 0,
                .request = m->request);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 10 * S);
    rig_destroy(b);
}

Test(mongodb_timing, another_primary_is_estimated_anew)
{
    struct rig *b = set_up(3, "timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    elect(b);
    rig_run(b, 60 * S);
    rig_receive(b, 1, 2, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response, .term = 2,
                .is_primary = true, .primary = 2, .sync_source = NODE_NONE);
    cr_expect_gt(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 4 * S); /* 2 s ± a quarter */
    rig_destroy(b);
}

/* ---- Circuit breaker ------------------------------------------------------------------------- */

/* All members have the same oplog. Other members have begun three terms. */
static struct rig *after_a_storm(void)
{
    struct rig *b = set_up(3, "breaker_elections", "3");
    rig_set(b, "breaker_window", "10s");
    rig_set(b, "breaker_cool_down", "5s");
    rig_start_all(b);
    rig_run(b, 1 * S);
    for (uint64_t term = 1; term <= 3; term++)
        rig_receive(b, 1, 2, MONGODB_HEARTBEAT, struct mongodb_heartbeat, .term = term,
                    .primary = NODE_NONE);
    rig_forget(b);
    return b;
}

Test(mongodb_timing, after_so_many_terms_a_member_does_not_even_begin_a_dry_run)
{
    struct rig *b = after_a_storm();
    struct mongodb *m = rig_state(b, 1);
    m->detector.breaker->open_until = sim_add(m->detector.breaker->open_until, 20 * S);
    rig_fire(b, 1, MONGODB_TIMER_ELECTION);
    expect_role(b, 1, ROLE_FOLLOWER, 3);
    expect_not_sent(b, 1, 2, MONGODB_REQUEST_VOTES);
    cr_expect_gt(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 14 * S); /* the rest of the cool-down */
    rig_destroy(b);
}

Test(mongodb_timing, the_own_candidacies_count_too)
{
    struct rig *b = set_up(3, "breaker_elections", "3");
    rig_set(b, "breaker_window", "100s");
    rig_set(b, "breaker_cool_down", "50s");
    rig_set(b, "dry_run", "false");
    rig_start_all(b);
    rig_run(b, 1 * S);
    for (int i = 0; i < 4; i++) {
        rig_fire(b, 1, MONGODB_TIMER_ELECTION);
        if (rig_view(b, 1).role == ROLE_CANDIDATE)
            rig_fire(b, 1, MONGODB_TIMER_VOTES);
        for (node_id id = 0; id < 3; id += 2) /* so that n2 sees a majority */
            rig_receive(b, 1, id, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response,
                        .primary = NODE_NONE, .sync_source = NODE_NONE);
    }
    expect_role(b, 1, ROLE_FOLLOWER, 3);
    cr_expect_eq(rig_announced_count(b, 1, ANNOUNCED_CAMPAIGN), 3);
    rig_destroy(b);
}

Test(mongodb_timing, a_takeover_is_held_back_and_a_handoff_is_not)
{
    for (int handoff = 0; handoff < 2; handoff++) {
        struct rig *b = set_up(3, "breaker_elections", "3");
        rig_set_priority(b, 1, 1);
        rig_set(b, "breaker_window", "100s");
        rig_set(b, "breaker_cool_down", "100s");
        elect(b);
        for (uint64_t term = 2; term <= 3; term++)
            rig_receive(b, 1, 0, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response,
                        .term = term, .is_primary = true, .primary = 0, .sync_source = NODE_NONE);
        cr_assert_geq(rig_timer(b, 1, MONGODB_TIMER_TAKEOVER), 0);
        rig_forget(b);
        if (handoff)
            rig_receive(b, 1, 0, MONGODB_STEP_UP, struct mongodb_step_up, .term = 3);
        else
            rig_fire(b, 1, MONGODB_TIMER_TAKEOVER);
        cr_expect_eq(rig_view(b, 1).role, handoff ? ROLE_CANDIDATE : ROLE_FOLLOWER);
        rig_destroy(b);
    }
}

Test(mongodb_timing, word_of_a_primary_closes_the_breaker_after_the_cool_down)
{
    struct rig *b = after_a_storm();
    struct mongodb *m = rig_state(b, 1);
    rig_advance(b, 6 * S);
    rig_receive(b, 1, 2, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response, .term = 3,
                .is_primary = true, .primary = 2, .sync_source = NODE_NONE);
    cr_expect_eq(m->detector.breaker->state, BREAKER_CLOSED);
    rig_destroy(b);
}

Test(mongodb_timing, the_own_election_closes_the_breaker)
{
    struct rig *b = after_a_storm();
    struct mongodb *m = rig_state(b, 1);
    rig_fire(b, 1, MONGODB_TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 4);
    cr_expect_eq(m->detector.breaker->state, BREAKER_CLOSED);
    rig_destroy(b);
}

/* ---- Load ------------------------------------------------------------------------------------ */

Test(mongodb_timing, a_busy_secondary_waits_longer_by_its_load)
{
    struct rig *b = set_up(3, "load_aware", "true");
    rig_start_all(b);
    answer(b, 1, 0);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 10 * S);
    rig_set_load(b, 1, 790);
    answer(b, 1, 0);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 10 * S);
    rig_set_load(b, 1, 800);
    answer(b, 1, 0);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 18 * S);
    rig_set(b, "load_threshold", "90%");
    answer(b, 1, 0);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 10 * S);
    rig_destroy(b);
}

Test(mongodb_timing, a_busy_primary_steps_down_for_a_member_that_is_not_busy)
{
    struct rig *b = set_up(3, "load_aware", "true");
    elect(b);
    rig_set_load(b, 1, 900);
    rig_run(b, 3 * S); /* all members then know n2's load */
    rig_set_load(b, 0, 900);
    rig_run(b, 3 * S);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    expect_role(b, 2, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(mongodb_timing, the_primary_stays_if_all_are_busy_or_nobody_looks)
{
    for (int aware = 0; aware < 2; aware++) {
        struct rig *b = set_up(3, "load_aware", aware ? "true" : "false");
        elect(b);
        for (node_id id = 1; id < 3; id++)
            rig_set_load(b, id, aware ? 900 : 0);
        rig_run(b, 3 * S); /* the primary then knows the load of the others */
        rig_set_load(b, 0, 900);
        rig_run(b, 10 * S);
        expect_role(b, 0, ROLE_LEADER, 1);
        rig_operation(b, 0, 7);
        rig_run(b, 1 * S);
        cr_expect_eq(rig_operation_result(b, 0, 7), 1);
        rig_destroy(b);
    }
}

Test(mongodb_timing, a_busy_member_takes_nothing_over)
{
    struct rig *b = set_up(3, "load_aware", "true");
    rig_set_priority(b, 1, 1);
    rig_start_all(b);
    rig_set_load(b, 1, 900);
    answer(b, 1, 0);
    cr_expect_lt(rig_timer(b, 1, MONGODB_TIMER_TAKEOVER), 0);
    rig_set_load(b, 1, 100);
    answer(b, 1, 0);
    cr_expect_geq(rig_timer(b, 1, MONGODB_TIMER_TAKEOVER), 0);
    rig_destroy(b);
}
