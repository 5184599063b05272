/* The start is no failover, and a leader that announces itself again wins nothing. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "algorithms/shared/facts.h"
#include "sim/metrics.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

static void close_run(void)
{
    running_close(&r);
}

TestSuite(start, .fini = close_run);

static const struct run_result *run(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    return running_run(&r, 1);
}

#define BULLY "duration: 30s\ncluster: {nodes: 3}\nalgorithm: bully\nnetwork: {latency: 10ms}\n"

Test(start, a_calm_cluster_has_no_elections_with_any_algorithm)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        running_close(&r);
        running_open(&r, "duration: 30s\ncluster: {nodes: 5}\nnetwork: {latency: 1ms..5ms}\n",
                     &(struct override){"algorithm", (*a)->name}, 1);
        for (uint64_t seed = 1; seed <= 3; seed++) {
            running_run(&r, seed);
            cr_expect_eq(running_metric(&r, "elections"), 0, "%s", (*a)->name);
            cr_expect_eq(running_metric(&r, "leader_changes"), 0, "%s", (*a)->name);
        }
    }
}

Test(start, the_time_of_a_reelection_is_not_diluted_by_the_start)
{
    run("duration: 10s\ncluster: {nodes: 9}\nalgorithm: bully\nbully: {message_delay: 100ms}\n"
        "network: {latency: 1ms..5ms}\nfaults: [{at: 5s, crash: leader}]\n");
    cr_expect_lt(running_metric(&r, "election_time.p50"), 0.001);
    cr_expect_float_eq(running_metric(&r, "reelection_time.p50"), 0.202, 0.01);
    cr_expect_eq(running_metric(&r, "reelection_time.p95"),
                 running_metric(&r, "reelection_time.max"));
}

Test(start, it_ends_when_a_fault_takes_a_leader_that_nobody_follows_yet)
{
    run(BULLY "faults: [{at: 1ms, crash: leader}]\n");
    cr_expect_eq(running_metric(&r, "elections"), 1);
}

Test(start, a_cluster_that_never_agrees_does_not_hide_its_storm_in_the_start)
{
    run("duration: 30s\ncluster: {nodes: 5}\nalgorithm: raft\n"
        "network: {latency: 1ms, links: [{from: all, to: n5, loss: 99.9%}]}\n");
    cr_expect_gt(running_metric(&r, "elections"), 10);
}

/* Read from the leaderships, which do not depend on triggers. */
static unsigned leader_changes_after(const struct run_result *result, sim_ns wait)
{
    const struct leadership_row *rows = result->leaderships;
    unsigned changes = 0;
    for (uint32_t i = 1; i < result->leadership_count; i++)
        changes += rows[i].begin > rows[0].begin + wait && rows[i].node != rows[i - 1].node;
    return changes;
}

Test(start, heavy_loss_hides_the_elections_of_no_algorithm)
{
    static const char yaml[] = "duration: 1s\ncluster: {nodes: 9}\n";
    static const char *const losses[] = {"15%", "30%", "60%"};
    unsigned unstable = 0;
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        if (facts_of(*a)->holds_one_election)
            continue;
        char duration[32];
        struct override set[]
            = {{"algorithm", (*a)->name}, {"duration", duration}, {"network.loss", NULL}};
        running_close(&r);
        running_open(&r, yaml, set, 1);
        const sim_ns timeout = (*a)->patience(r.scenario->config, 9);
        (void) snprintf(duration, sizeof duration, "%lldms",
                        (long long) (60 * timeout / MILLISECOND));
        for (unsigned i = 0; i < 9; i++) {
            set[2] = (struct override){"network.loss", losses[i % 3]};
            running_close(&r);
            running_open(&r, yaml, set, 3);
            /* The first of these changes may end an election of the start. */
            if (leader_changes_after(running_run(&r, i + 1), 10 * timeout) < 2)
                continue;
            unstable++;
            cr_expect_gt(running_metric(&r, "elections"), 0, "%s, seed %u", (*a)->name, i + 1);
            cr_expect_gt(running_metric(&r, "leader_changes"), 0, "%s, seed %u", (*a)->name, i + 1);
        }
    }
    cr_expect_gt(unstable, 40);
}

Test(start, it_ends_although_groups_never_stop_merging)
{
    run("duration: 20s\ncluster: {nodes: 15}\nalgorithm: invitation\nnetwork: {loss: 15%}\n");
    cr_expect_gt(running_metric(&r, "elections"), 80);
    cr_expect_gt(running_metric(&r, "spurious_elections"), 40);
}

Test(start, a_leader_that_wins_again_has_not_moved)
{
    run("duration: 10s\ncluster: {nodes: 3, overrides: {n1: {raft.election_timeout: 200ms}}}\n"
        "algorithm: raft\nraft: {election_timeout: 2s..3s}\n"
        "faults: [{at: 3s, for: 100ms, crash: leader}]\n");
    cr_expect_eq(running_metric(&r, "elections"), 1);
    cr_expect_eq(running_metric(&r, "leader_changes"), 0);
}

Test(start, a_coordinator_that_outlasts_a_partition_wins_no_election_and_can_be_lost_again)
{
    const struct run_result *result
        = run(BULLY "faults: [{at: 1s, for: 10s, isolate: n3}, {at: 20s, crash: n3}]\n");
    const struct election_row *last = &result->elections[result->election_count - 1];
    cr_expect_eq(running_metric(&r, "elections"), 2);
    cr_expect_eq(running_metric(&r, "leader_changes"), 3);
    cr_expect_eq(last->trigger, TRIGGER_CRASH);
    cr_expect_eq(last->previous_leader, 2);
}

Test(start, separate_attempts_against_a_healthy_coordinator_are_separate_elections)
{
    const struct run_result *result
        = run(BULLY "faults: [{at: 1s, for: 25s, block: {from: n3, to: n1}},\n"
                    "         {at: 20s, for: 1s, block: {from: n2, to: n1}}]\n");
    cr_expect_gt(result->election_count, 100);
    cr_expect_lt(running_metric(&r, "reelection_time.max"), 0.5);
    cr_expect_eq(running_metric(&r, "split_votes"), 0);
}

Test(metric_definitions, each_says_whether_it_includes_the_start)
{
    for (uint32_t i = 0; i < metric_count(); i++)
        cr_expect_not_null(strstr(metric_infos[i].definition, "the start of the cluster"), "%s",
                           metric_infos[i].name);
}
