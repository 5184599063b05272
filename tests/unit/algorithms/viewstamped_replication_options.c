/* Options that Conclave adds to Viewstamped Replication: leases of the primary (section 6.3 of VR
 * Revisited), load-aware leadership, and pre-votes before a new view. */
#include <criterion/criterion.h>

#include "algorithms/viewstamped_replication/viewstamped_replication.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND
#define S SECOND

static struct rig *replicas(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&viewstamped_replication_algorithm, members);
    rig_set(b, option, text);
    rig_start_all(b);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    return b;
}

/* ---- Leases ---------------------------------------------------------------------------------- */

/* n1 has sent a Commit, and all replicas have answered. */
static struct rig *leased(unsigned members)
{
    struct rig *b = replicas(members, "leader_lease", "true");
    rig_fire(b, 0, VR_TIMER_COMMIT);
    rig_settle(b);
    rig_forget(b);
    return b;
}

Test(viewstamped_replication_options, a_lease_runs_from_the_sending_of_the_commit_that_was_answered)
{
    struct rig *b = rig_create(&viewstamped_replication_algorithm, 3);
    rig_set(b, "leader_lease", "true");
    rig_set(b, "clock_drift_bound", "0ppm");
    rig_start_all(b);
    rig_settle(b);
    rig_fire(b, 0, VR_TIMER_COMMIT);
    sim_ns sent = b->now;
    cr_expect_eq(rig_view(b, 0).lease_until, 0);
    rig_advance(b, 20 * MS);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 0).lease_until, sent + 300 * MS);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_lease_is_shorter_by_what_clocks_may_differ)
{
    struct rig *b = replicas(3, "leader_lease", "true");
    rig_fire(b, 0, VR_TIMER_COMMIT);
    sim_ns sent = b->now;
    rig_settle(b);
    sim_ns lease = rig_view(b, 0).lease_until - sent; /* 300 ms / 1.001 */
    cr_expect(lease > 299 * MS && lease < 300 * MS, "%lld", (long long) lease);
    cr_expect_gt(viewstamped_replication_algorithm.drift_bound(rig_config(b, 0)), 400000);
    cr_expect_lt(viewstamped_replication_algorithm.drift_bound(rig_config(b, 0)), 500000);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_lease_needs_the_answers_of_a_quorum_to_one_commit)
{
    struct rig *b = replicas(5, "leader_lease", "true");
    rig_forget(b);
    rig_fire(b, 0, VR_TIMER_COMMIT);
    sim_ns first = b->now;
    rig_fire(b, 0, VR_TIMER_COMMIT);
    sim_ns second = b->now;
    rig_receive(b, 0, 1, VR_COMMIT_OK, struct vr_commit_ok, .view = 0, .sent = first);
    cr_expect_eq(rig_view(b, 0).lease_until, 0);
    rig_receive(b, 0, 2, VR_COMMIT_OK, struct vr_commit_ok, .view = 0, .sent = second);
    /* both replicas have answered the first Commit or a later one */
    sim_ns early = rig_view(b, 0).lease_until;
    cr_expect(early > first && early < first + 300 * MS);
    rig_receive(b, 0, 1, VR_COMMIT_OK, struct vr_commit_ok, .view = 0, .sent = second);
    cr_expect_eq(rig_view(b, 0).lease_until, early + second - first);
    rig_receive(b, 0, 3, VR_COMMIT_OK, struct vr_commit_ok, .view = 7, .sent = second + S);
    cr_expect_eq(rig_view(b, 0).lease_until, early + second - first);
    rig_destroy(b);
}

/* VR Revisited, section 6.3: a new view cannot start before all leases have ended. */
Test(viewstamped_replication_options,
     a_replica_that_gave_a_lease_joins_no_view_change_before_its_end)
{
    struct rig *b = leased(5);
    rig_receive(b, 2, 4, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_receive(b, 2, 4, VR_DO_VIEW_CHANGE, struct vr_view, .view = 2);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    rig_advance(b, 299 * MS);
    rig_receive(b, 2, 4, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    rig_advance(b, 1 * MS);
    rig_receive(b, 2, 4, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_role(b, 2, ROLE_CANDIDATE, 2);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_view_that_has_begun_is_followed_whatever_was_promised)
{
    struct rig *b = leased(5);
    rig_receive(b, 2, 3, VR_START_VIEW, struct vr_view, .view = 3);
    cr_expect_eq(rig_view(b, 2).leader, 3);
    rig_destroy(b);
}

Test(viewstamped_replication_options, after_a_restart_it_acts_as_if_it_had_just_promised)
{
    struct rig *b = leased(5);
    rig_advance(b, 299 * MS);
    rig_restart(b, 2);
    rig_receive(b, 2, 4, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_role(b, 2, ROLE_CANDIDATE, 1);
    rig_advance(b, 300 * MS);
    rig_receive(b, 2, 4, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_role(b, 2, ROLE_CANDIDATE, 2);
    rig_destroy(b);
}

Test(viewstamped_replication_options,
     a_primary_gives_its_lease_up_when_the_view_changes_and_says_so)
{
    struct rig *b = leased(5);
    rig_receive(b, 0, 4, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    cr_expect_eq(rig_view(b, 0).lease_until, 0);
    expect_sent(b, 0, 2, VR_HAND_OVER, struct vr_hand_over, .view = 1, .released = 0);
    expect_not_sent(b, 0, NODE_NONE, VR_START_VIEW_CHANGE);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(viewstamped_replication_options,
     a_primary_frees_no_replica_from_its_promise_to_a_later_primary)
{
    struct rig *b = leased(5);
    rig_receive(b, 2, 1, VR_TIMED_COMMIT, struct vr_timed_commit, .view = 1);
    rig_receive(b, 2, 0, VR_HAND_OVER, struct vr_hand_over, .view = 5, .released = 0);
    expect_role(b, 2, ROLE_FOLLOWER, 2);
    rig_receive(b, 2, 1, VR_HAND_OVER, struct vr_hand_over, .view = 5, .released = 1);
    expect_role(b, 2, ROLE_CANDIDATE, 6);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_transfer_with_a_lease_is_as_fast_as_one_without)
{
    struct rig *b = leased(5);
    rig_admin(b, 0, ADMIN_TRANSFER, 3);
    rig_settle(b);
    expect_role(b, 3, ROLE_LEADER, 4);
    rig_fire(b, 3, VR_TIMER_COMMIT);
    rig_settle(b);
    cr_expect_gt(rig_view(b, 3).lease_until, b->now);
    rig_admin(b, 3, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    expect_role(b, 4, ROLE_LEADER, 5);
    rig_destroy(b);
}

/* n4 ignored the earlier request, and waited for its own timer. */
Test(viewstamped_replication_options, a_later_candidate_gets_the_same_request_again)
{
    struct rig *b = leased(5);
    rig_advance(b, 300 * MS);
    rig_fire(b, 2, VR_TIMER_VIEW_CHANGE);
    rig_forget(b);
    rig_receive(b, 2, 3, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_sent(b, 2, 3, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_receive(b, 2, 1, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_sent(b, 2, 1, VR_DO_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_destroy(b);
}

Test(viewstamped_replication_options, leases_are_exclusive_where_two_quorums_meet)
{
    struct rig *b = rig_create(&viewstamped_replication_algorithm, 5);
    static const char *const quorums[] = {"majority", "all", "weighted", "3", "2"};
    uint32_t (*properties_with)(const void *, unsigned)
        = viewstamped_replication_algorithm.promises_with;
    cr_expect_eq(properties_with(rig_config(b, 0), 5) & LEASE_EXCLUSIVE, 0);
    rig_set(b, "leader_lease", "true");
    for (unsigned i = 0; i < 5; i++) {
        rig_set(b, "quorum", quorums[i]);
        cr_expect_eq((properties_with(rig_config(b, 0), 5) & LEASE_EXCLUSIVE) != 0, i < 4, "%s",
                     quorums[i]);
    }
    rig_destroy(b);
}

/* ---- Load ------------------------------------------------------------------------------------ */

Test(viewstamped_replication_options, a_busy_primary_moves_on_to_the_view_of_the_least_busy)
{
    struct rig *b = replicas(5, "load_aware", "true");
    static const uint32_t loads[] = {900, 500, 850, 200, 200};
    for (node_id id = 1; id < 5; id++)
        rig_set_load(b, id, loads[id]);
    rig_run(b, 200 * MS);
    rig_set_load(b, 0, loads[0]);
    rig_run(b, 200 * MS);
    expect_role(b, 3, ROLE_LEADER, 4);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 4, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_replica_that_has_not_answered_lately_is_not_chosen)
{
    struct rig *b = replicas(3, "load_aware", "true");
    rig_run(b, 200 * MS);
    rig_crash(b, 1);
    rig_run(b, 400 * MS);
    rig_set_load(b, 0, 900);
    rig_set_load(b, 2, 700);
    rig_run(b, 200 * MS);
    expect_role(b, 2, ROLE_LEADER, 3);
    rig_destroy(b);
}

Test(viewstamped_replication_options, where_all_are_busy_the_primary_stays)
{
    struct rig *b = replicas(3, "load_aware", "true");
    for (node_id id = 0; id < 3; id++)
        rig_set_load(b, id, 900 - id);
    rig_run(b, 2 * S);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(viewstamped_replication_options, the_threshold_decides_which_replica_is_busy)
{
    struct rig *b = replicas(3, "load_aware", "true");
    rig_set(b, "load_threshold", "95%");
    rig_set_load(b, 0, 900);
    rig_run(b, 2 * S);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_set(b, "load_threshold", "90%");
    rig_run(b, 200 * MS);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(viewstamped_replication_options, without_an_option_commits_are_not_answered)
{
    struct rig *b = replicas(3, "load_aware", "false");
    rig_run(b, 1 * S);
    expect_not_sent(b, NODE_NONE, NODE_NONE, VR_COMMIT_OK);
    expect_not_sent(b, NODE_NONE, NODE_NONE, VR_TIMED_COMMIT);
    cr_expect_eq(rig_view(b, 0).lease_until, 0);
    rig_destroy(b);
}

/* ---- Asking before the view is raised -------------------------------------------------------- */

Test(viewstamped_replication_options, a_replica_that_is_cut_off_raises_no_view_and_disturbs_nobody)
{
    struct rig *b = replicas(5, "pre_vote", "true");
    rig_isolate(b, 3);
    rig_run(b, 3 * S);
    expect_role(b, 3, ROLE_PRE_CANDIDATE, 1);
    cr_expect_eq(rig_view(b, 3).leader, NODE_NONE);
    rig_heal_all(b);
    rig_run(b, 100 * MS);
    expect_role(b, 3, ROLE_FOLLOWER, 1);
    cr_expect_eq(rig_view(b, 3).leader, 0);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_replica_that_hears_the_primary_does_not_agree)
{
    struct rig *b = replicas(5, "pre_vote", "true");
    rig_fire(b, 0, VR_TIMER_COMMIT);
    rig_settle(b);
    rig_forget(b);
    for (node_id id = 0; id < 3; id++)
        rig_receive(b, id, 4, VR_PRE_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_silence(b);
    rig_advance(b, 300 * MS);
    rig_receive(b, 2, 4, VR_PRE_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_sent(b, 2, 4, VR_PRE_VIEW_CHANGE_OK, struct vr_view, .view = 1);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_view_is_raised_when_a_quorum_hears_nobody)
{
    struct rig *b = replicas(5, "pre_vote", "true");
    rig_forget(b);
    rig_fire(b, 3, VR_TIMER_VIEW_CHANGE);
    expect_sent(b, 3, 1, VR_PRE_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_announced(b, 3, ANNOUNCED_PRE_CAMPAIGN, 2, NODE_NONE, 0);
    rig_receive(b, 3, 1, VR_PRE_VIEW_CHANGE_OK, struct vr_view, .view = 1);
    rig_receive(b, 3, 1, VR_PRE_VIEW_CHANGE_OK, struct vr_view, .view = 1);
    rig_receive(b, 3, 2, VR_PRE_VIEW_CHANGE_OK, struct vr_view, .view = 2);
    expect_role(b, 3, ROLE_PRE_CANDIDATE, 1);
    rig_receive(b, 3, 2, VR_PRE_VIEW_CHANGE_OK, struct vr_view, .view = 1);
    expect_role(b, 3, ROLE_CANDIDATE, 2);
    expect_sent(b, 3, 0, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_destroy(b);
}

Test(viewstamped_replication_options, with_a_primary_that_is_down_another_leads_all_the_same)
{
    struct rig *b = replicas(5, "pre_vote", "true");
    rig_crash(b, 0);
    rig_crash(b, 1);
    rig_run(b, 3 * S);
    expect_role(b, 2, ROLE_LEADER, 3);
    rig_destroy(b);
}

/* Late answers must not make the new primary leave its view. Otherwise it would follow nobody. */
Test(viewstamped_replication_options, a_new_primary_asks_for_the_next_view_no_more)
{
    struct rig *b = replicas(5, "pre_vote", "true");
    rig_receive(b, 1, 2, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_fire(b, 1, VR_TIMER_VIEW_CHANGE);
    expect_sent(b, 1, 2, VR_PRE_VIEW_CHANGE, struct vr_view, .view = 2);
    for (node_id id = 2; id < 5; id++)
        rig_receive(b, 1, id, VR_DO_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(rig_view(b, 1).leader, 1);
    for (node_id id = 2; id < 5; id++)
        rig_receive(b, 1, id, VR_PRE_VIEW_CHANGE_OK, struct vr_view, .view = 2);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}

/* The other replica is in a later view and cannot return. Only a view above both brings the
 * replicas together. */
Test(viewstamped_replication_options, a_replica_in_a_later_view_gets_agreement)
{
    struct rig *b = replicas(5, "pre_vote", "true");
    rig_fire(b, 0, VR_TIMER_COMMIT);
    rig_settle(b);
    rig_forget(b);
    rig_receive(b, 2, 4, VR_PRE_VIEW_CHANGE, struct vr_view, .view = 2);
    expect_sent(b, 2, 4, VR_PRE_VIEW_CHANGE_OK, struct vr_view, .view = 2);
    rig_destroy(b);
}

Test(viewstamped_replication_options, a_primary_is_guaranteed_later_with_leases_and_with_questions)
{
    static const char *const later[] = {"leader_lease", "pre_vote"};
    for (size_t i = 0; i < sizeof later / sizeof *later; i++) {
        struct rig *b = rig_create(&viewstamped_replication_algorithm, 5);
        sim_ns plain = viewstamped_replication_algorithm.liveness_bound(rig_config(b, 0), 5);
        rig_set(b, later[i], "true");
        cr_expect_gt(viewstamped_replication_algorithm.liveness_bound(rig_config(b, 0), 5), plain,
                     "%s", later[i]);
        rig_destroy(b);
    }
}

Test(viewstamped_replication_options, a_negative_drift_is_refused)
{
    struct rig *b = rig_create(&viewstamped_replication_algorithm, 5);
    const char *option = NULL;
    struct vr_config *c = rig_config(b, 0);
    c->clock_drift_bound = -1;
    cr_expect_not_null(viewstamped_replication_algorithm.check(c, 5, &option));
    cr_expect_str_eq(option, "clock_drift_bound");
    rig_destroy(b);
}
