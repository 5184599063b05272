/* When nodes of hierarchical election become candidates if options change their timeouts: phi
 * accrual, the circuit breaker, priorities and load. */
#include <criterion/criterion.h>

#include "algorithms/hierarchical/hierarchical.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND
#define S SECOND

/* Three regions of three: n1 … n3, n4 … n6, n7 … n9. */
static struct rig *regions(const char *option, const char *text)
{
    struct rig *b = rig_create(&hierarchical_algorithm, 9);
    for (node_id id = 0; id < 9; id++)
        rig_set_region(b, id, id / 3);
    rig_set(b, option, text);
    return b;
}

/* n1, n4 and n7 lead their regions, and n1 is the global leader in term 1. */
static void elect(struct rig *b)
{
    rig_set_of(b, 0, "global_election_timeout", "300ms..310ms");
    rig_start_all(b);
    for (node_id id = 0; id < 9; id += 3)
        rig_fire(b, id, HIERARCHICAL_TIMER_REGIONAL);
    rig_settle(b);
    rig_run(b, 320 * MS);
    expect_role(b, 0, ROLE_LEADER, 1);
}

static void beat_of_global(struct rig *b)
{
    rig_receive(b, 3, 0, GLOBAL_HEARTBEAT, struct global_heartbeat, .term = 1, .leader = 0);
}

static void beat_of_regional(struct rig *b)
{
    rig_receive(b, 1, 0, REGIONAL_HEARTBEAT, struct regional_heartbeat, .regional_term = 1,
                .term = 1, .leader = 0);
}

/* ---- Phi accrual ----------------------------------------------------------------------------- */

/* The interval is exactly 150 ms, so the timeout is 150 + 5.226 × 10 ms. The random part can add as
 * much again. */
Test(hierarchical_timing, a_regional_leader_waits_by_the_rhythm_of_the_global_one)
{
    struct rig *b = regions("timeouts", "phi_accrual");
    b->draw_least = true;
    elect(b);
    rig_run(b, 20 * S);
    beat_of_global(b);
    sim_ns wait = rig_timer(b, 3, HIERARCHICAL_TIMER_GLOBAL);
    cr_expect(wait > 190 * MS && wait < 260 * MS, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(hierarchical_timing, a_member_waits_by_the_rhythm_of_its_regions_leader)
{
    struct rig *b = regions("timeouts", "phi_accrual");
    b->draw_least = true;
    elect(b);
    rig_run(b, 20 * S);
    beat_of_regional(b);
    sim_ns wait = rig_timer(b, 1, HIERARCHICAL_TIMER_REGIONAL);
    cr_expect(wait > 90 * MS && wait < 130 * MS, "%lld", (long long) wait);
    rig_destroy(b);
}

/* The estimate starts again with a mean of 150 ms and a deviation of a quarter of it. */
Test(hierarchical_timing, a_leader_of_another_term_is_estimated_anew)
{
    struct rig *b = regions("timeouts", "phi_accrual");
    b->draw_least = true;
    elect(b);
    rig_run(b, 20 * S);
    rig_receive(b, 3, 6, GLOBAL_HEARTBEAT, struct global_heartbeat, .term = 2, .leader = 6);
    cr_expect_gt(rig_timer(b, 3, HIERARCHICAL_TIMER_GLOBAL), 300 * MS);
    rig_receive(b, 1, 2, REGIONAL_HEARTBEAT, struct regional_heartbeat, .regional_term = 2,
                .term = 2, .leader = 6);
    cr_expect_gt(rig_timer(b, 1, HIERARCHICAL_TIMER_REGIONAL), 105 * MS);
    rig_destroy(b);
}

static bool denies_after(const char *pause, sim_ns silence)
{
    struct rig *b = regions("timeouts", "phi_accrual");
    rig_set(b, "acceptable_pause", pause);
    elect(b);
    rig_run(b, 10 * S);
    beat_of_global(b);
    rig_advance(b, silence);
    rig_forget(b);
    rig_receive(b, 3, 6, GLOBAL_PRE_VOTE, struct global_request, .term = 2, .candidate = 6);
    const struct global_pre_vote_answer *answer = rig_last_sent(b, 3, 6, GLOBAL_PRE_VOTE_ANSWER);
    cr_assert_not_null(answer);
    bool denied = !answer->granted;
    rig_destroy(b);
    return denied;
}

Test(hierarchical_timing, others_are_refused_until_the_silence_is_suspicious)
{
    cr_expect(denies_after("0ms", 150 * MS) && !denies_after("0ms", 300 * MS));
    cr_expect(denies_after("2s", 2 * S) && !denies_after("2s", 3 * S));
}

/* ---- Circuit breaker ------------------------------------------------------------------------- */

/* n4 leads its region. Other nodes have begun three global terms. */
static struct rig *after_a_storm(void)
{
    struct rig *b = regions("breaker_elections", "3");
    rig_set(b, "breaker_window", "10s");
    rig_set(b, "breaker_cool_down", "20s");
    rig_start_all(b);
    rig_fire(b, 3, HIERARCHICAL_TIMER_REGIONAL);
    rig_settle(b);
    for (uint64_t term = 1; term <= 3; term++)
        rig_receive(b, 3, 6, GLOBAL_REQUEST_VOTE, struct global_request, .term = term,
                    .candidate = 6);
    rig_settle(b);
    rig_forget(b);
    return b;
}

Test(hierarchical_timing, after_a_storm_of_global_elections_a_regional_leader_does_not_ask)
{
    struct rig *b = after_a_storm();
    rig_fire(b, 3, HIERARCHICAL_TIMER_GLOBAL);
    expect_not_sent(b, 3, NODE_NONE, GLOBAL_PRE_VOTE);
    expect_role(b, 3, ROLE_FOLLOWER, 3);
    cr_expect_gt(rig_timer(b, 3, HIERARCHICAL_TIMER_GLOBAL), 18 * S);
    rig_destroy(b);
}

Test(hierarchical_timing, a_node_still_votes_and_leads_its_region_while_the_breaker_is_open)
{
    struct rig *b = after_a_storm();
    rig_fire(b, 3, HIERARCHICAL_TIMER_GLOBAL);
    cr_expect_eq(((const struct hierarchical *) rig_state(b, 3))->regional_role, ROLE_LEADER);
    rig_receive(b, 3, 6, GLOBAL_REQUEST_VOTE, struct global_request, .term = 4, .candidate = 6);
    expect_announced(b, 3, ANNOUNCED_VOTE, 4, 6, 0);
    rig_destroy(b);
}

Test(hierarchical_timing, after_the_cool_down_a_node_asks_once_and_a_leader_closes_the_breaker)
{
    struct rig *b = after_a_storm();
    rig_fire(b, 3, HIERARCHICAL_TIMER_GLOBAL);
    rig_fire(b, 3, HIERARCHICAL_TIMER_GLOBAL);
    expect_role(b, 3, ROLE_PRE_CANDIDATE, 3);
    rig_fire(b, 3, HIERARCHICAL_TIMER_GLOBAL); /* the first attempt failed */
    expect_role(b, 3, ROLE_FOLLOWER, 3);
    rig_fire(b, 3, HIERARCHICAL_TIMER_GLOBAL);
    rig_receive(b, 3, 6, GLOBAL_HEARTBEAT, struct global_heartbeat, .term = 3, .leader = 6);
    for (unsigned i = 0; i < 2; i++) {
        rig_fire(b, 3, HIERARCHICAL_TIMER_GLOBAL);
        expect_role(b, 3, ROLE_PRE_CANDIDATE, 3);
    }
    rig_destroy(b);
}

/* ---- Priorities ------------------------------------------------------------------------------ */

/* The longest of ten random timeouts, for a member and for the leader of its region. */
static void longest_waits(struct rig *b, node_id member, node_id leader, sim_ns *regional,
                          sim_ns *global)
{
    *regional = *global = 0;
    for (unsigned i = 0; i < 10; i++) {
        rig_receive(b, member, leader, REGIONAL_HEARTBEAT, struct regional_heartbeat,
                    .regional_term = 1, .term = 1, .leader = 0);
        sim_ns wait = rig_timer(b, member, HIERARCHICAL_TIMER_REGIONAL);
        *regional = wait > *regional ? wait : *regional;
        rig_receive(b, leader, 0, GLOBAL_HEARTBEAT, struct global_heartbeat, .term = 1,
                    .leader = 0);
        wait = rig_timer(b, leader, HIERARCHICAL_TIMER_GLOBAL);
        *global = wait > *global ? wait : *global;
    }
}

/* n4 and n5 come first among the nine nodes and in their region, and n7 and n8 come last. */
Test(hierarchical_timing, a_node_with_a_higher_priority_waits_less_at_both_levels)
{
    struct rig *b = regions("priority_timeouts", "true");
    sim_ns first[2], last[2];
    for (node_id id = 3; id < 5; id++)
        rig_set_priority(b, id, 5);
    for (node_id id = 6; id < 8; id++)
        rig_set_priority(b, id, -5);
    elect(b);
    longest_waits(b, 4, 3, &first[0], &first[1]);
    longest_waits(b, 7, 6, &last[0], &last[1]);
    cr_expect_leq(first[0], 250 * MS); /* the first two thirds of 150ms..300ms */
    cr_expect_gt(last[0], 200 * MS);
    cr_expect_leq(first[1], 500 * MS + 2 * 500 * MS / 9);
    cr_expect_gt(last[1], 500 * MS + 7 * 500 * MS / 9 - 1);
    rig_destroy(b);
}

/* ---- Load ------------------------------------------------------------------------------------ */

Test(hierarchical_timing, a_busy_node_waits_longer_by_its_load)
{
    struct rig *b = regions("load_aware", "true");
    b->draw_least = true;
    elect(b);
    for (node_id id = 0; id < 9; id++)
        rig_set_load(b, id, 900);
    beat_of_global(b);
    beat_of_regional(b);
    cr_expect_eq(rig_timer(b, 3, HIERARCHICAL_TIMER_GLOBAL), 950 * MS);
    cr_expect_eq(rig_timer(b, 1, HIERARCHICAL_TIMER_REGIONAL), 285 * MS);
    rig_set_load(b, 3, 790);
    beat_of_global(b);
    cr_expect_eq(rig_timer(b, 3, HIERARCHICAL_TIMER_GLOBAL), 500 * MS);
    rig_destroy(b);
}

Test(hierarchical_timing, a_busy_global_leader_hands_over_to_one_that_is_not_busy)
{
    struct rig *b = regions("load_aware", "true");
    elect(b);
    rig_run(b, 400 * MS);
    rig_set_load(b, 0, 900);
    rig_set_load(b, 3, 900);
    rig_run(b, 1 * S);
    expect_sent(b, 0, 3, GLOBAL_TIMEOUT_NOW, struct global_timeout_now, .term = 1);
    expect_role(b, 6, ROLE_LEADER, 2);
    expect_announced(b, 6, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}

Test(hierarchical_timing, where_all_are_busy_leadership_stays)
{
    struct rig *b = regions("load_aware", "true");
    elect(b);
    for (node_id id = 0; id < 9; id++)
        rig_set_load(b, id, 900);
    rig_run(b, 5 * S);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

/* ---- Options --------------------------------------------------------------------------------- */

Test(hierarchical_timing, a_leader_is_guaranteed_later_where_nodes_may_wait_longer)
{
    static const char *const later[][2]
        = {{"timeouts", "phi_accrual"}, {"breaker_elections", "3"}, {"load_aware", "true"}};
    for (size_t i = 0; i < sizeof later / sizeof *later; i++) {
        struct rig *b = rig_create(&hierarchical_algorithm, 9);
        sim_ns plain = hierarchical_algorithm.liveness_bound(rig_config(b, 0), 9);
        rig_set(b, later[i][0], later[i][1]);
        cr_expect_gt(hierarchical_algorithm.liveness_bound(rig_config(b, 0), 9), plain, "%s",
                     later[i][0]);
        rig_destroy(b);
    }
}
