/* The state machine of Bully on its own: Garcia-Molina 1982, with the messages of textbooks. */
#include <criterion/criterion.h>

#include "algorithms/bully/bully.h"
#include "tests/unit/algorithms/rig.h"

/* All `members` nodes are up and follow the highest one. No election is in progress. */
static struct rig *settled(unsigned members)
{
    struct rig *b = rig_create(&bully_algorithm, members);
    rig_start_all(b);
    rig_settle(b);
    rig_run(b, 200 * MILLISECOND);
    rig_forget(b);
    return b;
}

static struct rig *with_majority(unsigned members)
{
    struct rig *b = rig_create(&bully_algorithm, members);
    rig_set(b, "require_majority", "true");
    rig_start_all(b);
    rig_run(b, 200 * MILLISECOND);
    rig_forget(b);
    return b;
}

static unsigned sent(struct rig *b, unsigned kind)
{
    return rig_sent_count(b, NODE_NONE, NODE_NONE, kind);
}

Test(bully, nodes_that_start_together_follow_the_highest)
{
    struct rig *b = settled(5);
    cr_expect_eq(rig_leader_count(b), 1);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 4);
    rig_destroy(b);
}

Test(bully, a_refusal_raises_the_term_and_does_not_postpone_the_heartbeat)
{
    struct rig *b = settled(3);
    rig_run(b, 30 * MILLISECOND);
    const sim_ns due = rig_timer(b, 2, TIMER_HEARTBEAT);
    cr_assert_lt(due, 100 * MILLISECOND);
    rig_receive(b, 2, 0, ACKNOWLEDGE, struct bully_acknowledge, .counter = 7, .accepted = false);
    expect_role(b, 2, ROLE_LEADER, 8);
    cr_expect_eq(rig_timer(b, 2, TIMER_HEARTBEAT), due);
    rig_destroy(b);
}

Test(bully, a_single_node_leads_at_once)
{
    struct rig *b = rig_create(&bully_algorithm, 1);
    rig_start(b, 0);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_silence(b);
    rig_destroy(b);
}

Test(bully, priority_comes_before_the_id)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    rig_set_priority(b, 0, 7);
    rig_start_all(b);
    rig_run(b, 200 * MILLISECOND);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    rig_destroy(b);
}

Test(bully, rank_by_id_ignores_priorities)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    rig_set(b, "rank", "id");
    rig_set_priority(b, 0, 7);
    rig_start_all(b);
    rig_run(b, 200 * MILLISECOND);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    rig_destroy(b);
}

Test(bully, a_process_answers_a_lesser_one_and_becomes_a_candidate)
{
    struct rig *b = settled(5);
    rig_receive(b, 2, 0, ELECTION, struct bully_message, .counter = 1);
    expect_sent(b, 2, 0, ANSWER, struct bully_message, .counter = 1);
    expect_sent(b, 2, 3, ELECTION, struct bully_message, .counter = 1);
    expect_sent(b, 2, 4, ELECTION, struct bully_message, .counter = 1);
    expect_role(b, 2, ROLE_CANDIDATE, 2);
    rig_destroy(b);
}

Test(bully, a_process_that_is_a_candidate_already_only_answers)
{
    struct rig *b = settled(5);
    rig_fire(b, 2, TIMER_DETECTION);
    rig_forget(b);
    rig_receive(b, 2, 1, ELECTION, struct bully_message, .counter = 1);
    cr_expect_eq(b->sent_count, 1);
    expect_sent(b, 2, 1, ANSWER, struct bully_message, .counter = 1);
    rig_destroy(b);
}

Test(bully, a_coordinator_answers_a_candidate_and_goes_on)
{
    struct rig *b = settled(3);
    uint64_t term = rig_view(b, 2).term;
    rig_receive(b, 2, 0, ELECTION, struct bully_message, .counter = term);
    expect_sent(b, 2, 0, ANSWER, struct bully_message, .counter = term);
    expect_sent(b, 2, 0, COORDINATOR, struct bully_message, .counter = term);
    expect_not_sent(b, 2, 1, COORDINATOR);
    expect_role(b, 2, ROLE_LEADER, term);
    rig_destroy(b);
}

Test(bully, an_answer_within_twice_the_delay_and_processing_ends_the_candidacy)
{
    struct rig *b = settled(3);
    rig_fire(b, 0, TIMER_DETECTION);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), 21 * MILLISECOND, "2 T_m + T_p");
    rig_receive(b, 0, 1, ANSWER, struct bully_message, .counter = 1);
    cr_expect_eq(rig_view(b, 0).role, ROLE_FOLLOWER);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), 43 * MILLISECOND, "4 T_m + 3 T_p");
    rig_destroy(b);
}

Test(bully, silence_after_an_answer_starts_the_election_over)
{
    struct rig *b = settled(3);
    rig_fire(b, 0, TIMER_DETECTION);
    rig_receive(b, 0, 1, ANSWER, struct bully_message, .counter = 1);
    rig_forget(b);
    rig_fire(b, 0, TIMER_ELECTION);
    cr_expect_eq(sent(b, ELECTION), 2);
    cr_expect_eq(rig_view(b, 0).role, ROLE_CANDIDATE);
    rig_destroy(b);
}

Test(bully, coordinator_from_a_lesser_process_is_bullied)
{
    struct rig *b = settled(5);
    rig_receive(b, 3, 1, COORDINATOR, struct bully_message, .counter = 9);
    expect_announced(b, 3, ANNOUNCED_CAMPAIGN, rig_view(b, 3).term, NODE_NONE, CAMPAIGN_TAKEOVER);
    cr_expect_neq(rig_view(b, 3).leader, 1);
    rig_destroy(b);
}

/* Best case: the second highest process notices the crash. It sends one ELECTION, to the dead
 * process, and n-2 COORDINATOR: n-1 messages together. */
Test(bully, the_best_election_of_n_takes_n_minus_1_messages)
{
    for (unsigned n = 3; n <= 9; n += 2) {
        struct rig *b = settled(n);
        rig_crash(b, n - 1);
        rig_fire(b, n - 2, TIMER_DETECTION);
        rig_settle(b);
        rig_fire(b, n - 2, TIMER_ELECTION);
        rig_settle(b);
        cr_expect_eq(sent(b, ELECTION), 1);
        cr_expect_eq(sent(b, ANSWER), 0);
        cr_expect_eq(sent(b, COORDINATOR), n - 2);
        cr_expect_eq(b->sent_count, n - 1, "n = %u", n);
        rig_destroy(b);
    }
}

/* Worst case: the lowest process notices the crash, and every process starts one election. Process
 * i of 1 … n-1 asks n-i others, and n-1-i of them answer. The winner informs n-2 processes. */
Test(bully, the_worst_election_of_n_takes_quadratically_many_messages)
{
    for (unsigned n = 3; n <= 9; n += 2) {
        struct rig *b = settled(n);
        rig_crash(b, n - 1);
        rig_fire(b, 0, TIMER_DETECTION);
        rig_settle(b);
        rig_fire(b, n - 2, TIMER_ELECTION);
        rig_settle(b);
        cr_expect_eq(sent(b, ELECTION), n * (n - 1) / 2, "n = %u", n);
        cr_expect_eq(sent(b, ANSWER), (n - 1) * (n - 2) / 2, "n = %u", n);
        cr_expect_eq(sent(b, COORDINATOR), n - 2, "n = %u", n);
        cr_expect_eq(b->sent_count, n * (n - 1) / 2 + (n - 1) * (n - 2) / 2 + n - 2);
        for (node_id id = 0; id < n - 1; id++)
            cr_expect_eq(rig_view(b, id).leader, n - 2);
        rig_destroy(b);
    }
}

/* Each message takes the time d = T_m, and T_p is 0. */
static sim_ns time_to_recognition(unsigned n, node_id detector)
{
    const sim_ns d = 10 * MILLISECOND;
    struct rig *b = rig_create(&bully_algorithm, n);
    rig_set(b, "processing_delay", "0ms");
    rig_start_all(b);
    rig_run(b, 200 * MILLISECOND);
    rig_crash(b, n - 1);
    rig_fire(b, detector, TIMER_DETECTION);
    sim_ns detected = b->now;
    if (detector != n - 2) { /* ELECTION takes the time d; the answers arrive before the timeout */
        rig_advance(b, d);
        rig_settle(b);
    }
    rig_fire(b, n - 2, TIMER_ELECTION);
    cr_expect_eq(rig_view(b, n - 2).role, ROLE_LEADER);
    rig_advance(b, d); /* COORDINATOR takes the time d */
    rig_settle(b);
    cr_expect_eq(rig_view(b, 0).leader, n - 2);
    sim_ns recognized = b->now;
    rig_destroy(b);
    return recognized - detected;
}

Test(bully, the_best_election_takes_three_delays)
{
    for (unsigned n = 3; n <= 9; n += 2)
        cr_expect_eq(time_to_recognition(n, n - 2), 30 * MILLISECOND);
}

Test(bully, the_worst_election_takes_four_delays_whatever_the_size)
{
    for (unsigned n = 5; n <= 9; n += 2)
        cr_expect_eq(time_to_recognition(n, 0), 40 * MILLISECOND);
}

Test(bully, missing_heartbeats_start_an_election)
{
    struct rig *b = settled(3);
    rig_crash(b, 2);
    rig_run(b, 300 * MILLISECOND);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    cr_expect_eq(rig_view(b, 1).role, ROLE_LEADER);
    rig_destroy(b);
}

Test(bully, heartbeats_keep_everyone_quiet)
{
    struct rig *b = settled(5);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(sent(b, ELECTION), 0);
    cr_expect_eq(sent(b, HEARTBEAT), 100 * 4);
    rig_destroy(b);
}

static struct rig *probing(unsigned members)
{
    struct rig *b = rig_create(&bully_algorithm, members);
    rig_set(b, "detection", "probe");
    rig_start_all(b);
    rig_run(b, 50 * MILLISECOND);
    rig_forget(b);
    return b;
}

Test(bully, members_probe_a_coordinator_that_sends_no_heartbeats)
{
    struct rig *b = probing(3);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(sent(b, HEARTBEAT), 0);
    cr_expect_eq(sent(b, ELECTION), 0);
    cr_expect_eq(rig_sent_count(b, 0, 2, ARE_YOU_THERE), 100);
    cr_expect_eq(rig_sent_count(b, 2, 0, I_AM_THERE), 100);
    rig_destroy(b);
}

Test(bully, an_unanswered_probe_starts_an_election)
{
    struct rig *b = probing(3);
    rig_crash(b, 2);
    rig_run(b, 300 * MILLISECOND);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    rig_destroy(b);
}

Test(bully, two_probed_coordinators_find_each_other_when_the_cut_heals)
{
    struct rig *b = probing(3);
    rig_isolate(b, 2);
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    rig_heal_all(b);
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    for (node_id id = 0; id < 3; id++)
        cr_expect_eq(rig_view(b, id).leader, 2);
    rig_destroy(b);
}

Test(bully, a_restarted_highest_node_takes_over)
{
    struct rig *b = settled(3);
    rig_crash(b, 2);
    rig_run(b, 300 * MILLISECOND);
    uint64_t term = rig_view(b, 1).term;
    rig_restart(b, 2);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TAKEOVER);
    rig_run(b, 300 * MILLISECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    cr_expect_gt(rig_view(b, 2).term, term, "the new term differs from the one that it ended");
    cr_expect_eq(rig_view(b, 0).term, rig_view(b, 2).term);
    rig_destroy(b);
}

Test(bully, without_takeover_a_restarted_node_joins_the_coordinator)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    rig_set(b, "takeover", "false");
    rig_start_all(b);
    rig_run(b, 200 * MILLISECOND);
    rig_crash(b, 2);
    rig_run(b, 300 * MILLISECOND);
    rig_restart(b, 2);
    rig_run(b, SECOND);
    for (node_id id = 0; id < 3; id++)
        cr_expect_eq(rig_view(b, id).leader, 1);
    rig_destroy(b);
}

static void cut_three_from_two(struct rig *b)
{
    for (node_id low = 0; low < 3; low++)
        for (node_id high = 3; high < 5; high++)
            rig_cut(b, low, high);
}

Test(bully, a_partition_makes_two_coordinators)
{
    struct rig *b = settled(5);
    cut_three_from_two(b);
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    cr_expect_eq(rig_view(b, 2).role, ROLE_LEADER);
    cr_expect_eq(rig_view(b, 4).role, ROLE_LEADER);
    rig_destroy(b);
}

Test(bully, a_partition_from_the_start_gives_two_coordinators_the_same_number)
{
    struct rig *b = rig_create(&bully_algorithm, 5);
    cut_three_from_two(b);
    rig_start_all(b);
    rig_run(b, SECOND);
    expect_role(b, 2, ROLE_LEADER, 1);
    expect_role(b, 4, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(bully, the_lesser_of_two_coordinators_gives_way_when_the_cut_heals)
{
    struct rig *b = settled(5);
    cut_three_from_two(b);
    rig_run(b, SECOND);
    rig_heal_all(b);
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 4);
    rig_destroy(b);
}

/* Otherwise observers, which know the number of the other side's leadership, would ignore this
 * node. Each coordinator sends the number with its first heartbeat. */
Test(bully, the_better_coordinator_leads_under_a_later_number_when_the_cut_heals)
{
    struct rig *b = settled(5);
    cut_three_from_two(b);
    rig_run(b, 500 * MILLISECOND);
    uint64_t seen = rig_view(b, 2).term;
    rig_heal_all(b);
    rig_forget(b);
    rig_receive(b, 2, 4, HEARTBEAT, struct bully_message, rig_view(b, 4).term);
    expect_sent(b, 2, 4, ACKNOWLEDGE, struct bully_acknowledge, .counter = seen, .accepted = false);
    rig_receive(b, 2, 4, HEARTBEAT, struct bully_message, rig_view(b, 4).term);
    cr_expect_eq(rig_sent_count(b, 2, 4, ACKNOWLEDGE), 1, "once");
    rig_run(b, 500 * MILLISECOND);
    cr_expect_gt(rig_view(b, 4).term, seen);
    for (node_id id = 0; id < 5; id++) {
        cr_expect_eq(rig_view(b, id).leader, 4);
        cr_expect_eq(rig_view(b, id).term, rig_view(b, 4).term);
    }
    rig_destroy(b);
}

Test(bully, no_decision_uses_the_counter_without_a_majority_rule)
{
    struct rig *b = settled(3);
    rig_receive(b, 0, 2, COORDINATOR, struct bully_message, .counter = 0);
    cr_expect_eq(rig_view(b, 0).leader, 2, "an old number is followed all the same");
    expect_sent(b, 0, 2, ACKNOWLEDGE, struct bully_acknowledge, .counter = 1, .accepted = false);
    rig_destroy(b);
}

Test(bully, with_a_majority_rule_only_the_larger_side_has_a_coordinator)
{
    struct rig *b = with_majority(5);
    cr_assert_eq(rig_view(b, 4).role, ROLE_LEADER);
    cut_three_from_two(b);
    rig_run(b, 2 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(rig_view(b, 2).role, ROLE_LEADER);
    cr_expect_neq(rig_view(b, 4).role, ROLE_LEADER);
    expect_announced(b, 4, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    rig_destroy(b);
}

Test(bully, with_a_majority_rule_the_highest_leads_again_when_the_cut_heals)
{
    struct rig *b = with_majority(5);
    cut_three_from_two(b);
    rig_run(b, 2 * SECOND);
    rig_heal_all(b);
    rig_run(b, 2 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, 4);
    rig_destroy(b);
}

Test(bully, with_a_majority_rule_probing_members_hold_the_coordinator_up)
{
    struct rig *b = rig_create(&bully_algorithm, 5);
    rig_set(b, "require_majority", "true");
    rig_set(b, "detection", "probe");
    rig_start_all(b);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_announced_count(b, 4, ANNOUNCED_STEP_DOWN), 0);
    expect_role(b, 4, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(bully, a_member_supports_one_coordinator_a_counter_even_across_a_restart)
{
    struct rig *b = rig_create(&bully_algorithm, 5);
    rig_set(b, "require_majority", "true");
    rig_set(b, "takeover", "false");
    b->sync_at_once = false;
    rig_start(b, 0);
    rig_receive(b, 0, 3, COORDINATOR, struct bully_message, .counter = 7);
    expect_not_sent(b, 0, 3, ACKNOWLEDGE);
    rig_sync(b, 0);
    expect_sent(b, 0, 3, ACKNOWLEDGE, struct bully_acknowledge, .counter = 7, .accepted = true);
    rig_restart(b, 0);
    rig_forget(b);
    rig_receive(b, 0, 4, COORDINATOR, struct bully_message, .counter = 7);
    rig_sync(b, 0);
    expect_sent(b, 0, 4, ACKNOWLEDGE, struct bully_acknowledge, .counter = 7, .accepted = false);
    rig_destroy(b);
}

Test(bully, a_repeated_acknowledgement_counts_once)
{
    struct rig *b = rig_create(&bully_algorithm, 5);
    rig_set(b, "require_majority", "true");
    rig_start(b, 4);
    for (int i = 0; i < 3; i++)
        rig_receive(b, 4, 0, ACKNOWLEDGE, struct bully_acknowledge, .counter = 1, .accepted = true);
    expect_role(b, 4, ROLE_CANDIDATE, 1);
    rig_receive(b, 4, 1, ACKNOWLEDGE, struct bully_acknowledge, .counter = 1, .accepted = true);
    expect_role(b, 4, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(bully, a_coordinator_that_is_stopped_steps_down_first)
{
    struct rig *b = settled(3);
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    expect_announced(b, 2, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_STOP);
    cr_expect_not(rig_is_up(b, 2));
    rig_destroy(b);
}

Test(bully, safety_is_guaranteed_only_with_a_majority_rule)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    cr_expect_eq(bully_algorithm.promises_with(rig_config(b, 0), 3) & ELECTION_SAFETY, 0);
    rig_set(b, "require_majority", "true");
    cr_expect_neq(bully_algorithm.promises_with(rig_config(b, 0), 3) & ELECTION_SAFETY, 0);
    rig_destroy(b);
}

Test(bully, a_detection_timeout_within_the_interval_is_refused)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    const char *option = NULL;
    cr_expect_null(bully_algorithm.check(rig_config(b, 0), 3, &option));
    rig_set(b, "detection_timeout", "100ms");
    cr_expect_not_null(bully_algorithm.check(rig_config(b, 0), 3, &option));
    cr_expect_str_eq(option, "detection_timeout");
    rig_destroy(b);
}

/* ---- Whatever happens ------------------------------------------------------------------------ */

/* Makes one fault or repair among five nodes. Random writes become durable. */
static void disturb(struct rig *b, uint64_t *draws)
{
    node_id one = (node_id) rig_draw(draws, 5), other = (node_id) rig_draw(draws, 5);
    switch (rig_draw(draws, 5)) {
    case 0:
        rig_cut(b, one, other);
        break;
    case 1:
        rig_heal(b, one, other);
        break;
    case 2:
        rig_restart(b, one);
        break;
    case 3:
        rig_isolate(b, one);
        break;
    default:
        rig_heal_all(b);
        break;
    }
    for (node_id id = 0; id < 5; id++)
        if (rig_draw(draws, 4) > 0)
            rig_sync(b, id);
    rig_run(b, (sim_ns) rig_draw(draws, 200) * MILLISECOND);
}

/* Checks that each term has at most one leader. leader_of[] has room for terms below 4096. */
static void expect_one_leader_a_term(struct rig *b, node_id *leader_of, uint64_t seed)
{
    for (size_t i = 0; i < b->announced_count; i++) {
        const struct announcement *a = &b->announced[i];
        if (a->kind != ANNOUNCED_LEAD)
            continue;
        cr_assert_lt(a->term, 4096);
        node_id *leader = &leader_of[a->term];
        cr_assert(*leader == NODE_NONE || *leader == a->node, "seed %llu, term %llu",
                  (unsigned long long) seed, (unsigned long long) a->term);
        *leader = a->node;
    }
    rig_forget(b);
}

Test(bully, with_a_majority_rule_no_counter_ever_has_two_coordinators)
{
    static node_id leader_of[4096];
    for (uint64_t seed = 1; seed <= 40; seed++) {
        uint64_t draws = seed;
        for (int i = 0; i < 4096; i++)
            leader_of[i] = NODE_NONE;
        struct rig *b = rig_create(&bully_algorithm, 5);
        rig_set(b, "require_majority", "true");
        rig_set(b, "detection", seed % 2 ? "probe" : "heartbeat");
        b->sync_at_once = false;
        rig_start_all(b);
        for (int i = 0; i < 200; i++) {
            disturb(b, &draws);
            expect_one_leader_a_term(b, leader_of, seed);
        }
        rig_destroy(b);
    }
}

Test(bully, the_highest_node_leads_soon_after_the_last_fault)
{
    for (uint64_t seed = 1; seed <= 80; seed++) {
        uint64_t draws = seed;
        struct rig *b = rig_create(&bully_algorithm, 5);
        rig_set(b, "require_majority", seed % 2 ? "true" : "false");
        rig_set(b, "detection", seed % 4 < 2 ? "probe" : "heartbeat");
        rig_start_all(b);
        for (int i = 0; i < 50; i++) {
            disturb(b, &draws);
            rig_forget(b);
        }
        rig_heal_all(b);
        rig_run(b, bully_algorithm.liveness_bound(rig_config(b, 0), 5));
        cr_expect_eq(rig_leader_count(b), 1, "seed %llu", (unsigned long long) seed);
        for (node_id id = 0; id < 5; id++) {
            cr_expect_eq(rig_view(b, id).leader, 4, "seed %llu", (unsigned long long) seed);
            cr_expect_eq(rig_view(b, id).term, rig_view(b, 4).term, "seed %llu",
                         (unsigned long long) seed);
        }
        rig_destroy(b);
    }
}
