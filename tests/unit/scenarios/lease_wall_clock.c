/* A lease that expires by the candidates' wall clocks. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

#define SEEDS 20
#define LEASE(options) "cluster: {nodes: 3}\nalgorithm: lease\nduration: 2m\nlease: {" options "}\n"
#define WALL_CLOCK LEASE("expiry: wall_clock")
#define WRITES(guard) "workload: {interval: 100ms, guard: " guard "}\n"
#define JUMP(node, by) "faults:\n- {at: 30s..32s, clock_jump: " node ", by: " by "}\n"
#define CRASH "- {at: 40s..42s, crash: leader}\n"

static void expect_within(const char *yaml, const char *metric, double low, double high)
{
    struct running r;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        const double value = running_metric(&r, metric);
        cr_expect(value >= low && value <= high, "%s is %g with seed %llu of\n%s", metric, value,
                  (unsigned long long) seed, yaml);
    }
    running_close(&r);
}

Test(lease_wall_clock, a_candidate_whose_clock_jumps_ahead_takes_a_healthy_lease)
{
    expect_within(WALL_CLOCK WRITES("none") JUMP("follower", "1m"), "spurious_elections", 1, 1);
    expect_within(WALL_CLOCK WRITES("none") JUMP("follower", "1m"), "split_brain", 1, 1);
}

/* The old holder can write once more before the resource has seen the new token. */
Test(lease_wall_clock, fencing_keeps_the_writes_safe)
{
    expect_within(WALL_CLOCK WRITES("fencing") JUMP("follower", "1m"), "leader_changes", 1, 1);
    expect_within(WALL_CLOCK WRITES("fencing") JUMP("follower", "1m"), "split_brain", 0, 0);
    expect_within(WALL_CLOCK WRITES("fencing") JUMP("follower", "1m"), "stale_writes", 0, 1);
}

Test(lease_wall_clock, a_holder_whose_clock_jumps_back_loses_its_lease)
{
    expect_within(WALL_CLOCK JUMP("leader", "-1m"), "leader_changes", 1, 1);
}

Test(lease_wall_clock, the_lease_of_a_holder_whose_clock_is_ahead_expires_late)
{
    expect_within(WALL_CLOCK JUMP("leader", "1m") CRASH, "downtime.total", 72, 80);
    expect_within(WALL_CLOCK JUMP("leader", "1ms") CRASH, "downtime.total", 12, 20);
}

Test(lease_wall_clock, the_holder_stays_while_the_skew_is_well_below_the_duration)
{
    expect_within(WALL_CLOCK "clock: {offset: 0s..5s, drift: 200ppm}\n", "leader_changes", 0, 0);
    expect_within(WALL_CLOCK JUMP("follower", "5s"), "leader_changes", 0, 0);
    expect_within(WALL_CLOCK JUMP("store", "1h"), "leader_changes", 0, 0);
}

Test(lease_wall_clock, by_default_no_candidate_reads_the_holders_time)
{
    expect_within(LEASE("") JUMP("follower", "1m"), "leader_changes", 0, 0);
}

static struct invariant_outcomes outcomes_of(const char *yaml)
{
    struct running r;
    running_open(&r, yaml, NULL, 0);
    const struct invariant_outcomes outcomes = running_run(&r, 1)->invariants;
    running_close(&r);
    return outcomes;
}

Test(lease_wall_clock, only_skew_beyond_its_bound_excuses_the_lease)
{
#define LONG LEASE("expiry: wall_clock, lease_duration: 30s, skew_bound: 1s")
    cr_expect_neq(outcomes_of(LONG JUMP("follower", "1s")).in_force & LEASE_EXCLUSIVE, 0);
    cr_expect_eq(outcomes_of(LONG JUMP("follower", "1001ms")).assumptions, ASSUMES_BOUNDED_SKEW);
    cr_expect_eq(outcomes_of(LONG JUMP("follower", "1m")).violated, LEASE_EXCLUSIVE);
    cr_expect_eq(outcomes_of(LEASE("lease_duration: 30s") JUMP("follower", "1m")).excused, 0);
}

/* The holder acts for up to 3 s after a renewal, whose time is rounded down by up to 1 s. */
Test(lease_wall_clock, the_duration_must_cover_the_rounding_and_the_skew)
{
#define TIGHT(skew)                                                                                \
    LEASE("expiry: wall_clock, lease_duration: 5s, renew_deadline: 1700ms, retry_period: 1s, "     \
          "request_timeout: 100ms, skew_bound: " skew)
    cr_expect_neq(outcomes_of(TIGHT("990ms")).in_force & LEASE_EXCLUSIVE, 0);
    cr_expect_eq(outcomes_of(TIGHT("1s")).in_force & LEASE_EXCLUSIVE, 0);
    expect_within(TIGHT("990ms") JUMP("follower", "990ms") "- {at: 40s..42s, isolate: leader}\n",
                  "leader_overlaps", 0, 0);
}
