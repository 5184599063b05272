/* Raft with `rules: etcd` in whole scenarios. The expected values come from etcd's own library. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

/* etcd's library elects a leader 0 to 14 times in such six hours, 5.8 times on average. If a
 * follower drew a new timeout at each heartbeat, there would be about 500 elections. */
Test(etcd_rules, a_leader_that_is_often_silent_for_a_short_time_is_rarely_deposed)
{
    static const char yaml[]
        = "duration: 6h\nsettle: 10s\ncluster: {nodes: 5}\nalgorithm: raft\n"
          "raft: {rules: etcd, election_timeout: 1s..2s, heartbeat_interval: 100ms,\n"
          "       check_quorum: true, pre_vote: true}\n"
          "network: {latency: 'uniform(1ms, 3ms)'}\n"
          "faults: [{every: 30s, for: 1200ms, pause: leader}]\n";
    struct running r;
    double elections = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= 5; seed++) {
        running_run(&r, seed);
        elections += running_metric(&r, "elections");
    }
    cr_expect_gt(elections, 0);
    cr_expect_lt(elections, 14 * 5, "%g in five runs", elections);
    running_close(&r);
}

/* A member without pre-vote returns with a high term, which deposes the leader. Its log is too old
 * to win, but each of its candidacies restarts the timers of the others. With etcd's library, 36 of
 * 500 runs had no leader for over 55 s, and one had none for 96 s. */
Test(etcd_rules, a_member_that_returns_delays_the_next_leader_again_and_again)
{
    static const char yaml[]
        = "duration: 4m\ncluster: {nodes: 3}\nalgorithm: raft\n"
          "raft: {rules: etcd, election_timeout: 15s..30s, heartbeat_interval: 3s,\n"
          "       check_quorum: true}\n"
          "network: {latency: 'uniform(200us, 1ms)'}\nworkload: {interval: 100ms, guard: quorum}\n"
          "faults: [{at: 60s, for: 60s, isolate: follower}]\n";
    struct running r;
    double longest = 0;
    unsigned long_ones = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= 500; seed++) {
        running_run(&r, seed);
        double downtime = running_metric(&r, "downtime.max");
        long_ones += downtime > 55;
        longest = downtime > longest ? downtime : longest;
    }
    cr_expect(long_ones >= 20 && long_ones <= 52, "%u runs", long_ones);
    cr_expect(longest > 70 && longest < 130, "%g s", longest);
    running_close(&r);
}

/* The leader's disk takes 4 s for a write. TiKV's leaders go on with their heartbeats. */
Test(etcd_rules, a_leader_with_a_stalled_disk_is_replaced_unless_its_heartbeats_do_not_wait)
{
    static const char yaml[]
        = "duration: 20m\ncluster: {nodes: 5}\nalgorithm: raft\n"
          "raft: {rules: etcd, election_timeout: 1s..2s, heartbeat_interval: 100ms,\n"
          "       check_quorum: true}\n"
          "network: {latency: 100us}\ndisk: {sync: 5ms}\n"
          "workload: {interval: 100ms, guard: quorum}\n"
          "faults: [{at: 60s, for: 20s, slow: leader, by: 800x}]\n";
    static const struct override tikv = {"raft.wait_for_disk", "false"};
    struct running r;
    running_open(&r, yaml, NULL, 0);
    running_run(&r, 1);
    cr_expect_eq(running_metric(&r, "elections"), 1);
    cr_expect_gt(running_metric(&r, "client_availability"), 0.997);
    running_close(&r);
    running_open(&r, yaml, &tikv, 1);
    running_run(&r, 1);
    cr_expect_eq(running_metric(&r, "elections"), 0);
    running_close(&r);
}

/* With group commit, disks that take 150 ms keep up with ten writes a second. */
Test(etcd_rules, slow_disks_keep_up_with_many_writes)
{
    static const char yaml[] = "duration: 2m\ncluster: {nodes: 3}\nalgorithm: raft\n"
                               "raft: {election_timeout: 1s..2s, heartbeat_interval: 100ms}\n"
                               "network: {latency: 'uniform(200us, 1ms)'}\ndisk: {sync: 150ms}\n"
                               "workload: {interval: 100ms, guard: quorum}\n";
    static const struct override ways[]
        = {{"raft.rules", "paper"}, {"raft.rules", "etcd"}, {"algorithm", "mongodb"}};
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        struct running r;
        running_open(&r, yaml, &ways[i], 1);
        running_run(&r, 1);
        double started = running_metric(&r, "startup_time") / 120;
        cr_expect_gt(running_metric(&r, "client_availability") + started, 0.985, "%s",
                     ways[i].value);
        running_close(&r);
    }
}

/* Of the messages to or from the leader, 40 % are lost. In 20 such runs of etcd's library, 5.65 %
 * of the writes failed. If the leader sent missing entries again at once, 0.6 % would fail. */
Test(etcd_rules, after_a_lost_entry_a_leader_waits_for_the_next_heartbeat)
{
    static const char yaml[]
        = "duration: 10m\nsettle: 10s\ncluster: {nodes: 3}\nalgorithm: raft\n"
          "raft: {rules: etcd, election_timeout: 1s..2s, heartbeat_interval: 100ms,\n"
          "       check_quorum: true, pre_vote: true}\n"
          "network: {latency: 'uniform(1ms, 3ms)'}\ndisk: {sync: 5ms}\n"
          "workload: {interval: 100ms, guard: quorum}\n"
          "faults: [{at: 5s, transfer: n1}, {at: 10s, for: 9m, loss: 40%, of: n1}]\n";
    struct running r;
    double failed = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= 20; seed++) {
        running_run(&r, seed);
        failed += 1 - running_metric(&r, "client_availability");
    }
    cr_expect(failed / 20 > 0.05 && failed / 20 < 0.063, "%g", failed / 20);
    running_close(&r);
}
