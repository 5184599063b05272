/* `failure_timeout` sets the times of both rings, as it sets those of Bully. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/unit/scenarios/running.h"

static const char *const rings[] = {"ring", "hirschberg_sinclair", NULL};

static void open_ring(struct running *r, const char *algorithm, const char *rest)
{
    char yaml[300];
    (void) snprintf(yaml, sizeof yaml, "algorithm: %s\nduration: 40s\n%s", algorithm, rest);
    running_open(r, yaml, NULL, 0);
}

/* The last heartbeat has left up to a fifth of the timeout before the crash. */
static void expect_one_failover(const char *rest, double timeout)
{
    for (const char *const *ring = rings; *ring != NULL; ring++) {
        struct running r;
        open_ring(&r, *ring, rest);
        for (uint64_t seed = 1; seed <= 3; seed++) {
            running_run(&r, seed);
            const double detection = running_metric(&r, "detection_time.max");
            cr_expect(detection > 0.8 * timeout && detection < 1.2 * timeout, "%s: %g", *ring,
                      detection);
            cr_expect_eq(running_metric(&r, "leader_changes"), 1, "%s", *ring);
            running_assert_safe(&r);
        }
        running_close(&r);
    }
}

#define CRASH "faults: [{at: 15s..20s, crash: leader}]\n"

Test(ring_timeouts, a_crash_is_noticed_after_the_failure_timeout)
{
    expect_one_failover("failure_timeout: 5s\ncluster: {nodes: 5}\n" CRASH, 5);
}

Test(ring_timeouts, a_slow_network_makes_no_node_skip_its_successor)
{
    expect_one_failover("failure_timeout: 5s\ncluster: {nodes: 5}\n"
                        "network: {latency: 50ms..80ms, transport: tcp}\n" CRASH,
                        5);
}

#define LARGE "cluster: {nodes: 32}\nnetwork: {latency: 1ms}\n"

Test(ring_timeouts, a_timeout_below_the_slowest_lap_works_but_guarantees_no_liveness)
{
    expect_one_failover("failure_timeout: 300ms\n" LARGE CRASH, 0.3);
    for (const char *const *ring = rings; *ring != NULL; ring++) {
        struct running r;
        open_ring(&r, *ring, "failure_timeout: 400ms\n" LARGE);
        cr_expect_eq(r.scenario->algorithm->promises_with(r.scenario->config, 32), 0);
        cr_expect_neq(r.scenario->algorithm->promises_with(r.scenario->config, 31), 0);
        running_close(&r);
    }
}
