/* What algorithms declare about themselves: their guard, their election timeout, and their use of a
 * store. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "algorithms/shared/facts.h"
#include "tests/unit/scenarios/running.h"

#define THREE "duration: 4m\ncluster: {nodes: 3}\n"
#define CUT THREE "faults: [{at: 61s, for: 1m, isolate: leader}]\n"
#define WRITES "workload: {interval: 1s}\n"

static struct running r;

static double metric_of(const char *yaml, const char *name)
{
    running_open(&r, yaml, NULL, 0);
    running_run(&r, 1);
    double value = running_metric(&r, name);
    running_close(&r);
    return value;
}

static struct workload workload_of(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    struct workload load = r.scenario->workload;
    running_close(&r);
    return load;
}

/* ---- Guards ---------------------------------------------------------------------------------- */

static bool has_split_brain(const char *yaml)
{
    cr_assert_gt(metric_of(yaml, "leader_overlap_time"), 0, "%s", yaml);
    return metric_of(yaml, "effective_split_brain_time") > 0;
}

Test(natural_guard, a_leader_that_is_cut_off_writes_only_if_the_design_allows_it)
{
    cr_expect_not(has_split_brain(CUT "algorithm: raft\n"));
    cr_expect_not(has_split_brain(CUT "algorithm: viewstamped_replication\n"));
    cr_expect_not(has_split_brain(CUT "algorithm: kafka_controller\n"));
    cr_expect(has_split_brain(CUT "algorithm: bully\n"));
    cr_expect(has_split_brain(CUT "system: keepalived\n"));
    cr_expect(has_split_brain(CUT "system: redis_sentinel\n" WRITES));
}

Test(natural_guard, quorums_that_need_not_meet_guard_nothing)
{
    cr_expect(has_split_brain(CUT "algorithm: raft\nraft: {quorum: 1}\n"));
    cr_expect(has_split_brain(CUT "algorithm: ballot_leader_election\n"
                                  "ballot_leader_election: {quorum: 1}\n"));
}

Test(natural_guard, a_leader_that_acknowledges_alone_is_not_stopped_by_the_quorum)
{
    cr_expect(
        has_split_brain(CUT "algorithm: raft\n"
                            "workload: {interval: 1s, guard: quorum, acknowledged_by: leader}\n"));
}

Test(natural_guard, it_is_the_default_for_the_workload_of_a_system_and_of_an_algorithm)
{
    cr_expect_eq(workload_of(THREE "system: etcd\n" WRITES).guard, GUARD_QUORUM);
    cr_expect_eq(workload_of(THREE "system: kubernetes\n" WRITES).guard, GUARD_NONE);
    cr_expect_eq(workload_of(THREE "algorithm: raft\n" WRITES).guard, GUARD_QUORUM);
    cr_expect_not(workload_of(THREE "system: etcd\n" WRITES).guard_written);
}

Test(natural_guard, what_the_user_writes_wins)
{
    struct workload load = workload_of(THREE "system: mongodb\nworkload: {guard: none}\n");
    cr_expect(load.guard_written);
    cr_expect_eq(load.guard, GUARD_NONE);
    cr_expect_not(workload_asks_majority(&load));
    load = workload_of(THREE "system: mongodb\nworkload: {acknowledged_by: leader}\n");
    cr_expect_not(workload_asks_majority(&load));
    load = workload_of(THREE "system: mongodb\n" WRITES);
    cr_expect(workload_asks_majority(&load));
}

Test(natural_guard, mongodb_asks_for_a_majority_unless_that_needs_every_member_beside_an_arbiter)
{
    static const struct {
        unsigned nodes, arbiters;
        bool majority;
    } sets[] = {{1, 0, true}, {2, 0, true},  {3, 1, false}, {4, 1, false},
                {5, 1, true}, {5, 2, false}, {7, 2, true}};
    for (size_t i = 0; i < sizeof sets / sizeof *sets; i++) {
        char yaml[128];
        (void) snprintf(
            yaml, sizeof yaml,
            "{duration: 1s, cluster: {nodes: %u}, system: mongodb, mongodb: {arbiters: %u}}",
            sets[i].nodes, sets[i].arbiters);
        const struct workload load = workload_of(yaml);
        cr_expect_eq(workload_asks_majority(&load), sets[i].majority, "%s", yaml);
    }
}

/* ---- Election timeout ------------------------------------------------------------------------ */

Test(declared_timeout, every_algorithm_notices_a_crash_after_about_its_election_timeout)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        if (facts_of(*a)->holds_one_election)
            continue;
        const struct override named = {"algorithm", (*a)->name};
        cr_assert((*a)->patience != NULL, "%s", (*a)->name);
        running_open(&r, THREE "algorithm: raft\n", &named, 1);
        const double election_timeout = (double) (*a)->patience(r.scenario->config, 3) / 1e9;
        running_close(&r);
        char yaml[256];
        (void) snprintf(yaml, sizeof yaml,
                        "duration: %.0fs\ncluster: {nodes: 3}\nalgorithm: %s\n"
                        "faults: [{at: 60s..70s, crash: leader}]\n",
                        80 + 10 * election_timeout, (*a)->name);
        running_open(&r, yaml, NULL, 0);
        double mean = 0;
        for (uint64_t seed = 1; seed <= 10; seed++) {
            running_run(&r, seed);
            mean += running_metric(&r, "detection_time.max") / 10;
        }
        cr_expect(mean > election_timeout / 3 && mean < election_timeout * 2.5,
                  "%s: %g s, patience %g s", (*a)->name, mean, election_timeout);
        running_close(&r);
    }
}

/* ---- A store that is away -------------------------------------------------------------------- */

#define PATRONI THREE "system: patroni\n" WRITES
#define BRIEFLY(fault) "faults: [{at: 61s, for: 5s, " fault "}]\n"

/* Patroni's manual, retry_timeout: shorter problems of the store do not demote the leader. */
Test(absent_store, a_leader_that_still_serves_is_usable)
{
    cr_expect_eq(metric_of(PATRONI BRIEFLY("pause: s1"), "lost_time"), 0);
    cr_expect_eq(metric_of(PATRONI BRIEFLY("crash: s1"), "lost_time"), 0);
    cr_expect_eq(metric_of(PATRONI BRIEFLY("isolate: s1"), "lost_time"), 0);
    cr_expect_eq(metric_of(THREE "algorithm: zookeeper_recipe\n"
                                 "faults: [{at: 61s, for: 1s, pause: s1}]\n",
                           "lost_time"),
                 0);
}

Test(absent_store, an_isolated_leader_is_not_usable)
{
    cr_expect_eq(metric_of(PATRONI BRIEFLY("isolate: leader"), "lost_time"), 5);
    cr_expect_eq(metric_of(PATRONI "patroni: {failsafe_mode: true}\n" BRIEFLY("isolate: leader"),
                           "lost_time"),
                 5);
}

Test(absent_store, a_controller_cannot_work_without_its_api_server)
{
    cr_expect_eq(metric_of(THREE "system: kubernetes\n" BRIEFLY("pause: s1"), "lost_time"), 5);
}

Test(absent_store, the_outage_begins_with_the_demotion_and_names_the_store)
{
    running_open(&r, PATRONI "faults: [{at: 61s, for: 1m, pause: s1}]\n", NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    cr_assert_geq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].begin, result->leaderships[0].end);
    cr_expect_eq(result->outages[1].cause, OUTAGE_STORE);
    running_close(&r);
}
