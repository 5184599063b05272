/* Which settings get advice, and which do not. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "algorithms/techniques.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/warnings/warnings.h"
#include "sim/faults/fault.h"
#include "tests/unit/language/reading.h"

#define HEAD "duration: 30s\ncluster: {nodes: 5}\nalgorithm: raft\n"
#define WEIGHED "duration: 30s\ncluster: {nodes: 3, weights: {n1: 3}}\n"
#define RANKED "duration: 30s\ncluster: {nodes: 3, priorities: {n1: 3}}\n"

/* All advice on a scenario. If `variant` is not NULL, a variant may use its settings, too. */
static char *advice_on(const char *text, const char *variant)
{
    struct reading all = read_right(text, NULL, NULL, 0);
    struct warning_list list = {0};
    char *said = NULL;
    size_t length = 0;
    FILE *out = open_memstream(&said, &length);
    cr_assert_not_null(out);
    warning_list_add(&list, all.scenario, true);
    if (variant != NULL) {
        struct reading other = read_right(text, variant, NULL, 0);
        warning_list_add(&list, other.scenario, false);
        reading_close(&other);
    }
    warning_list_print(&list, out);
    (void) fclose(out);
    warning_list_clear(&list);
    reading_close(&all);
    return said;
}

static void expect_advice(const char *text, const char *words)
{
    char *said = advice_on(text, NULL);
    cr_expect_not_null(strstr(said, words), "%s\n--- no `%s` in:\n%s", text, words, said);
    free(said);
}

static void expect_no_advice(const char *text)
{
    char *said = advice_on(text, NULL);
    cr_expect_str_empty(said, "%s\n--- said:\n%s", text, said);
    free(said);
}

Test(advice, a_scenario_with_default_settings_gets_no_advice)
{
    expect_no_advice(HEAD);
    expect_no_advice("duration: 30s\ncluster: {nodes: 5}\nalgorithm: bully\n");
}

Test(advice, members_without_a_region_get_a_note_and_no_warning)
{
#define PLACED "duration: 30s\nalgorithm: raft\ncluster: {regions: {a: [n1, n2]}, "
    expect_advice(PLACED "nodes: 3}\n", "3:11: note: n3 is in no region");
    expect_advice(PLACED "nodes: 13}\n", "note: n3, n4, n5, n6, n7, n8, n9, n10 and 3 more are in");
    expect_no_advice(PLACED "nodes: 2}\n");
}

Test(advice, an_expectation_about_clients_needs_a_workload)
{
    expect_advice(HEAD "expect: [downtime.max < 5s, write_outage.p99 < 2s]\n",
                  "4:29: warning: `write_outage.p99` has no value without a `workload`, so this "
                  "tests nothing");
    expect_no_advice(HEAD
                     "workload: {interval: 100ms, guard: auto}\nexpect: [write_outage.max < 2s]\n");
}

#define HANG "workload: {interval: 1s, guard: auto}\nfaults: [{at: 5s, for: 9s, hang: leader}]\n"

Test(advice, a_test_of_failover_time_alone_misses_warm_ups)
{
    expect_advice(HEAD "workload: {interval: 1s, warm_up: 5s}\nfaults: [{at: 9s, crash: leader}]\n"
                       "expect: [failover_time.max < 1s]\n",
                  "`downtime`");
    expect_no_advice(HEAD
                     "workload: {interval: 1s, warm_up: 5s}\nfaults: [{at: 9s, crash: leader}]\n"
                     "expect: [failover_time.max < 1s, downtime.max < 10s]\n");
    expect_no_advice(HEAD HANG "objectives: [failover_time.p90 < 1s]\n");
}

#define WIND_DOWN(time)                                                                            \
    "workload: {interval: 1s, guard: none, acknowledged_by: leader, wind_down: " time "}\n"

Test(advice, an_unstated_grace_must_not_end_the_wind_down)
{
    expect_advice(HEAD WIND_DOWN("25s") "faults: [{at: 2s, stop: leader}]\n", "default `grace`");
    expect_no_advice(HEAD WIND_DOWN("25s") "faults: [{at: 2s, stop: leader, grace: 10s}]\n");
    expect_no_advice(HEAD WIND_DOWN("10s") "faults: [{at: 2s, stop: leader}]\n");
}

Test(advice, an_expectation_needs_a_scenario_that_can_have_its_metric)
{
    expect_no_advice(HEAD "faults: [{at: 1s, crash: n1}, {at: 2s, restart: n1}]\n"
                          "expect: [recovery_time < 1s]\n");
    expect_advice(HEAD "expect: [stale_writes == 0]\n", "is always 0 without a `workload`");
    expect_advice(HEAD "workload: {interval: 1s}\nexpect: [double_grants == 0]\n", "`kind: lock`");
    expect_advice(HEAD "expect: [wide_area_messages_per_second < 1]\n", "`cluster.regions`");
    expect_advice(HEAD "expect: [harmless_hiccups > 1]\n", "without `hiccups`");
    expect_advice(HEAD "expect: [recovery_time < 1s]\n", "without `settle`");
    expect_no_advice(HEAD "faults: [{at: 1s, for: 1s, crash: n1}]\nexpect: [recovery_time < 1s]\n");
}

Test(advice, a_fault_that_can_do_nothing_gets_a_warning)
{
#define FAULT(text) HEAD "faults: [{" text "}]\n"
    expect_advice(FAULT("every: 40s, for: 1s, crash: n1"), "this `crash` never begins");
    expect_advice(FAULT("at: 30s, crash: n1"), "the run ends when it begins");
    expect_no_advice(FAULT("at: 30s, crash: n1") "settle: 5s\n");
    expect_advice(FAULT("at: 2s, for: 0s, isolate: n1"), "`for` is 0s");
    expect_no_advice(FAULT("at: 2s, for: 0s, crash: n1"));
    expect_advice(FAULT("at: 2s, loss: 0%"), "its rate is 0");
    expect_no_advice(FAULT("at: 2s, loss: 0%") "network: {loss: 1%}\n");
    expect_advice(FAULT("at: 2s, slow: n1, by: 1x"), "its factor is 1");
    expect_advice(FAULT("at: 2s, add_member: spare"), "has no `spares`");
    expect_advice(FAULT("at: 2s, promote_member: learner"), "no fault adds a learner");
    expect_advice(FAULT("at: 2s, block: {from: n1, to: n1}"), "both ends are the same node");
    expect_advice(FAULT("at: 2s, partition: [[n1, n2, n3, n4, n5]]"), "all nodes are in one group");
    expect_advice(FAULT("at: 2s, transfer: leader"), "write `follower` or a node");
}

Test(advice, the_advice_of_a_vendor_depends_on_the_network)
{
#define ETCD "duration: 30s\ncluster: {nodes: 5}\nsystem: etcd\n"
    expect_no_advice(ETCD "network: {latency: 1ms}\n");
    expect_advice(
        ETCD "network: {latency: 60ms}\n",
        "the documentation of etcd advises: election-timeout should be at least ten round trips; "
        "here, the longest one takes 120ms");
    expect_no_advice(ETCD "network: {latency: 60ms}\netcd: {election-timeout: 1200}\n");
    expect_advice(ETCD "etcd: {heartbeat-interval: 150, election-timeout: 1000}\n",
                  "etcd uses 900 ms for `election-timeout: 1000`");
    expect_advice("duration: 30s\ncluster: {nodes: 4}\nsystem: etcd\n", "an odd number of servers");
}

/* All advice on a scenario of etcd, if its short runs have this result. */
static void expect_trial(const char *settings, struct short_runs trial, const char *words)
{
    char text[512], *said = NULL;
    size_t length = 0;
    (void) snprintf(text, sizeof text, "%s%s", ETCD, settings);
    struct reading r = read_right(text, NULL, NULL, 0);
    struct warning_list list = {.trial = &trial};
    FILE *out = open_memstream(&said, &length);
    warning_list_add(&list, r.scenario, true);
    warning_list_print(&list, out);
    (void) fclose(out);
    cr_expect(*words == '\0' ? *said == '\0' : strstr(said, words) != NULL,
              "%s\n--- no `%s` in:\n%s", text, words, said);
    warning_list_clear(&list);
    reading_close(&r);
    free(said);
}

Test(advice, the_simulation_can_disagree_with_the_advice_of_a_vendor)
{
    static const struct short_runs well
        = {.simulated = 20 * HOUR, .elected = 3},
        bad = {.simulated = 20 * HOUR, .elected = 9, .deposed = 2, .seed = 17, .election = 3},
        never = {.simulated = 30 * MINUTE};
    expect_trial("network: {latency: 1ms}\n", well, "");
    expect_trial("network: {latency: 1ms}\n", bad,
                 "warning: in 20.0 simulated "
                 "hours of this scenario, healthy leaders lost leadership 2 times; `conclave "
                 "why` with --seed 17 --election 3 explains the first time");
    expect_trial(
        "network: {latency: 60ms}\n", well,
        "120ms. The simulation shows no problem: in 20.0 simulated hours of this scenario, no "
        "healthy leader lost leadership");
    expect_trial("network: {latency: 60ms}\n", bad, "The simulation agrees: in 20.0");
    expect_trial("network: {latency: 60ms}\n", never,
                 "The simulation agrees: in 30.0 simulated minutes of this scenario, no leader was "
                 "elected");
}

Test(advice, leaders_that_fall_only_after_faults_neither_raise_an_alarm_nor_clear_a_setting)
{
    static const struct short_runs hit = {.simulated = HOUR, .elected = 9, .disturbed = 4};
    expect_trial("network: {latency: 1ms}\n", hit, "");
    expect_trial("network: {latency: 60ms}\n", hit, "The simulation cannot tell");
}

Test(advice, a_rate_of_1_gets_a_warning)
{
    expect_advice(HEAD "network: {loss: 1}\n", "`loss: 1` means 100%");
    expect_advice(HEAD "faults: [{at: 1s, for: 2s, loss: 1}]\n", "`loss: 1` means 100%");
    expect_no_advice(HEAD "network: {loss: 1%, links: [{between: [n1, n2], loss: 100%}]}\n");
}

Test(advice, a_single_value_for_random_timeouts_gets_a_warning)
{
    expect_advice(
        HEAD "raft: {election_timeout: 1s}\n",
        "4:26: warning: `election_timeout` is a single value, so all members wait equally "
        "long, and may never elect a leader; write a range, for example 1s..2s, or "
        "`timeouts: fixed`");
    /* The regions have no fixed timeouts, so the warning does not advise them. */
    expect_advice("duration: 30s\ncluster: {nodes: 4}\nalgorithm: hierarchical\n"
                  "hierarchical: {region_size: 2, global_election_timeout: 1s}\n",
                  "write a range, for example 1s..2s\n");
    expect_no_advice(HEAD "raft: {election_timeout: 1s, timeouts: fixed}\n");
    expect_no_advice(HEAD "raft: {election_timeout: 1s..2s}\n");
    expect_no_advice(HEAD "raft: {election_timeout: 1s..1s}\n");
}

/* Without `rules: etcd`, the timers are those of the Raft paper, so leaders change more often than
 * with etcd. */
Test(advice, etcds_pre_vote_with_other_rules_of_the_paper_gets_a_warning)
{
    expect_advice(HEAD "raft: {pre_vote: etcd}\n",
                  "4:18: warning: `pre_vote: etcd` is only one of etcd's rules; write `rules: "
                  "etcd` to follow all of them, or `rules: paper` if this is meant");
    expect_no_advice(HEAD "raft: {pre_vote: etcd, rules: etcd}\n");
    expect_no_advice(HEAD "raft: {pre_vote: etcd, rules: paper}\n");
    expect_no_advice(HEAD "raft: {pre_vote: true}\n");
}

/* With the defaults of client-go, the holder gives up in time: 10 s + 2 s < 15 s. */
Test(advice, a_holder_that_gives_up_later_than_its_lease_ends_gets_a_warning)
{
    static const char head[] = "duration: 30s\ncluster: {nodes: 3}\nalgorithm: lease\n";
    char text[200];
    (void) snprintf(text, sizeof text, "%slease: {renew_deadline: 14s, retry_period: 5s}\n", head);
    expect_advice(text, "4:25: warning: a holder that loses the store acts for up to 19s after its "
                        "last renewal (`renew_deadline` + `retry_period`), but others may take the "
                        "lease after 15s: two leaders may act");
    expect_no_advice(head);
    (void) snprintf(text, sizeof text, "%slease: {renew_deadline: 12s}\n", head);
    expect_no_advice(text);
    (void) snprintf(text, sizeof text, "%slease: {retry_period: 5s}\n", head); /* exactly 15 s */
    expect_no_advice(text);
}

#define LEASE "duration: 30s\ncluster: {nodes: 3}\nalgorithm: lease\n"

Test(advice, a_lease_that_is_written_wrongly_gets_a_warning)
{
    expect_advice(LEASE "lease: {lease_duration: 60s, renew_deadline: 90s}\n", "up to 92s");
    expect_advice(LEASE "lease: {enforce_deadline: false}\n", "hang beyond the deadline");
    expect_no_advice(LEASE "lease: {request_timeout: 60s}\n");
    expect_advice(LEASE "lease: {lease_duration: 1s, renew_deadline: 600ms, retry_period: 200ms}\n",
                  "the first renewal of each second");
}

Test(advice, heartbeats_that_are_too_rare_get_a_warning_at_the_interval)
{
    expect_advice(HEAD "raft: {heartbeat_interval: 150ms}\n",
                  "4:28: warning: with a heartbeat every 150ms, a follower that waits only 150ms "
                  "(`election_timeout`) will try to depose a healthy leader");
    expect_no_advice(HEAD "raft: {heartbeat_interval: 149ms}\n");
    /* An adaptive timeout adjusts to the interval between heartbeats. */
    expect_no_advice(HEAD "raft: {heartbeat_interval: 150ms, timeouts: phi_accrual}\n");
}

Test(advice, a_warning_about_a_short_timeout_names_the_slowest_pair)
{
    expect_advice("duration: 30s\ncluster: {nodes: 3, regions: {eu: [n1, n2], us: n3}}\n"
                  "algorithm: raft\nnetwork: {latency: 5ms, links: [{between: [eu, us], latency: "
                  "80ms}]}\n",
                  "`election_timeout` (150ms) is shorter than a round trip between n1 and n3 "
                  "(160ms)");
    expect_no_advice("duration: 30s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                     "network: {latency: 80ms, links: [{between: [all, all], latency: 5ms}]}\n");
    expect_no_advice(HEAD "network: {latency: 75ms}\n");
    expect_advice(HEAD "network: {latency: 76ms}\n", "round trip");
    expect_advice("duration: 30s\ncluster: {nodes: 3}\nalgorithm: bully\nnetwork: {latency: 11ms}\n"
                  "bully: {message_delay: 10ms}",
                  "`message_delay` (10ms) is shorter than the latency from n1 to n2 (11ms)");
}

Test(advice, an_interval_that_makes_the_simulation_slow_gets_a_warning)
{
    expect_advice(
        HEAD "raft: {heartbeat_interval: 1ns}\n",
        "4:28: warning: this happens every 1ns for 30s, which is 30000 million times; the run will "
        "take minutes or hours, or stop early at --max-events");
    expect_advice(HEAD "workload: {interval: 100ns}\n",
                  "4:22: warning: this happens every 100ns for 30s");
    expect_no_advice(HEAD "workload: {interval: 1us, guard: auto}\n");
}

Test(advice, a_large_cluster_whose_members_all_send_to_all_gets_a_warning)
{
    expect_advice("duration: 30s\ncluster: {nodes: 2000}\nalgorithm: bully\n",
                  "2:18: warning: if 2000 members all send to all members, they send 4 million "
                  "messages at a time");
    expect_advice("duration: 30s\ncluster: {nodes: 999}\nalgorithm: bully\n", "note: if 999");
    expect_no_advice("duration: 30s\ncluster: {nodes: 299}\nalgorithm: bully\n");
    expect_no_advice("duration: 30s\ncluster: {nodes: 2000}\nalgorithm: ring\n");
}

#define CROWD "duration: 30s\ncluster: {nodes: 5000}\nalgorithm: raft\n"
#define NEAR "network: {latency: 1ms..4ms}\n"

Test(advice, too_many_members_for_the_range_of_their_timeouts_get_a_warning)
{
    expect_advice(CROWD NEAR,
                  "3:12: warning: 5000 members with this `election_timeout` may never elect a "
                  "leader: requests for votes arrive up to 3ms apart, and in this time about 100 "
                  "members become candidates, so their votes split; with 150ms..15.15s, it is "
                  "about one member");
    expect_no_advice(CROWD NEAR "raft: {election_timeout: 150ms..15150ms}\n");
    expect_no_advice("duration: 30s\ncluster: {nodes: 500}\nalgorithm: raft\n" NEAR);
}

Test(advice, a_large_cluster_that_elects_a_leader_soon_gets_no_warning)
{
    expect_no_advice(CROWD); /* latencies of 5 to 10 ms give candidates a head start */
    expect_no_advice(CROWD "network: {latency: 1ms}\n");
}

Test(advice, weights_without_a_weighted_quorum_get_a_warning)
{
    expect_advice(WEIGHED "algorithm: raft\n",
                  "2:21: warning: no node uses weighted votes here; set raft.quorum=weighted");
    expect_advice(WEIGHED "algorithm: ring\n", "`ring` does not use weighted votes");
    expect_no_advice(WEIGHED "algorithm: raft\nraft: {quorum: weighted}\n");
    expect_no_advice(WEIGHED "algorithm: fast_leader_election\n");
}

Test(advice, a_weighted_quorum_without_weights_gets_a_warning)
{
    expect_advice(HEAD "raft: {quorum: weighted}\n",
                  "4:16: warning: all members have the same weight, so this quorum is a majority");
}

Test(advice, shuffled_priorities_suit_an_algorithm_that_ignores_them)
{
    expect_no_advice("duration: 30s\ncluster: {nodes: 3, priorities: shuffled}\nalgorithm: raft\n");
}

Test(advice, priorities_without_an_effect_get_a_warning_with_the_reason)
{
    expect_advice(RANKED "algorithm: kraft\n",
                  "`kraft` ignores priorities: the log decides who leads");
    expect_advice(RANKED "algorithm: raft\n", "set raft.priority_timeouts=true");
    expect_advice(RANKED "algorithm: bully\nbully: {rank: id}\n", "set bully.rank=priority");
    expect_advice(RANKED "system: patroni 3.1\n", "they need patroni 3.2");
    expect_advice(RANKED "system: patroni\npatroni: {failover_priority: false}\n",
                  "set patroni.failover_priority=true");
    expect_no_advice(RANKED "algorithm: bully\n");
    expect_no_advice(RANKED "algorithm: mongodb\n");
    expect_no_advice(RANKED "algorithm: raft\nraft: {priority_timeouts: true}\n");
}

Test(advice, an_option_that_needs_tcp_gets_a_warning_with_datagrams)
{
    expect_advice(HEAD "raft: {successor: longest_connected}\n",
                  "`successor` has no effect: it needs `transport: tcp`");
    expect_no_advice(HEAD "raft: {successor: longest_connected}\nnetwork: {transport: tcp}\n");
    expect_no_advice("duration: 30s\ncluster: {nodes: 3}\nsystem: etcd\n"
                     "network: {transport: datagram}\n");
}

Test(advice, faults_that_an_algorithm_ignores_get_a_warning)
{
    expect_advice(HEAD "faults: [{at: 1s, load: leader, to: 90%}]\n", "set raft.load_aware=true");
    expect_no_advice(HEAD "raft: {load_aware: true}\nfaults: [{at: 1s, load: leader, to: 90%}]\n");
    expect_advice("duration: 30s\ncluster: {nodes: 5}\nalgorithm: ring\n"
                  "faults: [{at: 1s, transfer: n2}]\n",
                  "`ring` does not hand over leadership: the best node always leads");
    expect_no_advice(HEAD "faults: [{at: 1s, transfer: n2}]\n");
}

Test(advice, a_restart_of_a_node_that_nothing_stops_gets_a_warning)
{
    expect_advice(HEAD "faults: [{at: 5s, restart: n2}]\n",
                  "4:10: warning: `restart` only starts nodes that are down, but no earlier fault "
                  "stops a node");
    expect_advice(HEAD "faults: [{at: 5s, restart: n2}, {at: 6s, crash: n2}]\n", "4:10: warning");
    expect_advice(HEAD "faults: [{at: 1s, crash: n1}, {at: 5s, restart: n2}]\n", "4:31: warning");
    expect_no_advice(HEAD "faults: [{at: 1s, crash: leader}, {at: 5s, restart: n2}]\n");
    expect_no_advice(HEAD "faults: [{at: 1s, stop: n2}, {at: 5s, restart: crashed}]\n");
    expect_no_advice(HEAD "faults: [{every: 9s, crash: n2}, {at: 5s, restart: n2}]\n");
    expect_no_advice(HEAD "chaos: {faults: 3}\nfaults: [{at: 5s, restart: n2}]\n");
}

Test(advice, every_technique_that_a_fault_needs_exists)
{
    unsigned needed = 0;
    for (uint32_t i = 0; fault_kinds[i] != NULL; i++) {
        const struct fault_kind *kind = fault_kinds[i];
        needed += kind->technique != NULL;
        cr_expect_eq(kind->technique == NULL, kind->unanswered == NULL, "%s", kind->name);
        cr_expect(kind->technique == NULL || technique_find(kind->technique) != NULL, "%s",
                  kind->name);
    }
    cr_expect_geq(needed, 2);
}

Test(advice, options_of_a_technique_that_is_off_get_a_warning_that_names_its_switch)
{
    expect_advice(
        HEAD "raft: {phi_threshold: 9}\n",
        "4:8: warning: `phi_threshold` has no effect: it needs raft.timeouts=phi_accrual");
    expect_advice(HEAD "raft: {window: 9}\n", "raft.timeouts=phi_accrual or dynatune");
    expect_advice(HEAD "raft: {load_threshold: 9%}\n", "needs raft.load_aware=true");
    expect_advice(HEAD "raft: {breaker_window: 9s}\n", "needs raft.breaker_elections above 0");
    expect_no_advice(HEAD "raft: {timeouts: phi_accrual, phi_threshold: 9}\n");
    expect_no_advice("duration: 30s\nalgorithm: raft\nraft: {phi_threshold: 9}\n"
                     "cluster: {nodes: 3, overrides: {n1: {raft.timeouts: phi_accrual}}}\n");
    expect_advice("duration: 30s\ncluster: {nodes: 4}\nalgorithm: hierarchical\n"
                  "hierarchical: {regional_election: raft, region_size: 2}\nraft: {window: 9}\n",
                  "raft.timeouts=phi_accrual");
}

Test(advice, keys_of_a_part_that_is_off_get_a_warning)
{
    expect_advice(HEAD "heal: core\n", "`heal` has no effect: `settle` is 0s");
    expect_advice(HEAD "chaos: {subset: true}\n", "`chaos.faults` is 0");
    expect_advice(HEAD "workload: {interval: 1s, clients: 5}\n", "needs `kind: lock`");
    expect_no_advice(HEAD "workload: {interval: 1s, guard: quorum}\nsettle: 1s\nheal: core\n");
}

Test(advice, a_guard_decides_about_split_brain_also_without_writes)
{
    expect_no_advice(HEAD "workload: {guard: fencing}\n");
    expect_no_advice(HEAD "workload: {guard: quorum}\n");
}

Test(advice, a_partition_that_leaves_out_the_only_service_gets_no_warning)
{
    static const char head[] = "duration: 30s\nalgorithm: lease\n"
                               "cluster: {nodes: 3, regions: {eu: [n1, s1], us: [n2, n3]}}\n"
                               "network: {links: [{between: [eu, us], latency: 40ms}]}\n"
                               "faults:\n";
    char text[256];
    (void) snprintf(text, sizeof text, "%s  - {at: 1s, partition: [[n1], [n2, n3]]}\n", head);
    expect_no_advice(text); /* s1 joins n2 and n3 */
    (void) snprintf(text, sizeof text, "%s  - {at: 1s, partition: [eu, us]}\n", head);
    expect_no_advice(text);
    (void) snprintf(text, sizeof text, "%s  - {at: 1s, partition: [[n1], [n2]]}\n", head);
    expect_no_advice(text); /* n3 stays with s1 */
    (void) snprintf(text, sizeof text, "%s  - {at: 1s, partition: [[n1, n2, n3]]}\n", head);
    expect_no_advice(text); /* its only purpose is to cut s1 off */
    (void) snprintf(text, sizeof text, "%s  - {at: 1s, partition: halves}\n", head);
    expect_no_advice(text);
    expect_no_advice(HEAD "faults: [{at: 1s, partition: [[n1], [n2, n3]]}]\n");
}

Test(advice, a_quorum_guard_gets_a_warning_if_the_algorithm_uses_no_quorum)
{
    static const char *const without[] = {"lease", "bully", "kafka_controller"};
    static const char *const with[] = {"raft",    "kraft",        "ballot_leader_election",
                                       "mongodb", "hierarchical", "viewstamped_replication"};
    char text[160];
    static const char form[]
        = "duration: 30s\ncluster: {nodes: 5}\nworkload: {interval: 1s, guard: quorum}\n"
          "algorithm: %s\n";
    for (unsigned i = 0; i < sizeof without / sizeof *without; i++) {
        (void) snprintf(text, sizeof text, form, without[i]);
        expect_advice(text, "uses no quorum; with this guard the writes of its stale leaders look "
                            "harmless, although nothing stops them; use `fencing` or `none`");
    }
    for (unsigned i = 0; i < sizeof with / sizeof *with; i++) {
        (void) snprintf(text, sizeof text, form, with[i]);
        expect_no_advice(text);
    }
}

Test(advice, a_setting_that_a_variant_uses_gets_no_warning)
{
    static const char text[] = HEAD "raft: {phi_threshold: 9}\n"
                                    "variants: [{name: a, set: {raft.timeouts: phi_accrual}},"
                                    " {name: b, set: {algorithm: bully}}]\n";
    char *used = advice_on(text, "a"), *unused = advice_on(text, "b");
    cr_expect_str_empty(used, "%s", used);
    cr_expect_not_null(strstr(unused, "phi_threshold"));
    free(used);
    free(unused);
}

Test(advice, the_same_place_gets_only_one_warning)
{
    struct reading one = read_right(HEAD "raft: {window: 9}\n", NULL, NULL, 0);
    struct warning_list list = {0};
    warning_list_add(&list, one.scenario, true);
    warning_list_add(&list, one.scenario, true);
    cr_expect_eq(list.count, 1);
    warning_list_clear(&list);
    reading_close(&one);
}

Test(advice, every_kind_of_advice_has_a_description)
{
    for (const struct warning_kind *k = warning_kinds; k->name != NULL; k++)
        cr_expect(strlen(k->about) > 20, "%s", k->name);
}

Test(advice, a_sync_of_zookeeper_must_fit_into_init_limit)
{
#define ZOOKEEPER(cluster) "duration: 1m\ncluster: {nodes: 3" cluster "}\nsystem: zookeeper\n"
    expect_advice(ZOOKEEPER(", catch_up: 25s"), "is the option `sync_time`");
    expect_advice(ZOOKEEPER("") "zookeeper: {sync_time: 25s}\n", "it never joins");
    expect_no_advice(ZOOKEEPER("") "zookeeper: {sync_time: 25s, initLimit: 15}\n");
}

Test(advice, settings_of_the_other_transport_have_no_effect)
{
    expect_advice(HEAD "network: {keep_alive: 3s}\n", "it needs `transport: tcp`");
    expect_advice(HEAD "network: {transport: tcp, duplicate: 1%}\n", "each message arrives once");
    expect_no_advice(HEAD "network: {transport: tcp, keep_alive: 3s}\n");
    expect_no_advice(HEAD "network: {order: fifo, duplicate: 1%}\n");
}

Test(advice, a_priority_of_0_means_something_else_in_mongodb)
{
    static const char mongodb[] = "duration: 30s\nalgorithm: mongodb\n";
    char text[200];
    (void) snprintf(text, sizeof text, "%scluster: {nodes: 3, priorities: {n1: 1, n3: 0}}\n",
                    mongodb);
    expect_advice(text, "with priority 0, n3 can lead");
    (void) snprintf(text, sizeof text, "%scluster: {nodes: 3, priorities: {n1: 1, n3: -1}}\n",
                    mongodb);
    expect_no_advice(text);
    expect_no_advice(
        "duration: 30s\nsystem: mongodb\ncluster: {nodes: 3, priorities: {n1: 1, n3: 0}}\n");
}

static bool has_time(const struct algorithm *a, const char *option, bool must_be_range)
{
    for (const struct field *f = a->options; f < a->options + a->option_count; f++)
        if (option != NULL && strcmp(f->name, option) == 0)
            return f->type == FIELD_RANGE || (f->type == FIELD_DURATION && !must_be_range);
    return false;
}

Test(advice, each_rule_about_timing_names_times_of_its_algorithm)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++)
        for (const struct timing_advice *t = (*a)->timing; t != NULL && t->rule != TIMING_END;
             t++) {
            cr_expect(has_time(*a, t->time.option, t->rule == TIMING_SPREAD), "%s", (*a)->name);
            if (t->rule == TIMING_HEARTBEAT || t->rule == TIMING_LEASE)
                cr_expect(has_time(*a, t->limit.option, false), "%s", (*a)->name);
        }
}

#define BEATS(name, interval)                                                                      \
    "duration: 30s\ncluster: {nodes: 5}\nalgorithm: " name "\n" name                               \
    ": {heartbeat_interval: " interval "}\n"

Test(advice, the_rules_about_timing_belong_to_the_table_of_an_algorithm_and_not_to_its_name)
{
    static struct algorithm declared, silent;
    declared = silent = *catalog_find("raft");
    declared.name = "declared";
    silent.name = "silent";
    silent.timing = NULL;
    cr_assert_eq(catalog_add(&declared), CATALOG_ADDED);
    cr_assert_eq(catalog_add(&silent), CATALOG_ADDED);
    expect_advice(BEATS("declared", "5s"), "will try to depose a healthy leader");
    expect_no_advice(BEATS("silent", "5s"));
    expect_advice(BEATS("silent", "100ns"), "300 million times");
}

Test(advice, a_health_check_that_cannot_cause_a_failover_gets_a_warning)
{
#define ROUTERS "duration: 30s\ncluster: {nodes: 2, priorities: {n1: 110}}\nsystem: keepalived\n"
#define SCRIPT ROUTERS "keepalived: {track_script: true, vrrp_script.weight: "
    expect_advice(SCRIPT "-10}\n", "is then 100, which is not below the 100 of n2");
    expect_advice(SCRIPT "10}\n", "is then 110, which is not below the 110 of n2");
    expect_advice(SCRIPT "-50, nopreempt: true}\n", "no other member preempts");
    expect_no_advice(SCRIPT "-11}\n");
    expect_no_advice(SCRIPT "0, nopreempt: true}\n");
    expect_advice(ROUTERS "keepalived: {vrrp_script.fall: 2}\n",
                  "needs keepalived.track_script=true");
    expect_advice(ROUTERS "faults: [{at: 9s, unhealthy: n1}]\n", "no member checks its health");
    expect_advice(HEAD "faults: [{at: 9s, unhealthy: n1}]\n", "has no local health check");
}

Test(advice, the_advice_of_a_vendor_counts_arbiters_and_sentinels)
{
#define OF(nodes, system) "duration: 30s\ncluster: {nodes: " nodes "}\nsystem: " system "\n" system
    expect_advice(OF("3", "mongodb") ": {arbiters: 1}\n", "need every data-bearing member");
    expect_no_advice(OF("5", "mongodb") ": {arbiters: 1}\n");
    expect_advice(OF("3", "redis_sentinel") ": {sentinels: 2}\n", "at least three sentinels");
    expect_advice(OF("3", "redis_sentinel") ": {quorum: 4}\n", "a failover can never start");
}

Test(advice, a_wind_down_under_a_majority_and_a_restart_without_a_watchdog_have_no_effect)
{
    expect_advice(HEAD "workload: {interval: 1s, guard: quorum, wind_down: 5s}",
                  "`wind_down` has no effect");
    expect_advice(HEAD "workload: {restart_after: 5s}", "`restart_after` has no effect");
}
