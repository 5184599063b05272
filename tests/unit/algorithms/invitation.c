/* The Invitation algorithm on its own: the second algorithm of Garcia-Molina 1982, as the manual of
 * IceStorm describes it. */
#include <criterion/criterion.h>

#include "algorithms/invitation/invitation.h"
#include "tests/unit/algorithms/rig.h"

/* A group's number: the counter times the number of nodes, plus the coordinator. */
#define GROUP(nodes, counter, coordinator) ((uint64_t) (nodes) * (counter) + (coordinator))

static struct rig *cluster(unsigned members)
{
    struct rig *b = rig_create(&invitation_algorithm, members);
    rig_start_all(b);
    rig_settle(b);
    return b;
}

static struct rig *merged(unsigned members)
{
    struct rig *b = cluster(members);
    rig_run(b, 400 * MILLISECOND);
    rig_forget(b);
    return b;
}

static const struct invitation *state_of(struct rig *b, node_id id)
{
    return rig_state(b, id);
}

/* Recovery. A node also starts in this way (IceStorm's manual). */
Test(invitation, a_node_starts_as_the_coordinator_of_a_group_of_one)
{
    struct rig *b = cluster(3);
    for (node_id id = 0; id < 3; id++) {
        expect_role(b, id, ROLE_LEADER, GROUP(3, 1, id));
        cr_expect_eq(rig_view(b, id).leader, id);
    }
    expect_silence(b);
    rig_destroy(b);
}

/* Check and Merge: from time to time, coordinators try to join their groups. */
Test(invitation, coordinators_look_for_each_other_and_the_best_invites_first)
{
    struct rig *b = cluster(3);
    rig_run(b, 160 * MILLISECOND);
    expect_sent(b, 0, 2, INVITATION_ARE_YOU_COORDINATOR, struct invitation_ask, .counter = 1);
    expect_sent(b, 2, 0, INVITATION_COORDINATOR_ANSWER, struct invitation_coordinator_answer,
                .counter = 1, .coordinator = true);
    expect_sent(b, 2, 0, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 2, 2),
                .coordinator = 2);
    expect_not_sent(b, 0, NODE_NONE, INVITATION_INVITE);
    expect_role(b, 2, ROLE_LEADER, GROUP(3, 2, 2));
    cr_expect_eq(rig_leader_count(b), 1);
    for (node_id id = 0; id < 3; id++)
        cr_expect_eq(rig_view(b, id).leader, 2);
    rig_destroy(b);
}

/* A merge of groups is a takeover, because no coordinator was lost. A member that lost its
 * coordinator becomes a candidate after a timeout. */
Test(invitation, a_coordinator_that_invites_takes_over_and_a_lone_member_has_lost_its_group)
{
    struct rig *b = cluster(3);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, GROUP(3, 1, 2), NODE_NONE, CAMPAIGN_TIMEOUT);
    rig_run(b, 160 * MILLISECOND);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, GROUP(3, 2, 2), NODE_NONE, CAMPAIGN_TAKEOVER);
    rig_forget(b);
    rig_crash(b, 2);
    rig_run(b, 400 * MILLISECOND);
    expect_announced(b, 1, ANNOUNCED_CAMPAIGN, GROUP(3, 3, 1), NODE_NONE, CAMPAIGN_TIMEOUT);
    rig_destroy(b);
}

Test(invitation, a_higher_priority_is_the_better_claim)
{
    struct rig *b = rig_create(&invitation_algorithm, 3);
    rig_set_priority(b, 1, 5);
    rig_start_all(b);
    rig_run(b, 300 * MILLISECOND);
    expect_role(b, 1, ROLE_LEADER, GROUP(3, 2, 1));
    rig_destroy(b);
}

Test(invitation, the_wait_before_inviting_grows_with_the_better_claims_found)
{
    struct rig *b = cluster(3);
    rig_set(b, "merge_delay", "70ms");
    for (node_id id = 0; id < 3; id++) {
        rig_fire(b, id, INVITATION_TIMER_CHECK);
        for (node_id other = 0; other < 3; other++)
            if (other != id)
                rig_receive(b, id, other, INVITATION_COORDINATOR_ANSWER,
                            struct invitation_coordinator_answer, .counter = 1,
                            .coordinator = true);
        rig_fire(b, id, INVITATION_TIMER_ANSWER);
        cr_expect_eq(rig_timer(b, id, INVITATION_TIMER_MERGE), (2 - id) * 70 * MILLISECOND);
    }
    rig_destroy(b);
}

/* Procedure Check: a node waits for a time proportional to p - i, where p is the highest
 * coordinator found, whether or not the nodes between them are coordinators. */
Test(invitation, the_wait_before_inviting_is_proportional_to_p_minus_i)
{
    struct rig *b = cluster(5);
    rig_set(b, "merge_delay", "70ms");
    rig_fire(b, 0, INVITATION_TIMER_CHECK);
    rig_receive(b, 0, 3, INVITATION_COORDINATOR_ANSWER, struct invitation_coordinator_answer,
                .counter = 1, .coordinator = true);
    rig_fire(b, 0, INVITATION_TIMER_ANSWER);
    cr_expect_eq(rig_timer(b, 0, INVITATION_TIMER_MERGE), 3 * 70 * MILLISECOND);
    rig_destroy(b);
}

Test(invitation, a_coordinator_that_finds_nobody_looks_again_after_the_interval)
{
    struct rig *b = rig_create(&invitation_algorithm, 3);
    rig_set(b, "check_interval", "77ms");
    rig_set(b, "answer_timeout", "33ms");
    rig_start_all(b);
    cr_expect_eq(rig_timer(b, 0, INVITATION_TIMER_CHECK), 77 * MILLISECOND);
    rig_fire(b, 0, INVITATION_TIMER_CHECK);
    cr_expect_eq(rig_timer(b, 0, INVITATION_TIMER_ANSWER), 33 * MILLISECOND);
    rig_fire(b, 0, INVITATION_TIMER_ANSWER);
    cr_expect_eq(rig_timer(b, 0, INVITATION_TIMER_CHECK), 77 * MILLISECOND);
    rig_destroy(b);
}

/* A coordinator that accepts an invitation sends it on to its members, in the name of the inviting
 * coordinator. */
Test(invitation, an_invited_coordinator_brings_its_members_along)
{
    struct rig *b = merged(3);
    rig_receive(b, 2, 0, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 9, 0),
                .coordinator = 0);
    expect_sent(b, 2, 1, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 9, 0),
                .coordinator = 0);
    expect_sent(b, 2, 0, INVITATION_ACCEPT, struct invitation_accept, .group = GROUP(3, 9, 0),
                .forwarded = 1);
    expect_announced(b, 2, ANNOUNCED_STEP_DOWN, GROUP(3, 2, 2), NODE_NONE, STEP_DOWN_HIGHER_TERM);
    rig_receive(b, 1, 2, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 9, 0),
                .coordinator = 0);
    expect_sent(b, 1, 0, INVITATION_ACCEPT, struct invitation_accept, .group = GROUP(3, 9, 0));
    rig_destroy(b);
}

Test(invitation, a_node_that_has_accepted_follows_nobody_until_ready)
{
    struct rig *b = cluster(3);
    rig_receive(b, 1, 2, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 2, 2),
                .coordinator = 2);
    expect_role(b, 1, ROLE_FOLLOWER, GROUP(3, 2, 2));
    cr_expect_eq(rig_view(b, 1).leader, NODE_NONE);
    rig_receive(b, 1, 2, INVITATION_READY, struct invitation_ready, .group = GROUP(3, 1, 2),
                .leads = true);
    cr_expect_eq(rig_view(b, 1).leader, NODE_NONE, "Ready of another group");
    rig_receive(b, 1, 2, INVITATION_READY, struct invitation_ready, .group = GROUP(3, 2, 2),
                .leads = true);
    cr_expect_eq(rig_view(b, 1).leader, 2);
    rig_destroy(b);
}

Test(invitation, a_node_that_is_busy_with_one_invitation_ignores_the_next)
{
    struct rig *b = cluster(3);
    rig_receive(b, 0, 1, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 2, 1),
                .coordinator = 1);
    rig_receive(b, 0, 2, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 2, 2),
                .coordinator = 2);
    expect_sent(b, 0, 1, INVITATION_ACCEPT, struct invitation_accept, .group = GROUP(3, 2, 1));
    expect_not_sent(b, 0, 2, INVITATION_ACCEPT);
    rig_destroy(b);
}

Test(invitation, no_invitation_leads_into_a_group_of_a_lower_number)
{
    struct rig *b = merged(3);
    rig_receive(b, 0, 1, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 1, 1),
                .coordinator = 1);
    expect_silence(b);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    rig_destroy(b);
}

Test(invitation, a_counter_that_is_heard_of_raises_the_next_group_above_it)
{
    struct rig *b = cluster(3);
    rig_receive(b, 0, 1, INVITATION_ARE_YOU_COORDINATOR, struct invitation_ask, .counter = 41);
    rig_crash(b, 1);
    rig_crash(b, 2);
    rig_restart(b, 0);
    expect_role(b, 0, ROLE_LEADER, GROUP(3, 42, 0));
    rig_destroy(b);
}

Test(invitation, an_accept_that_comes_late_is_answered_with_ready)
{
    struct rig *b = cluster(3);
    rig_cut(b, 1, 2);
    rig_run(b, 400 * MILLISECOND);
    uint64_t group = state_of(b, 2)->group;
    rig_forget(b);
    rig_receive(b, 2, 1, INVITATION_ACCEPT, struct invitation_accept, .group = group);
    expect_sent(b, 2, 1, INVITATION_READY, struct invitation_ready, .group = group, .leads = true);
    rig_destroy(b);
}

/* Timeout: from time to time, a member asks whether its coordinator still leads the group. */
Test(invitation, a_member_asks_whether_its_coordinator_is_there)
{
    struct rig *b = merged(3);
    rig_set(b, "watch_interval", "90ms");
    rig_fire(b, 0, INVITATION_TIMER_WATCH);
    expect_sent(b, 0, 2, INVITATION_ARE_YOU_THERE, struct invitation_group,
                .group = GROUP(3, 2, 2));
    rig_settle(b);
    expect_sent(b, 2, 0, INVITATION_THERE_ANSWER, struct invitation_there_answer,
                .group = GROUP(3, 2, 2), .there = true, .leads = true);
    cr_expect_eq(rig_timer(b, 0, INVITATION_TIMER_WATCH), 90 * MILLISECOND);
    rig_destroy(b);
}

/* If the coordinator does not answer, the member forms a group of its own (Recovery). */
Test(invitation, a_member_without_answers_recovers_after_its_attempts)
{
    struct rig *b = merged(3);
    rig_set(b, "attempts", "3");
    rig_crash(b, 2);
    for (int i = 0; i < 3; i++) {
        rig_fire(b, 0, INVITATION_TIMER_WATCH);
        cr_expect_eq(rig_view(b, 0).leader, 2);
    }
    rig_fire(b, 0, INVITATION_TIMER_WATCH);
    expect_role(b, 0, ROLE_LEADER, GROUP(3, 3, 0));
    rig_destroy(b);
}

Test(invitation, a_coordinator_of_another_group_denies_that_it_is_there)
{
    struct rig *b = merged(3);
    rig_receive(b, 2, 0, INVITATION_ARE_YOU_THERE, struct invitation_group,
                .group = GROUP(3, 1, 2));
    expect_sent(b, 2, 0, INVITATION_THERE_ANSWER, struct invitation_there_answer,
                .group = GROUP(3, 1, 2), .there = false);
    rig_receive(b, 0, 2, INVITATION_THERE_ANSWER, struct invitation_there_answer,
                .group = GROUP(3, 1, 2), .there = false);
    cr_expect_eq(rig_view(b, 0).leader, 2, "that was about a group before");
    rig_receive(b, 0, 2, INVITATION_THERE_ANSWER, struct invitation_there_answer,
                .group = GROUP(3, 2, 2), .there = false);
    expect_role(b, 0, ROLE_LEADER, GROUP(3, 3, 0));
    rig_destroy(b);
}

Test(invitation, a_cut_leaves_a_coordinator_on_each_side_and_its_end_one)
{
    struct rig *b = merged(5);
    for (node_id low = 0; low < 3; low++) {
        rig_cut(b, low, 3);
        rig_cut(b, low, 4);
    }
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    cr_expect_eq(rig_view(b, 3).leader, 4);
    rig_heal_all(b);
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(invitation, no_number_is_used_twice_by_a_coordinator_that_restarts)
{
    struct rig *b = cluster(3);
    rig_restart(b, 1);
    expect_role(b, 1, ROLE_LEADER, GROUP(3, 2, 1));
    rig_destroy(b);
}

Test(invitation, an_invitation_waits_until_its_number_is_durable)
{
    struct rig *b = cluster(3);
    b->sync_at_once = false;
    rig_receive(b, 2, 0, INVITATION_COORDINATOR_ANSWER, struct invitation_coordinator_answer,
                .counter = 1, .coordinator = true);
    rig_fire(b, 2, INVITATION_TIMER_CHECK);
    rig_fire(b, 2, INVITATION_TIMER_ANSWER);
    rig_fire(b, 2, INVITATION_TIMER_MERGE);
    expect_not_sent(b, 2, NODE_NONE, INVITATION_INVITE);
    rig_sync(b, 2);
    cr_expect_eq(rig_sent_count(b, 2, 0, INVITATION_INVITE), 1);
    rig_destroy(b);
}

/* IceStorm: replication needs a group with a majority, from the start and all the time. */
Test(invitation, with_a_majority_required_a_smaller_group_has_no_leader)
{
    struct rig *b = rig_create(&invitation_algorithm, 5);
    rig_set(b, "require_majority", "true");
    rig_start_all(b);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, SECOND);
    cr_expect_eq(rig_view(b, 0).leader, 4);
    for (node_id low = 0; low < 3; low++) {
        rig_cut(b, low, 3);
        rig_cut(b, low, 4);
    }
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(rig_view(b, 3).leader, NODE_NONE);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    cr_expect_eq(rig_announced_count(b, 4, ANNOUNCED_STEP_DOWN), 1);
    rig_destroy(b);
}

/* The group had no leader when this member joined it. The Ready that told of the majority was lost,
 * but the coordinator still answers. */
Test(invitation, an_answer_tells_a_member_of_the_leader_whose_ready_it_missed)
{
    struct rig *b = cluster(3);
    rig_receive(b, 0, 2, INVITATION_INVITE, struct invitation_invite, .group = GROUP(3, 2, 2),
                .coordinator = 2);
    rig_receive(b, 0, 2, INVITATION_READY, struct invitation_ready, .group = GROUP(3, 2, 2),
                .leads = false);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_receive(b, 0, 2, INVITATION_THERE_ANSWER, struct invitation_there_answer,
                .group = GROUP(3, 2, 2), .there = true, .leads = true);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    rig_destroy(b);
}

Test(invitation, a_coordinator_that_is_stopped_leads_no_more)
{
    struct rig *b = merged(3);
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    expect_announced(b, 2, ANNOUNCED_STEP_DOWN, GROUP(3, 2, 2), NODE_NONE, STEP_DOWN_STOP);
    cr_expect(!rig_is_up(b, 2));
    rig_run(b, SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(invitation, options_without_sense_are_refused)
{
    static const char *const wrong[][2] = {{"check_interval", "0ms"},
                                           {"watch_interval", "0ms"},
                                           {"answer_timeout", "0ms"},
                                           {"attempts", "0"}};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        struct rig *b = rig_create(&invitation_algorithm, 3);
        const char *option = NULL;
        rig_set(b, wrong[i][0], wrong[i][1]);
        cr_expect_not_null(invitation_algorithm.check(rig_config(b, 0), 3, &option));
        cr_expect_str_eq(option, wrong[i][0]);
        rig_destroy(b);
    }
}

/* The paper's Check begins with an empty set of coordinators. */
Test(invitation, a_member_that_recovers_invites_nobody_whom_it_found_before_it_joined)
{
    struct rig *b = merged(2);
    rig_crash(b, 1);
    rig_run(b, 2 * SECOND);
    expect_not_sent(b, 0, 1, INVITATION_INVITE);
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_STEP_DOWN), 0);
    expect_role(b, 0, ROLE_LEADER, GROUP(2, 3, 0));
    rig_destroy(b);
}
