/* What delays the recovery of ZooKeeper, hashicorp/raft and Redis, apart from their timeouts. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

#define AS_IS ((struct override){0})
#define WITH(option, value) ((struct override){option, value})
#define THREE(system) "cluster: {nodes: 3}\nnetwork: {latency: 300us}\nsystem: " system "\n"

/* `changed` has no key, or sets one option. */
static void always(const char *yaml, struct override changed, const char *metric, double least,
                   double most)
{
    struct running r;
    running_open(&r, yaml, &changed, changed.key != NULL);
    for (unsigned seed = 1; seed <= 10; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        const double value = running_metric(&r, metric);
        cr_expect(value >= least && value <= most, "%s is %g with seed %u of\n%s", metric, value,
                  seed, yaml);
    }
    running_close(&r);
}

/* The first votes leave after 10 s, and TCP's eighth retransmission comes 52 to 57 s later.
 * ZooKeeper 3.9.3 had a leader 24.6 s after the repair. */
Test(back_off, after_a_partition_zookeepers_votes_wait_for_tcp)
{
    static const char yaml[]
        = THREE("zookeeper") "duration: 2m\n"
                             "faults: [{at: 20s..22s, for: 40s, isolate: all}]\n";
    always(yaml, AS_IS, "downtime.max", 40 + 21, 40 + 28);
    always(yaml, WITH("zookeeper.election_connect_timeout", "0s"), "downtime.max", 40, 40 + 4);
}

/* It sends its vote 25.4 s and 51 s after its start. The first attempt is over before the repair.
 * Real ZooKeeper, under Conclave, needed 51.3 s. */
Test(back_off, zookeeper_opens_an_election_connection_only_for_5_s_after_a_vote)
{
    always(THREE("zookeeper") "duration: 90s\nfaults: [{at: 20s, for: 1s, kill: all}, "
                              "{at: 20500ms, for: 31s, isolate: all}]\n",
           AS_IS, "downtime.max", 1 + 51, 1 + 52);
}

/* A handshake before FOLLOWERINFO would let the leader always win this race. */
Test(back_off, a_follower_of_zookeeper_that_connects_before_its_leader_listens_tries_again)
{
    struct running r;
    unsigned retries = 0;
    running_open(&r,
                 "system: zookeeper\ncluster: {nodes: 3}\nnetwork: {latency: 825us..1181us}\n"
                 "duration: 8s\nfaults: [{at: 4s..6s, kill: leader}]\n",
                 NULL, 0);
    for (unsigned seed = 1; seed <= 40; seed++) {
        running_run(&r, seed);
        retries += running_metric(&r, "downtime.max") > 0.3;
    }
    cr_expect(retries >= 10 && retries <= 30, "%u of 40", retries);
    running_close(&r);
}

Test(back_off, a_wait_for_tcp_violates_no_liveness_property_of_zookeeper)
{
    struct running r;
    running_open(&r,
                 THREE("zookeeper") "zookeeper: {tickTime: 100, max_notification_interval: 1s}\n"
                                    "duration: 2m\nsettle: 3m\nfaults: [{at: 5s, isolate: all}]\n",
                 NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    cr_expect_gt(running_metric(&r, "downtime.max"), 115 + 60);
    cr_expect_eq(result->coverage.liveness, LIVENESS_CHECKED);
    cr_expect_eq(result->violation_count, 0);
    running_close(&r);
}

#define SECOND_FOLLOWER(returns_after, next_dies_at)                                               \
    THREE("nomad")                                                                                 \
    "duration: 55s\nsettle: 0s\nnomad: {cleanup_dead_servers: false, pre_vote: false}\n"           \
    "workload: {interval: 100ms}\nfaults: [{at: 8s, transfer: n1}, "                               \
    "{at: 15s, for: " returns_after ", kill: n2}, {at: " next_dies_at ", kill: n3}]\n"

/* Its waits add up to 20.5 s and 30.7 s, and to a little more while it waits for entries. */
Test(back_off, a_follower_of_hashicorp_raft_that_returns_gets_entries_only_at_the_next_attempt)
{
    always(SECOND_FOLLOWER("25s", "42s"), AS_IS, "write_outage.total", 3.7, 4.4);
    always(SECOND_FOLLOWER("30s", "47s"), AS_IS, "write_outage.total", 0, 0.3);
    always(SECOND_FOLLOWER("25s", "42s"), WITH("nomad.failure_wait", "0s"), "write_outage.total", 0,
           0.3);
}

/* A silent machine costs 10 s for each failure, so the back-off needs minutes to grow. */
Test(back_off, dials_of_hashicorp_raft_that_time_out_are_failures)
{
#define REBOOT(returns_after, next_dies_at)                                                        \
    THREE("nomad")                                                                                 \
    "duration: 210s\nsettle: 0s\nnomad: {cleanup_dead_servers: false}\n"                           \
    "workload: {interval: 100ms}\nfaults: [{at: 8s, transfer: n1}, "                               \
    "{at: 15s, for: " returns_after ", crash: n2}, {at: " next_dies_at ", crash: n3}]\n"
    always(REBOOT("30s", "48s"), AS_IS, "write_outage.total", 0, 0.3);
    always(REBOOT("155s", "173s"), AS_IS, "write_outage.total", 1, 10.5);
}

/* Without pre-vote, any candidacy would depose the leader. */
Test(back_off, heartbeats_of_hashicorp_raft_reach_a_returned_follower_before_its_timeout)
{
    always(SECOND_FOLLOWER("25s", "42s"), AS_IS, "downtime.total", 0, 0.01);
    always(SECOND_FOLLOWER("25s", "42s"), WITH("nomad.cap_heartbeat_backoff", "false"),
           "downtime.total", 0.1, 10);
}

/* The master asks for an acknowledgement, and exits after the next periodic one of each replica. */
Test(back_off, a_redis_master_with_recent_writes_waits_for_its_replicas_before_it_exits)
{
    static const char yaml[] = THREE("redis_sentinel") "duration: 60s\nworkload: {interval: 10ms}\n"
                                                       "faults: [{at: 10s..12s, stop: leader}]\n";
    double mean[2] = {0};
    for (unsigned use_wait = 0; use_wait < 2; use_wait++) {
        struct running r;
        running_open(&r, yaml, &WITH("redis_sentinel.clients_use_wait", "true"), use_wait);
        for (unsigned seed = 1; seed <= 20; seed++) {
            running_run(&r, seed);
            mean[use_wait] += running_metric(&r, "downtime.max") / 20;
        }
        running_close(&r);
    }
    cr_expect(mean[0] - mean[1] > 0.4 && mean[0] - mean[1] < 1.1, "%g s, %g s", mean[0], mean[1]);
}
