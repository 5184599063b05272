/* Random faults against every option of every algorithm. No invariant may be violated. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/tools/checks/sample.h"
#include "tests/unit/scenarios/running.h"

static const char chaotic[] = "duration: 20s\nsettle: 15s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                              "network: {latency: 'uniform(1ms, 20ms)', loss: 2%, duplicate: 3%}\n"
                              "disk: {sync: 'exponential(2ms)'}\n"
                              "workload: {interval: 50ms, guard: quorum}\n"
                              "chaos: {faults: 12}\n";

static void keep_invariants(const char *yaml, const struct override *overrides, unsigned count,
                            unsigned seeds)
{
    struct running r;
    running_open(&r, yaml, overrides, count);
    for (uint64_t seed = 1; seed <= sample_size(seeds); seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
    }
    running_close(&r);
}

#define SWARM(seeds, ...)                                                                          \
    keep_invariants(chaotic, (const struct override[]){__VA_ARGS__},                               \
                    sizeof((const struct override[]){__VA_ARGS__}) / sizeof(struct override),      \
                    seeds)

Test(safety, plain_raft_keeps_its_invariants)
{
    SWARM(60, {"raft.pre_vote", "false"});
}

Test(safety, raft_with_pre_vote_and_check_quorum_keeps_its_invariants)
{
    SWARM(60, {"raft.pre_vote", "true"}, {"raft.check_quorum", "true"});
}

Test(safety, raft_with_pre_vote_as_etcd_keeps_its_invariants)
{
    SWARM(40, {"raft.pre_vote", "etcd"}, {"raft.check_quorum", "true"});
}

Test(safety, raft_with_a_follower_lease_alone_keeps_its_invariants)
{
    SWARM(40, {"raft.follower_lease", "true"});
}

Test(safety, raft_with_a_leader_lease_keeps_its_invariants)
{
    SWARM(40, {"raft.leader_lease", "true"}, {"raft.check_quorum", "true"});
}

/* Leaders crash before they commit anything, so logs have entries of many terms. All servers must
 * still commit the same entries, even if a log has no room for another term. */
static const char crashing[] = "duration: 20s\nsettle: 5s\ncluster: {nodes: 5}\nalgorithm: raft\n"
                               "network: {latency: 'uniform(1ms, 40ms)'}\n"
                               "disk: {sync: 'exponential(40ms)'}\n"
                               "workload: {interval: 50ms}\n"
                               "faults: [{every: 50ms..150ms, for: 60ms, crash: random}]\n";

Test(safety, logs_of_many_terms_stay_one_history)
{
    keep_invariants(crashing, NULL, 0, 200);
}

/* Leaders number their rounds anew in each term. An answer to a message of an old term must not
 * count for the round with the same number in the new term. */
Test(safety, an_answer_to_a_message_of_an_old_term_extends_no_lease)
{
    struct running r;
    const struct override lease[] = {{"raft.leader_lease", "true"}, {"raft.check_quorum", "true"}};
    running_open(&r, chaotic, lease, 2);
    running_run(&r, 816);
    running_assert_safe(&r);
    running_close(&r);
}

Test(safety, raft_with_backoff_and_own_candidate_timeouts_keeps_its_invariants)
{
    SWARM(40, {"raft.candidate_backoff", "true"}, {"raft.candidate_timeout", "23ms..46ms"});
}

Test(safety, raft_with_distinct_logs_keeps_its_invariants)
{
    SWARM(40, {"raft.initial_log", "distinct"});
}

Test(safety, raft_with_weighted_votes_keeps_its_invariants)
{
    SWARM(40, {"raft.quorum", "weighted"}, {"cluster.weights", "{n1: 3, n2: 2}"});
}

Test(safety, raft_keeps_its_invariants_with_transfers_and_graceful_stops)
{
    SWARM(40, {"raft.stop_transfers", "true"},
          {"faults", "[{every: 2s, for: 1s, stop: leader}, {every: 3s, transfer: random}]"});
}

Test(safety, raft_whose_disks_are_wiped_or_lie_is_excused)
{
    SWARM(20, {"disk.lie", "20%"}, {"faults", "[{every: 2s, wipe: random}]"});
}

/* The follower refuses for ever. Refusals of several heartbeats are on their way at a time. */
Test(safety, refusals_of_a_wiped_follower_do_not_multiply)
{
    struct running r;
    running_open(&r,
                 "duration: 5500ms\ncluster: {nodes: 3}\nalgorithm: raft\n"
                 "workload: {interval: 3s, guard: quorum}\n"
                 "network: {latency: 1ms..200ms, duplicate: 100%}\n"
                 "raft: {election_timeout: 500ms..1s, heartbeat_interval: 50ms}\n"
                 "faults: [{at: 4s, wipe: follower}]\n",
                 NULL, 0);
    running_run(&r, 1);
    cr_expect_lt(running_metric(&r, "messages_per_second"), 1000);
    running_close(&r);
}

Test(safety, bully_keeps_its_invariants)
{
    SWARM(40, {"algorithm", "bully"}, {"workload.guard", "fencing"});
    SWARM(40, {"algorithm", "bully"}, {"workload.guard", "fencing"},
          {"bully.require_majority", "true"});
}

Test(safety, ballot_leader_election_keeps_its_invariants)
{
    SWARM(40, {"algorithm", "ballot_leader_election"});
    SWARM(20, {"algorithm", "ballot_leader_election"}, {"cluster.nodes", "7"});
}

#define QUICK_KRAFT                                                                                \
    {"algorithm", "kraft"}, {"kraft.election_timeout", "150ms"}, {"kraft.fetch_timeout", "300ms"}, \
        {"kraft.request_timeout", "300ms"}, {"kraft.fetch_max_wait", "100ms"},                     \
    {                                                                                              \
        "kraft.election_backoff_max", "200ms"                                                      \
    }

Test(safety, kraft_keeps_its_invariants)
{
    SWARM(60, QUICK_KRAFT);
    SWARM(60, QUICK_KRAFT, {"kraft.pre_vote", "false"});
    SWARM(40, QUICK_KRAFT, {"kraft.lost_election", "wait"},
          {"faults", "[{every: 2s, for: 1s, stop: leader}, {every: 3s, transfer: random}]"});
}

#define QUICK_TICKS                                                                                \
    {"algorithm", "fast_leader_election"}, {"fast_leader_election.tick_time", "50ms"},             \
    {                                                                                              \
        "fast_leader_election.max_notification_interval", "800ms"                                  \
    }

Test(safety, fast_leader_election_keeps_its_invariants)
{
    SWARM(60, QUICK_TICKS);
    SWARM(40, QUICK_TICKS, {"fast_leader_election.initial_zxid", "distinct"},
          {"cluster.weights", "{n1: 3, n2: 2}"});
    SWARM(40, QUICK_TICKS, {"cluster.nodes", "4"},
          {"faults", "[{every: 2s, for: 1s, stop: leader}]"});
}

Test(safety, hirschberg_sinclair_keeps_its_invariants)
{
    SWARM(30, {"algorithm", "hirschberg_sinclair"}, {"cluster.priorities", "descending"});
    SWARM(10, {"algorithm", "hirschberg_sinclair"}, {"cluster.nodes", "2"});
}

Test(safety, the_ring_keeps_its_invariants)
{
    SWARM(40, {"algorithm", "ring"}, {"workload.guard", "fencing"});
    SWARM(20, {"algorithm", "ring"}, {"workload.guard", "fencing"}, {"cluster.nodes", "2"});
}

Test(safety, viewstamped_replication_keeps_its_invariants)
{
    SWARM(40, {"algorithm", "viewstamped_replication"});
    SWARM(20, {"algorithm", "viewstamped_replication"}, {"cluster.nodes", "4"});
}

Test(safety, groups_keep_their_invariants)
{
    SWARM(40, {"algorithm", "invitation"}, {"workload.guard", "fencing"});
    SWARM(40, {"algorithm", "invitation"}, {"invitation.require_majority", "true"});
}

#define PHI_AND_BREAKER(name_)                                                                     \
    {name_ ".timeouts", "phi_accrual"}, {name_ ".breaker_elections", "3"},                         \
    {                                                                                              \
        name_ ".breaker_cool_down", "500ms"                                                        \
    }

Test(safety, estimated_timeouts_and_breakers_keep_invariants)
{
    SWARM(40, QUICK_KRAFT, PHI_AND_BREAKER("kraft"));
    SWARM(40, QUICK_KRAFT, PHI_AND_BREAKER("kraft"), {"kraft.pre_vote", "false"});
    SWARM(40, {"algorithm", "invitation"}, PHI_AND_BREAKER("invitation"));
    SWARM(40, QUICK_TICKS, {"fast_leader_election.timeouts", "phi_accrual"});
    SWARM(40, {"algorithm", "mongodb"}, PHI_AND_BREAKER("mongodb"),
          {"mongodb.election_timeout", "300ms"}, {"mongodb.election_timeout_offset", "100%"},
          {"mongodb.heartbeat_interval", "60ms"}, {"mongodb.heartbeat_timeout", "300ms"});
}

/* Connections close, break, are refused and open again. Messages that waited in them are lost. */
Test(safety, invariants_hold_with_tcp)
{
    static const char *const names[] = {"raft", "mongodb", "zookeeper_recipe", "bully"};
    static const char faults[]
        = "[{every: 2s, for: 1s, kill: random}, {every: 3s, for: 2s, crash: random}]";
    for (unsigned i = 0; i < sizeof names / sizeof *names; i++)
        SWARM(20, {"algorithm", names[i]}, {"workload.guard", "fencing"},
              {"network.transport", "tcp"}, {"network.keep_alive", "700ms"}, {"faults", faults});
    SWARM(20, QUICK_KRAFT, {"network.transport", "tcp"}, {"faults", faults});
    SWARM(20, QUICK_TICKS, {"network.transport", "tcp"}, {"faults", faults});
}

/* The leader can commit an operation and resign in the same callback. The commit must still
 * count. */
Test(safety, a_busy_leader_of_kraft_commits_before_it_resigns)
{
    SWARM(60, QUICK_KRAFT, {"kraft.load_aware", "true"},
          {"faults", "[{every: 700ms, load: leader, to: 95%}, {every: 2s, load: all, to: 10%}]"});
}

/* With `all`, there can be no leader at all. With `weighted`, the nodes with large weights
 * decide. */
Test(safety, other_quorums_keep_invariants)
{
    static const char *const names[] = {"viewstamped_replication", "ballot_leader_election"};
    for (unsigned i = 0; i < 2; i++) {
        char key[64];
        (void) snprintf(key, sizeof key, "%s.quorum", names[i]);
        SWARM(40, {"algorithm", names[i]}, {"workload.guard", "fencing"}, {key, "all"});
        SWARM(40, {"algorithm", names[i]}, {"workload.guard", "fencing"}, {key, "weighted"},
              {"cluster.weights", "{n1: 3, n2: 2}"});
    }
}

/* Writes can take as long as the wait for an answer. Two groups must merge nevertheless. */
Test(safety, groups_merge_on_slow_disks)
{
    SWARM(40, {"algorithm", "invitation"}, {"workload.guard", "fencing"},
          {"network.latency", "1ms"}, {"network.loss", "0%"}, {"network.duplicate", "0%"},
          {"disk.sync", "uniform(1ms, 60ms)"}, {"settle", "30s"});
}

/* Two nodes outside the healthy majority reach all of its nodes, but not each other. Such a cut
 * divides the cluster in no clean way, so the run must not ask for a leader. */
Test(safety, two_nodes_that_reach_the_majority_but_not_each_other_are_no_clean_cut)
{
    keep_invariants(
        "duration: 5s\nsettle: 40s\nheal: core\ncluster: {nodes: 5}\nalgorithm: invitation\n"
        "network: {latency: 10ms}\ninvitation: {answer_timeout: 100ms, merge_delay: 120ms}\n"
        "faults:\n  - {at: 1s, partition: [[n1, n4, n5], [n2, n3]]}\n"
        "  - {at: 4s, hold: {from: n3, to: n5}}\n",
        NULL, 0, 60);
}

static void elects_ballots_beside(const char *nodes, const char *faults)
{
    const struct override beside[] = {{"cluster.nodes", nodes}, {"faults", faults}};
    keep_invariants("duration: 5s\nsettle: 60s\nheal: core\ncluster: {nodes: 5}\n"
                    "algorithm: ballot_leader_election\nnetwork: {latency: exponential(2ms)}\n"
                    "ballot_leader_election: {heartbeat_delay: 1s}\n",
                    beside, 2, 60);
}

/* A server that is a hundred times slower than the others makes new leaders again and again. So do
 * three servers if each one hears only the previous one. */
Test(safety, a_run_needs_a_leader_that_stays_only_if_all_links_work)
{
    elects_ballots_beside("5", "[{at: 1s, slow: n5, by: 100x}]");
    elects_ballots_beside("6", "[{at: 1s, block: {from: n5, to: n3}},"
                               " {at: 1s, block: {from: n6, to: n5}},"
                               " {at: 1s, block: {from: n3, to: n6}}]");
}

Test(safety, hashicorp_raft_keeps_its_invariants)
{
    SWARM(40, {"algorithm", "hashicorp_raft"}, {"hashicorp_raft.heartbeat_timeout", "150ms"},
          {"hashicorp_raft.election_timeout", "150ms"},
          {"hashicorp_raft.leader_lease_timeout", "75ms"});
}

Test(safety, redis_sentinel_and_patroni_have_a_leader_in_the_end)
{
    SWARM(40, {"algorithm", "redis_sentinel"}, {"workload.guard", "fencing"}, {"settle", "60s"},
          {"redis_sentinel.down_after", "1500ms"}, {"redis_sentinel.failover_timeout", "1s"},
          {"redis_sentinel.info_period", "1s"}, {"redis_sentinel.publish_period", "500ms"},
          {"redis_sentinel.tilt_period", "3s"}, {"redis_sentinel.election_timeout", "1s"});
    SWARM(40, {"algorithm", "patroni"}, {"workload.guard", "fencing"}, {"settle", "30s"},
          {"patroni.loop_wait", "500ms"}, {"patroni.ttl", "2s"},
          {"patroni.retry_timeout", "600ms"});
}

Test(safety, the_hierarchy_keeps_its_invariants)
{
    static const char regions[] = "{eu: [n1, n2, n3], us: [n4, n5, n6], ap: [n7, n8, n9]}";
    SWARM(40, {"algorithm", "hierarchical"}, {"settle", "30s"});
    SWARM(30, {"algorithm", "hierarchical"}, {"settle", "30s"}, {"cluster.nodes", "9"},
          {"cluster.regions", regions});
    SWARM(30, {"algorithm", "hierarchical"}, {"cluster.nodes", "9"}, {"cluster.regions", regions},
          {"hierarchical.quorum", "regions"}, {"hierarchical.regional_election", "majority"});
}

/* A primary is paused, and another node's turn passes. The checks must remember the votes for the
 * earlier view. Otherwise they would report a correct leader as one without a quorum. */
Test(safety, votes_for_a_later_turn_leave_those_for_an_earlier_one_counted)
{
    SWARM(40, {"algorithm", "viewstamped_replication"}, {"cluster.nodes", "3"},
          {"chaos", "{faults: 0}"},
          {"faults", "[{every: 4s, for: 3s, pause: leader},"
                     " {at: 2s, latency: exponential(120ms)}]"});
}

Test(safety, simple_algorithms_without_consensus_keep_their_few_invariants)
{
    SWARM(40, {"algorithm", "health_check"}, {"workload.guard", "fencing"}, {"settle", "30s"});
    SWARM(40, {"algorithm", "vrrp"}, {"workload.guard", "none"}, {"settle", "30s"});
    SWARM(40, {"algorithm", "manual_failover"}, {"workload.guard", "fencing"},
          {"manual_failover.check_interval", "1s"}, {"manual_failover.reaction_time", "2s..5s"},
          {"settle", "40s"});
}

Test(safety, the_lease_keeps_its_invariants_over_one_store_and_over_three)
{
    SWARM(20, {"algorithm", "lease"}, {"workload.guard", "fencing"}, {"duration", "120s"},
          {"settle", "60s"});
    SWARM(20, {"algorithm", "lease"}, {"workload.guard", "fencing"}, {"duration", "120s"},
          {"settle", "60s"}, {"lease.store", "replicated"}, {"lease.store_nodes", "3"});
}

/* The checks do find violations: with a quorum of two of five, a term can have two leaders. */
Test(safety, the_checks_find_a_quorum_below_a_majority)
{
    struct running r;
    const struct override below[] = {{"raft.quorum", "2"}};
    bool found = false;
    running_open(&r, chaotic, below, 1);
    for (uint64_t seed = 1; seed <= 20 && !found; seed++) {
        running_run(&r, seed);
        found = running_metric(&r, "safety_violations") > 0;
    }
    running_close(&r);
    cr_assert(found);
}

Test(safety, a_run_needs_a_leader_at_the_end_only_if_that_was_guaranteed)
{
    static const struct {
        const char *key, *value;
        double checks;
    } runs[] = {
        {"settle", "15s", 2},                      /* a leader, and agreement about the leader */
        {"settle", "200ms", 0},                    /* the time without faults is too short */
        {"network.latency", "pareto(1ms, 0.3)", 0} /* a message can take any time */
    };
    struct running r;
    for (unsigned i = 0; i < sizeof runs / sizeof *runs; i++) {
        struct override overrides[] = {{"disk.sync", "1ms"}, {runs[i].key, runs[i].value}};
        running_open(&r, chaotic, overrides, 2);
        running_run(&r, 3);
        cr_expect_eq(running_metric(&r, "liveness_checks"), runs[i].checks, "%s", runs[i].value);
        running_close(&r);
    }
}
