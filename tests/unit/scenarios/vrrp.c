/* VRRP in whole scenarios. The expected values were measured with keepalived 2.2.7 and its
 * defaults. The routers had the priorities 100, 90 and 80. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/unit/scenarios/running.h"

/* The mean of a metric over 200 runs with these priorities and this fault. */
static double mean_of(const char *priorities, const char *fault, const char *metric)
{
    char yaml[512];
    struct running r;
    double sum = 0;
    snprintf(yaml, sizeof yaml,
             "duration: 60s\nsettle: 0s\nalgorithm: vrrp\n"
             "cluster: {nodes: 3, priorities: {%s}}\n"
             "network: {latency: 'uniform(100us, 300us)'}\nworkload: {interval: 100ms}\n"
             "faults: [{at: 20s..21s, %s}]\n",
             priorities, fault);
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= 200; seed++) {
        running_run(&r, seed);
        sum += running_metric(&r, metric);
    }
    running_close(&r);
    return sum / 200;
}

static double mean(const char *fault, const char *metric)
{
    return mean_of("n1: 100, n2: 90, n3: 80", fault, metric);
}

Test(vrrp, a_backup_takes_over_as_late_as_in_keepalived)
{
    cr_expect_float_eq(mean("kill: leader", "failover_time.mean"), 3.17, 0.1);
    cr_expect_float_eq(mean("for: 20s, pause: leader", "failover_time.mean"), 3.20, 0.1);
    cr_expect_float_eq(mean("for: 20s, stop: leader", "failover_time.mean"), 0.66, 0.02);
}

/* The backups' timers fire at almost the same time, so several routers become master. Then the one
 * with the highest address stays. */
Test(vrrp, routers_with_equal_priorities_depose_no_healthy_master)
{
    const char *equal = "n1: 100, n2: 100, n3: 100";
    cr_expect_gt(mean_of(equal, "crash: leader", "leader_overlaps"), 1);
    cr_expect_eq(mean_of(equal, "crash: leader", "spurious_elections"), 0);
}

Test(vrrp, a_backup_that_misses_the_advertisements_deposes_a_healthy_master)
{
    cr_expect_gt(mean("for: 20s, loss: 80%", "spurious_elections"), 0);
    cr_expect_gt(mean_of("n1: 100, n2: 100, n3: 100", "for: 20s, loss: 80%", "spurious_elections"),
                 0);
}

Test(vrrp, two_masters_that_only_a_backup_hears_both_stay_without_further_elections)
{
    const char *cut = "for: 30s, block: {from: n1, to: n2}}, "
                      "{at: 20s, for: 31s, block: {from: n2, to: n1}";
    cr_expect_gt(mean(cut, "leader_overlap_time"), 25);
    cr_expect_leq(mean(cut, "elections"), 2); /* n2 begins, and n1 is the only master again */
    /* Here n1 answers each advertisement of n2, and its first answer can overtake that one. */
    cr_expect_leq(mean("for: 30s, block: {from: n1, to: n2}", "elections"), 4);
}

Test(vrrp, the_address_outlives_the_process_until_that_starts_again)
{
    cr_expect_float_eq(mean("for: 10s, kill: leader", "leader_overlap_time"), 10 - 3.1, 0.1);
    cr_expect_float_eq(mean("for: 10s, pause: leader", "leader_overlap_time"), 10 - 3.1, 0.1);
    cr_expect_lt(mean("for: 10s, crash: leader", "leader_overlap_time"), 0.001);
    cr_expect_lt(mean("for: 10s, stop: leader", "leader_overlap_time"), 0.001);
}

Test(vrrp, the_address_is_gone_when_the_machine_of_a_dead_process_dies_too)
{
    double both = mean("kill: leader}, {at: 30s, for: 20s, crash: n1", "leader_overlap_time");
    cr_expect_float_eq(both, 30 - 20.5 - 3.1, 0.1, "%g", both);
}

Test(vrrp, clients_are_served_by_the_machine_of_a_dead_process)
{
    double killed = mean("for: 20s, kill: leader", "client_availability");
    double crashed = mean("for: 20s, crash: leader", "client_availability");
    cr_expect_float_eq(killed - crashed, 3.1 / 60, 0.02, "%g, %g", killed, crashed);
}
