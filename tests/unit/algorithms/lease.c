/* The candidates for a lease and their store, on their own: client-go's leader election. Names in
 * brackets are tests of client-go with the same rule. */
#include <criterion/criterion.h>

#include "algorithms/lease/elector.h"
#include "algorithms/lease/lease.h"
#include "algorithms/lease/store.h"
#include "tests/unit/algorithms/lease_cluster.h"

/* ---- A candidate whose store the test plays ------------------------------------------------- */

static struct rig *lone_candidate(void)
{
    struct rig *b = rig_create(&lease_algorithm, 2);
    rig_set(b, "identity", "node");
    rig_start(b, 0);
    return b;
}

static void answer(struct rig *b, struct lease_response response)
{
    const struct sent_message *last = &b->sent[b->sent_count - 1];
    cr_assert_eq(last->from, 0);
    response.request = *(const uint64_t *) (const void *) last->body;
    response.redirect = NODE_NONE;
    rig_receive_body(b, 0, 2, LEASE_RESPONSE, &response);
}

static struct lease_record held_by(node_id holder, sim_ns renewed)
{
    return (struct lease_record){
        .holder = holder, .duration_seconds = 15, .renew_time = renewed, .transitions = 4};
}

static const struct lease_update *last_update(struct rig *b)
{
    const struct lease_update *m = rig_last_sent(b, 0, 2, UPDATE_LEASE);
    cr_assert_not_null(m);
    return m;
}

Test(lease, a_missing_lease_is_created_with_no_transition) /* [TestTryAcquireOrRenewLeases] */
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    const struct lease_create *m = rig_last_sent(b, 0, 2, CREATE_LEASE);
    cr_assert_not_null(m);
    cr_expect_eq(m->record.transitions, 0);
    cr_expect_eq(m->record.duration_seconds, 15);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    answer(b,
           (struct lease_response){.status = LEASE_OK, .resource_version = 1, .record = m->record});
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(lease, a_held_lease_just_seen_is_left_alone) /* [TestTryAcquireOrRenewLeases] */
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, 0)});
    expect_role(b, 0, ROLE_FOLLOWER, 5);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    expect_not_sent(b, 0, 2, UPDATE_LEASE);
    rig_destroy(b);
}

Test(lease, a_held_lease_is_free_when_its_holders_duration_is_over) /* exactly at the end */
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, 0)});
    rig_advance(b, 15 * SECOND - 1);
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, 0)});
    expect_not_sent(b, 0, 2, UPDATE_LEASE);
    rig_shift_monotonic(b, 0, 1 - rig_timer(b, 0, TIMER_RETRY));
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, 0)});
    cr_expect_eq(last_update(b)->resource_version, 9);
    cr_expect_eq(last_update(b)->record.transitions, 5);
    rig_destroy(b);
}

Test(lease, a_change_of_the_record_starts_the_wait_anew)
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, 0)});
    rig_advance(b, 14 * SECOND);
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 10, .record = held_by(1, SECOND)});
    rig_advance(b, 14 * SECOND);
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 10, .record = held_by(1, SECOND)});
    expect_not_sent(b, 0, 2, UPDATE_LEASE);
    rig_destroy(b);
}

Test(lease, a_renewal_within_the_same_second_is_not_seen) /* the record has whole seconds */
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, 0)});
    rig_advance(b, 14 * SECOND);
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 10, .record = held_by(1, SECOND - 1)});
    rig_advance(b, SECOND);
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 10, .record = held_by(1, SECOND - 1)});
    cr_expect_eq(last_update(b)->resource_version, 10);
    rig_destroy(b);
}

Test(lease, the_holders_wall_clock_does_not_matter)
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, -HOUR)});
    expect_not_sent(b, 0, 2, UPDATE_LEASE);
    rig_shift_wall(b, 0, DAY);
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(1, -HOUR)});
    expect_not_sent(b, 0, 2, UPDATE_LEASE);
    rig_destroy(b);
}

Test(lease, a_released_lease_is_taken_at_once) /* "acquire from empty led, acked object" */
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(NODE_NONE, 0)});
    cr_expect_eq(last_update(b)->record.transitions, 5);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 6, NODE_NONE, CAMPAIGN_TIMEOUT);
    rig_destroy(b);
}

Test(lease, a_node_that_finds_itself_the_holder_goes_on_with_its_transition)
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(0, 0)});
    cr_expect_eq(last_update(b)->record.transitions, 4);
    rig_destroy(b);
}

/* another candidate has changed resourceVersion */
Test(lease, a_lost_race_leaves_a_candidate_a_follower)
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(NODE_NONE, 0)});
    expect_role(b, 0, ROLE_CANDIDATE, 6);
    answer(b, (struct lease_response){.status = LEASE_CONFLICT});
    cr_expect_eq(rig_view(b, 0).role, ROLE_FOLLOWER);
    cr_expect_geq(rig_timer(b, 0, TIMER_RETRY), 2 * SECOND);
    rig_destroy(b);
}

Test(lease, an_answer_to_an_earlier_request_is_ignored)
{
    struct rig *b = lone_candidate();
    rig_fire(b, 0, TIMER_REQUEST);
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    expect_not_sent(b, 0, 2, CREATE_LEASE);
    rig_destroy(b);
}

Test(lease, a_lost_request_is_given_up_after_half_the_renew_deadline)
{
    struct rig *b = lone_candidate();
    cr_expect_eq(rig_timer(b, 0, TIMER_REQUEST), 5 * SECOND);
    rig_fire(b, 0, TIMER_REQUEST);
    cr_expect_geq(rig_timer(b, 0, TIMER_RETRY), 2 * SECOND);
    rig_destroy(b);
}

/* No deadline limits an attempt to acquire. Others count from its first write. */
Test(lease, a_repeated_write_keeps_its_renew_time_and_the_invariant_allows_for_that)
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 9, .record = held_by(0, 0)});
    answer(b, (struct lease_response){.status = LEASE_CONFLICT});
    rig_fire(b, 0, TIMER_RETRY);
    const sim_ns written_at = b->now;
    const struct lease_record first = last_update(b)->record;
    rig_fire(b, 0, TIMER_REQUEST);
    for (uint64_t version = 10; version <= 11; version++) {
        rig_advance(b, 4900 * MILLISECOND);
        cr_expect_eq(last_update(b)->record.renew_time, first.renew_time);
        answer(b, (struct lease_response){
                      .status = LEASE_OK, .resource_version = version, .record = first});
    }
    cr_assert(lease_leads(b, 0));
    cr_expect_eq(b->now + rig_timer(b, 0, TIMER_DEADLINE) - written_at, 24800 * MILLISECOND);
    struct lease_config c = *(const struct lease_config *) rig_config(b, 0);
    c.lease_duration = 24 * SECOND;
    cr_expect_eq(lease_algorithm.promises_with(&c, 2) & LEASE_EXCLUSIVE, 0);
    c.lease_duration = 26 * SECOND;
    cr_expect_neq(lease_algorithm.promises_with(&c, 2) & LEASE_EXCLUSIVE, 0);
    rig_destroy(b);
}

Test(lease, retries_of_a_renewal_follow_a_ticker)
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 1});
    rig_fire(b, 0, TIMER_REQUEST);
    answer(b, (struct lease_response){.status = LEASE_UNAVAILABLE});
    cr_expect_eq(rig_timer(b, 0, TIMER_RETRY), 0);
    rig_fire(b, 0, TIMER_RETRY);
    answer(b, (struct lease_response){.status = LEASE_UNAVAILABLE});
    answer(b, (struct lease_response){.status = LEASE_UNAVAILABLE});
    cr_expect_eq(rig_timer(b, 0, TIMER_RETRY), SECOND, "from 5 s until the tick at 6 s");
    rig_destroy(b);
}

Test(lease, a_request_timeout_is_at_least_a_second)
{
    struct lease_config c = {.renew_deadline = SECOND};
    cr_expect_eq(lease_request_timeout(&c), SECOND);
    c.request_timeout = 300 * MILLISECOND;
    cr_expect_eq(lease_request_timeout(&c), 300 * MILLISECOND);
}

/* ---- The loops ------------------------------------------------------------------------------- */

Test(lease, tries_to_acquire_are_spread_over_2_to_4400_milliseconds)
{
    struct rig *b = lease_cluster(2);
    lease_start(b, 0);
    lease_start(b, 1);
    sim_ns least = SIM_FOREVER, most = 0;
    for (int i = 0; i < 2000; i++) {
        lease_retry(b, 0); /* n1 stays the holder */
        lease_retry(b, 1);
        sim_ns wait = rig_timer(b, 1, TIMER_RETRY);
        least = wait < least ? wait : least;
        most = wait > most ? wait : most;
        rig_forget(b);
    }
    cr_expect(least >= 2 * SECOND && least < 2 * SECOND + 20 * MILLISECOND);
    cr_expect(most < 4400 * MILLISECOND && most > 4380 * MILLISECOND);
    rig_destroy(b);
}

Test(lease, a_new_leader_renews_at_once_and_then_every_retry_period)
{
    struct rig *b = lease_cluster(1);
    lease_start(b, 0);
    cr_expect_eq(lease_stored(b)->resource_version, 2, "created, and renewed");
    cr_expect_eq(rig_timer(b, 0, TIMER_RETRY), 2 * SECOND, "without jitter");
    rig_run(b, 20 * SECOND);
    cr_expect_eq(lease_stored(b)->resource_version, 12);
    rig_destroy(b);
}

Test(lease, a_holder_updates_without_a_get) /* [TestFastPathLeaderElection] */
{
    struct rig *b = lease_cluster(1);
    lease_start(b, 0);
    rig_forget(b);
    lease_retry(b, 0);
    expect_not_sent(b, 0, 1, GET_LEASE);
    cr_expect_eq(rig_sent_count(b, 0, 1, UPDATE_LEASE), 1);
    rig_destroy(b);
}

Test(lease, a_conflict_on_the_fast_path_is_followed_by_a_get) /* [TestFastPathLeaderElection] */
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    struct lease_record record = {.holder = 0, .duration_seconds = 15};
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 1, .record = record});
    answer(b, (struct lease_response){.status = LEASE_CONFLICT});
    cr_expect_eq(rig_sent_count(b, 0, 2, GET_LEASE), 2);
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 5, .record = record});
    cr_expect_eq(last_update(b)->resource_version, 5);
    cr_expect(lease_leads(b, 0));
    rig_destroy(b);
}

Test(lease, renewals_add_no_transition)
{
    struct rig *b = lease_cluster(1);
    lease_start(b, 0);
    rig_run(b, MINUTE);
    cr_expect_eq(lease_stored(b)->record.transitions, 0);
    cr_expect_eq(lease_stored(b)->record.acquire_time, 0);
    cr_expect_eq(lease_stored(b)->record.renew_time, MINUTE);
    rig_destroy(b);
}

/* K8S-part: the last renewal is at t, the next try begins at t + 2 s, and its deadline is 10 s
 * later. */
Test(lease, a_holder_cut_off_from_the_store_stops_12_seconds_after_its_last_renewal)
{
    struct rig *b = lease_cluster(2);
    lease_start(b, 0);
    lease_start(b, 1);
    lease_retry(b, 0);
    sim_ns renewed = b->now;
    cr_expect_eq(rig_view(b, 0).lease_until, renewed + 12 * SECOND);
    rig_cut(b, 0, 2);
    rig_run(b, 12 * SECOND - 1);
    cr_expect(lease_leads(b, 0));
    rig_run(b, 1);
    cr_expect_not(lease_leads(b, 0));
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LEASE_EXPIRED);
    cr_expect_not(lease_leads(b, 1));
    rig_run(b, 3 * SECOND - 1);
    cr_expect_not(lease_leads(b, 1), "15 s after the last renewal at the earliest");
    rig_run(b, 8800 * MILLISECOND + 1);
    cr_expect(lease_leads(b, 1), "two retries of up to 4.4 s later at the latest");
    rig_destroy(b);
}

Test(lease, a_try_that_fails_at_once_is_repeated_a_retry_period_after_it_began)
{
    struct rig *b = lone_candidate();
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    struct lease_record record = {.holder = 0, .duration_seconds = 15};
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 1, .record = record});
    rig_advance(b, 500 * MILLISECOND);
    answer(b, (struct lease_response){.status = LEASE_CONFLICT});
    answer(b, (struct lease_response){
                  .status = LEASE_OK, .resource_version = 5, .record = held_by(1, SECOND)});
    cr_expect_eq(rig_timer(b, 0, TIMER_RETRY), 1500 * MILLISECOND);
    cr_expect(lease_leads(b, 0), "it sees another holder and clings to its deadline all the same");
    rig_destroy(b);
}

/* K8S-trans */
Test(lease, transitions_count_acquisitions_but_neither_renewals_nor_a_release)
{
    struct rig *b = lease_cluster(2);
    rig_set(b, "release_on_cancel", "true");
    lease_start(b, 0);
    cr_expect_eq(lease_stored(b)->record.transitions, 0);
    for (uint64_t takeover = 1; takeover <= 3; takeover++) {
        rig_crash(b, (node_id) ((takeover + 1) % 2));
        lease_start(b, (node_id) (takeover % 2));
        lease_acquire(b, (node_id) (takeover % 2));
        cr_expect_eq(lease_stored(b)->record.transitions, takeover);
        lease_retry(b, (node_id) (takeover % 2));
        cr_expect_eq(lease_stored(b)->record.transitions, takeover);
    }
    rig_admin(b, 1, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    cr_expect_eq(lease_stored(b)->record.transitions, 3);
    cr_expect_eq(lease_stored(b)->record.holder, NODE_NONE);
    rig_restart(b, 1);
    rig_settle(b);
    cr_expect_eq(lease_stored(b)->record.transitions, 4, "the same identity too");
    expect_role(b, 1, ROLE_LEADER, 5);
    rig_destroy(b);
}

/* ---- Release --------------------------------------------------------------------------------- */

Test(lease, a_stopped_leader_releases_after_a_get) /* [TestReleaseMethodCallsGet] */
{
    struct rig *b = lease_cluster(1);
    rig_set(b, "release_on_cancel", "true");
    lease_start(b, 0);
    rig_forget(b);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_not(lease_leads(b, 0), "its work has ended before the release");
    cr_expect_eq(rig_sent_count(b, 0, 1, GET_LEASE), 1);
    rig_settle(b);
    cr_expect_eq(lease_stored(b)->record.holder, NODE_NONE); /* [TestReleaseLeaseLeases] */
    cr_expect_eq(lease_stored(b)->record.duration_seconds, 1);
    cr_expect_not(rig_is_up(b, 0));
    rig_destroy(b);
}

Test(lease, a_release_is_repeated_on_conflict) /* [TestReleaseRetriesOnConflict] */
{
    struct rig *b = lone_candidate();
    rig_set(b, "release_on_cancel", "true");
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    struct lease_record record = {.holder = 0, .duration_seconds = 15};
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 1, .record = record});
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 2, .record = record});
    answer(b, (struct lease_response){.status = LEASE_CONFLICT});
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 3, .record = record});
    cr_expect_eq(last_update(b)->resource_version, 3);
    cr_expect_eq(last_update(b)->record.holder, NODE_NONE);
    cr_expect(rig_is_up(b, 0));
    rig_destroy(b);
}

/* tryRelease() of client-go 0.34 asks IsLeader(), which uses the record from before the Get. */
Test(lease, a_late_release_clears_the_next_holders_lease)
{
    struct rig *b = lone_candidate();
    rig_set(b, "release_on_cancel", "true");
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    struct lease_record own = {.holder = 0, .duration_seconds = 15}, next = own;
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 1, .record = own});
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    next.holder = 1;
    next.transitions = 1;
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 7, .record = next});
    cr_expect_eq(last_update(b)->resource_version, 7);
    cr_expect_eq(last_update(b)->record.holder, NODE_NONE);
    cr_expect_eq(last_update(b)->record.transitions, 1);
    rig_destroy(b);
}

/* renew() calls release() before it returns, and only then Run() cancels the work. A request to an
 * unreachable API server ends after half of RenewDeadline: 2 + 10 + 5 s. */
Test(lease, a_holder_works_on_while_its_release_waits_for_the_store)
{
    struct rig *b = lease_cluster(1);
    rig_set(b, "release_on_cancel", "true");
    lease_start(b, 0);
    rig_isolate(b, 0);
    rig_run(b, 17 * SECOND - 1);
    cr_expect(lease_leads(b, 0));
    rig_run(b, 1);
    cr_expect_not(lease_leads(b, 0));
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LEASE_EXPIRED);
    rig_destroy(b);
}

Test(lease, a_holder_that_is_stopped_during_its_release_stops_working_at_once)
{
    struct rig *b = lease_cluster(1);
    rig_set(b, "release_on_cancel", "true");
    lease_start(b, 0);
    rig_isolate(b, 0);
    rig_run(b, 13 * SECOND);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_not(lease_leads(b, 0));
    cr_expect(rig_is_up(b, 0));
    rig_run(b, 10 * SECOND);
    cr_expect_not(rig_is_up(b, 0));
    rig_destroy(b);
}

Test(lease, a_release_ends_with_the_renew_deadline)
{
    struct rig *b = lone_candidate();
    rig_set(b, "release_on_cancel", "true");
    answer(b, (struct lease_response){.status = LEASE_NOT_FOUND});
    struct lease_record record = {.holder = 0, .duration_seconds = 15};
    answer(b, (struct lease_response){.status = LEASE_OK, .resource_version = 1, .record = record});
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_forget(b);
    rig_advance(b, 0);
    cr_expect(rig_is_up(b, 0));
    rig_fire(b, 0, TIMER_DEADLINE);
    cr_expect_not(rig_is_up(b, 0), "it is bounded by the renew deadline");
    rig_destroy(b);
}

Test(lease, without_release_on_cancel_a_stopped_leader_keeps_the_lease)
{
    struct rig *b = lease_cluster(1);
    lease_start(b, 0);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    cr_expect_not(rig_is_up(b, 0));
    cr_expect_eq(lease_stored(b)->record.holder, 0);
    rig_destroy(b);
}

/* K8S-rel */
Test(lease, a_released_lease_is_taken_over_within_a_jittered_retry_period)
{
    struct rig *b = lease_cluster(2);
    rig_set(b, "release_on_cancel", "true");
    lease_start(b, 0);
    lease_start(b, 1);
    for (int i = 0; i < 50; i++) {
        node_id old = lease_leads(b, 0) ? 0 : 1, next = 1 - old;
        rig_run(b, 10 * SECOND);
        rig_admin(b, old, ADMIN_STOP, NODE_NONE);
        rig_settle(b);
        rig_run(b, 4400 * MILLISECOND);
        cr_assert(lease_leads(b, next), "release %d", i);
        lease_start(b, old);
        rig_forget(b);
    }
    rig_destroy(b);
}

/* ---- Identity and loss ----------------------------------------------------------------------- */

Test(lease, a_restarted_process_is_somebody_else_and_waits_for_its_own_lease)
{
    struct rig *b = lease_cluster(1);
    rig_set(b, "identity", "process");
    lease_start(b, 0);
    rig_restart(b, 0);
    rig_settle(b);
    cr_expect_not(lease_leads(b, 0));
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE);
    rig_run(b, 15 * SECOND - 1);
    cr_expect_not(lease_leads(b, 0));
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 2);
    rig_destroy(b);
}

Test(lease, a_restarted_node_that_is_the_holder_leads_on)
{
    struct rig *b = lease_cluster(1);
    lease_start(b, 0);
    rig_restart(b, 0);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

static struct rig *after_a_loss(const char *on_loss)
{
    struct rig *b = lease_cluster(1);
    rig_set(b, "on_loss", on_loss);
    lease_start(b, 0);
    rig_isolate(b, 0);
    rig_run(b, 12 * SECOND);
    cr_expect_not(lease_leads(b, 0));
    rig_heal_all(b);
    return b;
}

Test(lease, a_process_that_lost_its_lease_is_started_again_after_a_retry_period)
{
    struct rig *b = after_a_loss("retry");
    cr_expect_eq(rig_timer(b, 0, TIMER_RETRY), 2 * SECOND);
    rig_run(b, 2 * SECOND);
    cr_expect(lease_leads(b, 0));
    rig_destroy(b);
}

Test(lease, a_process_that_ends_on_loss_stays_down)
{
    struct rig *b = after_a_loss("exit");
    cr_expect_not(rig_is_up(b, 0));
    rig_destroy(b);
}
