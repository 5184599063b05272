/* The totals, and the other names of metrics. */
#include <criterion/criterion.h>
#include <string.h>

#include "sim/metrics.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

static void close_run(void)
{
    running_close(&r);
}

TestSuite(headline_metrics, .fini = close_run);

#define RAFT "duration: 20s\ncluster: {nodes: 3}\nalgorithm: raft\n"
#define WRITES "workload: {interval: 20ms, timeout: 50ms, guard: quorum}\n"

static const struct run_result *run(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    return running_run(&r, 1);
}

static double metric(const char *name)
{
    return running_metric(&r, name);
}

static const struct metric_value *value(const struct run_result *result, const char *name)
{
    return &result->metrics[metric_find(name, strlen(name))];
}

Test(headline_metrics, a_calm_run_has_no_downtime_and_without_clients_no_write_outage)
{
    const struct run_result *result = run(RAFT);
    cr_expect(value(result, "downtime.total")->defined);
    cr_expect_eq(metric("downtime.total"), 0);
    cr_expect_not(value(result, "write_outage.total")->defined);
}

Test(headline_metrics, totals_include_an_outage_that_lasts_to_the_end)
{
    run(RAFT WRITES "faults: [{at: 2s, for: 2s, crash: leader}, {at: 10s, crash: all}]\n");
    cr_expect_gt(metric("downtime.total"), 10.1);
    cr_expect_float_eq(metric("downtime.total"), 2 * metric("downtime.mean"), 1e-9);
    cr_expect_float_eq(metric("write_outage.total"), metric("downtime.total"), 0.1);
}

Test(headline_metrics, totals_include_harmless_stalls)
{
    run(RAFT WRITES "raft: {election_timeout: 1s..2s}\nphases: fixed\n"
                    "hiccups: [{pause: leader, every: 2s, for: 200ms}]\n");
    cr_expect_gt(metric("harmless_hiccups"), 3);
    cr_expect_float_eq(metric("startup_time") + metric("downtime.total"),
                       20 * (1 - metric("availability")), 1e-9);
    cr_expect_gt(metric("write_outage.total"), metric("downtime.total") / 2);
}

Test(headline_metrics, a_cluster_that_never_leads_meets_no_limit_on_a_total)
{
    const struct run_result *result = run(RAFT WRITES "faults: [{at: 0s, crash: [n1, n2]}]\n");
    cr_expect(value(result, "downtime.total")->unbounded);
    cr_expect(value(result, "write_outage.total")->unbounded);
}

Test(headline_metrics, a_pause_and_a_partition_are_no_crash_and_not_spurious)
{
    run(RAFT "faults: [{at: 2s, for: 1s, pause: leader}, {at: 6s, for: 1s, isolate: leader},\n"
             "         {at: 10s, for: 1s, crash: leader}, {at: 14s, stop: leader}]\n");
    cr_expect_eq(metric("leader_changes"), 4);
    cr_expect_eq(metric("false_failovers"), 2);
    cr_expect_eq(metric("spurious_elections"), 0);
}
