/* Rules of etcd, MongoDB, Patroni and Kubernetes that show only after an earlier fault, or with
 * unequal members. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/scenarios/running.h"

#define SEEDS 20u
#define HEAD(system, cluster)                                                                      \
    "duration: 140s\nsettle: 0s\nnetwork: {latency: 200us..500us}\nsystem: " system                \
    "\ncluster: " cluster "\n"

/* The number of seeds whose metric is from `least` to `most`. The metric "winner" is the number of
 * the last leader. */
static unsigned runs_with(const char *yaml, const char *metric, double least, double most)
{
    struct running r;
    unsigned count = 0;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct run_result *result = running_run(&r, seed);
        running_assert_safe(&r);
        const double value = strcmp(metric, "winner") == 0
                                 ? result->elections[result->election_count - 1].winner + 1
                                 : running_metric(&r, metric);
        count += value >= least && value <= most;
    }
    running_close(&r);
    return count;
}

#define ALWAYS(...) cr_expect_eq(runs_with(__VA_ARGS__), SEEDS)
#define NOT_ALWAYS(...) cr_expect_lt(runs_with(__VA_ARGS__), SEEDS)

#define ETCD(faults) HEAD("etcd 3.5", "{nodes: 5}") "faults: [{at: 2s, transfer: n1}, " faults "]\n"
#define LONGEST_LOG "etcd: {successor: longest_log}\n"

Test(earlier_faults, a_stopping_etcd_leader_chooses_the_server_that_restarted_first)
{
#define RESTARTS                                                                                   \
    ETCD("{at: 5s, for: 1s, kill: n4}, {at: 8s, for: 1s, crash: [n2, n3, n5]}, "                   \
         "{at: 20s, transfer: n1}, {at: 25s, stop: n1}")
    ALWAYS(RESTARTS, "winner", 4, 4);
    ALWAYS(RESTARTS LONGEST_LOG, "winner", 2, 2);
    ALWAYS(RESTARTS "etcd: {initial-election-tick-advance: false}\n", "winner", 4, 4);
}

Test(earlier_faults, a_stopping_etcd_leader_never_chooses_a_killed_server)
{
#define BESIDE_DEAD ETCD("{at: 10s, kill: n2}, {at: 20s, stop: n1}")
    ALWAYS(BESIDE_DEAD, "downtime.max", 0, 0.01);
    ALWAYS(BESIDE_DEAD LONGEST_LOG, "downtime.max", 0.8, 4);
}

/* n2 has the oldest connection. The leader ends after 7 s, and an election timeout follows. */
Test(earlier_faults, a_stopping_etcd_leader_waits_seven_seconds_for_a_frozen_server)
{
    struct running r;
    running_open(&r,
                 ETCD("{at: 5s, for: 1s, kill: [n3, n4]}, {at: 8s, for: 1s, kill: n5}, "
                      "{at: 10s, pause: n2}, {at: 20s, stop: n1}"),
                 NULL, 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct run_result *result = running_run(&r, seed);
        const sim_ns vacant = result->elections[result->election_count - 1].vacant;
        cr_expect(vacant >= 27 * SECOND && vacant <= 27100 * MILLISECOND, "%g", (double) vacant);
    }
    running_close(&r);
}

/* n2 has the oldest connection until it freezes. */
#define FROZEN(system, pause)                                                                      \
    HEAD(system, "{nodes: 5}")                                                                     \
    "faults: [{at: 2s, transfer: n1}, {at: 5s, for: 1s, kill: n3}, "                               \
    "{at: 8s, for: 1s, kill: [n4, n5]}, {at: 15s, transfer: n1}, {at: 30s, stop: n1}, "            \
    "{pause: n2, " pause "}]\n"

Test(earlier_faults, etcd_closes_a_stream_that_is_silent_for_five_seconds_in_some_versions)
{
    ALWAYS(FROZEN("etcd 3.4", "at: 20s"), "winner", 3, 3);
    ALWAYS(FROZEN("etcd 3.5.37", "at: 20s"), "downtime.max", 0, 0.01);
    ALWAYS(FROZEN("etcd 3.4", "at: 20s, for: 7s"), "winner", 3, 3);
    ALWAYS(FROZEN("etcd 3.4", "at: 20s, for: 300ms"), "winner", 2, 2);
    ALWAYS(FROZEN("etcd 3.5.37", "at: 28s"), "downtime.max", 0.8, 4);
    ALWAYS(FROZEN("etcd 3.5", "at: 20s"), "downtime.max", 0.8, 4);
}

static uint64_t hash_with_datagrams(const char *yaml, const char *option, const char *value)
{
    struct running r;
    const struct override set[]
        = {{.key = "network.transport", .value = "datagram"}, {.key = option, .value = value}};
    running_open(&r, yaml, set, option != NULL ? 2 : 1);
    const uint64_t hash = running_run(&r, 1)->trace_hash;
    running_close(&r);
    return hash;
}

Test(earlier_faults, options_that_need_tcp_have_no_effect_with_datagrams)
{
#define TWO_FAULTS(system)                                                                         \
    HEAD(system, "{nodes: 5}")                                                                     \
    "workload: {interval: 1s}\nfaults: [{at: 20s, stop: leader}, {at: 60s, pause: leader}]\n"
    static const char *const cases[][3]
        = {{TWO_FAULTS("etcd"), "etcd.successor", "longest_log"},
           {TWO_FAULTS("zookeeper"), "zookeeper.election_connect_timeout", "0s"},
           {TWO_FAULTS("mongodb"), "mongodb.keep_sync_source", "false"},
           {TWO_FAULTS("mongodb"), "mongodb.update_position_timeout", "0s"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        cr_expect_eq(hash_with_datagrams(cases[i][0], NULL, NULL),
                     hash_with_datagrams(cases[i][0], cases[i][1], cases[i][2]), "%s", cases[i][1]);
}

/* From 57 s on, n2 syncs from n3, which freezes at 92 s. */
#define CHAIN                                                                                      \
    "duration: 140s\nsettle: 0s\nsystem: mongodb\ncluster: {nodes: 3, priorities: {n2: 0, n3: 0}}" \
    "\nnetwork: {latency: 200us..500us}\nworkload: {interval: 250ms}\n"                            \
    "faults: [{at: 40s, for: 25s, partition: {bridge: n3}}, {at: 92s..94s, for: 40s, pause: "      \
    "n3}]\n"

/* The fetch fails after 10 s and another 7 s. Then the primary needs up to one heartbeat. */
Test(earlier_faults, a_mongodb_secondary_keeps_its_sync_source_when_the_primary_is_back)
{
    ALWAYS(CHAIN, "write_outage.max", 16.7, 19.3);
    ALWAYS(CHAIN "mongodb: {keep_sync_source: false}\n", "write_outage.total", 0, 0);
    ALWAYS(CHAIN "mongodb: {chainingAllowed: false}\n", "write_outage.total", 0, 0);
}

Test(earlier_faults, a_mongodb_secondary_returns_to_a_clearly_nearer_primary)
{
#define FAR_SOURCE                                                                                 \
    "duration: 300s\nsettle: 0s\nsystem: mongodb\ncluster: {nodes: 3, priorities: {n2: 0, n3: 0}}" \
    "\nworkload: {interval: 250ms}\n"                                                              \
    "faults: [{at: 40s, for: 25s, partition: {bridge: n3}}, {at: 250s, pause: n3}]\n"              \
    "network: {latency: 300us, links: [{between: [n2, n3], latency: "
    ALWAYS(FAR_SOURCE "4ms}]}\n", "write_outage.total", 0, 0);
    ALWAYS(FAR_SOURCE "2ms}]}\n", "write_outage.max", 16.7, 19.3);
}

/* The report leaves 5 s after the last batch, and fails 30 s later. Until then, each write waits
 * for a heartbeat. */
Test(earlier_faults, a_report_to_a_silent_sync_source_delays_majority_writes)
{
#define LOST(fault)                                                                                \
    HEAD("mongodb", "{nodes: 3}") "workload: {interval: 250ms}\nfaults: [{at: 40s, " fault "}]\n"
    ALWAYS(LOST("pause: leader"), "write_outage.total", 28, 35.1);
    ALWAYS(LOST("crash: leader"), "write_outage.total", 28, 35.1);
    ALWAYS(LOST("pause: leader") "mongodb: {update_position_timeout: 0s}\n", "write_outage.total",
           16, 23);
    ALWAYS(LOST("pause: leader, for: 22s"), "write_outage.total", 16, 26.1);
    ALWAYS(LOST("kill: leader"), "write_outage.total", 9, 24);
}

/* Heartbeats time out after 10 s. Attempts to connect last 20 s, so the second one repeats its SYN
 * at 37 s and at 45 s. */
Test(earlier_faults, mongodb_members_wait_for_an_attempt_to_connect_after_a_partition)
{
#define ALL_CUT                                                                                    \
    HEAD("mongodb", "{nodes: 3}")                                                                  \
    "faults: [{at: 20s, for: 42s, isolate: all}]\n"                                                \
    "mongodb: {electionTimeoutMillis: 1000, heartbeatIntervalMillis: 500"
    ALWAYS(ALL_CUT "}\n", "downtime.max", 45, 51);
    NOT_ALWAYS(ALL_CUT ", close_on_timeout: false}\n", "downtime.max", 45, 51);
}

#define PATRONI(system, priorities, faults)                                                        \
    HEAD(system, "{nodes: 3, priorities: {" priorities "}}")                                       \
    "faults: [{at: 15s, transfer: n1}, " faults "]\n"
#define CRASH "{at: 40s..50s, crash: n1}"

Test(earlier_faults, patroni_promotes_the_replica_with_the_higher_priority_since_3_2)
{
    ALWAYS(PATRONI("patroni", "n3: 1", CRASH), "winner", 3, 3);
    ALWAYS(PATRONI("patroni", "n2: 1", CRASH), "winner", 2, 2);
    ALWAYS(PATRONI("patroni", "n3: 1", "{at: 40s, stop: n1}"), "winner", 3, 3);
    NOT_ALWAYS(PATRONI("patroni 3.0.3", "n3: 1", CRASH), "winner", 3, 3);
}

Test(earlier_faults, a_patroni_replica_with_more_data_wins_against_a_higher_priority)
{
#define WRITES "workload: {interval: 250ms}\n"
    ALWAYS(PATRONI("patroni", "n3: 1", "{at: 35s, block: {from: n1, to: n3}}, " CRASH) WRITES,
           "winner", 2, 2);
}

/* n1 still answers, and has the same position, but it cannot take the key. */
Test(earlier_faults, only_old_versions_of_patroni_wait_for_a_former_leader_with_a_higher_priority)
{
#define WITHOUT_STORE(system) PATRONI(system, "n1: 1", "{at: 40s, block: {from: n1, to: store}}")
    ALWAYS(WITHOUT_STORE("patroni"), "winner", 2, 3);
    ALWAYS(WITHOUT_STORE("patroni 4.0.6"), "winner", 2, 3);
    ALWAYS(WITHOUT_STORE("patroni 4.0.5"), "winner", 1, 1);
    ALWAYS(WITHOUT_STORE("patroni 3.3.7"), "winner", 2, 3);
    ALWAYS(WITHOUT_STORE("patroni 3.2"), "winner", 1, 1);
}

#define CUT(time, network)                                                                         \
    "duration: 140s\nsettle: 0s\nsystem: kubernetes\ncluster: {nodes: 3}\n"                        \
    "network: {latency: 300us" network "}\n"                                                       \
    "faults: [{at: 20s, for: " time ", isolate: [n1, n2, n3]}]\n"

/* The candidates wait for TCP's retransmission, 26 s after their first lost request. */
Test(earlier_faults, a_kubernetes_candidate_keeps_a_silent_connection_for_45_seconds)
{
#define EXITS "kubernetes: {on_loss: exit}\n"
    ALWAYS(CUT("18s", "") EXITS, "downtime.max", 26, 52);
    NOT_ALWAYS(CUT("18s", ", keep_alive: 10s") EXITS, "downtime.max", 26, 52);
}

/* The release waits for 5 s after the deadline, so the holder works for 17 s after its last
 * renewal. Others may take the lease after 15 s. */
Test(earlier_faults, an_isolated_kubernetes_holder_works_on_while_its_release_hangs)
{
    cr_expect_gt(runs_with(HEAD("kubernetes",
                                "{nodes: 3}") "faults: [{at: 20s, isolate: leader}]\n"
                                              "kubernetes: {LeaderElectionReleaseOnCancel: true}\n",
                           "leader_overlap_time", 0.001, 2.01),
                 0);
}

/* One attempt takes up to 9.4 s, and a lease that has changed counts from the next one. */
Test(earlier_faults, each_request_of_a_kubernetes_candidate_dials_anew)
{
    ALWAYS(CUT("68s", "") EXITS, "downtime.max", 68, 95);
    NOT_ALWAYS(CUT("68s", "") "kubernetes: {on_loss: exit, redial: false}\n", "downtime.max", 68,
               95);
}
