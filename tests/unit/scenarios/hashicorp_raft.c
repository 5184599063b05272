/* hashicorp/raft in whole scenarios. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

/* The library itself, with three servers and its defaults, elects the next leader 1.98 s after a
 * cut of the old one (± 0.08 s). */
Test(hashicorp_raft, the_next_leader_comes_as_late_as_in_the_library)
{
    static const char yaml[]
        = "duration: 30s\nsettle: 0s\ncluster: {nodes: 3}\nalgorithm: hashicorp_raft\n"
          "network: {latency: 100us}\n"
          "faults: [{at: 20s..22s, for: 30s, isolate: leader}]\n";
    struct running r;
    double failover = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= 500; seed++) {
        running_run(&r, seed);
        cr_assert_eq(running_metric(&r, "elections"), 1, "seed %llu", (unsigned long long) seed);
        failover += running_metric(&r, "failover_time.mean") / 500;
    }
    cr_expect(failover > 1.90 && failover < 2.06, "%g s", failover);
    running_close(&r);
}

/* The leader's heartbeats continue, so no follower notices anything. Clients cannot write until the
 * disk works again. */
Test(hashicorp_raft, a_leader_with_a_stalled_disk_stays_leader)
{
    static const char yaml[]
        = "duration: 2m\ncluster: {nodes: 3}\nalgorithm: hashicorp_raft\nnetwork: {latency: 1ms}\n"
          "disk: {sync: 1ms}\nworkload: {interval: 100ms, guard: quorum}\n"
          "faults: [{at: 60s, for: 20s, disk_stall: leader}]\n";
    struct running r;
    running_open(&r, yaml, NULL, 0);
    running_run(&r, 1);
    cr_expect_eq(running_metric(&r, "elections"), 0);
    cr_expect_gt(running_metric(&r, "write_outage.max"), 19);
    running_close(&r);
}

/* Over long links, answers are always on their way when the pause begins. */
Test(hashicorp_raft, waiting_answers_do_not_always_save_a_leader_that_paused_beyond_its_lease)
{
    struct running r;
    unsigned deposed = 0;
    running_open(&r,
                 "duration: 1m\ncluster: {nodes: 3}\nsystem: consul\nnetwork: {latency: 40ms}\n"
                 "faults: [{at: 40s..45s, for: 3s, pause: leader}]\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 40; seed++)
        deposed += running_run(&r, seed)->leaderships[0].end_reason == LEADERSHIP_LOST_QUORUM;
    cr_expect(deposed >= 10 && deposed <= 30, "%u of 40", deposed);
    running_close(&r);
}

/* A timer that ran out during a write waits in its channel until the loop is free again. */
Test(hashicorp_raft, timers_go_on_after_a_disk_stall)
{
    struct running r;
    running_open(&r,
                 "duration: 2m\nsettle: 5m\ncluster: {nodes: 3}\nsystem: consul 1.19\nfaults:\n"
                 "  - {at: 30s, kill: leader, for: 3s}\n"
                 "  - {at: 30s, for: 30s, disk_stall: all}\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 10; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        cr_expect_lt(running_metric(&r, "downtime.max"), 60, "seed %d", (int) seed);
    }
    running_close(&r);
}

Test(hashicorp_raft, a_leader_still_checks_its_lease_after_a_disk_stall)
{
    struct running r;
    running_open(&r,
                 "duration: 30s\ncluster: {nodes: 3}\nalgorithm: hashicorp_raft\n"
                 "workload: {interval: 100ms, guard: quorum}\n"
                 "faults: [{at: 10s, for: 2s, disk_stall: leader}, {at: 20s, isolate: leader}]\n",
                 NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    cr_expect_eq(result->leaderships[0].end_reason, LEADERSHIP_LOST_QUORUM);
    running_close(&r);
}

Test(hashicorp_raft, a_stopped_leader_without_another_voter_ends_at_once)
{
    struct running r;
    running_open(&r,
                 "duration: 1m\ncluster: {nodes: 1, spares: 1}\nalgorithm: hashicorp_raft\n"
                 "hashicorp_raft: {stop_transfers: true}\n"
                 "faults: [{at: 5s, stop: n1, grace: 30s}, {at: 50s, add_member: n2}]\n",
                 NULL, 0);
    running_run(&r, 1);
    cr_expect_geq(running_metric(&r, "downtime.max"), 55);
    running_close(&r);
}
