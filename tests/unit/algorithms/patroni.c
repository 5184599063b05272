/* Rules of Patroni's ha.py and dcs/etcd3.py, and the leader key in etcd. */
#include <criterion/criterion.h>

#include "algorithms/patroni/patroni.h"
#include "tests/unit/algorithms/rig.h"

#define STORE 3u /* its number follows those of the three members */

static struct rig *cluster(void)
{
    struct rig *b = rig_create(&patroni_algorithm, 3);
    rig_set(b, "ttl", "20s");
    rig_set(b, "loop_wait", "2s");
    rig_set(b, "retry_timeout", "3s");
    return b;
}

static struct rig *running(void)
{
    struct rig *b = cluster();
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    return b;
}

static void write(struct rig *b, node_id leader, unsigned count)
{
    for (unsigned i = 1; i <= count; i++)
        rig_operation(b, leader, i);
    rig_settle(b);
}

Test(patroni, the_first_member_that_creates_the_key_leads)
{
    struct rig *b = running();
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(rig_view(b, 2).leader, 0);
    rig_destroy(b);
}

/* Etcd looks for expired leases every half second, and tells the members at once. */
Test(patroni, a_dead_leaders_key_runs_out_after_ttl_and_then_a_replica_leads_at_once)
{
    struct rig *b = running();
    rig_run(b, 1900 * MILLISECOND);
    rig_crash(b, 0);
    rig_disconnect(b, 1, 0);
    rig_disconnect(b, 2, 0);
    rig_run(b, 17 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    /* the rest of the TTL, and two seconds of waiting for the dead member's answer */
    rig_run(b, 5500 * MILLISECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(patroni, the_replica_with_the_most_data_wins)
{
    struct rig *b = running();
    rig_cut(b, 0, 1);
    write(b, 0, 5);
    rig_crash(b, 0);
    rig_run(b, 30 * SECOND);
    cr_expect(rig_leads(b, 2));
    cr_expect_eq(rig_view(b, 1).last_index, 5); /* n2 has copied the writes from n3 */
    rig_destroy(b);
}

Test(patroni, a_replica_too_far_behind_does_not_lead)
{
    struct rig *b = cluster();
    rig_set(b, "maximum_lag_on_failover", "3");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_cut(b, 0, 1);
    rig_cut(b, 0, 2);
    write(b, 0, 4);
    rig_run(b, 3 * SECOND); /* the leader tells the store its position */
    rig_crash(b, 0);
    rig_run(b, MINUTE);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_start(b, 0);
    rig_heal_all(b);
    rig_run(b, 5 * SECOND);
    cr_expect(rig_leads(b, 0));
    rig_destroy(b);
}

Test(patroni, a_member_with_a_negative_priority_never_leads)
{
    struct rig *b = cluster();
    rig_set_priority(b, 1, -1);
    rig_set_priority(b, 2, -1);
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_crash(b, 0);
    rig_run(b, MINUTE);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_destroy(b);
}

/* Its loop begins a second after the cut. One attempt and the request for the list take a second
 * each, and then less than a second would be left after the sleep. */
Test(patroni, a_leader_without_its_store_begins_no_attempt_in_the_last_second_of_retry_timeout)
{
    struct rig *b = running();
    rig_isolate(b, STORE);
    rig_run(b, 2900 * MILLISECOND);
    cr_expect(rig_leads(b, 0));
    rig_run(b, 200 * MILLISECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LEASE_EXPIRED);
    rig_heal_all(b);
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1); /* the key still names n1 */
    rig_destroy(b);
}

Test(patroni, with_failsafe_mode_a_leader_goes_on_while_all_members_answer)
{
    struct rig *b = cluster();
    rig_set(b, "failsafe_mode", "true");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_isolate(b, STORE);
    rig_run(b, MINUTE);
    cr_expect(rig_leads(b, 0));
    rig_crash(b, 2);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_destroy(b);
}

/* The key has run out meanwhile. The replicas have had the leader's call, and do not race. */
Test(patroni, with_failsafe_mode_a_leader_creates_its_key_again_when_the_store_returns)
{
    struct rig *b = cluster();
    rig_set(b, "failsafe_mode", "true");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_isolate(b, STORE);
    rig_run(b, MINUTE);
    rig_heal(b, 1, STORE);
    rig_cut(b, 0, 1);
    rig_forget(b);
    rig_fire(b, 1, PATRONI_TIMER_LOOP);
    rig_settle(b);
    expect_not_sent(b, 1, NODE_NONE, PATRONI_STATUS);
    rig_heal_all(b);
    rig_run(b, 10 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 2);
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_STEP_DOWN), 0);
    rig_destroy(b);
}

/* The old leader was paused. It does not know the new leader yet, and renews its lease. */
static struct rig *renews_late(const char *compare, sim_ns pause)
{
    struct rig *b = cluster();
    rig_set(b, "compare_leader_key", compare);
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_isolate(b, 0);
    rig_receive(b, STORE, 0, PATRONI_RELEASE, struct patroni_request, .candidate = 1,
                .hands_over = true);
    rig_settle(b);
    cr_assert(rig_leads(b, 1));
    write(b, 1, 7);
    rig_advance(b, pause);
    rig_heal_all(b);
    rig_fire(b, 0, PATRONI_TIMER_LOOP);
    rig_settle(b);
    return b;
}

Test(patroni, until_3_0_2_an_old_leader_steals_the_key_and_the_writes_are_lost)
{
    struct rig *b = renews_late("false", 21 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 3);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_run(b, 2 * SECOND);
    cr_expect_eq(rig_view(b, 1).last_index, 0);
    rig_destroy(b);
}

/* Otherwise two members could take the key from each other for ever. */
Test(patroni, an_old_leader_whose_lease_still_lives_steals_nothing)
{
    struct rig *b = renews_late("false", SECOND);
    expect_role(b, 1, ROLE_LEADER, 2);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    rig_destroy(b);
}

Test(patroni, from_3_0_3_on_an_old_leader_steps_down)
{
    struct rig *b = renews_late("true", 21 * SECOND);
    expect_role(b, 1, ROLE_LEADER, 2);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    rig_destroy(b);
}

Test(patroni, a_leader_that_returns_before_its_key_runs_out_leads_on)
{
    struct rig *b = running();
    rig_crash(b, 0);
    rig_run(b, 5 * SECOND);
    rig_start(b, 0);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(patroni, a_switchover_goes_to_the_candidate_even_if_another_has_more_data)
{
    struct rig *b = running();
    rig_cut(b, 0, 2);
    write(b, 0, 5);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_run(b, 999 * MILLISECOND); /* PostgreSQL shuts down */
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 100 * MILLISECOND);
    expect_role(b, 2, ROLE_LEADER, 2);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}

/* The leader's next loop was due while the leader waited for the store. */
Test(patroni, a_switchover_in_the_middle_of_a_loop_does_not_end_the_loops)
{
    struct rig *b = cluster();
    rig_set(b, "retry_timeout", "6s");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_isolate(b, STORE);
    rig_run(b, 3500 * MILLISECOND);
    cr_assert(rig_leads(b, 0));
    rig_heal_all(b);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_run(b, 5 * SECOND);
    cr_expect(rig_leads(b, 2));
    cr_expect_eq(rig_view(b, 0).leader, 2);
    cr_expect_geq(rig_timer(b, 0, PATRONI_TIMER_LOOP), 0);
    rig_destroy(b);
}

/* Its REST API needs up to 0.5 s to close. A second later, it sees that PostgreSQL has ended. */
Test(patroni, a_leader_that_stops_deletes_its_key_when_postgresql_has_ended)
{
    struct rig *b = running();
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_run(b, 500 * MILLISECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 499 * MILLISECOND);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    rig_run(b, 502 * MILLISECOND);
    rig_disconnect(b, 1, 0);
    rig_disconnect(b, 2, 0);
    rig_settle(b);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(patroni, after_a_restart_etcd_gives_the_lease_its_whole_time_again)
{
    struct rig *b = running();
    rig_crash(b, 0);
    rig_run(b, 15 * SECOND);
    rig_restart(b, STORE);
    rig_run(b, 19 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 4 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(patroni, a_switchover_to_a_member_that_does_not_answer_is_refused)
{
    struct rig *b = running();
    rig_crash(b, 2);
    rig_run(b, 5 * SECOND);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    expect_role(b, 0, ROLE_LEADER, 1);

    rig_crash(b, 1);
    rig_run(b, 5 * SECOND);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(patroni, a_switchover_needs_the_store_even_with_failsafe_mode)
{
    struct rig *b = cluster();
    rig_set(b, "failsafe_mode", "true");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_crash(b, STORE);
    rig_run(b, 10 * SECOND);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_run(b, 30 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(patroni, the_only_member_is_a_majority_for_its_writes)
{
    struct rig *b = rig_create(&patroni_algorithm, 1);
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    write(b, 0, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

/* n1 leads. Both replicas answer, but have missed `writes` writes; three are allowed. */
static struct rig *with_lagging_replicas(unsigned writes)
{
    struct rig *b = cluster();
    rig_set(b, "maximum_lag_on_failover", "3");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    b->cut[0][1] = b->cut[0][2] = true;
    write(b, 0, writes);
    return b;
}

Test(patroni, a_switchover_needs_a_candidate_within_the_maximum_lag)
{
    for (unsigned writes = 3; writes <= 4; writes++) {
        struct rig *b = with_lagging_replicas(writes);
        rig_run(b, 3 * SECOND); /* the leader tells the store its position */
        rig_admin(b, 0, ADMIN_TRANSFER, 2);
        cr_expect_eq(rig_leads(b, 0), writes == 4);
        rig_destroy(b);
    }
}

Test(patroni, after_a_switchover_a_lagging_replica_may_replace_a_failed_candidate)
{
    struct rig *b = with_lagging_replicas(4);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_crash(b, 2);
    rig_run(b, 1100 * MILLISECOND); /* the leader gives the key back */
    rig_crash(b, 0);
    rig_run(b, 10 * SECOND);
    cr_expect(rig_leads(b, 1));
    rig_destroy(b);
}

Test(patroni, after_a_switchover_the_former_leader_does_not_wait_for_a_lagging_replica)
{
    struct rig *b = with_lagging_replicas(4);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_crash(b, 2);
    rig_heal_all(b);
    rig_cut(b, 1, STORE);
    rig_run(b, 10 * SECOND);
    cr_expect(rig_leads(b, 0));
    rig_destroy(b);
}
