/* The start ends when a fault leaves no member able to lead. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define RAFT "algorithm: raft\nfailure_timeout: 10s\ncluster: {nodes: 3}\nduration: 2m\n"
#define WRITES "workload: {interval: 1s, guard: fencing, acknowledged_by: resource}\n"
#define NO_QUORUM "faults: [{at: 5s, for: 30s, crash: [n1, n2]}]"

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

TestSuite(early_faults, .fini = finish);

Test(early_faults, an_outage_begins_with_a_fault_before_the_first_leader)
{
    static const struct {
        const char *yaml;
        enum outage_cause cause;
    } cases[] = {
        {RAFT NO_QUORUM, OUTAGE_CRASH},
        {RAFT "faults: [{at: 5s, for: 30s, pause: all}]", OUTAGE_PAUSE},
        {RAFT "faults: [{at: 5s, for: 30s, loss: 100%}]", OUTAGE_PARTITION},
        {RAFT "faults: [{at: 5s, for: 30s, latency: 1h}]", OUTAGE_PARTITION},
        {RAFT "faults: [{at: 1s, for: 1ms, pause: all}, {at: 5s, for: 30s, crash: [n1, n2]}]",
         OUTAGE_CRASH},
        {RAFT "workload: {interval: 1s, warm_up: 20s}\n"
              "faults: [{at: 5s, for: 30s, crash: [n1, n2]}, {at: 36s, crash: leader}]",
         OUTAGE_CRASH},
        {"system: mongodb\ncluster: {nodes: 3}\nduration: 2m\n"
         "faults: [{at: 5s, for: 60s, partition: [[n1], [n2], [n3]]}]",
         OUTAGE_PARTITION},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct run_result *result = run(cases[i].yaml);
        cr_assert_geq(result->outage_count, 2, "%s", cases[i].yaml);
        cr_expect_eq(result->outages[1].begin, 5 * SECOND, "%s", cases[i].yaml);
        cr_expect_eq(result->outages[1].cause, cases[i].cause, "%s", cases[i].yaml);
        cr_expect_geq(running_metric(&r, "downtime.max"), 30, "%s", cases[i].yaml);
        cr_expect_eq(running_metric(&r, "startup_time"), 5, "%s", cases[i].yaml);
    }
}

Test(early_faults, an_outage_begins_with_a_disk_stall_that_blocks_the_first_election)
{
    static const char *const scenarios[] = {
        RAFT WRITES "faults: [{at: 5s, for: 30s, disk_stall: all}]",
        RAFT WRITES "faults: [{at: 1s, disk_stall: n1}, {at: 5s, for: 30s, disk_stall: n2}]",
        RAFT WRITES "faults: [{at: 1s, disk_stall: n1}, {at: 5s, for: 30s, crash: n2}]",
        ("system: consul\ncluster: {nodes: 3}\nduration: 2m\nworkload: {interval: 200ms}\n"
         "faults: [{at: 5s, for: 30s, disk_stall: all}]"),
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_assert_geq(result->outage_count, 2, "%s", scenarios[i]);
        cr_expect_eq(result->outages[1].begin, 5 * SECOND, "%s", scenarios[i]);
        cr_expect_eq(result->outages[1].cause, OUTAGE_DISK_STALL, "%s", scenarios[i]);
        cr_expect_geq(running_metric(&r, "write_outage.max"), 30, "%s", scenarios[i]);
    }
}

Test(early_faults, a_write_outage_begins_with_it_too)
{
    const struct run_result *result = run(RAFT WRITES NO_QUORUM);
    cr_assert_eq(result->write_outage_count, 1);
    cr_expect_eq(result->write_outages[0].begin, 5 * SECOND);
    cr_expect_geq(result->write_outages[0].end, result->outages[1].end);
    cr_expect_eq(run(RAFT NO_QUORUM)->write_outage_count, 0, "without clients");
}

Test(early_faults, other_faults_stay_part_of_the_start)
{
    static const char *const scenarios[] = {
        RAFT WRITES "faults: [{at: 0s, for: 30s, crash: [n1, n2]}, {at: 10s, for: 5s, pause: n3}]",
        RAFT WRITES "faults: [{at: 2s, for: 30s, crash: n1}]",
        RAFT WRITES "faults: [{at: 1s, for: 2s, crash: n1}, {at: 3s, for: 2s, crash: n2},"
                    " {at: 5s, for: 2s, crash: n3}]",
        RAFT WRITES "faults: [{at: 3s, for: 1s, crash: all}]",
        RAFT WRITES "faults: [{every: 2s, until: 9s, for: 50ms, pause: all}]",
        RAFT WRITES "hiccups: [{every: 1s..2s, for: 100ms..300ms, pause: all}]",
        RAFT WRITES "raft: {pre_vote: true}\nfaults: [{at: 2s, for: 40s, isolate: n1}]",
        RAFT WRITES "faults: [{at: 0s, for: 30s, disk_stall: all}]",
        RAFT WRITES "faults: [{at: 2s, for: 30s, disk_stall: n1}]",
        RAFT WRITES "faults: [{at: 2s, for: 5s, disk_stall: all}]", /* before the first timeout */
        ("algorithm: vrrp\ncluster: {nodes: 2}\nduration: 1m\n"
         "faults: [{at: 1s, for: 2s, disk_stall: all}]"),
        ("algorithm: patroni\ncluster: {nodes: 3}\nduration: 1m\nnetwork: {latency: 500ms}\n"
         "faults: [{at: 100ms, for: 30s, disk_stall: all}]"),
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_expect_geq(result->outages[0].end, result->leaderships[0].begin, "%s", scenarios[i]);
    }
}

Test(early_faults, a_cluster_that_gets_no_leader_has_never_led)
{
    const struct run_result *result = run(RAFT WRITES "faults: [{at: 2s, crash: [n1, n2]}]");
    cr_expect(result_never_led(result));
    cr_expect_eq(result->write_outage_count, 0);
}

Test(early_faults, an_outage_before_the_first_write_is_a_write_outage_only_if_writes_fail)
{
    struct running own;
    running_open(&own,
                 "algorithm: lease\ncluster: {nodes: 3}\nduration: 10m\nworkload: {interval: 1m}\n"
                 "faults: [{at: 30s, for: 5m, crash: store}]",
                 NULL, 0);
    (void) running_run(&own, 1);
    cr_expect_eq(running_metric(&own, "write_outage.total"), 300);
    running_close(&own);
    running_open(&own,
                 "algorithm: lease\ncluster: {nodes: 3}\nduration: 10m\nworkload: {interval: 1m}\n"
                 "faults: [{at: 30s, for: 1s, pause: leader}]",
                 NULL, 0);
    (void) running_run(&own, 1);
    cr_expect_eq(running_metric(&own, "write_outage.total"), 0);
    running_close(&own);
}
