/* Rules of real systems, each in a whole scenario. The bounds follow from the rule. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

#define SEEDS 20
#define HEAD "duration: 2m\nnetwork: {latency: 300us}\n"
#define THREE(system) HEAD "cluster: {nodes: 3}\nsystem: " system "\n"

/* The number of seeds whose metric is from `least` to `most`. */
static unsigned runs_with(const char *yaml, const char *metric, double least, double most)
{
    struct running r;
    unsigned count = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
        count += running_metric(&r, metric) >= least && running_metric(&r, metric) <= most;
    }
    running_close(&r);
    return count;
}

static void always(const char *yaml, const char *metric, double least, double most)
{
    const unsigned count = runs_with(yaml, metric, least, most);
    cr_expect_eq(count, SEEDS, "%s is from %g to %g in only %u runs of\n%s", metric, least, most,
                 count, yaml);
}

#define SCRIPT(settings, lasting)                                                                  \
    HEAD "cluster: {nodes: 2, priorities: {n1: 110}}\nsystem: keepalived\n"                        \
         "keepalived: {track_script: true, " settings "}\n"                                        \
         "faults: [{at: 20s..22s, for: " lasting ", unhealthy: n1}]\n"

/* The backup's skew is 0.61 s. */
Test(system_rules, keepalived_gives_the_address_up_after_fall_failures_in_a_row)
{
    always(SCRIPT("vrrp_script.fall: 3, vrrp_script.interval: 2", "30s"), "downtime.max", 4.6,
           6.62);
    always(SCRIPT("vrrp_script.fall: 3", "1900ms"), "elections", 0, 0);
}

Test(system_rules, keepalived_takes_the_address_back_after_rise_successes)
{
    always(SCRIPT("vrrp_script.rise: 50", "30s"), "elections", 2, 2);
    always(SCRIPT("vrrp_script.rise: 80", "30s") "settle: 0s\n", "elections", 1, 1);
}

Test(system_rules, a_weight_moves_the_address_only_to_a_higher_priority_that_preempts)
{
    always(SCRIPT("vrrp_script.weight: -11", "30s"), "downtime.max", 2.5, 4.62);
    always(SCRIPT("vrrp_script.weight: 11", "30s"), "downtime.max", 2.5, 4.62);
    always(SCRIPT("vrrp_script.weight: -10", "30s"), "downtime.max", 30, 30);
    always(SCRIPT("vrrp_script.weight: -50, nopreempt: true", "30s"), "downtime.max", 30, 30);
}

Test(system_rules, vault_triples_its_timeouts_for_a_while_after_a_restart)
{
    always(THREE("vault") "faults: [{at: 30s, for: 1s, kill: all}]\n", "downtime.max", 16, 31);
    always(THREE("vault") "faults: [{at: 30s, for: 1s, kill: follower}, {at: 70s, kill: leader}]\n",
           "downtime.max", 4.9, 15.1);
}

Test(system_rules, vault_refuses_writes_for_half_a_second_and_then_hands_over)
{
    always(THREE("vault") "workload: {interval: 100ms}\nfaults: [{at: 30s..31s, stop: leader}]\n",
           "write_outage.max", 0.39, 0.61);
}

/* n1 has led, so it has connections to both others. They restart, and then n1 is a candidate. */
#define BACK_TO_N1(fault)                                                                          \
    THREE("nomad")                                                                                 \
    "faults: [{at: 10s, transfer: n1}, {at: 20s, transfer: n2}, "                                  \
    "{at: 30s, for: 100ms, " fault ": n3}, {at: 40s, kill: n2}]\n"

Test(system_rules, hashicorp_raft_loses_a_request_on_a_connection_from_before_a_restart)
{
    always(BACK_TO_N1("pause"), "downtime.max", 0, 3);
    cr_expect_gt(runs_with(BACK_TO_N1("kill"), "downtime.max", 3, 10), 0);
}

Test(system_rules, an_isolated_kafka_controller_resigns_only_from_3_7_on)
{
#define ISOLATED "faults: [{at: 30s, for: 60s, isolate: leader}]\n"
    always(THREE("kafka 3.6") ISOLATED, "leader_overlap_time", 50, 90);
    always(THREE("kafka 3.7") ISOLATED, "leader_overlap_time", 0, 3);
}

#define PRIMARY(fault, workload)                                                                   \
    THREE("mongodb")                                                                               \
    "mongodb: {electionTimeoutMillis: 2500}\n"                                                     \
    "workload: {interval: 250ms" workload "}\nfaults: [{at: 45s..55s, " fault ": leader}]\n"

/* 1.25 s + 5 s, 7 s for the second try, and up to 2 s for a heartbeat */
Test(system_rules, majority_writes_wait_for_a_secondary_that_fetches_from_a_frozen_primary)
{
    always(PRIMARY("pause", ""), "write_outage.max", 12.9, 15.6);
    always(PRIMARY("kill", ""), "write_outage.max", 2, 6);
}

#define API_SERVER(fault, more)                                                                    \
    THREE("kubernetes")                                                                            \
    "kubernetes: {leaseDuration: 8, renewDeadline: 5, retryPeriod: 1, "                            \
    "store: replicated" more "}\nfaults: [{at: 30s..32s, for: 10s, " fault ": s1}]\n"

Test(system_rules, a_frozen_etcd_server_can_cost_the_lease_of_kubernetes_and_a_killed_one_does_not)
{
    cr_expect_gt(runs_with(API_SERVER("pause", ""), "elections", 1, 9), SEEDS / 4);
    always(API_SERVER("kill", ""), "elections", 0, 0);
    always(API_SERVER("pause", ", round_robin: false"), "elections", 0, 0);
}

Test(system_rules, tcp_closes_no_connection_before_zookeeper_would)
{
#define CUT "faults: [{at: 30s..50s, for: 12s, isolate: leader}]\n"
    always(THREE("curator") "curator: {tickTime: 3000}\n" CUT, "elections", 0, 0);
    always(THREE("zookeeper") "zookeeper: {syncLimit: 15}\n" CUT, "elections", 0, 0);
}

Test(system_rules, a_follower_of_zookeeper_joins_only_if_its_sync_fits_into_init_limit)
{
#define SLOW_SYNC(settings)                                                                        \
    THREE("zookeeper") "zookeeper: {sync_time: 25s" settings "}\nfaults: [{at: 60s, kill: n3}]\n"
    always(SLOW_SYNC(""), "availability", 0, 0);
    always(SLOW_SYNC(", initLimit: 15"), "downtime.max", 25, 26);
}

Test(system_rules, etcd_returns_after_a_long_cut_when_tcp_repeats_its_packet)
{
#define RETURNS(version)                                                                           \
    "duration: 44s\nsettle: 0s\ncluster: {nodes: 3}\nsystem: etcd " version                        \
    "\netcd: {pre-vote: false}\nfaults: [{at: 20s, for: 15s, isolate: follower}]\n"
    always(RETURNS("3.4"), "spurious_elections", 1, 9);
    always(RETURNS("3.5"), "spurious_elections", 0, 0);
}

Test(system_rules, patroni_opens_a_new_connection_within_retry_timeout)
{
    always(THREE("patroni") "faults: [{at: 39s..40s, for: 7500ms, isolate: leader}]\n", "elections",
           0, 0);
}

/* A loop begins 10 ms into the partition, and fails after a third of retry_timeout. Patroni asks
 * for a connection 1.67, 2.67 and 3.67 s after the begin. The last time leaves it a second only if
 * it sleeps for less than 0.33 s. */
Test(system_rules, patroni_waits_a_second_for_each_new_connection)
{
#define SHORT_CUT(lasting)                                                                         \
    THREE("patroni 3.0.2")                                                                         \
    "patroni: {ttl: 13, loop_wait: 3, retry_timeout: 5}\n"                                         \
    "steps: [{wait: 27s}, {wait: leader sends Renew}, {wait: 2.99s}, {for: " lasting               \
    ", isolate: leader}]\n"
    always(SHORT_CUT("2.65s"), "elections", 0, 0);
    cr_expect_geq(runs_with(SHORT_CUT("2.75s"), "elections", 1, 9), SEEDS / 2);
}

Test(system_rules, a_patroni_that_leads_again_with_its_old_key_has_a_new_candidacy)
{
    always(THREE("patroni") "faults: [{at: 58s, for: 15s, pause: store}]\n", "election_time.max", 0,
           0.2);
}

Test(system_rules, a_member_with_nofailover_never_leads)
{
#define TAGGED                                                                                     \
    HEAD "cluster: {nodes: 2, overrides: {n1: {patroni.nofailover: true}}}\nsystem: patroni\n"
    always(TAGGED "faults: [{at: 30s, for: 80s, kill: n2}]\n", "downtime.max", 80, 81);
    always(TAGGED "faults: [{at: 30s, transfer: n1}]\n", "elections", 0, 0);
}

Test(system_rules, patroni_needs_a_majority_of_a_replicated_store)
{
#define STORE(fault)                                                                               \
    THREE("patroni")                                                                               \
    "patroni: {store: replicated}\nfaults: [{at: 30s..40s, for: 60s, " fault "}]"                  \
    "\n"
    always(STORE("pause: store_leader"), "elections", 0, 0);
    always(STORE("kill: store_leader"), "elections", 0, 0);
    always(STORE("kill: [s1, s2]"), "downtime.max", 39, 70);
    always(STORE("kill: [leader, store_leader]"), "downtime.max", 31, 50);
}

#define FROZEN_AGAIN_AND_AGAIN(more)                                                               \
    "duration: 2m\nsettle: 0s\nnetwork: {latency: 600us..950us}\ncluster: {nodes: 3}\n"            \
    "system: kafka 4.1\nfaults: [{every: 9137ms, for: 3500ms, pause: leader},\n"                   \
    "  {at: 5s, for: 7s, latency: exponential(5ms)}]\n"                                            \
    "kafka: {handling_time: 0s, update_voter: false" more "}\n"

/* Uneven delays make most first elections quick. A follower has then closed its connection to the
 * frozen leader, and does not open it again. So at each of the next 12 failovers, the old leader is
 * elected before that follower can ask for a vote. */
Test(system_rules, kraft_seldom_splits_a_vote_if_one_follower_must_connect_first)
{
    cr_expect_geq(runs_with(FROZEN_AGAIN_AND_AGAIN(""), "split_votes", 0, 0), SEEDS / 2);
    always(FROZEN_AGAIN_AND_AGAIN(", connections: false, millisecond_clock: false"), "split_votes",
           8, 26);
}

#define FROZEN_IN_A_FAST_NETWORK(more)                                                             \
    "duration: 15s\nsettle: 0s\nnetwork: {latency: 100us}\ncluster: {nodes: 3}\n"                  \
    "system: kafka 4.0\nfaults: [{at: 8s..9s, pause: leader}]\n"                                   \
    "kafka: {handling_time: 0s" more "}\n"

/* A vote splits if both followers time out within one latency of each other. */
Test(system_rules, kafkas_millisecond_clock_prevents_most_split_votes_in_a_fast_network)
{
    cr_expect_geq(runs_with(FROZEN_IN_A_FAST_NETWORK(""), "split_votes", 0, 0), SEEDS / 2);
    always(FROZEN_IN_A_FAST_NETWORK(", millisecond_clock: false, connections: false"),
           "split_votes", 1, 3);
}

/* Java's exit takes 310 ms, and the election 200 ms, or 300 ms if a follower connects too early. */
Test(system_rules, a_stopped_zookeeper_leader_keeps_its_connections_until_java_has_exited)
{
    always(THREE("zookeeper") "faults: [{at: 20s..22s, stop: leader}]\n", "downtime.max", 0.51,
           0.63);
}

#define SPLIT_PAIR(faults)                                                                         \
    HEAD "cluster: {nodes: 2, priorities: {n1: 110}}\nsystem: keepalived\n"                        \
         "faults: [{at: 20s, isolate: n1}" faults "]\n"

Test(system_rules, a_master_that_takes_over_during_a_partition_ends_the_failover)
{
    always(SPLIT_PAIR(""), "failover_time.max", 2, 4);
    always(SPLIT_PAIR(", {at: 80s, for: 1s, crash: n1}"), "failover_time.max", 2, 4);
    always(SPLIT_PAIR(", {at: 80s, for: 1s, pause: n2}"), "failover_time.max", 2, 4);
    always(HEAD "cluster: {nodes: 2}\nsystem: redis_sentinel\nfaults: [{at: 20s, isolate: n1}]\n",
           "failover_time.max", 29, 33);
}

Test(system_rules, the_next_failover_of_a_partitioned_master_begins_with_its_crash)
{
    always(SPLIT_PAIR(", {at: 110s, crash: n2}"), "failover_time.max", 10, 10);
    always(SPLIT_PAIR(", {at: 80s, for: 5s, crash: n2}"), "failover_time.max", 8, 9);

    struct running r;
    running_open(&r, SPLIT_PAIR(", {at: 80s, for: 5s, crash: n2}"), NULL, 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct run_result *result = running_run(&r, seed);
        unsigned without_crash = 0;
        for (uint32_t i = 0; i < result->election_count; i++)
            without_crash += result->elections[i].outcome == ELECTION_WON
                             && trigger_is_without_crash(result->elections[i].trigger);
        cr_expect_eq(without_crash, 1, "seed %u", (unsigned) seed);
    }
    running_close(&r);
}

Test(system_rules, without_a_majority_each_side_of_a_partition_has_its_own_failovers)
{
#define HALVED(faults)                                                                             \
    HEAD "cluster: {nodes: 4, priorities: {n1: 130, n3: 120}}\nsystem: keepalived\n"               \
         "faults: [{at: 20s, partition: [[n3, n4]]}, " faults "]\n"
    always(HALVED("{at: 50s, for: 30s, pause: n2}, {at: 60s, crash: n1}"), "failover_time.max", 20,
           24);
    always(HALVED("{at: 50s, for: 30s, pause: n4}, {at: 60s, isolate: n3}"), "failover_time.max",
           20, 24);
}

/* n3 becomes a second master after 23 s. */
#define WITH_MINORITY(faults)                                                                      \
    HEAD "cluster: {nodes: 3, priorities: {n1: 130, n2: 120}}\nsystem: keepalived\n"               \
         "faults: [{at: 20s, isolate: n3}, " faults "]\n"

Test(system_rules, the_majority_has_its_failover_beside_a_master_in_the_minority)
{
    always(WITH_MINORITY("{at: 60s, crash: n1}"), "failover_time.max", 2, 4);
    always(WITH_MINORITY("{at: 60s, pause: n1}"), "failover_time.max", 2, 4);
    always(WITH_MINORITY("{at: 60s, isolate: n1}"), "failover_time.max", 2, 4);
    always(WITH_MINORITY("{at: 60s, stop: n1}"), "failover_time.max", 0.4, 0.7);
}

Test(system_rules, a_win_in_the_minority_does_not_end_the_failover_of_the_majority)
{
    always(WITH_MINORITY("{at: 22s, crash: n1}"), "failover_time.mean", 2.5, 4);
    always(WITH_MINORITY("{at: 21s, for: 60s, pause: n2}, {at: 22s, crash: n1}"),
           "failover_time.mean", 59, 63);
}

Test(system_rules, the_failover_of_the_majority_goes_on_while_its_members_are_down)
{
    always(WITH_MINORITY("{at: 50s, for: 50s, crash: n2}, {at: 60s, crash: n1}"),
           "failover_time.max", 43, 44);
    always(WITH_MINORITY("{at: 60s, for: 10s, crash: [n1, n2]}"), "failover_time.max", 13, 14);
}

Test(system_rules, the_failover_of_the_majority_can_be_open_at_the_end)
{
    always(WITH_MINORITY("{at: 118s, every: 1m, crash: n1}"), "failover_time.max", 2, 2);
    always(WITH_MINORITY("{at: 50s, crash: n2}, {at: 60s, crash: n1}"), "failover_time.max", 60,
           60);
}

Test(system_rules, the_crash_of_a_master_in_the_minority_begins_no_failover)
{
    always(WITH_MINORITY("{at: 40s, crash: n3}, {at: 118s, every: 1m, crash: n1}"),
           "failover_time.max", 2, 2);
    always(WITH_MINORITY("{at: 40s, for: 30s, crash: n3}, {at: 90s, crash: n1}"),
           "failover_time.max", 2, 4);
}

Test(system_rules, no_failover_goes_on_while_every_running_router_has_a_master)
{
#define PAIR(faults)                                                                               \
    HEAD "cluster: {nodes: 2, priorities: {n1: 110}}\nsystem: keepalived\nfaults: [" faults "]\n"
#define OLDER_RETURNS "{at: 20s, for: 20s, pause: n1}, {at: 30s, crash: n2}"
    always(PAIR("{at: 10s, crash: n1}, {at: 20s, isolate: n2}"), "failover_time.max", 2, 4);
    always(PAIR(OLDER_RETURNS), "failover_time.max", 2, 4);
    always(PAIR(OLDER_RETURNS ", {at: 80s, for: 5s, crash: n1}"), "failover_time.max", 8, 9);
}
