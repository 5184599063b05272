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

/* In how many of 100 runs a second leadership begins. `timers_first` NULL: the default. */
static unsigned deposed_count(const char *yaml, const char *timers_first)
{
    struct running r;
    unsigned deposed = 0;
    running_open(&r, yaml, &(struct override){"consul.timers_first", timers_first},
                 timers_first != NULL);
    for (uint64_t seed = 1; seed <= 100; seed++) {
        deposed += running_run(&r, seed)->leadership_count > 1;
        running_assert_safe(&r);
    }
    running_close(&r);
    return deposed;
}

#define PAUSE(version, latency, fault)                                                             \
    "duration: 25s\nsettle: 0s\ncluster: {nodes: 3}\nsystem: consul " version "\n"                 \
    "consul: {raft_multiplier: 1}\nnetwork: {latency: " latency "}\n"                              \
    "faults: [{at: 15s..16s, " fault "}]\n"

Test(hashicorp_raft, a_paused_follower_deposes_the_leader_if_its_timer_runs_before_the_heartbeats)
{
    const char *yaml = PAUSE("1.19", "1ms", "for: 2500ms, pause: follower");
    cr_expect_eq(deposed_count(yaml, "0%"), 0);
    cr_expect_eq(deposed_count(yaml, "100%"), 100);
    const unsigned deposed = deposed_count(yaml, NULL);
    cr_expect(deposed >= 15 && deposed <= 45, "%u of 100", deposed);
}

Test(hashicorp_raft, a_paused_follower_is_harmless_with_pre_vote_or_below_its_timeout)
{
    cr_expect_eq(deposed_count(PAUSE("1.20", "1ms", "for: 2500ms, pause: follower"), "100%"), 0);
    cr_expect_eq(deposed_count(PAUSE("1.19", "1ms", "for: 700ms, pause: follower"), "100%"), 0);
}

/* Over long links, answers are always on their way when the pause begins. */
Test(hashicorp_raft, waiting_answers_save_a_paused_leader_only_if_they_come_before_its_lease_check)
{
    const char *yaml = PAUSE("1.20", "80ms", "for: 600ms, pause: leader");
    cr_expect_eq(deposed_count(yaml, "0%"), 0);
    cr_expect_eq(deposed_count(yaml, "100%"), 100);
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
