/* A run goes on if its end would hide the effects of a one-time fault. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "analysis/record/labels.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

#define LEASE "algorithm: lease\ncluster: {nodes: 3}\nduration: 60s\n"
#define BULLY "algorithm: bully\nfailure_timeout: 1s\ncluster: {nodes: 3}\nduration: 10s\n"
#define RAFT "algorithm: raft\ncluster: {nodes: 3}\nduration: 10s\n"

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

TestSuite(extension, .fini = finish);

Test(extension, a_leader_that_resumes_after_the_end_causes_split_brain_in_the_run)
{
    const struct run_result *result = run(LEASE "faults: [{at: 30s, for: 35s, pause: leader}]");
    cr_expect_eq(result->faults[0].end, 65 * SECOND);
    cr_expect_eq(running_metric(&r, "split_brain"), 1);
    cr_expect_not(result->overlaps[result->overlap_count - 1].open);
}

Test(extension, open_split_brain_counts_whole)
{
    (void) run(LEASE "faults: [{at: 20s, for: 30s, pause: leader}]");
    const double whole = running_metric(&r, "leader_overlap_time");
    (void) run(LEASE "faults: [{at: 20s, for: 39s, pause: leader}]");
    cr_expect_float_eq(running_metric(&r, "leader_overlap_time"), whole, 0.1);
    (void) run(BULLY "faults: [{at: 5s, for: 8s, isolate: leader}]");
    cr_expect_gt(running_metric(&r, "leader_overlap_time"), 6);
}

Test(extension, split_brain_that_recurs_or_never_ends_is_cut_off)
{
    static const char *const scenarios[] = {
        BULLY "faults: [{at: 2s, isolate: leader}]",
        BULLY "faults: [{at: 8s, isolate: leader}]",
        BULLY "faults: [{at: 5s, for: 8s, crash: n1}, {at: 5s, isolate: leader}]",
        BULLY "faults: [{every: 6s, for: 5s, isolate: leader}, {at: 9s, for: 2s, slow: n1}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_expect_eq(result->ended_at, 10 * SECOND, "%s", scenarios[i]);
        cr_assert_gt(result->overlap_count, 0, "%s", scenarios[i]);
        cr_expect(result->overlaps[result->overlap_count - 1].open, "%s", scenarios[i]);
    }
}

static bool has_open_overlap_time(const char *yaml)
{
    return metric_of_run(run(yaml), "leader_overlap_time")->unbounded;
}

Test(extension, only_split_brain_that_never_ends_is_a_lower_bound)
{
    cr_expect(has_open_overlap_time(BULLY "faults: [{at: 2s, isolate: leader}]"));
    cr_expect(has_open_overlap_time(BULLY "faults: [{at: 8s, isolate: leader}]"));
    cr_expect(has_open_overlap_time(BULLY "faults: [{at: 9900ms, isolate: leader}]"));
    cr_expect_not(has_open_overlap_time(BULLY "faults: [{at: 5s, for: 8s, isolate: leader}]"));
    cr_expect_not(has_open_overlap_time(BULLY "faults: [{every: 6s, for: 5s, isolate: leader}]"));
    cr_expect_not(has_open_overlap_time(BULLY "settle: 5s\nfaults: [{at: 2s, isolate: leader}]"));
}

Test(extension, an_open_outage_counts_whole_but_shares_refer_to_the_duration)
{
    const struct run_result *result = run(LEASE "faults: [{at: 54s, crash: leader}]");
    const struct outage_row *start = &result->outages[0], *last = &result->outages[1];
    cr_assert_eq(result->outage_count, 2);
    cr_expect_not(last->open);
    cr_expect_eq(result->ended_at, last->end + 1);
    cr_expect_gt(running_metric(&r, "downtime.total"), 10);
    cr_expect_float_eq(running_metric(&r, "availability"), (54 - (double) start->end / 1e9) / 60,
                       1e-9);
}

Test(extension, an_extended_run_is_the_run_of_a_longer_scenario)
{
    const struct run_result *result = run(LEASE "faults: [{at: 54s, crash: leader}]");
    const uint64_t hash = result->trace_hash;
    char duration[32];
    (void) snprintf(duration, sizeof duration, "%lldns", (long long) result->ended_at);
    cr_expect_eq(running_run(&r, 1)->trace_hash, hash);
    running_close(&r);
    running_open(&r, LEASE "faults: [{at: 54s, crash: leader}]",
                 &(struct override){"duration", duration}, 1);
    cr_expect_eq(running_run(&r, 1)->trace_hash, hash);
    cr_expect_not(r.record.is_extended);
}

Test(extension, an_outage_goes_on_until_its_fault_ends)
{
    (void) run(RAFT "faults: [{at: 5s, for: 8s, crash: all}]");
    cr_expect_gt(running_metric(&r, "downtime.total"), 8);
}

Test(extension, a_fault_as_long_as_the_run_lasts_through_the_extension)
{
    const struct run_result *result
        = run(LEASE "faults: [{at: 0s, for: 60s, slow: n1}, {at: 54s, crash: leader}]");
    cr_expect_gt(result->ended_at, 60 * SECOND);
    cr_expect_eq(result->faults[0].end, result->ended_at);
}

Test(extension, a_harmless_recurring_fault_does_not_hide_an_open_outage)
{
    static const char *const scenarios[] = {
        LEASE "faults: [{at: 54s, crash: leader}, {every: 2s, for: 10ms, pause: follower}]",
        LEASE "faults: [{at: 54s, crash: leader}, {every: 54s, for: 20s, slow: follower}]",
        LEASE "faults: [{at: 54005ms, crash: all, for: 9s}, {every: 2s, for: 10ms, pause: all}]",
        LEASE "faults: [{at: 47s, for: 50s, loss: 95%, from: leader, to: store}]\n"
              "hiccups: [{every: 2s, for: 10ms, pause: all}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_expect_gt(result->ended_at, 60 * SECOND, "%s", scenarios[i]);
        cr_expect_not(result->outages[result->outage_count - 1].open, "%s", scenarios[i]);
    }
}

Test(extension, other_runs_end_as_written)
{
    static const char *const scenarios[] = {
        RAFT "faults: [{at: 5s, for: 1h, crash: [n1, n2]}]",
        RAFT "faults: [{at: 9990ms, crash: all}]",
        RAFT "faults: [{at: 9990ms, every: 1m, crash: leader}]",
        RAFT "faults: [{at: 9990ms, for: 2s, crash: follower}]",
        RAFT "faults: [{at: 9900ms, for: 2s, slow: follower}, {every: 9990ms, crash: leader}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++)
        cr_expect_eq(run(scenarios[i])->ended_at, 10 * SECOND, "%s", scenarios[i]);
}

Test(extension, a_run_that_has_come_to_rest_is_simulated_only_once)
{
    (void) run(LEASE "faults: [{at: 20s, crash: leader}]");
    cr_expect_eq(r.record.prognosis_events, 0);
}

Test(extension, steps_with_a_duration_are_extended_unless_one_fails)
{
    (void) run(LEASE "steps: [{wait: 30s}, {pause: leader, for: 35s}]");
    cr_expect_eq(running_metric(&r, "split_brain"), 1);
    cr_expect_eq(run(LEASE "steps: [{wait: 5s}, {pause: leader, for: 1s}]")->ended_at, 60 * SECOND);
    cr_expect_eq(
        run(LEASE "steps: [{wait: 30s}, {pause: leader, for: 35s}, {wait: 40s}]")->ended_at,
        60 * SECOND);
    cr_expect_eq(running_metric(&r, "failed_steps"), 1);
}

#define PATIENT(timeout)                                                                           \
    RAFT "phases: fixed\ndisk: {sync: 2ms}\nworkload: {interval: 100ms, timeout: " timeout "}\n"

Test(extension, a_write_that_waits_at_the_end_and_will_fail_begins_an_outage)
{
    static const char *const scenarios[] = {
        PATIENT("5s") "faults: [{at: 7s, disk_stall: all}]",
        PATIENT("0s") "faults: [{at: 7s, disk_stall: all}]",
        PATIENT("5s") "faults: [{at: 7s, for: 9s, disk_stall: all}]",
        PATIENT("5s") "faults: [{every: 7s, for: 6500ms, disk_stall: all}]",
        PATIENT("5s") "faults: [{at: 7s, isolate: leader}]", /* a successor overtakes them */
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_assert_eq(result->write_outage_count, 1, "%s", scenarios[i]);
        cr_expect_eq(result->write_outages[0].begin, 7 * SECOND, "%s", scenarios[i]);
    }
}

Test(extension, a_write_that_waits_at_the_end_and_will_succeed_does_not)
{
    static const char *const scenarios[] = {
        PATIENT("5s") "faults: [{at: 7s, for: 4s, disk_stall: all}]",
        PATIENT("0s") "faults: [{at: 7s, for: 9s, disk_stall: all}]",
        PATIENT("5s") "faults: [{every: 7s, for: 4s, disk_stall: all}]",
        PATIENT("5s") "faults: [{at: 5s, latency: 100ms}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_expect_eq(result->write_outage_count, 0, "%s", scenarios[i]);
        cr_expect_eq(result->ended_at, 10 * SECOND, "%s", scenarios[i]);
    }
}

#define VRRP "algorithm: vrrp\ncluster: {nodes: 2}\nduration: 100s\n"
#define SPLITS(every) "faults: [{every: " every ", for: 40s, partition: [[n1], [n2]]}, "

Test(extension, a_harmless_one_time_fault_does_not_extend_a_run_for_a_recurring_one)
{
    static const char *const scenarios[] = {
        VRRP SPLITS("45s") "{at: 1s, for: 85s, loss: 0.01%}]",
        VRRP SPLITS("45s") "{at: 1s, for: 95s, loss: 0.01%}]",
        VRRP SPLITS("45s") "{at: 91s, for: 1s, latency: 5ms}]",
        VRRP SPLITS("45s") "{at: 87s, for: 10ms, pause: n2}]",
        VRRP SPLITS("49500ms") "{at: 1s, for: 98s, loss: 0.01%}]", /* it splits after the end */
        PATIENT("1s") "faults: [{every: 7050ms, for: 5s, disk_stall: all},"
                      " {at: 1s, for: 6s, loss: 0.01%}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        const struct run_result *result = run(scenarios[i]);
        cr_expect_eq(result->ended_at, r.scenario->duration, "%s", scenarios[i]);
    }
}

Test(extension, a_one_time_partition_extends_a_run_beside_recurring_faults)
{
    static const char *const scenarios[] = {
        VRRP "faults: [{at: 90s, for: 40s, isolate: n1}, {every: 91s, for: 20s, loss: 0.01%}]",
        VRRP "faults: [{at: 90s, for: 40s, isolate: n1}, {every: 91s, for: 5s, isolate: n2}]",
    };
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++)
        cr_expect_gt(run(scenarios[i])->ended_at, 130 * SECOND, "%s", scenarios[i]);
}
