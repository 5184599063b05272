/* Redis Sentinel and Patroni in whole scenarios, beside real clusters with the same settings. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

/* The mean of a metric over 300 seeds. Every run must have this number of elections; -1: any
 * number. */
static double mean(const char *metric, int elections)
{
    double sum = 0;
    for (uint64_t seed = 1; seed <= 300; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        if (elections >= 0)
            cr_assert_eq(running_metric(&r, "elections"), elections, "seed %d", (int) seed);
        sum += running_metric(&r, metric);
    }
    return sum / 300;
}

static void open_sentinel(const char *down_after)
{
    const struct override override = {"redis_sentinel.down-after-milliseconds", down_after};
    running_open(&r,
                 "duration: 30s\nsettle: 0s\ncluster: {nodes: 3}\nsystem: redis_sentinel\n"
                 "redis_sentinel: {down-after-milliseconds: 1000}\nnetwork: {latency: 100us}\n"
                 "faults: [{at: 15s..17s, kill: leader}]\n",
                 &override, 1);
}

/* Redis 7.0.15 needed 1.38 s on average in 84 trials. In 4 trials, the sentinels then deposed the
 * healthy new master. */
Test(databases, a_second_failover_of_redis_sentinel_deposes_a_healthy_master_as_often_as_in_redis)
{
    open_sentinel("1000");
    double failover = mean("failover_time.mean", -1), spurious = mean("spurious_elections", -1);
    cr_expect(failover > 1.30 && failover < 1.46, "%g s", failover);
    cr_expect(spurious > 0.01 && spurious < 0.12, "%g", spurious);
    running_close(&r);
}

Test(databases, redis_sentinel_with_two_seconds_makes_no_second_failover)
{
    open_sentinel("2000");
    cr_expect_gt(mean("failover_time.mean", 1), 2);
    running_close(&r);
}

static void open_patroni(const char *faults)
{
    const struct override override = {"faults", faults};
    running_open(&r,
                 "duration: 70s\nsettle: 0s\ncluster: {nodes: 3}\nalgorithm: patroni\n"
                 "patroni: {ttl: 20s, loop_wait: 2s, retry_timeout: 3s}\n"
                 "network: {transport: tcp, latency: 100us}\nfaults: []\n",
                 &override, 1);
}

/* In Patroni 3.0.2, the leader key was gone after 19.46 s, with an error of 0.24 s. The promotion,
 * which takes no time here, then took 0.4 s. */
Test(databases, a_dead_patroni_leader_is_replaced_when_its_key_runs_out)
{
    open_patroni("[{at: 30s..40s, kill: leader}]");
    double failover = mean("failover_time.mean", 1);
    cr_expect(failover > 19.22 && failover < 19.70, "%g s", failover);
    running_close(&r);
}

/* A real Patroni leader wrote for 4.2 s after the crash of its etcd (3.4 to 4.7 s in 7 trials). */
Test(databases, a_patroni_leader_writes_for_some_seconds_without_its_store)
{
    open_patroni("[{at: 30s..40s, kill: s1}]");
    double led = 70 * mean("stability", 0) - 35; /* the store crashes after 35 s on average */
    cr_expect(led > 3.4 && led < 4.7, "%g s", led);
    running_close(&r);
}

/* The old master starts again in its old epoch. Only the new master is the newest leader. */
Test(databases, an_old_redis_master_that_returns_is_not_the_newest_leader)
{
    running_open(&r,
                 "duration: 4m\nsettle: 0s\ncluster: {nodes: 3}\nsystem: redis_sentinel\n"
                 "redis_sentinel: {down-after-milliseconds: 5000}\n"
                 "network: {latency: 'uniform(1ms, 5ms)'}\nworkload: {interval: 50ms}\n"
                 "faults: [{at: 60s, crash: leader}, {at: 90s, restart: crashed}]\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 10; seed++) {
        const struct run_result *result = running_run(&r, seed);
        cr_expect_eq(result->election_count, 2, "seed %u", (unsigned) seed);
        cr_expect_eq(running_metric(&r, "spurious_elections"), 0);
        cr_expect_eq(running_metric(&r, "needless_candidacies"), 0);
        /* The two masters accept a write each 50 ms, until the sentinels have told the old one. */
        const double writes = running_metric(&r, "leader_overlap_time") / 0.05;
        cr_expect_float_eq(running_metric(&r, "stale_writes"), writes, 2, "%g of %g",
                           running_metric(&r, "stale_writes"), writes);
    }
    running_close(&r);
}
