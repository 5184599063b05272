/* What clients notice of an outage. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

/* The leader is cut off for 15 s, and nobody takes its place. */
#define CUT_WITHOUT_FAILOVER                                                                       \
    "duration: 100s\ncluster: {nodes: 3}\nalgorithm: raft\nnetwork: {latency: 1ms}\n"              \
    "raft: {election_timeout: 20s..25s, heartbeat_interval: 100ms}\n"                              \
    "workload: {guard: quorum}\nphases: fixed\nfaults: [{at: 50s, for: 15s, isolate: leader}]\n"

static double failed_share(const char *interval)
{
    struct override overrides[] = {{"workload.interval", interval}};
    running_open(&r, CUT_WITHOUT_FAILOVER, overrides, 1);
    const struct run_result *result = running_run(&r, 1);
    cr_assert_eq(result->election_count, 1);
    cr_expect(running_metric(&r, "write_outage.max") > 14.9
              && running_metric(&r, "write_outage.max") < 15.2);
    double lost = 1 - running_metric(&r, "client_availability");
    running_close(&r);
    return lost;
}

Test(clients, the_share_of_failed_operations_does_not_depend_on_their_interval)
{
    static const char *const intervals[] = {"1s", "100ms", "10ms"};
    double fine = failed_share("1ms");
    for (unsigned i = 0; i < sizeof intervals / sizeof *intervals; i++) {
        double share = failed_share(intervals[i]);
        cr_expect(share > fine - 0.02 && share < fine + 0.02, "%s: %f, 1ms: %f", intervals[i],
                  share, fine);
    }
}

/* The algorithms that commit operations in their own log. */
Test(clients, no_algorithm_limits_how_many_operations_wait)
{
    static const char *const names[] = {"raft", "kraft", "fast_leader_election", "mongodb"};
    for (unsigned i = 0; i < sizeof names / sizeof *names; i++) {
        struct override overrides[] = {{"algorithm", names[i]}};
        running_open(&r,
                     "duration: 60s\ncluster: {nodes: 3}\nnetwork: {latency: 1ms}\n"
                     "algorithm: raft\nworkload: {interval: 1ms, guard: quorum, timeout: 0s}\n"
                     "faults: [{at: 40s, for: 500ms, isolate: leader, direction: in}]\n",
                     overrides, 1);
        const struct run_result *result = running_run(&r, 1);
        cr_assert_eq(result->election_count, 1, "%s", names[i]);
        cr_expect_gt(result->clients->accepted, 40000, "%s", names[i]);
        cr_expect_eq(result->clients->outage_count, 0, "%s: all waited, and succeeded", names[i]);
        running_close(&r);
    }
}

/* The new primary waits for unreachable members before it accepts writes. A real replica set with
 * these settings needed 11.0 s. Majority writes also wait for the secondaries, which still fetch
 * from the old primary: MongoDB 8.0 needed about 15 s for them. The lost region is paused, because
 * a primary that is only cut off accepts writes without a majority for a while. */
Test(clients, the_first_write_after_a_failover_comes_later_than_the_next_primary)
{
    static const struct {
        const char *guard;
        double least, most;
    } table[] = {{"none", 10.5, 11.5}, {"quorum", 14, 16}};
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        running_open(&r,
                     "duration: 90s\nsettle: 30s\nalgorithm: mongodb\nnetwork: {latency: 1ms}\n"
                     "cluster: {nodes: 5, regions: {dc1: [n1, n2, n3], dc2: [n4, n5]}, "
                     "priorities: {n4: 3}}\nmongodb: {election_timeout: 5s}\n"
                     "workload: {interval: 100ms}\n"
                     "faults: [{at: 50s, for: 40s, pause: dc2}]\n",
                     &(struct override){"workload.guard", table[i].guard}, 1);
        running_run(&r, 1);
        const double outage = running_metric(&r, "write_outage.max");
        cr_expect_gt(outage, 2 * running_metric(&r, "downtime.max"));
        cr_expect(outage > table[i].least && outage < table[i].most, "%g s", outage);
        running_close(&r);
    }
}

#define ISOLATED_PRIMARY                                                                           \
    "duration: 3m\ncluster: {nodes: 3}\nalgorithm: mongodb\n"                                      \
    "network: {latency: \"uniform(200us, 1ms)\"}\nworkload: {interval: 1s, guard: none}\n"         \
    "faults: [{at: 120s, for: 13s, isolate: leader}]\n"

Test(clients, writes_that_only_the_isolated_primary_has_are_lost)
{
    running_open(&r, ISOLATED_PRIMARY, NULL, 0);
    running_run(&r, 1);
    cr_expect_eq(running_metric(&r, "lost_writes"), 10);
    cr_expect_eq(running_metric(&r, "stale_writes"), 0);
    running_close(&r);
}

Test(clients, a_write_that_a_majority_acknowledges_is_not_lost)
{
    struct override overrides[] = {{"workload.acknowledged_by", "majority"}};
    running_open(&r, ISOLATED_PRIMARY, overrides, 1);
    running_run(&r, 1);
    cr_expect_eq(running_metric(&r, "lost_writes"), 0);
    cr_expect_gt(running_metric(&r, "write_outage.max"), 10);
    running_close(&r);
}

Test(clients, a_write_to_a_resource_enters_no_log_and_has_no_quorum_as_its_guard)
{
    struct override overrides[]
        = {{"workload.acknowledged_by", "resource"}, {"workload.guard", "auto"}};
    running_open(&r, ISOLATED_PRIMARY, overrides, 2);
    const struct run_result *result = running_run(&r, 1);
    cr_expect_eq(r.record.scenario->workload.guard, GUARD_NONE);
    cr_expect_not(result->knows_the_log);
    cr_expect_eq(result->write_loss_count, 0);
    cr_expect_gt(running_metric(&r, "client_availability"), 0.5);
    running_close(&r);
}

Test(clients, a_leader_can_acknowledge_what_its_guard_leaves_to_a_majority)
{
    struct override overrides[]
        = {{"workload.acknowledged_by", "leader"}, {"workload.guard", "quorum"}};
    running_open(&r, ISOLATED_PRIMARY, overrides, 2);
    running_run(&r, 1);
    cr_expect_eq(running_metric(&r, "lost_writes"), 10);
    running_close(&r);
}
