/* What `conclave why` says about a run with many elections. */
#include "analysis/explain/cause_counts/breakdown.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/problems/problems.h"
#include "tests/unit/core/finished.h"
#include "tests/unit/core/watched.h"

/* The leaders' heartbeats to n3 are often lost. Then n3 challenges the leader. */
#define LOSSY                                                                                      \
    "duration: 10m\ncluster: {nodes: 5}\nalgorithm: raft\n"                                        \
    "raft: {election_timeout: 1s..2s, heartbeat_interval: 500ms, check_quorum: true,\n"            \
    "       follower_lease: false}\n"                                                              \
    "workload: {interval: 0s}\n"                                                                   \
    "network: {latency: 1ms..5ms, links: [{from: [n1, n2, n4, n5], to: n3, loss: 60%}]}\n"

struct told_breakdown {
    struct watched w;
    struct breakdown breakdown;
    char *text;
};

static void tell_breakdown(struct told_breakdown *t, const char *scenario)
{
    struct failure failure = {0};
    size_t size = 0;
    watch(&t->w, scenario, 1);
    cr_assert(breakdown_applies(&t->w.record.result), "%u elections",
              t->w.record.result.election_count);
    cr_assert(breakdown_explain(&t->w.record, &t->breakdown, &failure), "%s",
              failure_text(&failure));
    FILE *out = open_memstream(&t->text, &size);
    cr_assert_not_null(out);
    breakdown_print(out, &t->w.record, &t->breakdown);
    cr_assert_eq(fclose(out), 0);
}

static void forget_breakdown(struct told_breakdown *t)
{
    free(t->text);
    breakdown_clear(&t->breakdown);
    unwatch(&t->w);
}

Test(breakdown, a_switch_has_the_name_that_the_system_gives_to_the_setting)
{
    struct finished f = finish_run("duration: 1s\ncluster: {nodes: 3}\nsystem: etcd 3.4\n"
                                   "etcd: {heartbeat-interval: 100}\n",
                                   1);
    struct technique_switch list[SWITCHES_MAX];
    unsigned found = 0;
    for (unsigned i = 0, count = switches_list(f.scenario, list); i < count; i++) {
        struct scenario *changed = switch_apply(&list[i], f.scenario);
        found += strcmp(list[i].key, "etcd.pre-vote") == 0 && changed != NULL;
        cr_expect_eq(strncmp(list[i].key, "etcd.", 5), 0, "%s", list[i].key);
        scenario_free(changed);
    }
    cr_expect_eq(found, 1);
    finished_close(&f);
}

Test(breakdown, heartbeats_that_one_follower_misses_explain_many_elections)
{
    struct told_breakdown t;
    tell_breakdown(&t, LOSSY);
    const struct election_group *group = &t.breakdown.groups[0];
    cr_expect_eq(group->cause, ROOT_LOSS);
    cr_expect_eq(group->node, 2, "%s", t.text);
    cr_expect_geq(group->elections * 10, t.breakdown.elections * 9, "%s", t.text);
    cr_expect_not_null(
        strstr(t.text, "elections happened because heartbeats on the links of n3 were lost."), "%s",
        t.text);
    cr_expect_null(strstr(t.text, "prevented"), "%s", t.text);
    forget_breakdown(&t);
}

Test(breakdown, counts_the_elections_that_all_commands_count_and_the_failed_ones_apart)
{
    struct told_breakdown t;
    tell_breakdown(&t, "duration: 5m\ncluster: {nodes: 3}\nsystem: etcd 3.4\n"
                       "network: {keep_alive: 10s}\n"
                       "faults: [{every: 60s, for: 4s, isolate: follower}]\n");
    const struct problems problems = problems_of(&t.w.record, 0);
    cr_expect_eq(t.breakdown.elections, problems.of[PROBLEM_LEADER_CHANGES].count);
    cr_expect_gt(t.breakdown.failed, 0);
    cr_expect_eq(1 + t.breakdown.elections + t.breakdown.failed, t.w.record.result.election_count);
    cr_expect_eq(t.breakdown.groups[0].elections, t.breakdown.elections);
    forget_breakdown(&t);
}

Test(breakdown, a_reboot_causes_both_the_failover_and_the_preemption)
{
    struct told_breakdown t;
    tell_breakdown(&t, "duration: 9m\nsystem: keepalived\n"
                       "cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}\n"
                       "faults: [{every: 2m, for: 30s, crash: n1}]\n");
    cr_assert_eq(t.breakdown.group_count, 2);
    cr_expect_eq(t.breakdown.main->cause, ROOT_CRASH);
    cr_expect_eq(t.breakdown.groups[0].faults, 4);
    cr_expect_eq(t.breakdown.groups[1].faults, 4);
    cr_expect_not_null(strstr(t.text, "All 8 elections"), "%s", t.text);
    forget_breakdown(&t);
}

static struct prevention prevention_of(const char *scenario, const struct override *changes,
                                       unsigned count)
{
    struct finished f = finish_run(scenario, 1);
    struct scenario *fixed = scenario_changed(f.scenario, changes, count, &(struct diagnostics){0});
    struct prevention p;
    cr_assert_not_null(fixed);
    cr_assert(prevention_find(&f.record, fixed, &p, &(struct failure){0}));
    scenario_free(fixed);
    finished_close(&f);
    return p;
}

Test(breakdown, a_technique_gets_the_credit_only_for_the_elections_that_it_prevents_by_itself)
{
    static const struct override changes[]
        = {{"raft.pre_vote", "true"}, {"raft.election_timeout", "20s..40s"}};
    const struct prevention alone = prevention_of(LOSSY, changes, 1);
    cr_expect_str_eq(alone.technique.name, "pre-vote");
    cr_expect_gt(alone.prevented, 0);
    const struct prevention waiting = prevention_of(LOSSY, changes + 1, 1);
    cr_expect_eq(waiting.prevented, 0);
    const struct prevention both
        = prevention_of("duration: 5m\ncluster: {nodes: 3}\nalgorithm: raft\n"
                        "faults: [{every: 50s, for: 5s, pause: leader}]\n",
                        changes, 2);
    cr_expect_eq(both.prevented, 0);
}

Test(breakdown, an_upgrade_that_brings_a_technique_is_named_with_its_version)
{
    struct finished f = finish_run("duration: 3m\ncluster: {nodes: 3}\nsystem: kafka 3.6\n"
                                   "faults: [{every: 15s, for: 6s, isolate: follower}]\n",
                                   1);
    struct scenario *fixed = scenario_changed(f.scenario, &(struct override){"system", "kafka 4.0"},
                                              1, &(struct diagnostics){0});
    struct prevention p;
    cr_assert(prevention_find(&f.record, fixed, &p, &(struct failure){0}));
    cr_expect_str_eq(p.technique.name, "pre-vote");
    cr_expect_str_eq(p.technique.upgrade, "4.0");
    cr_expect_eq(p.prevented, elections_counted(&f.record.result, false));
    scenario_free(fixed);
    finished_close(&f);
}

Test(breakdown, a_technique_that_is_on_is_not_proposed)
{
    struct watched w;
    struct technique_switch off[SWITCHES_MAX], on[SWITCHES_MAX];
    watch(&w, RAFT, 1);
    unsigned before = switches_list(w.scenario, off);
    unwatch(&w);
    watch(&w,
          "duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n"
          "raft: {pre_vote: etcd, check_quorum: true}\n",
          1);
    unsigned after = switches_list(w.scenario, on);
    cr_expect_eq(after + 2, before, "%u, %u", before, after);
    for (unsigned i = 0; i < after; i++)
        cr_expect_str_neq(on[i].key, "raft.pre_vote");
    unwatch(&w);
}

/* `sweep --causes` looks at the whole history, and `why` only at a part of it. */
Test(breakdown, all_elections_have_the_same_causes_as_in_a_sweep)
{
    struct watched w;
    struct failure failure = {0};
    watch(&w, RAFT "network: {loss: 5%}\nchaos: {faults: 20}\n", 9);
    uint32_t count = w.record.result.election_count;
    struct reason *reasons = calloc(count, sizeof *reasons);
    cr_assert_not_null(reasons);
    cr_assert(reasons_find(&w.record, reasons, &failure));
    cr_assert_gt(count, 3);
    for (uint32_t i = 0; i < count; i++) {
        cr_expect_eq(reasons[i].cause, explain(&w, i + 1).cause, "no. %d", (int) i + 1);
        cr_expect_eq(reasons[i].fault, explain(&w, i + 1).fault, "no. %d", (int) i + 1);
    }
    free(reasons);
    unwatch(&w);
}

Test(breakdown, a_history_of_recent_records_drops_the_older_half)
{
    struct watched w;
    struct history recent = {.recent_max = 1000};
    struct observer observer = history_observer(&recent);
    struct run_record again;
    watch(&w, RAFT, 1);
    struct worker *worker = worker_create(w.scenario, MEMORY_MAX_DEFAULT, &observer, 1);
    cr_assert(worker_run(worker, 1, EVENTS_MAX_DEFAULT, &again));
    cr_expect_leq(recent.count, 1000);
    cr_expect_geq(recent.count, 500);
    cr_expect(recent.skipped);
    cr_expect_eq(recent.records[recent.count - 1].number,
                 w.history.records[w.history.count - 1].number);
    worker_free(worker);
    run_record_free(&again);
    history_clear(&recent);
    unwatch(&w);
}
