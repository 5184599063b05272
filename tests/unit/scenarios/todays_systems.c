/* Rules of the newest releases of real systems, each with the value that the real code gives.
 * etcd_rules.c, mongodb.c and zookeeper.c have more of them. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/scenarios/running.h"

struct measurements {
    double mean, least, most;
    unsigned above_zero;
};

/* One metric over several runs. A run in which the metric has no value counts as 0. */
static struct measurements measure(const char *yaml, const char *metric, unsigned runs)
{
    struct running r;
    struct measurements f = {.least = 1e9};
    uint32_t index = metric_find(metric, strlen(metric));
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= runs; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        const struct metric_value *v = &r.record.result.metrics[index];
        double value = v->defined ? v->lo : 0;
        f.mean += value / runs;
        f.least = value < f.least ? value : f.least;
        f.most = value > f.most ? value : f.most;
        f.above_zero += value > 0;
    }
    running_close(&r);
    return f;
}

#define EXPECT_MEAN(f, from, to)                                                                   \
    cr_expect((f).mean > (from) && (f).mean < (to), "the mean is %g", (f).mean)

/* metadata.max.idle.interval.ms: no-ops make the fetch timeouts of all followers end together. So
 * the first votes are split, even without clients. Kafka's controllers need 3.1 s. */
Test(todays_systems, kafkas_no_ops_make_an_idle_failover_as_slow_as_a_busy_one)
{
    static const char idle[] = "duration: 90s\nalgorithm: kraft\ncluster: {nodes: 3}\n"
                               "faults: [{at: 30s..60s, crash: leader}]\n";
    struct measurements f = measure(idle, "failover_time.mean", 100);
    EXPECT_MEAN(f, 2.9, 3.3);
}

/* KafkaRaftManager.shutdown() first waits for a thread that sleeps for up to 200 ms. */
Test(todays_systems, a_kafka_controller_that_is_told_to_stop_leads_on_for_up_to_200_ms)
{
    struct running r;
    sim_ns longest = 0;
    running_open(&r,
                 "duration: 40s\nsystem: kafka\ncluster: {nodes: 3}\n"
                 "faults: [{at: 20s, stop: leader}]\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 30; seed++) {
        const struct run_result *result = running_run(&r, seed);
        cr_assert_geq(result->leadership_count, 2);
        sim_ns late = result->leaderships[result->leadership_count - 2].end - 20 * SECOND;
        longest = late > longest ? late : longest;
    }
    cr_expect(longest > 150 * MILLISECOND && longest <= 200 * MILLISECOND);
    running_close(&r);
}

/* KafkaRaftClient since pull request 19747. Five voters need 2.8 to 3.0 s. */
Test(todays_systems, a_kafka_candidate_that_has_lost_waits_for_the_rest_of_its_timeout)
{
    static const char five[] = "duration: 60s\nalgorithm: kraft\ncluster: {nodes: 5}\n"
                               "faults: [{at: 30s..40s, crash: leader}]\n";
    struct measurements f = measure(five, "failover_time.mean", 100);
    EXPECT_MEAN(f, 2.7, 3.1);
}

/* KafkaController.scala: brokers refuse the old controller's requests, and it only logs that. Its
 * session ends after 18 to 20 s. Then two brokers act as controller for the rest of the two
 * minutes. */
Test(todays_systems, a_kafka_controller_that_loses_zookeeper_leads_until_the_connection_is_back)
{
    static const char cut[] = "duration: 180s\nalgorithm: kafka_controller\ncluster: {nodes: 3}\n"
                              "faults: [{at: 30s, for: 120s, block: {from: leader, to: s1}},\n"
                              "         {at: 30s, for: 120s, block: {from: s1, to: leader}}]\n";
    struct measurements f = measure(cut, "leader_overlap_time", 20);
    cr_expect(f.least > 98 && f.most < 115, "%g to %g s", f.least, f.most);
}

/* ExpiryQueue.java takes its ticks from System.nanoTime(), so they are not in step with the pings.
 * A session of 18 s can end right after its timeout, which is 12 s after a stall began. */
Test(todays_systems, a_pause_just_above_two_thirds_of_a_session_can_cost_a_controller_its_office)
{
#define PAUSE(length)                                                                              \
    "duration: 90s\nalgorithm: kafka_controller\ncluster: {nodes: 3}\n"                            \
    "faults: [{at: 30s..36s, for: " length ", pause: leader}]\n"
    cr_expect_gt(measure(PAUSE("13s"), "elections", 200).above_zero, 0);
    cr_expect_eq(measure(PAUSE("11.9s"), "elections", 200).above_zero, 0);
}

/* CuratorFrameworkFactory.java asks for 60 s. A server with tickTime 2000 grants at most 20
 * ticks. */
Test(todays_systems, with_curators_session_of_40_seconds_a_crash_costs_about_35_seconds)
{
    static const char curator[] = "duration: 4m\nalgorithm: zookeeper_recipe\ncluster: {nodes: 3}\n"
                                  "zookeeper_recipe: {session_timeout: 40s}\n"
                                  "faults: [{at: 60s..140s, crash: leader}]\n";
    struct measurements f = measure(curator, "failover_time.mean", 200);
    EXPECT_MEAN(f, 34, 36.5);
}

/* ClientCnxn.java, expirationTimeout: with `on_disconnect: act`, the old leader stops after 4/3 of
 * the session timeout and one attempt to connect. It does not wait for the end of the cut. */
Test(todays_systems, since_zookeeper_3_9_3_a_client_that_is_cut_off_does_not_act_for_ever)
{
    static const char cut[] = "duration: 180s\nalgorithm: zookeeper_recipe\ncluster: {nodes: 3}\n"
                              "zookeeper_recipe: {on_disconnect: act, client_expiry: true}\n"
                              "faults: [{at: 30s, for: 120s, isolate: leader}]\n";
    struct measurements f = measure(cut, "leader_overlap_time", 50);
    cr_expect(f.least > 1 && f.most < 10, "%g to %g s", f.least, f.most);
}

#define RELEASES                                                                                   \
    "duration: 90s\nsettle: 0s\nalgorithm: lease\ncluster: {nodes: 3}\n"                           \
    "network: {transport: datagram, latency: 2ms}\nlease: {release_on_cancel: true}\n"

/* leaderelection.go: renew() calls release() before Run() cancels the work. */
Test(todays_systems, a_kubernetes_holder_works_on_while_its_release_waits)
{
    struct measurements f = measure(RELEASES "faults: [{at: 30s, for: 40s, isolate: leader}]\n",
                                    "leader_overlap_time", 200);
    cr_expect(f.above_zero > 20 && f.above_zero < 100, "%u of 200 runs", f.above_zero);
    cr_expect(f.most > 0.8 && f.most < 2.5, "%g s", f.most);
}

/* The API server is no member, but the holder's way to `all` includes the way to the API server. */
Test(todays_systems, a_kubernetes_holder_whose_messages_to_all_are_held_up_loses_its_lease)
{
    struct measurements f
        = measure(RELEASES "faults: [{at: 30s, for: 15800ms, hold: {from: leader, to: all}}]\n",
                  "leader_overlap_time", 100);
    cr_expect(f.above_zero > 20 && f.above_zero < 50, "%u of 100 runs", f.above_zero);
}

/* Since client-go 0.34. The real code did this in 4 of 12 runs. In one run, two leaders acted for
 * 10 s. Its hold began 70 ms before a renewal, as this one does. */
Test(todays_systems, a_late_kubernetes_release_gives_back_the_next_leaders_lease)
{
    struct measurements f = measure(
        RELEASES "steps: [{wait: 28s}, {wait: leader sends UpdateLease}, {wait: 1934ms},\n"
                 "  {for: 15s, hold: {from: leader, to: s1}}]\n",
        "leader_overlap_time", 200);
    cr_expect(f.above_zero > 40 && f.above_zero < 100, "%u of 200 runs", f.above_zero);
    cr_expect(f.most > 9 && f.most < 13, "%g s", f.most);
}

/* ballot_leader_election.rs since omnipaxos 0.2.2. Before this version, there were 13 leaders in
 * the same time. */
Test(todays_systems, an_omni_paxos_server_that_misses_some_heartbeats_deposes_nobody)
{
    static const char lossy[] = "duration: 90s\nalgorithm: ballot_leader_election\n"
                                "ballot_leader_election: {heartbeat_delay: 500ms}\n"
                                "cluster: {nodes: 5}\nnetwork: {loss: 1%}\n";
    struct measurements f = measure(lossy, "elections", 50);
    cr_expect_eq(f.most, 0);
}
