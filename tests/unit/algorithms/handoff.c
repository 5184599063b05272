/* Graceful stops in algorithms in which the highest node leads: the coordinator announces that it
 * stops. */
#include <criterion/criterion.h>

#include "algorithms/bully/bully.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

/* ---- Bully ----------------------------------------------------------------------------------- */

/* n4 of four nodes is the coordinator, and stops. Its last messages are still on their way. */
static struct rig *bully_that_stops(const char *option, const char *text)
{
    struct rig *b = rig_create(&bully_algorithm, 4);
    rig_set(b, "handoff", "true");
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    rig_run(b, 1 * SECOND);
    expect_role(b, 3, ROLE_LEADER, rig_view(b, 3).term);
    rig_forget(b);
    rig_admin(b, 3, ADMIN_STOP, NODE_NONE);
    cr_assert_not(rig_is_up(b, 3));
    return b;
}

Test(handoff, the_next_in_line_coordinates_as_soon_as_the_coordinator_announces_its_stop)
{
    struct rig *b = bully_that_stops(NULL, NULL);
    expect_announced(b, 3, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_STOP);
    for (node_id id = 0; id < 3; id++)
        expect_sent(b, 3, id, RESIGNATION, struct bully_message, .counter = 1);
    rig_settle(b);
    expect_role(b, 2, ROLE_LEADER, 2);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    expect_not_sent(b, NODE_NONE, 3, ELECTION);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    rig_destroy(b);
}

Test(handoff, a_coordinator_of_bully_that_needs_a_majority_hands_over_at_once_too)
{
    struct rig *b = bully_that_stops("require_majority", "true");
    rig_settle(b);
    cr_expect_eq(rig_view(b, 2).role, ROLE_LEADER);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    rig_destroy(b);
}

Test(handoff, members_that_probe_stop_probing_the_coordinator_that_goes)
{
    struct rig *b = bully_that_stops("detection", "probe");
    rig_isolate(b, 2);
    rig_receive(b, 0, 3, RESIGNATION, struct bully_message, .counter = 1);
    cr_expect_lt(rig_timer(b, 0, TIMER_HEARTBEAT), 0);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_destroy(b);
}

/* Candidates that met a better one wait for the same time: 2 T_m + T_p, and then 2 (T_m + T_p). */
Test(handoff, the_others_become_candidates_when_the_next_in_line_is_silent)
{
    struct rig *b = bully_that_stops(NULL, NULL);
    rig_isolate(b, 2);
    rig_settle(b);
    rig_receive(b, 1, 3, RESIGNATION, struct bully_message, .counter = 1);
    cr_expect_eq(rig_timer(b, 1, TIMER_DETECTION), 43 * MS);
    rig_run(b, 70 * MS);
    cr_expect_eq(rig_view(b, 1).role, ROLE_LEADER);
    rig_destroy(b);
}

Test(handoff, a_resignation_from_an_earlier_leadership_or_another_node_means_nothing)
{
    struct rig *b = rig_create(&bully_algorithm, 4);
    rig_start_all(b);
    rig_run(b, 1 * SECOND);
    rig_receive(b, 2, 3, RESIGNATION, struct bully_message, .counter = 0);
    rig_receive(b, 2, 1, RESIGNATION, struct bully_message, .counter = 1);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    cr_expect_eq(rig_view(b, 2).leader, 3);
    rig_destroy(b);
}

Test(handoff, the_circuit_breaker_holds_back_the_next_in_line)
{
    struct rig *b = bully_that_stops("breaker_elections", "1");
    rig_settle(b);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    cr_expect_gt(rig_timer(b, 2, TIMER_DETECTION), 3 * SECOND);
    rig_destroy(b);
}

Test(handoff, without_the_option_a_stopped_coordinator_of_bully_is_missed_by_its_silence)
{
    struct rig *b = bully_that_stops("handoff", "false");
    expect_silence(b);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 2).leader, 3);
    rig_destroy(b);
}
