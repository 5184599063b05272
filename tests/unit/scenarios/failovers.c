/* What failover_time and detection_time hold. */
#include <criterion/criterion.h>

#include "analysis/record/labels.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

/* An objective makes the run record its losses of the leader. */
#define THREE "cluster: {nodes: 3}\nduration: 2m\nobjectives: [failover_time.p50 < 1m]\n"
#define RAFT THREE "algorithm: raft\nfailure_timeout: 1s\n"
#define WATCHDOG "workload: {interval: 1s, watchdog: 30s}\n"

static const struct run_result *run(const char *yaml)
{
    running_close(&r);
    running_open(&r, yaml, NULL, 0);
    return running_run(&r, 1);
}

static void finish(void)
{
    running_close(&r);
}

TestSuite(failovers, .fini = finish);

Test(failovers, the_failover_of_a_hung_leader_begins_with_the_hang)
{
    static const char *const scenarios[] = {
        RAFT WATCHDOG "faults: [{at: 30s, hang: leader}]",
        RAFT WATCHDOG "faults: [{at: 30s, hang: leader}, {at: 40s, for: 9s, pause: leader}]",
        THREE WATCHDOG "algorithm: lease\nfailure_timeout: 5s\nfaults: [{at: 30s, hang: leader}]",
        "system: keepalived\ncluster: {nodes: 2, priorities: {n1: 150, n2: 100}}\nduration: 1m\n"
        "objectives: [failover_time.p50 < 1m]\nworkload: {interval: 1s}\n"
        "keepalived: {track_script: true, vrrp_script.fall: 3, vrrp_script.weight: -60}\n"
        "faults: [{at: 30s, hang: leader}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        const struct election_row *last = &result->elections[result->election_count - 1];
        cr_expect_eq(last->vacant, 30 * SECOND, "%s", scenarios[i]);
        cr_expect_eq(running_metric(&r, "failover_time.max"),
                     (double) (last->decided - last->vacant) / 1e9, "%s", scenarios[i]);
        cr_expect_gt(running_metric(&r, "detection_time.max"), 2, "%s", scenarios[i]);
        cr_assert_eq(r.record.loss_count, 1, "%s", scenarios[i]);
        cr_expect_eq(r.record.losses[0].begin, last->vacant, "%s", scenarios[i]);
        cr_expect_eq(r.record.losses[0].end, last->decided, "%s", scenarios[i]);
    }
}

Test(failovers, a_timeout_that_replaces_a_hung_leader_ends_its_failover)
{
    const struct run_result *result
        = run(RAFT "workload: {interval: 1s}\n"
                   "faults: [{at: 30s, hang: leader}, {at: 60s, for: 5s, isolate: follower}]");
    cr_assert_gt(result->election_count, 1);
    cr_expect_eq(result->elections[1].trigger, TRIGGER_TIMEOUT);
    cr_expect_gt(running_metric(&r, "failover_time.max"), 35);
    cr_expect_eq(running_metric(&r, "false_failovers"), 0);
}

Test(failovers, a_successor_that_hangs_is_lost_with_its_win)
{
    const struct run_result *result
        = run(RAFT WATCHDOG "faults: [{at: 9s, hang: all}, {at: 10s, for: 5s, crash: leader}]");
    cr_assert_geq(result->election_count, 3);
    cr_expect_eq(result->elections[2].vacant, result->elections[1].decided);
}

Test(failovers, a_hang_without_an_end_is_an_open_failover)
{
    const struct run_result *result
        = run(RAFT "faults: [{at: 20s, for: 10s, crash: leader}, {at: 60s, hang: leader}]");
    cr_expect_eq(result->vacant_since, 60 * SECOND);
    cr_expect_eq(running_metric(&r, "failover_time.max"), 60);
    cr_expect(metric_of_run(result, "failover_time.max")->unbounded);
}

Test(failovers, a_hang_that_ends_a_hung_follower_and_a_warm_up_do_not_count)
{
    static const char *const scenarios[] = {
        RAFT WATCHDOG "faults: [{at: 30s, for: 20s, hang: leader}, {at: 90s, crash: leader}]",
        RAFT WATCHDOG "faults: [{at: 30s, for: 20s, hang: follower}, {at: 90s, crash: leader}]",
        RAFT "workload: {interval: 1s, warm_up: 20s}\nfaults: [{at: 90s, crash: leader}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        cr_expect_eq(run(scenarios[i])->elections[1].vacant, 90 * SECOND, "%s", scenarios[i]);
        cr_expect_lt(running_metric(&r, "failover_time.max"), 5, "%s", scenarios[i]);
    }
}

#define STOP "{at: 20s, for: 20s, stop: leader}"
#define CRASH "{at: 60s, for: 20s, crash: leader}"
#define LOCK THREE "algorithm: lock\nfailure_timeout: 5s\n"

Test(failovers, a_handover_beside_a_crash_is_no_failover)
{
    static const char *const scenarios[] = {
        LOCK "faults: [" STOP ", " CRASH "]",
        THREE
        "algorithm: lease\nlease: {release_on_cancel: true, retry_period: 500ms}\nfaults: [" STOP
        ", " CRASH "]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_assert_eq(result->election_count, 3, "%s", scenarios[i]);
        cr_expect_eq(result->elections[1].vacant, TIME_NONE, "%s", scenarios[i]);
        cr_expect_eq(running_metric(&r, "failover_time.p50"),
                     running_metric(&r, "failover_time.max"), "%s", scenarios[i]);
        cr_expect_eq(running_metric(&r, "detection_time.p50"),
                     running_metric(&r, "detection_time.max"), "%s", scenarios[i]);
        cr_assert_eq(r.record.loss_count, 1, "%s", scenarios[i]);
        cr_expect_eq(r.record.losses[0].begin, 60 * SECOND, "%s", scenarios[i]);
    }
}

Test(failovers, a_stop_is_a_failover_if_it_waits_for_a_timeout_or_the_run_has_no_other)
{
    static const char *const scenarios[] = {
        LOCK "faults: [" STOP "]",
        LOCK "faults: [" STOP ", {at: 19990ms, for: 30s, crash: store}]",
        RAFT "faults: [" STOP ", " CRASH "]",
        THREE "algorithm: lease\nlease: {release_on_cancel: false}\nfailure_timeout: 5s\n"
              "faults: [" STOP ", " CRASH "]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_assert_geq(result->election_count, 2, "%s", scenarios[i]);
        cr_expect_neq(result->elections[1].vacant, TIME_NONE, "%s", scenarios[i]);
        cr_expect_eq(r.record.loss_count, result->election_count - 1, "%s", scenarios[i]);
    }
}

Test(failovers, a_leader_that_is_briefly_away_at_the_end_adds_no_sample)
{
    const struct run_result *result
        = run(RAFT "faults: [" CRASH ", {at: 119800ms, every: 5m, for: 500ms, pause: leader}]");
    cr_expect_eq(result->vacant_since, TIME_NONE);
    cr_expect_eq(r.record.loss_count, 1);
    cr_expect_gt(running_metric(&r, "failover_time.p50"), 0.5);
    /* The pause could be long. */
    cr_expect(metric_of_run(result, "failover_time.max")->unbounded);
    cr_expect(metric_of_run(result, "detection_time.max")->unbounded);
    result = run(RAFT "faults: [{at: 119800ms, every: 5m, crash: leader}]");
    cr_expect_eq(result->vacant_since, 119800 * MILLISECOND);
}
