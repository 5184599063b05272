/* Without votes, a leader can stay while rivals come and go. It is measured as one that stays. */
#include <criterion/criterion.h>

#include "analysis/record/labels.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

static void run(const char *yaml, uint64_t seed)
{
    running_open(&r, yaml, NULL, 0);
    running_run(&r, seed);
}

static bool has(const char *metric)
{
    return metric_of_run(&r.record.result, metric)->defined;
}

/* n2 becomes a second master that nobody hears. The loss at 40 s causes an unrelated election. */
#define SECOND_MASTER                                                                              \
    "system: keepalived\ncluster: {nodes: 3, priorities: {n1: 150, n2: 120}}\nduration: 60s\n"     \
    "faults:\n- {at: 10s, for: 4s, loss: 99%, between: [n2, [n1, n3]]}\n"                          \
    "- {at: 40s, for: 4s, loss: 99%, from: n1, to: n3}\n"

Test(staying_leaders, the_loss_of_a_second_master_begins_no_failover)
{
    static const char *const scenarios[] = {SECOND_MASTER "- {at: 14s, crash: n2}\n",
                                            SECOND_MASTER "- {at: 14s, isolate: n2}\n"};
    for (unsigned i = 0; i < 2; i++) {
        run(scenarios[i], 1);
        cr_expect_geq(running_metric(&r, "elections"), 2, "scenario %u", i);
        cr_expect_eq(running_metric(&r, "downtime.total"), 0, "scenario %u", i);
        cr_expect_not(has("failover_time.max"), "scenario %u", i);
        running_close(&r);
    }
}

Test(staying_leaders, the_loss_of_the_remaining_master_begins_one)
{
    run(SECOND_MASTER "- {at: 14s, crash: n2}\n- {at: 20s, crash: n1}\n", 1);
    cr_expect_float_eq(running_metric(&r, "failover_time.max"), running_metric(&r, "downtime.max"),
                       1e-9);
    running_close(&r);
}

Test(staying_leaders, a_new_term_does_not_end_the_stability)
{
    run("algorithm: bully\ncluster: {nodes: 5, priorities: ascending}\nduration: 60s\n"
        "faults: [{at: 15s, for: 10s, isolate: n1}, {at: 35s, for: 10s, isolate: n1}]\n",
        1);
    cr_expect_eq(running_metric(&r, "stability"), 1);
    running_close(&r);
    run("algorithm: raft\ncluster: {nodes: 3}\nduration: 5s\n", 1);
    cr_expect_eq(running_metric(&r, "stability"), 1);
    running_close(&r);
}

#define PAIR                                                                                       \
    "system: keepalived\ncluster: {nodes: 2, priorities: {n1: 150, n2: 120}}\nduration: 60s\n"     \
    "workload: {interval: 1s}\nfaults:\n"

Test(staying_leaders, writes_are_stale_only_while_the_rival_leads)
{
    run(PAIR "- {at: 10s, for: 5s, isolate: n2}\n- {at: 14s, crash: n2}\n", 1);
    cr_expect_leq(running_metric(&r, "stale_writes"), 2);
    running_close(&r);
    run(PAIR "- {at: 10s, isolate: n2}\n", 1);
    cr_expect_gt(running_metric(&r, "stale_writes"), 40);
    running_close(&r);
}

Test(staying_leaders, a_deposed_leader_stays_stale_after_the_crash_of_its_successor)
{
    run("algorithm: raft\nraft: {check_quorum: false}\ncluster: {nodes: 3}\nduration: 10s\n"
        "workload: {interval: 100ms, guard: none, acknowledged_by: resource}\n"
        "faults: [{at: 2s, isolate: leader}, {at: 4s, crash: leader}]\n",
        1);
    cr_expect_gt(running_metric(&r, "stale_writes"), 70);
    running_close(&r);
}
