/* Whole runs with times in which the cluster has no usable leader. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

static enum truth outcome(const char *text)
{
    for (uint32_t i = 0; i < r.scenario->expectation_count; i++)
        if (strcmp(r.scenario->expectations[i].text, text) == 0)
            return r.record.expectations[i].truth;
    cr_assert_fail("no expectation %s", text);
    return TRUTH_FALSE;
}

/* etcd-io/etcd issues 9464 and 12959: a member returns with a higher term, and the leader steps
 * down. Then nobody becomes a candidate for a whole election timeout. */
Test(outages, a_member_that_returns_costs_an_outage_that_no_metric_hides)
{
    running_open_file(&r, "tests/unit/scenarios/member-returns.yaml", NULL, NULL, 0);
    const struct run_result *result = running_run(&r, r.scenario->seed);
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_TIMEOUT);
    cr_expect_float_eq(running_metric(&r, "downtime.max"), 25.06, 0.01);
    cr_expect_float_eq(running_metric(&r, "recovery_time"), 25.06, 0.01);
    cr_expect_eq(running_metric(&r, "spurious_elections"), 1);
    cr_expect_eq(outcome("downtime.max < 5s"), TRUTH_FALSE);
    cr_expect_eq(outcome("recovery_time < 5s"), TRUTH_FALSE);
    cr_expect_eq(outcome("detection_time.max < 5s"), TRUTH_UNDECIDED);
    cr_expect_eq(outcome("detection_time.max < 26s"), TRUTH_TRUE);
    cr_expect_eq(outcome("election_time.max < 5s"), TRUTH_TRUE);
    running_close(&r);
}

/* Random losses depose healthy leaders again and again. */
Test(outages, a_storm_of_spurious_elections_is_downtime)
{
    running_open(&r,
                 "duration: 10m\ncluster: {nodes: 5}\nalgorithm: raft\n"
                 "network: {latency: uniform(10ms, 80ms), loss: 20%}\n"
                 "expect: [downtime.p99 < 50ms]\n",
                 NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    cr_expect_gt(running_metric(&r, "spurious_elections"), 100);
    cr_expect_lt(running_metric(&r, "availability"), 0.95);
    cr_expect_gt(result->outage_count, 100);
    cr_expect_eq(outcome("downtime.p99 < 50ms"), TRUTH_FALSE);
    running_close(&r);
}

Test(outages, in_a_healthy_cluster_a_late_candidate_is_no_spurious_election)
{
    uint32_t candidacies = 0;
    running_open(&r,
                 "duration: 5s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                 "network: {latency: uniform(5ms, 40ms)}\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 300; seed++) {
        candidacies += running_run(&r, seed)->election_count > 1;
        cr_expect_eq(running_metric(&r, "spurious_elections"), 0, "seed %d", (int) seed);
        cr_expect_eq(running_metric(&r, "needless_candidacies"), 0, "seed %d", (int) seed);
    }
    cr_expect_gt(candidacies, 0, "no seed has such a candidate");
    running_close(&r);
}

/* Three empty servers elect one of themselves, while the old leader has not noticed that yet. A
 * majority follows the new leader, so nobody accepts writes of the old one. */
Test(outages, a_leader_that_a_quorum_has_left_makes_no_effective_split_brain)
{
    running_open(
        &r,
        "duration: 3m\ncluster: {nodes: 5}\nalgorithm: fast_leader_election\n"
        "network: {latency: uniform(200us, 1ms)}\n"
        "workload: {interval: 100ms, guard: quorum}\nfaults: [{at: 60s, wipe: [n1, n2, n3]}]\n",
        NULL, 0);
    running_run(&r, 1);
    cr_expect_gt(running_metric(&r, "leader_overlap_time"), 9);
    cr_expect_lt(running_metric(&r, "effective_split_brain_time"), 0.1);
    running_close(&r);
}

static double available(const char *algorithm, const char *faults)
{
    struct override overrides[] = {{"algorithm", algorithm}, {"faults", faults}};
    running_open(&r, "duration: 60s\ncluster: {nodes: 3}\nalgorithm: raft\n", overrides, 2);
    running_run(&r, 1);
    double down = running_metric(&r, "startup_time");
    for (uint32_t i = 1; i < r.record.result.outage_count; i++)
        down += (double) (r.record.result.outages[i].end - r.record.result.outages[i].begin) / 1e9;
    cr_expect_float_eq(1 - running_metric(&r, "availability"), down / 60, 1e-9);
    return 60 - down;
}

Test(outages, a_lease_holder_needs_its_store_and_no_other_member)
{
    const char *lost = "[{at: 30s, crash: follower}, {at: 31s, crash: follower}]";
    cr_expect_gt(available("lease", lost), 55);
    running_close(&r);
    cr_expect_lt(available("raft", lost), 32);
    running_close(&r);
    cr_expect_lt(available("lease", "[{at: 30s, for: 2s, pause: s1}]"), 58.5);
    const struct run_result *result = &r.record.result;
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_STORE);
    cr_expect_eq(result->outages[1].end - result->outages[1].begin, 2 * SECOND);
    running_close(&r);
}

Test(outages, an_isolated_primary_that_is_only_checked_is_unusable)
{
    cr_expect_gt(available("health_check", "[{at: 30s, for: 10s, isolate: leader}]"), 50);
    cr_assert_eq(r.record.result.outage_count, 2);
    cr_expect_eq(r.record.result.outages[1].cause, OUTAGE_PARTITION);
    running_close(&r);
}
