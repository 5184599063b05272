/* Bully with additions to the original algorithm: adaptive timeouts and the circuit breaker. */
#include <criterion/criterion.h>

#include "algorithms/bully/bully.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

static struct rig *cluster(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&bully_algorithm, members);
    rig_set(b, option, text);
    rig_start_all(b);
    return b;
}

Test(bully_techniques, a_member_waits_by_the_rhythm_of_the_coordinators_heartbeats)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    rig_set(b, "timeouts", "phi_accrual");
    rig_set(b, "detection_timeout", "1s");
    rig_set(b, "window", "20");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    cr_expect_lt(rig_timer(b, 0, TIMER_DETECTION), 153 * MS); /* at most 100 + 5.226 × 10 */
    rig_destroy(b);
}

/* Answers arrive at once here. So the timeout consists only of the deviations. */
Test(bully_techniques, a_member_that_probes_waits_by_the_rhythm_of_the_answers)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    rig_set(b, "timeouts", "phi_accrual");
    rig_set(b, "detection", "probe");
    rig_set(b, "window", "20");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    sim_ns wait = rig_timer(b, 0, TIMER_DETECTION);
    cr_expect(wait > 52 * MS && wait < 53 * MS, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(bully_techniques, a_member_of_bully_holds_no_more_elections_and_waits_for_a_coordinator)
{
    struct rig *b = cluster(3, "breaker_elections", "3");
    rig_settle(b);
    rig_isolate(b, 0); /* n1 has had elections at the start, and after the silence */
    rig_forget(b);
    rig_fire(b, 0, TIMER_DETECTION);
    rig_fire(b, 0, TIMER_ELECTION); /* nobody answers, so n1 becomes coordinator */
    expect_role(b, 0, ROLE_LEADER, rig_view(b, 0).term);
    rig_receive(b, 0, 2, HEARTBEAT, struct bully_message, .counter = 7);
    for (int i = 0; i < 3; i++) {
        rig_fire(b, 0, TIMER_DETECTION);
        if (rig_view(b, 0).role != ROLE_CANDIDATE)
            break;
        rig_receive(b, 0, 2, HEARTBEAT, struct bully_message, .counter = 7);
    }
    expect_role(b, 0, ROLE_FOLLOWER, 7);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    cr_expect_gt(rig_timer(b, 0, TIMER_DETECTION), 3 * SECOND);
    rig_destroy(b);
}

/* After a pause, the estimate can stay below the heartbeat interval, because akka's rule does not
 * record an interval that ended a suspicion. So Bully then guarantees no agreement. */
Test(bully_techniques, agreement_is_guaranteed_with_fixed_timeouts_only)
{
    struct rig *b = rig_create(&bully_algorithm, 3);
    rig_set(b, "timeouts", "phi_accrual");
    const void *config = rig_config(b, 0);
    cr_expect_eq(bully_algorithm.promises_with(config, 3) & EVENTUAL_AGREEMENT, 0);
    rig_set(b, "timeouts", "fixed");
    cr_expect_neq(bully_algorithm.promises_with(rig_config(b, 0), 3) & EVENTUAL_AGREEMENT, 0);
    rig_destroy(b);
}
