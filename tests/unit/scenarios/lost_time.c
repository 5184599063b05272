/* The metric lost_time, and the price of a change of leader. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

#define THREE "duration: 1m\ncluster: {nodes: 3}\n"
#define RAFT THREE "algorithm: raft\n"
#define CRASH "faults: [{at: 20s, crash: leader}]\n"
#define WRITES "workload: {interval: 100ms, guard: quorum}\n"

static struct running r;

static void close_run(void)
{
    running_close(&r);
}

TestSuite(lost_time, .fini = close_run);

static double lost_in(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    running_run(&r, 1);
    return running_metric(&r, "lost_time");
}

Test(lost_time, the_start_costs_nothing)
{
    cr_expect_eq(lost_in(RAFT WRITES), 0);
}

Test(lost_time, a_crash_costs_its_outage_and_one_second)
{
    double lost = lost_in(RAFT CRASH);
    cr_expect_float_eq(lost, running_metric(&r, "downtime.max") + 1, 1e-9);
}

Test(lost_time, a_system_has_its_own_price)
{
    double lost = lost_in(THREE CRASH "system: kubernetes\n");
    cr_expect_float_eq(lost, running_metric(&r, "downtime.max") + 30, 1e-9);
}

Test(lost_time, the_price_of_the_scenario_wins)
{
    double lost = lost_in(THREE CRASH "system: kubernetes\nleader_change_cost: 0s\n");
    cr_expect_float_eq(lost, running_metric(&r, "downtime.max"), 1e-9);
}

Test(lost_time, time_without_a_leader_and_without_writes_counts_once)
{
    double lost = lost_in(RAFT WRITES "faults: [{at: 20050ms, crash: leader}]\n");
    cr_assert_eq(r.record.result.write_outage_count, 1);
    double writes_again = (double) r.record.result.write_outages[0].end / 1e9;
    cr_expect_float_eq(lost, writes_again - 20.05 + 1, 1e-9);
}

Test(lost_time, a_leader_that_cannot_write_loses_time)
{
    double lost = lost_in(RAFT WRITES "faults: [{at: 20s, for: 10s, disk_stall: all}]\n"
                                      "raft: {election_timeout: 15s..18s}\n");
    cr_expect_eq(r.record.result.outage_count, 1);
    cr_expect_float_eq(lost, 10, 0.2);
}

Test(lost_time, an_open_outage_counts_until_the_end)
{
    cr_expect_eq(lost_in(RAFT WRITES "faults: [{at: 20s, crash: all}]\n"), 40);
}

Test(lost_time, a_cluster_that_never_elects_loses_the_whole_run)
{
    cr_expect_eq(lost_in(RAFT "network: {loss: 100%}\n"), 60);
}

Test(lost_time, a_cluster_that_never_writes_loses_all_time_after_the_start)
{
    double lost = lost_in(RAFT "workload: {interval: 100ms, guard: quorum, timeout: 1ms}\n");
    cr_expect_float_eq(lost, 60 - running_metric(&r, "startup_time"), 1e-9);
}
