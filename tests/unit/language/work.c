/* Warm-up, wind-down, the watchdog, `hang`, `busy` and `while_leading`: what is refused. */
#include <criterion/criterion.h>
#include <string.h>

#include "scenarios/language/read/catalog.h"
#include "tests/unit/language/reading.h"

#define HEAD "duration: 30s\ncluster: {nodes: 3}\n"
#define LEASE HEAD "algorithm: lease\n"
#define LOCK LEASE "workload: {kind: lock, interval: 1s"
#define PROGRAM HEAD "algorithm: mine\n"

static void expect_refusal(const char *text, const char *words)
{
    char report[REPORT_MAX];
    report_errors(text, strlen(text), NULL, NULL, 0, report);
    cr_expect_not_null(strstr(report, words), "%s\ngave: %s", text, report);
}

static sim_ns cost_of(const char *text)
{
    struct reading reading = read_right(text, NULL, NULL, 0);
    const sim_ns cost = reading.scenario->leader_change_cost;
    reading_close(&reading);
    return cost;
}

Test(work, a_watchdog_needs_a_shorter_interval)
{
    expect_refusal(LEASE "workload: {watchdog: 5s}", "`interval`");
    expect_refusal(LEASE "workload: {watchdog: 5s, interval: 5s}", "`interval`");
}

Test(work, a_lock_has_no_work_of_the_leader)
{
    expect_refusal(LOCK ", warm_up: 1s}", "`kind: lock`");
    expect_refusal(LOCK ", wind_down: 1s}", "`kind: lock`");
    expect_refusal(LOCK ", watchdog: 5s}", "`kind: lock`");
    expect_refusal(LOCK "}\nfaults: [{at: 1s, hang: n1}]", "`kind: lock`");
    expect_refusal(LOCK "}\nsteps: [{hang: n1}]", "`kind: lock`");
    expect_refusal(LOCK "}\nchaos: {faults: 1, kinds: [hang]}", "`kind: lock`");
}

Test(work, a_program_decides_itself_when_it_works)
{
    static struct algorithm mine;
    mine = *catalog_find("bully");
    mine.name = "mine";
    cr_assert_eq(catalog_add_program(&mine), CATALOG_ADDED);
    expect_refusal(PROGRAM "workload: {warm_up: 1s}", "--program");
    expect_refusal(PROGRAM "faults: [{at: 1s, hang: n1}]", "--program");
    expect_refusal(PROGRAM "faults: [{at: 1s, busy: n1}]", "--program");
}

Test(work, a_service_cannot_hang)
{
    expect_refusal(LEASE "faults: [{at: 1s, hang: store}]", "service");
    expect_refusal(LEASE "faults: [{at: 1s, hang: [n1, s1]}]", "service");
}

Test(work, while_leading_needs_a_lasting_fault_that_lets_the_process_run)
{
    expect_refusal(LEASE "faults: [{at: 1s, while_leading: true, wipe: n1}]", "`while_leading`");
    expect_refusal(LEASE "faults: [{at: 1s, while_leading: true, pause: n1}]", "`while_leading`");
    expect_refusal(LEASE "faults: [{at: 1s, while_leading: true, stop: n1}]", "`while_leading`");
}

Test(work, only_a_fault_with_a_time_can_wait_for_a_leader)
{
    expect_refusal(LEASE "faults: [{when: any starts, wait_for_leader: true, isolate: it}]",
                   "`wait_for_leader`");
    expect_refusal(LEASE "steps: [{wait_for_leader: true, crash: leader}]", "usable_leaders");
}

Test(work, writes_to_a_resource_reach_no_quorum_and_no_log)
{
    expect_refusal(LEASE "workload: {interval: 1s, guard: quorum, acknowledged_by: resource}",
                   "`guard: quorum`");
    expect_refusal(HEAD "algorithm: raft\nworkload: {acknowledged_by: resource}\n"
                        "steps: [{write: leader}]",
                   "`acknowledged_by: resource`");
}

Test(work, a_delay_is_more_than_zero)
{
    expect_refusal(LEASE "faults: [{at: 1s, busy: n1, delay: 0s}]", "`delay`");
}

Test(work, with_tcp_only_busy_can_select_messages)
{
    expect_refusal(LEASE
                   "network: {transport: tcp}\nfaults:\n- {at: 1s, isolate: n1, only: GetLease}\n"
                   "- {at: 1s, busy: s1, only: GetLease}",
                   "6:31: `only`");
}

Test(work, throttle_gets_the_recipe_for_a_cpu_limit)
{
    expect_refusal(LEASE "faults: [{at: 1s, throttle: n1}]", "pause: n1");
    expect_refusal(LEASE "chaos: {kinds: [throttle]}", "pause: n1");
}

Test(work, a_warm_up_replaces_only_an_assumed_cost_of_a_leader_change)
{
    cr_expect_eq(cost_of(LEASE), SECOND);
    cr_expect_eq(cost_of(LEASE "workload: {warm_up: 5s}"), 0);
    cr_expect_eq(cost_of(HEAD "system: kubernetes\nworkload: {warm_up: 5s}"), 0);
    cr_expect_eq(cost_of(LEASE "workload: {warm_up: 5s}\nleader_change_cost: 1s"), SECOND);
}
