#include <criterion/criterion.h>
#include <math.h>

#include "analysis/operate/advice/fix/words.h"

/* ---- The decision alone ---------------------------------------------------------------------- */

#define IMPACT(outage, changes, ...)                                                               \
    {                                                                                              \
        .of[PROBLEM_OUTAGE] = outage, .of[PROBLEM_LEADER_CHANGES] = changes, __VA_ARGS__           \
    }
#define ONCE .change_cost = 1, .faults = 1, .crashes = 1, .least_gain = 0.5
#define STEADY .change_cost = 1, .faults = 8, .steady = true, .least_gain = 0.1

// clang-format off
static const struct {
    const char *rule;
    struct impact before, after;
    struct weights weights;
    bool waits;
    enum fix_verdict verdict;
} rows[] = {
    {"less of everything is a fix",
     IMPACT(17, 8, .crash = 3), IMPACT(6, 1, .crash = 3), {STEADY}, false, FIX_CHOOSE},
    {"more lost time is a trade",
     IMPACT(21, 8, .crash = 1), IMPACT(34, 1, .crash = 6), {STEADY}, true, FIX_TRADE_OFF},
    {"the user's cost decides a trade-off",
     IMPACT(21, 8, .crash = 1), IMPACT(34, 1, .crash = 6), {STEADY, .has_change_cost = true},
     true, FIX_KEEP},
    {"one fault may cost one failover",
     IMPACT(1.5, 1, .crash = 1), IMPACT(4, 0, .crash = 6), {ONCE}, true, FIX_KEEP},
    {"a list of stalls counts as recurring",
     IMPACT(21, 8, .crash = 1), IMPACT(34, 1, .crash = 6),
     {.change_cost = 1, .faults = 40, .crashes = 1}, true, FIX_TRADE_OFF},
    {"a third less is no fix",
     IMPACT(60, 0, .crash = 1), IMPACT(40, 0, .crash = 1), {ONCE}, false, FIX_NO_FIX},
    {"a fix adds no violation",
     IMPACT(60, 0, .of[PROBLEM_STAYS_DOWN] = 1, .crash = 1),
     IMPACT(1, 1, .of[PROBLEM_VIOLATION] = 0.1, .crash = 1), {ONCE}, false, FIX_NO_FIX},
    {"a cluster that is still down most of the time has not stabilised",
     IMPACT(268, 2.4, .of[PROBLEM_STAYS_DOWN] = 0.2, .down = 0.89, .is_unstable = true, .crash = 1),
     IMPACT(241, 1.4, .down = 0.8, .crash = 1), {STEADY}, true, FIX_NO_FIX},
    {"one that is up most of the time has",
     IMPACT(268, 2.4, .of[PROBLEM_STAYS_DOWN] = 0.2, .down = 0.89, .is_unstable = true, .crash = 1),
     IMPACT(9, 1.4, .down = 0.03, .crash = 1), {STEADY}, true, FIX_CHOOSE},
    {"surviving less is a trade",
     IMPACT(0, 1, .of[PROBLEM_SPLIT_BRAIN] = 30, .crash = 30),
     IMPACT(0, 0, .crash = INFINITY), {ONCE}, false, FIX_TRADE_OFF},
    {"so is an unhealthy leader that stays",
     IMPACT(17, 8, .crash = 3),
     IMPACT(6, 1, .crash = 3, .stays_unhealthy = true), {STEADY}, false, FIX_TRADE_OFF},
    {"time does not pay for lost writes",
     IMPACT(5, 1, .of[PROBLEM_LOST_WRITES] = 9, .crash = 30),
     IMPACT(30, 1, .crash = 30), {ONCE}, false, FIX_CHOOSE},
    {"a timeout that outlasts one fault is a trade",
     IMPACT(30, 1, .of[PROBLEM_LOST_WRITES] = 1, .crash = 30),
     IMPACT(45, 0, .crash = 90), {ONCE}, true, FIX_TRADE_OFF},
    {"a slow start fixes nothing",
     IMPACT(9, 9, .crash = 1), IMPACT(0, 0, .late = 1, .crash = 1), {ONCE}, true, FIX_NO_FIX},
    {"spurious changes without a fix are never kept",
     IMPACT(1, 9, .spurious = 8, .crash = 1), IMPACT(1, 9, .spurious = 8, .crash = 1),
     {ONCE}, false, FIX_NO_FIX},
    {"a shorter outage does not fix spurious changes",
     IMPACT(2, 9, .spurious = 8, .crash = 1), IMPACT(0.5, 9, .spurious = 8, .crash = 1),
     {ONCE}, false, FIX_NO_FIX},
};
// clang-format on

Test(fixes, the_verdict_follows_from_the_problems_before_and_after)
{
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct impact before = rows[i].before, after = rows[i].after;
        struct weights weights = rows[i].weights;
        before.timeout = after.timeout = 30;
        weights.abnormal = impact_abnormal(&before, &weights);
        const struct evaluation v = fix_evaluate(&before, &after, &weights, rows[i].waits);
        cr_expect_eq(fix_verdict_of(&before, &weights, v.rating >= RATING_TRADE_OFF ? &v : NULL),
                     rows[i].verdict, "%s", rows[i].rule);
    }
}

/* ---- The search ------------------------------------------------------------------------------ */

/* `change` is one KEY=VALUE of the best fix; NULL: there is none. */
static void expect_answer(const char *text, enum fix_verdict verdict, const char *change)
{
    struct diagnostics wrong = {0};
    struct failure failure = {0};
    struct fix_search search;
    char all[1024] = "";
    struct document *d = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
    struct scenario *s = d != NULL ? document_scenario(d, NULL, NULL, 0, NULL, &wrong) : NULL;
    cr_assert_not_null(s, "%s: %s", text, wrong.items[0].message);
    cr_assert(
        fix_search_run(&search, &(struct fix_request){s, FIX_BUDGET_QUICK, .jobs = 1}, &failure),
        "%s: %s", text, failure_text(&failure));
    const struct fix *best = fix_search_best(&search);
    for (unsigned i = 0; best != NULL && i < best->changes.count; i++)
        (void) snprintf(all + strlen(all), sizeof all - strlen(all), "%s=%s ",
                        best->changes.list[i].key, best->changes.list[i].value);
    cr_expect_eq(search.verdict, verdict, "%s: %s %s", text, fix_verdict_keys[search.verdict], all);
    cr_expect(change == NULL ? best == NULL : strstr(all, change) != NULL, "%s: %s", text, all);
    fix_search_close(&search);
    scenario_free(s);
    document_free(d);
}

#define PAIR "system: keepalived, cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}"

Test(fixes, a_master_that_reboots_needs_nopreempt)
{
    expect_answer("{duration: 10m, " PAIR ", faults: [{every: 2m, for: 30s, crash: n1}]}",
                  FIX_CHOOSE, "keepalived.nopreempt=true");
}

Test(fixes, one_slow_member_needs_the_settings_of_the_others)
{
    expect_answer(
        "{duration: 2m, system: consul, consul: {raft_multiplier: 1}, cluster: {nodes: 3, "
        "overrides: {n3: {consul.raft_multiplier: 10}}}, faults: [{at: 60s, crash: leader}]}",
        FIX_CHOOSE, "cluster.overrides={}");
}

Test(fixes, two_regions_with_half_of_the_members_each_need_one_more_in_a_third_site)
{
    expect_answer("{duration: 2m, system: zookeeper, cluster: {nodes: 4, regions: {a: [n1, n2], "
                  "b: [n3, n4]}}, faults: [{at: 60s, crash: a}]}",
                  FIX_CHOOSE,
                  "cluster.nodes=5 cluster.regions={a: [n1, n2], b: [n3, n4], third_site: [n5]}");
}

Test(fixes, one_more_replica_is_better_than_removing_the_tag_of_one_that_may_not_lead)
{
    expect_answer("{duration: 3m, system: patroni, cluster: {nodes: 2, overrides: {n2: "
                  "{patroni.nofailover: true}}}, faults: [{at: 60s, crash: n1}]}",
                  FIX_CHOOSE, "cluster.nodes=3");
}

Test(fixes, a_fault_is_tried_however_rare_it_is)
{
    expect_answer("{duration: 1m, " PAIR ", faults: [{every: 1d, for: 30s, crash: n1}]}",
                  FIX_CHOOSE, "keepalived.nopreempt=true");
}

Test(fixes, nopreempt_is_a_trade_off_if_an_unhealthy_master_then_keeps_the_address)
{
    expect_answer("{duration: 10m, " PAIR ", faults: [{every: 2m, for: 30s, crash: n1}], "
                  "keepalived: {track_script: true, vrrp_script.weight: -60}}",
                  FIX_TRADE_OFF, "keepalived.nopreempt=true");
}

Test(fixes, a_change_that_only_lets_another_member_lead_is_no_fix)
{
    expect_answer("{duration: 2m, " PAIR ", faults: [{at: 30s, block: {from: n1, to: n2}}]}",
                  FIX_NO_FIX, NULL);
}

Test(fixes, a_remedy_can_have_several_settings)
{
    expect_answer("{duration: 6m, system: vault, cluster: {nodes: 3, spares: 3}, faults: ["
                  "{at: 40s, crash: n1}, {at: 50s, add_member: n4}, {at: 120s, crash: n2}, "
                  "{at: 130s, add_member: n5}, {at: 200s, crash: n3}, {at: 210s, add_member: n6}]}",
                  FIX_CHOOSE, "vault.dead_server_last_contact_threshold=60");
}

Test(fixes, longer_timeouts_that_keep_clients_waiting_are_a_trade_off_with_a_margin)
{
    expect_answer("{duration: 3m, system: etcd, cluster: {nodes: 3}, workload: {interval: 200ms}, "
                  "faults: [{every: 40s, for: 3s, disk_stall: leader}]}",
                  FIX_TRADE_OFF, "etcd.election-timeout=5000");
}

Test(fixes, a_majority_in_one_of_two_regions_needs_a_third_site)
{
    expect_answer("{duration: 1m, system: vault, faults: [{at: 30s, crash: east}], "
                  "cluster: {nodes: 3, regions: {east: [n1, n2], west: [n3]}}}",
                  FIX_CHOOSE, "cluster.regions={east: [n1], west: [n3], third_site: [n2]}");
}

Test(fixes, two_halves_need_one_more_member_and_not_a_smaller_quorum)
{
    expect_answer("{duration: 10s, algorithm: raft, cluster: {nodes: 4}, "
                  "faults: [{at: 3s, partition: halves}]}",
                  FIX_CHOOSE, "cluster.nodes=5");
}

#define SENTINELS "duration: 1m, system: redis_sentinel, workload: {interval: 200ms}"
#define QUICK "redis_sentinel: {down-after-milliseconds: 1000, min-replicas-max-lag: 2}"

Test(fixes, a_master_that_needs_its_only_replica_survives_less)
{
    expect_answer("{" SENTINELS ", " QUICK ", cluster: {nodes: 2}, "
                  "faults: [{at: 15s, for: 30s, isolate: leader}]}",
                  FIX_TRADE_OFF, "redis_sentinel.min-replicas-to-write=1");
}

Test(fixes, a_master_that_needs_both_replicas_must_do_with_one)
{
    expect_answer("{" SENTINELS ", cluster: {nodes: 3}, faults: [{at: 15s, crash: leader}], "
                  "redis_sentinel: {down-after-milliseconds: 1000, min-replicas-to-write: 2}}",
                  FIX_CHOOSE, "redis_sentinel.min-replicas-to-write=1");
}

Test(fixes, an_old_master_must_refuse_writes_before_the_sentinels_replace_it)
{
    expect_answer("{" SENTINELS ", cluster: {nodes: 3}, faults: [{at: 15s, isolate: leader}], "
                  "redis_sentinel: {down-after-milliseconds: 5000, min-replicas-to-write: 1}}",
                  FIX_CHOOSE, "redis_sentinel.min-replicas-max-lag=3");
}

Test(fixes, min_quorum_keeps_the_vote_of_a_server_that_is_away)
{
#define AWAY                                                                                       \
    "duration: 6m, cluster: {nodes: 3}, "                                                          \
    "faults: [{at: 30s, for: 3m, crash: follower}, {at: 3m, crash: leader}]"
    expect_answer("{system: consul, " AWAY "}", FIX_CHOOSE, "consul.min_quorum=3");
    expect_answer("{system: nomad, " AWAY "}", FIX_CHOOSE, "nomad.min_quorum=3");
}

Test(fixes, a_leader_that_wakes_up_from_a_long_pause_needs_fencing)
{
#define FROZEN                                                                                     \
    "duration: 30m, cluster: {nodes: 2}, workload: {interval: 1s, duration: 500ms}, "              \
    "faults: [{every: 10m, for: 6m, pause: leader}]"
    expect_answer("{system: kubernetes, " FROZEN "}", FIX_CHOOSE, "workload.guard=fencing");
    expect_answer("{system: curator, " FROZEN "}", FIX_CHOOSE, "workload.guard=fencing");
}

Test(fixes, a_timeout_that_outlasts_the_run_is_no_fix)
{
    expect_answer("{duration: 30s, " PAIR ", faults: [{at: 20s, isolate: n1}]}", FIX_NO_FIX, NULL);
}

Test(fixes, a_longer_timeout_prevents_spurious_failovers_and_their_lost_writes)
{
    expect_answer("{" SENTINELS ", " QUICK ", cluster: {nodes: 3}, "
                  "faults: [{every: 20s, for: 2s..3s, pause: leader}]}",
                  FIX_CHOOSE, "redis_sentinel.down-after-milliseconds=5000");
}

Test(fixes, the_cost_of_a_primary_change_justifies_a_longer_outage)
{
    expect_answer("{duration: 4m, system: mongodb, mongodb: {electionTimeoutMillis: 500}, "
                  "cluster: {nodes: 3}, faults: [{every: 20s, for: 1s, isolate: leader}]}",
                  FIX_CHOOSE, "mongodb.electionTimeoutMillis=");
}

Test(fixes, a_plain_algorithm_uses_its_techniques)
{
    expect_answer("{duration: 30s, algorithm: raft, raft: {pre_vote: false}, cluster: {nodes: 3}, "
                  "faults: [{every: 5s, for: 2s, isolate: follower}]}",
                  FIX_CHOOSE, "raft.pre_vote=true");
}

Test(fixes, a_crash_costs_the_failover_that_it_must_cost)
{
    expect_answer("{duration: 1m, system: etcd, cluster: {nodes: 3}, "
                  "faults: [{at: 20s, crash: leader}]}",
                  FIX_KEEP, NULL);
}

Test(fixes, leader_changes_during_the_start_are_no_problem)
{
    expect_answer("{duration: 1m, system: keepalived, cluster: {nodes: 3}}", FIX_KEEP, NULL);
}

Test(fixes, a_scenario_that_does_not_reproduce_the_logs_is_no_evidence)
{
    expect_answer("{duration: 1m, system: etcd, cluster: {nodes: 3}, observed: {changes: 3}}",
                  FIX_CANNOT_TELL, NULL);
}

Test(fixes, a_single_replica_gets_the_fix_for_its_restarts_although_a_crash_has_none)
{
    static const char text[] = "{duration: 10m, system: kubernetes, cluster: {nodes: 1}, "
                               "faults: [{every: 3m, for: 5s, stop: leader}]}";
    struct diagnostics wrong = {0};
    struct failure failure = {0};
    struct fix_search search;
    struct document *d = document_open(&(struct source){"-", text, strlen(text)}, &wrong);
    struct scenario *s = document_scenario(d, NULL, NULL, 0, NULL, &wrong);
    cr_assert(fix_search_run(&search, &(struct fix_request){s, FIX_BUDGET_QUICK, .thorough = true},
                             &failure));
    cr_assert_eq(search.verdict, FIX_CHOOSE);
    cr_expect_str_eq(search.list[0]->changes.list[0].key,
                     "kubernetes.LeaderElectionReleaseOnCancel");
    fix_search_close(&search);
    scenario_free(s);
    document_free(d);
}
