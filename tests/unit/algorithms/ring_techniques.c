/* Ring with additions to the original algorithm: a handoff, adaptive timeouts, and the circuit
 * breaker. */
#include <criterion/criterion.h>

#include "algorithms/ring/ring.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

extern const struct algorithm ring_algorithm;

/* Four nodes, with n4 as coordinator. */
static struct rig *circle(const char *option, const char *text)
{
    struct rig *b = rig_create(&ring_algorithm, 4);
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    rig_run(b, 1 * SECOND);
    expect_role(b, 3, ROLE_LEADER, 1);
    rig_forget(b);
    return b;
}

/* ---- Handoff --------------------------------------------------------------------------------- */

Test(ring_techniques, a_coordinator_that_stops_tells_its_successor_which_starts_an_election_at_once)
{
    struct rig *b = circle("handoff", "true");
    rig_admin(b, 3, ADMIN_STOP, NODE_NONE);
    expect_sent(b, 3, 0, RESIGNATION, struct ring_resignation, .counter = 1);
    cr_expect_eq(rig_sent_count(b, 3, NODE_NONE, RESIGNATION), 1);
    rig_settle(b);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_run(b, 43 * MS); /* n3 sends to the stopped node twice, and waits 21 ms each time */
    expect_role(b, 2, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(ring_techniques, without_handoff_a_coordinator_that_stops_says_nothing)
{
    struct rig *b = circle(NULL, NULL);
    rig_admin(b, 3, ADMIN_STOP, NODE_NONE);
    expect_not_sent(b, 3, NODE_NONE, RESIGNATION);
    rig_destroy(b);
}

Test(ring_techniques, a_coordinator_that_is_alone_has_nobody_to_tell)
{
    struct rig *b = rig_create(&ring_algorithm, 1);
    rig_set(b, "handoff", "true");
    rig_start_all(b);
    rig_forget(b);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    expect_silence(b);
    rig_destroy(b);
}

Test(ring_techniques, a_resignation_from_an_earlier_leadership_or_another_node_means_nothing)
{
    struct rig *b = circle(NULL, NULL);
    rig_receive(b, 0, 3, RESIGNATION, struct ring_resignation, .counter = 0);
    rig_receive(b, 0, 2, RESIGNATION, struct ring_resignation, .counter = 1);
    expect_silence(b);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

/* ---- Phi accrual ----------------------------------------------------------------------------- */

/* Without phi accrual, the timeout would be 268 ms, enough for a round in which each of four
 * nodes sends twice. */
Test(ring_techniques, a_member_waits_by_the_rhythm_of_the_heartbeats_that_go_round)
{
    struct rig *b = rig_create(&ring_algorithm, 4);
    rig_set(b, "timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_fire(b, 3, TIMER_HEARTBEAT);
    rig_settle(b);
    sim_ns wait = rig_timer(b, 1, TIMER_DETECTION);
    cr_expect(wait > 150 * MS && wait < 153 * MS, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(ring_techniques, agreement_is_guaranteed_with_fixed_timeouts_only)
{
    struct rig *b = rig_create(&ring_algorithm, 4);
    rig_set(b, "timeouts", "phi_accrual");
    cr_expect_eq(ring_algorithm.promises_with(rig_config(b, 0), 4) & EVENTUAL_AGREEMENT, 0);
    rig_set(b, "timeouts", "fixed");
    cr_expect_neq(ring_algorithm.promises_with(rig_config(b, 0), 4) & EVENTUAL_AGREEMENT, 0);
    rig_destroy(b);
}

/* ---- Circuit breaker ------------------------------------------------------------------------- */

/* n1 has started two elections, at the start and after a silence. Then it heard of n4 again. */
static struct rig *after_a_storm(void)
{
    struct rig *b = circle("breaker_elections", "2");
    rig_isolate(b, 0);
    rig_fire(b, 0, TIMER_DETECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    rig_receive(b, 0, 2, HEARTBEAT, struct ring_message, .id = 3, .counter = 9, .round = 90,
                .hops = 1);
    expect_role(b, 0, ROLE_FOLLOWER, 9);
    rig_forget(b);
    return b;
}

Test(ring_techniques, a_node_sends_no_number_of_its_own_after_too_many_elections)
{
    struct rig *b = after_a_storm();
    rig_fire(b, 0, TIMER_DETECTION);
    expect_not_sent(b, 0, NODE_NONE, ELECTION);
    expect_role(b, 0, ROLE_FOLLOWER, 9);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    cr_expect_gt(rig_timer(b, 0, TIMER_DETECTION), 3 * SECOND);
    rig_fire(b, 0, TIMER_DETECTION);
    cr_expect_eq(rig_view(b, 0).role, ROLE_CANDIDATE, "half open, it may try once");
    rig_destroy(b);
}

Test(ring_techniques, a_node_that_may_be_no_candidate_still_hands_on_a_greater_number)
{
    struct rig *b = after_a_storm();
    rig_fire(b, 0, TIMER_DETECTION);
    rig_receive(b, 0, 3, ELECTION, struct ring_message, .id = 2, .counter = 10, .round = 1,
                .hops = 2);
    const struct ring_message *m = rig_last_sent(b, 0, 1, ELECTION);
    cr_assert_not_null(m);
    cr_expect_eq(m->id, 2);
    rig_destroy(b);
}

Test(ring_techniques, an_election_that_came_to_nothing_is_not_repeated_before_the_cool_down)
{
    struct rig *b = circle("breaker_elections", "2");
    rig_isolate(b, 0);
    rig_fire(b, 0, TIMER_DETECTION);
    rig_fire(b, 0, TIMER_ELECTION);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    cr_expect_gt(rig_timer(b, 0, TIMER_DETECTION), 3 * SECOND);
    rig_destroy(b);
}
