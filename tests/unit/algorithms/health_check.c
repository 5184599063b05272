/* Primary and standbys: which standby promotes itself, and when. */
#include <criterion/criterion.h>

#include "algorithms/health_check.h"
#include "tests/unit/algorithms/rig.h"

/* Standbys check once a second, and need three failures in a row. So the first promotion comes
 * after four seconds. */
static struct rig *cluster(unsigned members)
{
    struct rig *b = rig_create(&health_check_algorithm, members);
    rig_start_all(b);
    return b;
}

static void checks(struct rig *b, unsigned count)
{
    rig_run(b, count * SECOND);
}

Test(health_check, the_first_in_line_promotes_itself_when_nobody_says_that_it_is_primary)
{
    struct rig *b = cluster(3);
    checks(b, 3);
    expect_role(b, 0, ROLE_FOLLOWER, 0);
    checks(b, 1);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    rig_destroy(b);
}

Test(health_check, the_line_goes_by_priority_before_number)
{
    struct rig *b = rig_create(&health_check_algorithm, 3);
    rig_set_priority(b, 2, 5);
    rig_start_all(b);
    checks(b, 4);
    expect_role(b, 2, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(health_check, the_next_in_line_follows_a_dead_primary_after_three_missed_checks)
{
    struct rig *b = cluster(3);
    checks(b, 5);
    rig_crash(b, 0);
    checks(b, 2);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    checks(b, 2);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(rig_view(b, 2).leader, 1);
    rig_destroy(b);
}

Test(health_check, a_standby_waits_while_one_before_it_lives)
{
    struct rig *b = cluster(3);
    checks(b, 5);
    rig_cut(b, 2, 0); /* n3 does not reach the primary, but n2 reaches both */
    checks(b, 10);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

/* With a quorum, this would be impossible. */
Test(health_check, a_cut_off_primary_goes_on_beside_the_new_one_and_yields_when_they_meet)
{
    struct rig *b = cluster(3);
    checks(b, 5);
    rig_isolate(b, 0);
    checks(b, 5);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_heal_all(b);
    checks(b, 2);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    rig_destroy(b);
}

Test(health_check, two_primaries_of_one_epoch_are_settled_by_the_line)
{
    struct rig *b = cluster(2);
    rig_isolate(b, 0);
    checks(b, 6);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 1, ROLE_LEADER, 1);
    rig_heal_all(b);
    checks(b, 2);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

Test(health_check, an_old_primary_comes_back_as_standby_unless_failback_is_on)
{
    static const char *const words[] = {"false", "true"};
    for (int failback = 0; failback < 2; failback++) {
        struct rig *b = rig_create(&health_check_algorithm, 3);
        rig_set(b, "failback", words[failback]);
        rig_start_all(b);
        checks(b, 5);
        rig_crash(b, 0);
        checks(b, 5);
        rig_restart(b, 0);
        checks(b, 5);
        expect_role(b, failback ? 0 : 1, ROLE_LEADER, failback ? 3 : 2);
        if (failback)
            expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 3, NODE_NONE, CAMPAIGN_TAKEOVER);
        rig_destroy(b);
    }
}

Test(health_check, a_primary_that_shuts_down_says_so_and_costs_no_missed_check)
{
    struct rig *b = cluster(3);
    checks(b, 5);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 2);
    cr_expect_eq(rig_view(b, 2).leader, 1);
    rig_destroy(b);
}

/* The primary must not stay in the older epoch. Otherwise this standby would follow nobody for
 * ever. */
Test(health_check, a_primary_that_hears_of_a_later_epoch_without_one_goes_on_under_a_newer)
{
    struct rig *b = cluster(3);
    checks(b, 5);
    rig_receive(b, 0, 2, HEALTH_CHECK, struct health_check, .epoch = 5, .primary = NODE_NONE);
    expect_role(b, 0, ROLE_LEADER, 6);
    expect_sent(b, 0, 2, HEALTH_PROMOTED, struct health_promoted, .epoch = 6);
    rig_destroy(b);
}

Test(health_check, a_check_that_is_on_its_way_is_not_missed_when_the_primary_resigns)
{
    struct rig *b = rig_create(&health_check_algorithm, 3);
    rig_set(b, "failures", "1");
    rig_start_all(b);
    checks(b, 5);
    rig_fire(b, 2, HEALTH_TIMER_CHECK);
    rig_receive(b, 2, 0, HEALTH_RESIGNED, struct health_promoted, .epoch = 1);
    expect_role(b, 2, ROLE_FOLLOWER, 1);
    rig_fire(b, 1, HEALTH_TIMER_CHECK);
    rig_receive(b, 1, 0, HEALTH_RESIGNED, struct health_promoted, .epoch = 1);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}
