/* Raft with priorities, and with busy nodes. */
#include <criterion/criterion.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

static sim_ns first_timeout(struct rig *b, node_id id)
{
    rig_restart(b, id);
    return rig_timer(b, id, TIMER_ELECTION);
}

static struct rig *with_priorities(int32_t n1, int32_t n2, int32_t n3)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "priority_timeouts", "true");
    rig_set_priority(b, 0, n1);
    rig_set_priority(b, 1, n2);
    rig_set_priority(b, 2, n3);
    rig_start_all(b);
    return b;
}

Test(raft_timing, higher_priorities_draw_from_earlier_parts_of_the_range)
{
    struct rig *b = with_priorities(1, 3, 2);
    for (int i = 0; i < 200; i++) {
        sim_ns n1 = first_timeout(b, 0), n2 = first_timeout(b, 1), n3 = first_timeout(b, 2);
        cr_assert(n2 >= 150 * MS && n2 <= 200 * MS && n3 >= 200 * MS && n3 <= 250 * MS
                  && n1 >= 250 * MS && n1 <= 300 * MS);
    }
    rig_destroy(b);
}

static struct rig *aware(void)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "load_aware", "true");
    rig_set(b, "load_threshold", "80%");
    rig_start_all(b);
    return b;
}

Test(raft_timing, a_busy_follower_waits_longer_by_its_load)
{
    struct rig *b = aware();
    b->draw_least = true;
    rig_set_load(b, 0, 700);
    cr_expect_eq(first_timeout(b, 0), 150 * MS);
    rig_set_load(b, 0, 800);
    cr_expect_eq(first_timeout(b, 0), 270 * MS);
    rig_set_load(b, 0, 5000); /* any load above 100 % counts as 100 % */
    cr_expect_eq(first_timeout(b, 0), 300 * MS);
    rig_destroy(b);
}

Test(raft_timing, without_load_aware_load_changes_nothing)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_start_all(b);
    b->draw_least = true;
    rig_set_load(b, 0, 1000);
    cr_expect_eq(first_timeout(b, 0), 150 * MS);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_run(b, 1 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_not_sent(b, 1, 0, LOAD_REPORT);
    rig_destroy(b);
}

static struct rig *led_by_n1(void)
{
    struct rig *b = aware();
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    return b;
}

Test(raft_timing, a_busy_leader_hands_over_to_the_least_busy_follower)
{
    struct rig *b = led_by_n1();
    rig_set_load(b, 1, 500);
    rig_set_load(b, 2, 300);
    rig_run(b, 200 * MS);
    rig_set_load(b, 0, 900);
    rig_run(b, 200 * MS);
    expect_role(b, 2, ROLE_LEADER, 2);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}

Test(raft_timing, a_busy_leader_stays_if_all_followers_are_busy)
{
    struct rig *b = led_by_n1();
    rig_set_load(b, 1, 850);
    rig_set_load(b, 2, 800);
    rig_run(b, 200 * MS);
    rig_set_load(b, 0, 900);
    rig_run(b, 2 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(raft_timing, a_leader_hands_over_only_to_followers_whose_load_it_knows)
{
    struct rig *b = aware();
    rig_isolate(b, 2);
    rig_fire(b, 0, TIMER_ELECTION);
    rig_settle(b);
    rig_set_load(b, 1, 700);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    rig_settle(b);
    rig_set_load(b, 0, 900);
    rig_fire(b, 0, TIMER_HEARTBEAT);
    expect_not_sent(b, 0, 2, TIMEOUT_NOW);
    expect_sent(b, 0, 1, TIMEOUT_NOW, struct timeout_now, .term = 1);
    rig_destroy(b);
}

Test(raft_timing, a_follower_reports_its_load_after_tuned_heartbeats_too)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "load_aware", "true");
    rig_set(b, "timeouts", "dynatune");
    rig_start_all(b);
    rig_set_load(b, 1, 420);
    rig_receive(b, 1, 0, TUNED_HEARTBEAT, struct tuned_heartbeat, .term = 1, .number = 1);
    expect_sent(b, 1, 0, LOAD_REPORT, struct load_report, .term = 1, .load = 420);
    rig_destroy(b);
}
