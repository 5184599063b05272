/* ZooKeeper's fast leader election in whole scenarios. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "algorithms/fast_leader_election/fast_leader_election.h"
#include "sim/base/rng.h"
#include "tests/unit/scenarios/running.h"

static const char together[] = "duration: 3s\ncluster: {nodes: 5}\nalgorithm: "
                               "fast_leader_election\nnetwork: {latency: 1ms}\n";

/* ZK-fle: five servers start together, and the latency is 1 ms. The winner always has the maximum
 * of (epoch, zxid, id). The decision comes 1 to 20 ms after the wait of 200 ms. */
Test(zookeeper, of_servers_that_start_together_the_most_advanced_wins_always)
{
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct rng draw = rng_stream(seed, RNG_NODE, 0, 0);
        struct running r;
        unsigned zxids[5], best = 0;
        char list[80];
        for (unsigned id = 0; id < 5; id++) {
            /* so small a range that equal values are frequent */
            zxids[id] = 1 + (unsigned) rng_below(&draw, 4);
            best = zxids[id] >= zxids[best] ? id : best;
        }
        (void) snprintf(list, sizeof list, "[%u, %u, %u, %u, %u]", zxids[0], zxids[1], zxids[2],
                        zxids[3], zxids[4]);
        struct override zxid[] = {{"fast_leader_election.initial_zxid", list}};
        running_open(&r, together, zxid, 1);
        const struct run_result *result = running_run(&r, seed);
        running_assert_safe(&r);
        cr_assert_eq(result->election_count, 1);
        const struct election_row *e = &result->elections[0];
        cr_assert_eq(e->winner, best, "%s: n%u", list, e->winner + 1);
        cr_assert(e->decided > 200 * MILLISECOND && e->decided <= 220 * MILLISECOND,
                  "%s: after %g ms", list, (double) e->decided / 1e6);
        cr_assert_eq(e->term, 2, "one above epoch 1, of which all have something");
        running_close(&r);
    }
}

Test(zookeeper, an_epoch_counts_more_than_a_history)
{
    struct running r;
    struct override zxid[] = {{"fast_leader_election.initial_zxid", "[1, 0, 0, 0, 0]"}};
    running_open(&r, together, zxid, 1);
    cr_expect_eq(running_run(&r, 1)->elections[0].winner, 0);
    running_close(&r);
}

/* Every server hears of the higher ids one after the other, and tells all servers each time. The
 * first votes take n(n-1) messages, and each change takes n-1 more. */
Test(zookeeper, notifications_of_a_common_start_are_cubic_in_the_servers)
{
    for (unsigned n = 3; n <= 11; n += 2) {
        char nodes[8];
        struct running r;
        struct override set[] = {{"cluster.nodes", nodes}};
        (void) snprintf(nodes, sizeof nodes, "%u", n);
        running_open(&r, together, set, 1);
        const struct run_result *result = running_run(&r, 1);
        cr_expect_eq(result->traffic[FLE_NOTIFICATION].sent, (uint64_t) n * (n - 1) * (n + 1) / 2,
                     "n=%u: %u", n, (unsigned) result->traffic[FLE_NOTIFICATION].sent);
        running_close(&r);
    }
}

/* If latencies vary, the best votes can arrive first. Then fewer changes and fewer messages
 * follow. */
Test(zookeeper, votes_that_arrive_in_any_order_cost_fewer_notifications)
{
    struct running r;
    const struct override set[]
        = {{"cluster.nodes", "11"}, {"network.latency", "uniform(1ms, 5ms)"}};
    uint64_t sent = 0;
    running_open(&r, together, set, 2);
    for (uint64_t seed = 1; seed <= 20; seed++)
        sent += running_run(&r, seed)->traffic[FLE_NOTIFICATION].sent / 20;
    running_close(&r);
    cr_expect(sent > 2 * 110 && sent < 500, "%u", (unsigned) sent);
}

Test(zookeeper, a_crash_is_found_by_ticks_and_a_stop_at_once)
{
    static const struct {
        const char *variant;
        double least, most; /* limits of downtime.max, in s */
    } losses[] = {{"crash", 9, 12.5}, {"crash, quick ticks", 2.2, 3.5},
                  {"kill", 0.2, 0.3}, {"stop", 0.2, 0.25},
                  {"star", 95, 102},  {"constrained", 95, 102}};
    for (size_t i = 0; i < sizeof losses / sizeof *losses; i++) {
        struct running r;
        running_open_file(&r, "scenarios/fast-leader-election.yaml", losses[i].variant, NULL, 0);
        for (uint64_t seed = 1; seed <= 5; seed++) {
            running_run(&r, seed);
            running_assert_safe(&r);
            double longest = running_metric(&r, "downtime.max");
            cr_expect(longest >= losses[i].least && longest <= losses[i].most, "%s: %g s",
                      losses[i].variant, longest);
        }
        running_close(&r);
    }
}

Test(zookeeper, a_chain_of_three_keeps_its_leader)
{
    struct running r;
    running_open_file(&r, "scenarios/fast-leader-election.yaml", "chained", NULL, 0);
    for (uint64_t seed = 1; seed <= 5; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        cr_expect_eq(running_metric(&r, "elections"), 0);
        cr_expect_gt(running_metric(&r, "availability"), 0.99);
    }
    running_close(&r);
}

/* Measured with Apache ZooKeeper 3.8.0: another server leads 0.25 s (three servers) or 0.30 s (five
 * servers) after SIGKILL, and 9.7 s after the leader's machine has fallen silent. */
Test(zookeeper,
     a_killed_leader_is_replaced_after_a_quarter_of_a_second_and_a_lost_machine_after_ten)
{
    static const char text[] = "duration: 60s\ncluster: {nodes: 3}\nalgorithm: "
                               "fast_leader_election\nnetwork: {transport: tcp, latency: "
                               "\"uniform(100us, 300us)\"}\n";
    static const struct {
        const char *fault;
        double least, most; /* expected mean of failover_time, in s */
    } losses[] = {{"[{at: 20s..21s, for: 20s, kill: leader}]", 0.2, 0.3},
                  {"[{at: 20s..21s, for: 20s, crash: leader}]", 9.2, 10.2}};
    for (size_t i = 0; i < sizeof losses / sizeof *losses; i++) {
        struct running r;
        struct override set[] = {{"faults", losses[i].fault}};
        double mean = 0;
        running_open(&r, text, set, 1);
        for (uint64_t seed = 1; seed <= 50; seed++) {
            const struct run_result *result = running_run(&r, seed);
            running_assert_safe(&r);
            mean += running_metric(&r, "failover_time.max") / 50;
            cr_assert_eq(result->elections[1].trigger, TRIGGER_CRASH);
        }
        cr_expect(mean >= losses[i].least && mean <= losses[i].most, "%s: %g s", losses[i].fault,
                  mean);
        running_close(&r);
    }
}

Test(zookeeper, restart_crashed_starts_a_killed_process_again)
{
    static const char text[] = "duration: 60s\ncluster: {nodes: 3}\nnetwork: {transport: tcp}\n"
                               "algorithm: fast_leader_election\n"
                               "faults: [{at: 10s, kill: [n1, n2]}, {at: 30s, restart: crashed}]\n";
    struct running r;
    running_open(&r, text, NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    running_assert_safe(&r);
    cr_assert_eq(result->fault_count, 2);
    cr_expect_str_eq(fault_kinds[result->faults[0].kind]->name, "kill");
    cr_expect_eq(result->faults[1].target_count, 2);
    cr_expect_eq(result->elections[result->election_count - 1].outcome, ELECTION_WON);
    cr_expect_gt(result->elections[result->election_count - 1].decided, 30 * SECOND);
    running_close(&r);
}

/* The trials with ZooKeeper 3.8.0 in results/accuracy.md, and stalls close to them. */
Test(zookeeper, a_leader_drops_followers_whose_disks_stall_for_sync_limit_ticks)
{
    static const struct {
        const char *stall, *workload;
        bool elects;
    } trials[] = {
        {"for: 15s, disk_stall: all", "workload: {interval: 500ms}", true},
        {"for: 15s, disk_stall: [n1, n2]", "workload: {interval: 500ms}", true},
        {"for: 15s, disk_stall: leader", "workload: {interval: 500ms}", false},
        {"for: 8s, disk_stall: all", "workload: {interval: 500ms}", false},
        {"for: 15s, disk_stall: n1", "workload: {interval: 500ms}", false},
        {"for: 15s, disk_stall: all", "", false},
    };
    for (size_t i = 0; i < sizeof trials / sizeof *trials; i++) {
        struct running r;
        char yaml[300];
        (void) snprintf(yaml, sizeof yaml,
                        "system: zookeeper\ncluster: {nodes: 3}\nduration: 2m\n%s\n"
                        "faults: [{at: 30s, %s}]\n",
                        trials[i].workload, trials[i].stall);
        running_open(&r, yaml, NULL, 0);
        for (uint64_t seed = 1; seed <= 10; seed++) {
            cr_assert_eq(running_run(&r, seed)->leaderships[0].node, 2);
            running_assert_safe(&r);
            cr_expect_eq(running_metric(&r, "elections") > 0, trials[i].elects, "seed %u of %s",
                         (unsigned) seed, yaml);
        }
        running_close(&r);
    }
}
