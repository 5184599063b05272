/* The Invitation algorithm with coordinators that announce that they stop. */
#include <criterion/criterion.h>

#include "algorithms/invitation/invitation.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

/* n1 to n4 are one group. The coordinator stops, and its last messages are still on their way. */
static struct rig *group_without_coordinator(const char *handoff, node_id *coordinator,
                                             uint64_t *group)
{
    struct rig *b = rig_create(&invitation_algorithm, 4);
    rig_set(b, "handoff", handoff);
    rig_start_all(b);
    rig_run(b, 2 * SECOND);
    *coordinator = rig_view(b, 0).leader;
    cr_assert_neq(*coordinator, NODE_NONE);
    *group = rig_view(b, 0).term;
    rig_forget(b);
    rig_admin(b, *coordinator, ADMIN_STOP, NODE_NONE);
    return b;
}

Test(invitation_handoff, a_coordinator_that_stops_tells_its_members_and_names_the_best_claim)
{
    node_id old;
    uint64_t group;
    struct rig *b = group_without_coordinator("true", &old, &group);
    node_id next = old == 3 ? 2 : 3;
    for (node_id id = 0; id < 4; id++)
        if (id != old)
            expect_sent(b, old, id, INVITATION_RESIGNATION, struct invitation_resignation,
                        .group = group, .next = id == next);
    cr_expect_eq(rig_sent_count(b, old, NODE_NONE, INVITATION_RESIGNATION), 3);
    rig_destroy(b);
}

/* The next coordinator waits only once for answers: 50 ms. */
Test(invitation_handoff, the_next_coordinator_looks_for_the_others_at_once_and_invites_them)
{
    node_id old;
    uint64_t group;
    struct rig *b = group_without_coordinator("true", &old, &group);
    node_id next = old == 3 ? 2 : 3;
    rig_settle(b);
    cr_expect_gt(rig_sent_count(b, next, NODE_NONE, INVITATION_ARE_YOU_COORDINATOR), 0);
    cr_expect_eq(rig_sent_count(b, NODE_NONE, NODE_NONE, INVITATION_ARE_YOU_COORDINATOR), 3);
    rig_run(b, 51 * MS); /* the invitations have arrived; the stopped node does not accept */
    cr_expect_eq(rig_sent_count(b, next, NODE_NONE, INVITATION_INVITE), 2);
    rig_run(b, 1 * MS);
    for (node_id id = 0; id < 4; id++)
        cr_expect(id == old || rig_view(b, id).leader == next, "n%u", (unsigned) id + 1);
    rig_destroy(b);
}

Test(invitation_handoff, a_resignation_that_is_of_another_group_means_nothing)
{
    struct rig *b = rig_create(&invitation_algorithm, 4);
    rig_start_all(b);
    rig_run(b, 2 * SECOND);
    node_id member = rig_view(b, 0).leader == 0 ? 1 : 0;
    struct node_view before = rig_view(b, member);
    rig_receive(b, member, before.leader, INVITATION_RESIGNATION, struct invitation_resignation,
                .group = before.term - 4, .next = true);
    cr_expect_eq(rig_view(b, member).leader, before.leader);
    cr_expect_eq(rig_view(b, member).term, before.term);
    rig_destroy(b);
}

Test(invitation_handoff, without_the_option_a_coordinator_that_stops_says_nothing)
{
    node_id old;
    uint64_t group;
    struct rig *b = group_without_coordinator("false", &old, &group);
    expect_silence(b);
    rig_destroy(b);
}
