/* VRRP, rule by rule: RFC 5798, 6.4, and vrrp.c of keepalived. */
#include <criterion/criterion.h>

#include "algorithms/vrrp.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

/* Routers with the priorities 200, 100 and 50. So the skews are 56, 156 and 206 parts of 256. */
static struct rig *routers(void)
{
    struct rig *b = rig_create(&vrrp_algorithm, 3);
    rig_set_priority(b, 0, 200);
    rig_set_priority(b, 2, 50);
    return b;
}

static sim_ns skew_of(uint32_t priority)
{
    return (256 - (sim_ns) priority) * SECOND / 256;
}

static struct rig *led_by_first(void)
{
    struct rig *b = routers();
    rig_start_all(b);
    rig_run(b, 3500 * MS);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_forget(b);
    return b;
}

static void advertise(struct rig *b, node_id to, node_id from, uint32_t priority)
{
    rig_receive(b, to, from, VRRP_ADVERTISEMENT, struct vrrp_advertisement, .number = 1,
                .priority = priority, .advert_int = SECOND);
}

Test(vrrp, all_routers_start_as_backups_and_wait_for_three_advertisements_and_their_skew)
{
    struct rig *b = routers();
    rig_start_all(b);
    expect_role(b, 0, ROLE_FOLLOWER, 0);
    cr_expect_eq(rig_timer(b, 0, VRRP_TIMER_MASTER_DOWN), 3 * SECOND + skew_of(200));
    cr_expect_eq(rig_timer(b, 1, VRRP_TIMER_MASTER_DOWN), 3 * SECOND + skew_of(100));
    cr_expect_eq(rig_timer(b, 2, VRRP_TIMER_MASTER_DOWN), 3 * SECOND + skew_of(50));
    rig_destroy(b);
}

Test(vrrp, the_owner_of_the_address_leads_at_once)
{
    struct rig *b = rig_create(&vrrp_algorithm, 3);
    rig_set_priority(b, 1, 255);
    rig_start_all(b);
    rig_run(b, MS);
    expect_role(b, 1, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(vrrp, only_the_master_speaks)
{
    struct rig *b = led_by_first();
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, VRRP_ADVERTISEMENT), 20);
    cr_expect_eq(b->sent_count, 20);
    rig_destroy(b);
}

Test(vrrp, after_priority_0_a_backup_waits_only_for_its_skew)
{
    struct rig *b = led_by_first();
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    cr_expect_eq(rig_timer(b, 1, VRRP_TIMER_MASTER_DOWN), skew_of(100));
    rig_run(b, skew_of(100));
    expect_announced(b, 1, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}

/* Advertisements of a lower priority do not restart the wait. So the router preempts a whole wait
 * after its start. */
Test(vrrp, a_router_with_a_higher_priority_takes_over_a_whole_wait_after_its_start)
{
    struct rig *b = led_by_first();
    rig_crash(b, 0);
    rig_run(b, 5 * SECOND);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_start(b, 0);
    rig_run(b, 3 * SECOND + skew_of(200) - MS);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_run(b, MS);
    expect_role(b, 0, ROLE_LEADER, 3);
    expect_role(b, 1, ROLE_FOLLOWER, 3);
    rig_destroy(b);
}

Test(vrrp, without_preempt_a_master_with_a_lower_priority_keeps_the_address)
{
    struct rig *b = routers();
    rig_set(b, "preempt", "false");
    rig_start_all(b);
    for (unsigned i = 0; i < 10; i++) {
        advertise(b, 0, 2, 50);
        rig_advance(b, SECOND);
    }
    cr_expect_eq(rig_timer(b, 0, VRRP_TIMER_MASTER_DOWN), 2 * SECOND + skew_of(200));
    rig_destroy(b);
}

Test(vrrp, preempt_delay_begins_with_the_first_advertisement_of_a_lower_priority)
{
    struct rig *b = routers();
    rig_set(b, "preempt_delay", "5s");
    rig_start_all(b);
    for (unsigned i = 0; i < 7; i++) {
        advertise(b, 0, 2, 50);
        rig_advance(b, SECOND);
    }
    /* The advertisements after 0 to 4 s counted, and the later ones did not. */
    cr_expect_eq(rig_timer(b, 0, VRRP_TIMER_MASTER_DOWN), skew_of(200));
    rig_destroy(b);
}

Test(vrrp, a_master_that_hears_a_lower_priority_stays_and_advertises_at_once)
{
    struct rig *b = led_by_first();
    advertise(b, 0, 1, 100);
    expect_role(b, 0, ROLE_LEADER, 2);
    cr_expect_eq(rig_sent_count(b, 0, 1, VRRP_ADVERTISEMENT), 1);
    rig_destroy(b);
}

Test(vrrp, a_master_that_hears_a_higher_priority_becomes_a_backup_even_without_preempt)
{
    struct rig *b = routers();
    rig_set(b, "preempt", "false");
    rig_start_all(b);
    rig_fire(b, 1, VRRP_TIMER_MASTER_DOWN);
    expect_role(b, 1, ROLE_LEADER, 1);
    advertise(b, 1, 0, 200);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    rig_destroy(b);
}

Test(vrrp, of_equal_priorities_the_higher_address_wins)
{
    struct rig *b = rig_create(&vrrp_algorithm, 3);
    rig_start_all(b);
    for (node_id id = 0; id < 3; id++) /* none has heard the others yet */
        rig_fire(b, id, VRRP_TIMER_MASTER_DOWN);
    cr_expect_eq(rig_leader_count(b), 3);
    rig_settle(b);
    cr_expect(rig_leads(b, 2));
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(vrrp, version_2_ignores_a_master_with_another_interval_and_version_3_follows_it)
{
    static const struct vrrp_advertisement slow
        = {.number = 1, .priority = 200, .advert_int = 5 * SECOND};
    struct rig *b = routers();
    rig_set_of(b, 2, "version", "3");
    rig_start_all(b);
    rig_receive_body(b, 1, 0, VRRP_ADVERTISEMENT, &slow);
    rig_receive_body(b, 2, 0, VRRP_ADVERTISEMENT, &slow);
    cr_expect_eq(rig_view(b, 1).leader, NODE_NONE);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    cr_expect_eq(rig_timer(b, 2, VRRP_TIMER_MASTER_DOWN), 15 * SECOND + 5 * skew_of(50));
    rig_destroy(b);
}

/* n1 never heard of n2's mastership. n2 tells the number, and n1 counts its own again. */
Test(vrrp, a_master_learns_the_latest_number)
{
    struct rig *b = led_by_first();
    rig_isolate(b, 0);
    rig_run(b, 5 * SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    rig_heal_all(b);
    rig_run(b, 2 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 3);
    expect_role(b, 1, ROLE_FOLLOWER, 3);
    rig_destroy(b);
}
