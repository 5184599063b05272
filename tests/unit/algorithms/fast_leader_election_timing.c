/* ZooKeeper's followers with timeouts by phi accrual. */
#include <criterion/criterion.h>

#include "algorithms/fast_leader_election/fast_leader_election.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND
#define S SECOND

/* n3 leads, and pings once a second. */
static struct rig *led(const char *option, const char *text)
{
    struct rig *b = rig_create(&fast_leader_election_algorithm, 3);
    rig_set(b, "timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    if (option != NULL)
        rig_set(b, option, text);
    rig_start_all(b);
    rig_run(b, 310 * MS);
    expect_role(b, 2, ROLE_LEADER, 1);
    return b;
}

static void commit(struct rig *b)
{
    const struct fle *f = rig_state(b, 0);
    rig_receive(b, 0, 2, FLE_COMMIT, struct fle_position, .connection = f->connection,
                .epoch = f->epoch);
}

Test(fast_leader_election_timing, a_follower_waits_by_the_rhythm_of_the_pings)
{
    struct rig *b = led(NULL, NULL);
    rig_run(b, 30 * S);
    commit(b);
    sim_ns wait = rig_timer(b, 0, FLE_TIMER_LIMIT);
    cr_expect(wait > 1052 * MS && wait < 1053 * MS, "%lld",
              (long long) wait); /* 1 s + 5.226 × 10 */
    rig_destroy(b);
}

Test(fast_leader_election_timing, messages_about_commits_do_not_shorten_the_timeout)
{
    struct rig *b = led(NULL, NULL);
    rig_run(b, 30 * S);
    for (int i = 0; i < 50; i++) {
        rig_advance(b, 10 * MS);
        commit(b);
    }
    cr_expect_gt(rig_timer(b, 0, FLE_TIMER_LIMIT), 1052 * MS);
    rig_destroy(b);
}

/* After sync_limit, the leader no longer counts the follower. */
Test(fast_leader_election_timing, the_timeout_is_never_longer_than_sync_limit)
{
    struct rig *b = led("acceptable_pause", "100s");
    rig_run(b, 30 * S);
    commit(b);
    cr_expect_eq(rig_timer(b, 0, FLE_TIMER_LIMIT), 10 * S);
    rig_destroy(b);
}

Test(fast_leader_election_timing, a_new_connection_is_estimated_anew)
{
    struct rig *b = led(NULL, NULL);
    rig_run(b, 30 * S);
    /* n1 looks for a leader, gets an answer, and follows n3 again */
    rig_fire(b, 0, FLE_TIMER_LIMIT);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 0).leader, 2);
    cr_expect_gt(rig_timer(b, 0, FLE_TIMER_LIMIT), 2 * S); /* 1 s ± a quarter */
    rig_destroy(b);
}

Test(fast_leader_election_timing, with_fixed_timeouts_pings_are_not_measured)
{
    struct rig *b = led("timeouts", "fixed");
    rig_run(b, 30 * S);
    commit(b);
    cr_expect_eq(rig_timer(b, 0, FLE_TIMER_LIMIT), 10 * S);
    rig_destroy(b);
}

Test(fast_leader_election_timing, a_short_tick_does_not_shorten_the_wait_after_a_refusal)
{
    struct rig *b = rig_create(&fast_leader_election_algorithm, 3);
    rig_set(b, "tick_time", "50ms");
    rig_start_all(b);
    rig_settle(b);
    rig_fire(b, 0, FLE_TIMER_NOTIFICATION); /* n1 decides before its leader, which refuses it */
    rig_settle(b);
    cr_expect_eq(rig_timer(b, 0, FLE_TIMER_RESEND), 100 * MS);
    rig_destroy(b);
}

Test(fast_leader_election_timing, the_largest_sync_limit_does_not_depose_a_healthy_leader)
{
    struct rig *b = led("sync_limit", "4294967295");
    rig_run(b, 30 * S);
    expect_role(b, 2, ROLE_LEADER, 1);
    rig_destroy(b);
}
