/* Recovery without a disk: Viewstamped Replication Revisited, section 4.3. */
#include <criterion/criterion.h>

#include "algorithms/viewstamped_replication/viewstamped_replication.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

/* All replicas keep nothing on disk, and follow n1. */
static struct rig *diskless(unsigned members)
{
    struct rig *b = rig_create(&viewstamped_replication_algorithm, members);
    rig_set(b, "recovery", "replicas");
    rig_start_all(b);
    rig_run(b, 100 * MS);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_forget(b);
    return b;
}

static struct vr_recovery_response answer_of(struct rig *b, uint64_t view)
{
    return (struct vr_recovery_response){.view = view, .nonce = b->now};
}

static void answer(struct rig *b, node_id to, node_id from, uint64_t view)
{
    struct vr_recovery_response m = answer_of(b, view);
    rig_receive(b, to, from, VR_RECOVERY_RESPONSE, struct vr_recovery_response, .view = m.view,
                .nonce = m.nonce);
}

Test(viewstamped_replication_recovery, a_restarted_replica_asks_all_others_for_the_view)
{
    struct rig *b = diskless(5);
    rig_restart(b, 3);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_sent_count(b, 3, id, VR_RECOVERY), id != 3);
    cr_expect_eq(b->sent_count, 4, "it says nothing else");
    cr_expect_eq(rig_view(b, 3).leader, NODE_NONE);
    rig_destroy(b);
}

/* With five replicas, f is 2: three answers, and one of them from the primary of their latest
 * view. */
Test(viewstamped_replication_recovery, the_view_needs_f_plus_1_answers_with_one_from_its_primary)
{
    struct rig *b = diskless(5);
    rig_restart(b, 3);
    answer(b, 3, 0, 5); /* n1 is the primary of view 5 */
    answer(b, 3, 1, 5);
    answer(b, 3, 1, 5);
    cr_expect_eq(rig_view(b, 3).leader, NODE_NONE, "two replicas are too few");
    answer(b, 3, 2, 5);
    cr_expect_eq(rig_view(b, 3).leader, 0);
    expect_role(b, 3, ROLE_FOLLOWER, 6);
    rig_destroy(b);
}

Test(viewstamped_replication_recovery, the_primary_of_an_earlier_view_does_not_count)
{
    struct rig *b = diskless(5);
    rig_restart(b, 3);
    answer(b, 3, 0, 5);
    answer(b, 3, 2, 5);
    answer(b, 3, 4, 6);
    cr_expect_eq(rig_view(b, 3).leader, NODE_NONE, "n2 is the primary of view 6");
    answer(b, 3, 1, 6);
    cr_expect_eq(rig_view(b, 3).leader, 1);
    rig_destroy(b);
}

Test(viewstamped_replication_recovery, an_answer_to_a_question_before_another_crash_is_ignored)
{
    struct rig *b = diskless(3);
    rig_restart(b, 2);
    struct vr_recovery_response old = answer_of(b, 0);
    rig_advance(b, MS);
    rig_restart(b, 2);
    for (node_id id = 0; id < 2; id++)
        rig_receive(b, 2, id, VR_RECOVERY_RESPONSE, struct vr_recovery_response, .view = old.view,
                    .nonce = old.nonce);
    cr_expect_eq(rig_view(b, 2).leader, NODE_NONE);
    rig_destroy(b);
}

Test(viewstamped_replication_recovery, a_recovering_replica_neither_votes_nor_answers)
{
    struct rig *b = diskless(3);
    rig_crash(b, 0);
    rig_crash(b, 2);
    rig_start(b, 2);
    rig_forget(b);
    rig_receive(b, 2, 1, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_receive(b, 2, 1, VR_RECOVERY, struct vr_question, .nonce = 7);
    rig_receive(b, 2, 1, VR_COMMIT, struct vr_view, .view = 1);
    expect_silence(b);
    cr_expect_eq(rig_view(b, 2).leader, NODE_NONE);
    rig_destroy(b);
}

Test(viewstamped_replication_recovery, a_replica_in_a_view_change_does_not_answer)
{
    struct rig *b = diskless(3);
    rig_fire(b, 1, VR_TIMER_VIEW_CHANGE);
    rig_forget(b);
    rig_receive(b, 1, 2, VR_RECOVERY, struct vr_question, .nonce = 7);
    expect_not_sent(b, 1, 2, VR_RECOVERY_RESPONSE);
    rig_receive(b, 0, 2, VR_RECOVERY, struct vr_question, .nonce = 7);
    expect_sent(b, 0, 2, VR_RECOVERY_RESPONSE, struct vr_recovery_response, .view = 0, .nonce = 7);
    rig_destroy(b);
}

/* The others are still in the view of the replica that restarts, and only that replica could
 * confirm the view. */
Test(viewstamped_replication_recovery, a_restarted_primary_recovers_after_the_next_view_change)
{
    struct rig *b = diskless(3);
    rig_restart(b, 0);
    rig_run(b, 200 * MS);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_run(b, 300 * MS);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    rig_destroy(b);
}

Test(viewstamped_replication_recovery, a_replica_that_lost_its_disk_recovers_like_any_other)
{
    struct rig *b = diskless(3);
    rig_crash(b, 2);
    rig_wipe(b, 2);
    rig_start(b, 2);
    cr_expect_eq(rig_sent_count(b, 2, 0, VR_RECOVERY), 1);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    rig_destroy(b);
}

Test(viewstamped_replication_recovery, no_replica_recovers_after_more_than_f_have_crashed)
{
    struct rig *b = diskless(5);
    for (node_id id = 2; id < 5; id++)
        rig_crash(b, id);
    for (node_id id = 2; id < 5; id++)
        rig_start(b, id);
    rig_run(b, 60 * SECOND);
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_view(b, id).leader, NODE_NONE);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LOST_QUORUM);
    rig_destroy(b);
}

Test(viewstamped_replication_recovery, f_replicas_can_restart_together_again_and_again)
{
    struct rig *b = diskless(5);
    for (unsigned i = 0; i < 50; i++) {
        rig_restart(b, 1 + i % 4);
        rig_restart(b, 1 + (i + 1) % 4);
        rig_run(b, 60 * MS);
        cr_expect_eq(rig_view(b, 1 + i % 4).leader, 0);
        cr_expect_eq(rig_view(b, 1 + (i + 1) % 4).leader, 0);
    }
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

/* Michael, Ports, Sharma and Szekeres 2017, "Recovering Shared Objects Without Stable Storage". At
 * no time are two replicas down or recovering. Yet n2 becomes primary with an old vote of n3, while
 * n1 and n3 are together a majority in the earlier view. With views on disk, this cannot happen. */
Test(viewstamped_replication_recovery, a_vote_from_before_a_crash_elects_a_second_primary)
{
    struct rig *b = diskless(3);
    rig_fire(b, 1, VR_TIMER_VIEW_CHANGE);
    rig_forget(b); /* the messages of n2 are still on their way */
    rig_restart(b, 1);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 1).leader, 0);

    rig_receive(b, 2, 1, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_sent(b, 2, 1, VR_DO_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_forget(b); /* and so are those of n3 */
    rig_restart(b, 2);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 2).leader, 0);

    rig_receive(b, 1, 2, VR_START_VIEW_CHANGE, struct vr_view, .view = 1);
    rig_receive(b, 1, 2, VR_DO_VIEW_CHANGE, struct vr_view, .view = 1);
    expect_role(b, 1, ROLE_LEADER, 2);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 2).leader, 0, "a majority is still in the first view");
    rig_destroy(b);
}

/* Without a disk, no message waits for one. */
Test(viewstamped_replication_recovery, nothing_is_stored)
{
    struct rig *b = diskless(3);
    rig_fire(b, 1, VR_TIMER_VIEW_CHANGE);
    rig_settle(b);
    rig_restart(b, 1);
    cr_expect_eq(rig_sent_count(b, 1, 0, VR_RECOVERY), 1);
    cr_expect_eq(rig_view(b, 1).term, 1, "it knows no view");
    rig_destroy(b);
}
