/* Hierarchical election on its own. Leaders of regions collect the votes of their members. */
#include <criterion/criterion.h>

#include "algorithms/hierarchical/hierarchical.h"
#include "tests/unit/algorithms/rig.h"

/* Three regions of three: n1 … n3, n4 … n6, n7 … n9. */
static struct rig *regions(const char *option, const char *text)
{
    struct rig *b = rig_create(&hierarchical_algorithm, 9);
    for (node_id id = 0; id < 9; id++)
        rig_set_region(b, id, id / 3);
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    return b;
}

/* n1, n4 and n7 lead their regions. There is no global leader. */
static struct rig *with_regional_leaders(const char *option, const char *text)
{
    struct rig *b = regions(option, text);
    rig_set_of(b, 0, "global_election_timeout", "300ms..310ms");
    for (node_id id = 0; id < 9; id += 3)
        rig_fire(b, id, HIERARCHICAL_TIMER_REGIONAL);
    rig_settle(b);
    return b;
}

/* The same, and n1 is the global leader in term 1. */
static struct rig *led(void)
{
    struct rig *b = with_regional_leaders(NULL, NULL);
    rig_run(b, 320 * MILLISECOND);
    return b;
}

static const struct hierarchical *state_of(struct rig *b, node_id id)
{
    return rig_state(b, id);
}

Test(hierarchical, the_first_member_to_time_out_leads_its_region_and_no_more)
{
    struct rig *b = with_regional_leaders(NULL, NULL);
    cr_expect_eq(state_of(b, 1)->regional_leader, 0);
    cr_expect_eq(state_of(b, 8)->regional_leader, 6);
    expect_sent(b, 0, 2, REGIONAL_HEARTBEAT, struct regional_heartbeat, .regional_term = 1,
                .leader = NODE_NONE);
    cr_expect_eq(rig_sent_count(b, 0, 3, ANY_KIND), 0);
    expect_not_sent(b, NODE_NONE, NODE_NONE, REGIONAL_REQUEST_VOTE);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_destroy(b);
}

Test(hierarchical, with_a_regional_majority_a_member_needs_votes_to_lead_its_region)
{
    struct rig *b = regions("regional_election", "majority");
    rig_fire(b, 0, HIERARCHICAL_TIMER_REGIONAL);
    expect_sent(b, 0, 1, REGIONAL_REQUEST_VOTE, struct regional_term, .regional_term = 1);
    expect_not_sent(b, 0, 3, REGIONAL_REQUEST_VOTE);
    cr_expect_eq(state_of(b, 0)->regional_role, ROLE_CANDIDATE);
    rig_settle(b);
    cr_expect_eq(state_of(b, 0)->regional_role, ROLE_LEADER);
    rig_crash(b, 4);
    rig_crash(b, 5);
    rig_fire(b, 3, HIERARCHICAL_TIMER_REGIONAL);
    rig_settle(b);
    cr_expect_eq(state_of(b, 3)->regional_role, ROLE_CANDIDATE);
    rig_destroy(b);
}

Test(hierarchical, of_two_leaders_of_a_region_the_later_term_or_the_higher_number_stays)
{
    struct rig *b = with_regional_leaders(NULL, NULL);
    rig_receive(b, 0, 1, REGIONAL_HEARTBEAT, struct regional_heartbeat, .regional_term = 1,
                .leader = NODE_NONE);
    cr_expect_eq(state_of(b, 0)->regional_leader, 1);
    rig_receive(b, 6, 7, REGIONAL_HEARTBEAT, struct regional_heartbeat, .regional_term = 0,
                .leader = NODE_NONE);
    cr_expect_eq(state_of(b, 6)->regional_role, ROLE_LEADER);
    rig_destroy(b);
}

Test(hierarchical, regional_leaders_elect_a_global_one_with_one_message_a_region)
{
    struct rig *b = with_regional_leaders(NULL, NULL);
    rig_forget(b);
    rig_run(b, 320 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, GLOBAL_PRE_VOTE), 2);
    cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, GLOBAL_REQUEST_VOTE), 2);
    cr_expect_eq(rig_sent_count(b, 3, NODE_NONE, GLOBAL_VOTES), 1);
    expect_sent(b, 3, 0, GLOBAL_VOTES, struct global_votes, .term = 1, .voters = 7 << 3);
    for (node_id id = 1; id < 9; id++)
        cr_expect_eq(rig_view(b, id).leader, 0, "n%u", id + 1);
    rig_destroy(b);
}

Test(hierarchical, a_term_is_not_raised_while_the_regions_hear_a_leader)
{
    struct rig *b = led();
    for (node_id id = 3; id < 6; id++)
        rig_cut(b, 0, id);
    rig_run(b, 1100 * MILLISECOND);
    expect_sent(b, 6, 3, GLOBAL_PRE_VOTE_ANSWER, struct global_pre_vote_answer, .term = 1,
                .leader = 0, .members = 3);
    cr_expect_eq(rig_view(b, 3).leader, NODE_NONE);
    rig_heal_all(b);
    rig_run(b, 1100 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 3).leader, 0, "it has learned of the leader again");
    rig_destroy(b);
}

Test(hierarchical, a_member_votes_once_in_a_term_whichever_regional_leader_asks)
{
    struct rig *b = regions(NULL, NULL);
    rig_receive(b, 1, 0, REGIONAL_BALLOT, struct global_request, .term = 4, .candidate = 5);
    rig_receive(b, 1, 2, REGIONAL_BALLOT, struct global_request, .term = 4, .candidate = 8);
    expect_sent(b, 1, 0, REGIONAL_BALLOT_ANSWER, struct regional_ballot_answer, .term = 4,
                .candidate = 5, .granted = true);
    expect_sent(b, 1, 2, REGIONAL_BALLOT_ANSWER, struct regional_ballot_answer, .term = 4,
                .candidate = 8, .granted = false);
    rig_restart(b, 1);
    rig_receive(b, 1, 2, REGIONAL_BALLOT, struct global_request, .term = 4, .candidate = 8);
    cr_expect_eq(rig_announced_count(b, 1, ANNOUNCED_VOTE), 1);
    rig_destroy(b);
}

Test(hierarchical, a_vote_is_said_only_once_it_is_durable)
{
    struct rig *b = regions(NULL, NULL);
    b->sync_at_once = false;
    rig_receive(b, 1, 0, REGIONAL_BALLOT, struct global_request, .term = 1, .candidate = 5);
    expect_not_sent(b, 1, 0, REGIONAL_BALLOT_ANSWER);
    rig_sync(b, 1);
    expect_sent(b, 1, 0, REGIONAL_BALLOT_ANSWER, struct regional_ballot_answer, .term = 1,
                .candidate = 5, .granted = true);
    rig_destroy(b);
}

/* Two leaders of a region can report the same members. Each member counts once. */
Test(hierarchical, a_vote_that_is_reported_twice_counts_once)
{
    struct rig *b = with_regional_leaders(NULL, NULL);
    rig_isolate(b, 0);
    rig_receive(b, 0, 3, GLOBAL_TIMEOUT_NOW, struct global_timeout_now, .term = 0);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    for (int i = 0; i < 3; i++)
        rig_receive(b, 0, 3, GLOBAL_VOTES, struct global_votes, .term = 1, .voters = 7 << 3);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_receive(b, 0, 6, GLOBAL_VOTES, struct global_votes, .term = 1, .voters = 1 << 6);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(hierarchical, with_regions_as_quorum_two_of_three_in_two_of_three_are_enough)
{
    struct rig *b = with_regional_leaders("quorum", "regions");
    rig_isolate(b, 0);
    rig_receive(b, 0, 3, GLOBAL_TIMEOUT_NOW, struct global_timeout_now, .term = 0);
    rig_receive(b, 0, 3, GLOBAL_VOTES, struct global_votes, .term = 1, .voters = 1 << 1 | 7 << 3);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
    b = with_regional_leaders("quorum", "regions");
    rig_isolate(b, 0);
    rig_receive(b, 0, 3, GLOBAL_TIMEOUT_NOW, struct global_timeout_now, .term = 0);
    rig_receive(b, 0, 3, GLOBAL_VOTES, struct global_votes, .term = 1,
                .voters = 7 | 1 << 3 | 1 << 6);
    /* five of nine members, but a majority in only one region */
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_destroy(b);
}

Test(hierarchical, votes_are_passed_on_when_the_wait_for_them_is_over)
{
    struct rig *b = with_regional_leaders("gather_timeout", "25ms");
    rig_forget(b);
    rig_receive(b, 3, 0, GLOBAL_REQUEST_VOTE, struct global_request, .term = 1, .candidate = 0);
    cr_expect_eq(rig_timer(b, 3, HIERARCHICAL_TIMER_GATHER), 25 * MILLISECOND);
    rig_receive(b, 3, 5, REGIONAL_BALLOT_ANSWER, struct regional_ballot_answer, .term = 1,
                .candidate = 0, .granted = true);
    expect_not_sent(b, 3, 0, GLOBAL_VOTES);
    rig_fire(b, 3, HIERARCHICAL_TIMER_GATHER);
    expect_sent(b, 3, 0, GLOBAL_VOTES, struct global_votes, .term = 1, .voters = 5 << 3);
    rig_receive(b, 3, 4, REGIONAL_BALLOT_ANSWER, struct regional_ballot_answer, .term = 1,
                .candidate = 0, .granted = true);
    expect_sent(b, 3, 0, GLOBAL_VOTES, struct global_votes, .term = 1, .voters = 7 << 3);
    rig_destroy(b);
}

Test(hierarchical, a_member_passes_what_is_for_its_leader_on)
{
    struct rig *b = with_regional_leaders(NULL, NULL);
    rig_forget(b);
    rig_receive(b, 5, 0, GLOBAL_PRE_VOTE, struct global_request, .term = 1, .candidate = 0);
    expect_sent(b, 5, 3, GLOBAL_PRE_VOTE, struct global_request, .term = 1, .candidate = 0);
    rig_settle(b);
    expect_sent(b, 3, 0, GLOBAL_PRE_VOTE_ANSWER, struct global_pre_vote_answer, .term = 1,
                .leader = NODE_NONE, .members = 3, .granted = true);
    rig_destroy(b);
}

Test(hierarchical, heartbeats_go_once_a_region)
{
    struct rig *b = led();
    rig_run(b, 100 * MILLISECOND);
    rig_forget(b);
    rig_fire(b, 0, HIERARCHICAL_TIMER_GLOBAL);
    cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, GLOBAL_HEARTBEAT), 2);
    cr_expect_eq(rig_timer(b, 0, HIERARCHICAL_TIMER_GLOBAL), 150 * MILLISECOND);
    rig_settle(b);
    expect_sent(b, 6, 0, GLOBAL_ACK, struct global_ack, .term = 1, .members = 3);
    rig_destroy(b);
}

Test(hierarchical, a_new_leader_of_a_region_tells_the_global_one_of_itself)
{
    struct rig *b = led();
    rig_crash(b, 3);
    rig_forget(b);
    rig_fire(b, 4, HIERARCHICAL_TIMER_REGIONAL);
    expect_sent(b, 4, 0, GLOBAL_ACK, struct global_ack, .term = 1, .members = 1);
    rig_settle(b);
    expect_sent(b, 0, 4, GLOBAL_HEARTBEAT, struct global_heartbeat, .term = 1, .leader = 0);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(hierarchical, a_region_that_is_silent_is_asked_member_by_member)
{
    struct rig *b = led();
    rig_crash(b, 3);
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_view(b, 4).leader, rig_view(b, 5).leader);
    cr_expect_neq(rig_view(b, 4).leader, NODE_NONE);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(hierarchical, the_loss_of_the_leaders_region_is_survived)
{
    struct rig *b = led();
    for (node_id id = 0; id < 3; id++)
        rig_crash(b, id);
    rig_run(b, 4 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(rig_view(b, 5).leader, rig_view(b, 8).leader);
    cr_expect_geq(rig_view(b, 5).leader, 3);
    rig_destroy(b);
}

Test(hierarchical, a_leader_that_no_quorum_answers_steps_down)
{
    struct rig *b = led();
    for (node_id id = 0; id < 3; id++)
        for (node_id other = 3; other < 9; other++)
            rig_cut(b, id, other);
    rig_run(b, 1100 * MILLISECOND);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    rig_destroy(b);
}

Test(hierarchical, a_region_that_was_cut_off_comes_back_without_an_election)
{
    struct rig *b = led();
    for (node_id id = 6; id < 9; id++)
        for (node_id other = 0; other < 6; other++)
            rig_cut(b, id, other);
    rig_run(b, 5 * SECOND);
    rig_heal_all(b);
    rig_run(b, 2 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 7).leader, 0);
    rig_destroy(b);
}

Test(hierarchical, a_global_leader_that_loses_its_region_stays_what_it_is)
{
    struct rig *b = led();
    rig_receive(b, 0, 2, REGIONAL_HEARTBEAT, struct regional_heartbeat, .regional_term = 2,
                .term = 1, .leader = 0);
    cr_expect_eq(state_of(b, 0)->regional_role, ROLE_FOLLOWER);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(hierarchical, a_regional_leader_out_of_reach_is_told_through_its_members)
{
    struct rig *b = led();
    rig_cut(b, 0, 3);
    rig_run(b, 3 * SECOND);
    expect_sent(b, 4, 3, GLOBAL_HEARTBEAT, struct global_heartbeat, .term = 1, .leader = 0);
    cr_expect_eq(rig_view(b, 5).leader, 0);
    rig_destroy(b);
}

Test(hierarchical, a_transfer_goes_to_the_leader_of_the_targets_region)
{
    struct rig *b = led();
    rig_admin(b, 0, ADMIN_TRANSFER, 4);
    rig_settle(b);
    expect_role(b, 3, ROLE_LEADER, 2);
    expect_announced(b, 3, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}

Test(hierarchical, a_leader_that_is_stopped_hands_over_to_another_region)
{
    struct rig *b = led();
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_STOP);
    rig_settle(b);
    expect_role(b, 3, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(hierarchical, a_member_that_is_told_to_forget_its_leader_follows_nobody)
{
    struct rig *b = led();
    rig_admin(b, 4, ADMIN_FORGET_LEADER, NODE_NONE);
    cr_expect_eq(rig_view(b, 4).leader, NODE_NONE);
    rig_admin(b, 0, ADMIN_FORGET_LEADER, NODE_NONE);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(hierarchical, without_named_regions_neighbours_are_one_of_about_the_square_root)
{
    struct rig *b = rig_create(&hierarchical_algorithm, 7);
    rig_start_all(b);
    cr_expect_eq(state_of(b, 0)->members, 3);
    cr_expect_eq(state_of(b, 6)->members, 1);
    rig_destroy(b);
    b = rig_create(&hierarchical_algorithm, 7);
    rig_set(b, "region_size", "4");
    rig_start_all(b);
    cr_expect_eq(state_of(b, 0)->members, 4);
    cr_expect_eq(state_of(b, 6)->members, 3);
    rig_destroy(b);
}

Test(hierarchical, timers_are_as_the_options_say)
{
    struct rig *b = rig_create(&hierarchical_algorithm, 3);
    b->draw_least = true;
    rig_set(b, "regional_election_timeout", "210ms..400ms");
    rig_set(b, "regional_heartbeat_interval", "40ms");
    rig_set(b, "global_election_timeout", "700ms..900ms");
    rig_set(b, "global_heartbeat_interval", "120ms");
    rig_start_all(b);
    cr_expect_eq(rig_timer(b, 0, HIERARCHICAL_TIMER_REGIONAL), 210 * MILLISECOND);
    rig_fire(b, 0, HIERARCHICAL_TIMER_REGIONAL);
    cr_expect_eq(rig_timer(b, 0, HIERARCHICAL_TIMER_REGIONAL), 40 * MILLISECOND);
    cr_expect_eq(rig_timer(b, 0, HIERARCHICAL_TIMER_GLOBAL), 700 * MILLISECOND);
    rig_settle(b);
    rig_receive(b, 0, 2, GLOBAL_TIMEOUT_NOW, struct global_timeout_now, .term = 0);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_timer(b, 0, HIERARCHICAL_TIMER_GLOBAL), 120 * MILLISECOND);
    cr_expect_eq(rig_timer(b, 0, HIERARCHICAL_TIMER_QUORUM), 700 * MILLISECOND);
    rig_destroy(b);
}

Test(hierarchical, one_node_is_its_own_region_and_leads)
{
    struct rig *b = rig_create(&hierarchical_algorithm, 1);
    rig_start(b, 0);
    rig_run(b, 2 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(hierarchical, options_without_sense_are_refused)
{
    static const char *const wrong[][2] = {{"regional_heartbeat_interval", "0ms"},
                                           {"global_heartbeat_interval", "0ms"},
                                           {"regional_election_timeout", "1ms..300ms"},
                                           {"global_election_timeout", "1ms..300ms"}};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        struct rig *b = rig_create(&hierarchical_algorithm, 9);
        const char *option = NULL;
        rig_set(b, wrong[i][0], wrong[i][1]);
        cr_expect_not_null(hierarchical_algorithm.check(rig_config(b, 0), 9, &option));
        cr_expect_str_eq(option, wrong[i][0]);
        rig_destroy(b);
    }
}

/* n1 is the global leader, but n2 has become the leader of their region. */
static struct rig *led_by_a_mere_member(void)
{
    struct rig *b = led();
    rig_fire(b, 1, HIERARCHICAL_TIMER_REGIONAL);
    rig_run(b, SECOND);
    cr_assert_eq(state_of(b, 0)->regional_leader, 1);
    cr_assert(rig_leads(b, 0));
    return b;
}

Test(hierarchical, a_leader_that_its_regional_leader_counts_does_not_count_itself_again)
{
    struct rig *b = led_by_a_mere_member();
    rig_crash(b, 2);
    for (node_id id = 6; id < 9; id++)
        rig_crash(b, id);
    rig_run(b, 2 * SECOND);
    cr_expect(rig_leads(b, 0), "five of nine");
    rig_crash(b, 5);
    rig_run(b, 2 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0, "four of nine");
    rig_destroy(b);
}

Test(hierarchical, a_transfer_within_the_leaders_region_goes_to_the_regional_leader)
{
    struct rig *b = led_by_a_mere_member();
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}
