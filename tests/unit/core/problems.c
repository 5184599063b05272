#include "analysis/problems/problems.h"

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/problems/sums.h"
#include "analysis/record/origins.h"
#include "sim/metrics.h"
#include "tests/unit/core/finished.h"

static struct problems problems_from(const char *scenario, sim_ns from)
{
    struct finished f = finish_run(scenario, 1);
    struct failure failure = {0};
    cr_assert(run_find_prognosis(&f.record, &failure));
    cr_assert_neq(f.record.prognosis, PROGNOSIS_UNKNOWN);
    const struct problems problems = problems_of(&f.record, from);
    finished_close(&f);
    return problems;
}

#define ETCD "system: etcd\ncluster: {nodes: 4}\nduration: 1m\n"

Test(problems, a_healthy_cluster_has_none_and_its_start_is_no_outage)
{
    const struct problems h = problems_from(ETCD "workload: {interval: 100ms}\n", 0);
    cr_expect_eq(problems_worst(&h), PROBLEM_COUNT);
}

Test(problems, a_cluster_without_a_majority_stays_down_and_that_outage_has_no_length)
{
    const struct problems h = problems_from(ETCD "faults: [{at: 20s, crash: [n1, n2]}]\n", 0);
    cr_expect_eq(problems_worst(&h), PROBLEM_STAYS_DOWN);
    cr_expect_eq(h.down, DOWN_NO_LEADER);
    cr_expect_eq(h.of[PROBLEM_STAYS_DOWN].remaining, 40);
    cr_expect_eq(h.of[PROBLEM_STAYS_DOWN].longest, 0);
    cr_expect_not(problems_have(&h, PROBLEM_OUTAGE));
}

Test(problems, a_run_that_ends_during_a_failover_has_only_an_outage)
{
    const struct problems h
        = problems_from(ETCD "faults: [{at: 59.5s, every: 1m, crash: leader}]\n", 0);
    cr_expect_eq(problems_worst(&h), PROBLEM_OUTAGE);
    cr_expect_eq(h.of[PROBLEM_OUTAGE].unfinished, 1);
}

Test(problems, waiting_helps_if_the_fault_ends_long_after_the_run)
{
    const struct problems h
        = problems_from(ETCD "faults: [{at: 20s, for: 1h, crash: [n1, n2]}]\n", 0);
    cr_expect_eq(problems_worst(&h), PROBLEM_OUTAGE);
}

Test(problems, a_leader_that_cannot_get_its_writes_acknowledged_stays_down)
{
    const struct problems h = problems_from(
        "system: mongodb\nmongodb: {arbiters: 1}\ncluster: {nodes: 3}\nduration: 2m\n"
        "workload: {interval: 1s, acknowledged_by: majority}\nfaults: [{at: 1m, crash: leader}]\n",
        0);
    cr_expect_eq(problems_worst(&h), PROBLEM_STAYS_DOWN);
    cr_expect_eq(h.down, DOWN_NO_WRITES);
}

#define KEEPALIVED "system: keepalived\nduration: 2m\n"

Test(problems, two_masters_are_split_brain_but_a_handover_is_not)
{
    const struct problems cut
        = problems_from(KEEPALIVED "cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}\n"
                                   "faults: [{at: 30s, block: {from: n1, to: n2}}]\n",
                        0);
    cr_expect_eq(problems_worst(&cut), PROBLEM_SPLIT_BRAIN);
    cr_expect_float_eq(cut.of[PROBLEM_SPLIT_BRAIN].remaining, 87, 1);
    const struct problems start
        = problems_from(KEEPALIVED "cluster: {nodes: 2}\nnetwork: {latency: 100ms}\n", 0);
    cr_expect_not(problems_have(&start, PROBLEM_SPLIT_BRAIN));
}

#define CURATOR(guard, fault)                                                                      \
    "system: curator\ncurator: {sessionTimeoutMs: 5000}\ncluster: {nodes: 2}\nduration: 10m\n"     \
    "network: {latency: 0.3ms}\nworkload: {interval: 200ms, duration: 50ms, guard: " guard "}\n"   \
    "faults: [{every: 3m, for: 8100ms, " fault ": leader}]\n"

Test(problems, a_leader_that_writes_after_a_long_pause_is_a_second_writer_unless_it_is_fenced)
{
    const struct problems paused = problems_from(CURATOR("none", "pause"), 0);
    cr_assert_eq(problems_worst(&paused), PROBLEM_SPLIT_BRAIN);
    cr_expect_eq(paused.of[PROBLEM_SPLIT_BRAIN].count, 3);
    cr_expect_eq(paused.of[PROBLEM_SPLIT_BRAIN].stale_writes, 3);
    cr_expect_float_eq(paused.of[PROBLEM_SPLIT_BRAIN].longest, 3.3, 1.1);
    const struct problems later = problems_from(CURATOR("none", "pause"), 200 * SECOND);
    cr_expect_eq(later.of[PROBLEM_SPLIT_BRAIN].stale_writes, 2);
    const struct problems fenced = problems_from(CURATOR("fencing", "pause"), 0);
    cr_expect_not(problems_have(&fenced, PROBLEM_SPLIT_BRAIN));
}

Test(problems, a_write_that_is_on_its_way_during_a_handover_is_no_second_writer)
{
    struct finished f = finish_run("algorithm: raft\ncluster: {nodes: 3}\nduration: 20s\n"
                                   "network: {latency: 0.3ms}\n"
                                   "workload: {interval: 20ms, duration: 50ms, guard: none}\n"
                                   "faults: [{every: 3s, transfer: follower}]\n",
                                   1);
    const struct problems h = problems_of(&f.record, 0);
    cr_expect_gt(f.record.result.stale_write_count, 0);
    cr_expect_not(problems_have(&h, PROBLEM_SPLIT_BRAIN));
    finished_close(&f);
}

Test(problems, the_stale_writes_of_an_overlap_do_not_count_twice_nor_after_its_end)
{
    struct finished f
        = finish_run(KEEPALIVED "cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}\n"
                                "workload: {interval: 1s}\n"
                                "faults: [{at: 30s, for: 20s, isolate: n2}]\n",
                     1);
    const struct problems h = problems_of(&f.record, 0);
    cr_assert_eq(f.record.result.stale_write_count, 1);
    cr_expect_lt(f.record.result.stale_writes[0].end, 52 * SECOND);
    cr_expect_eq(h.of[PROBLEM_SPLIT_BRAIN].count, 1);
    cr_expect_eq(h.of[PROBLEM_SPLIT_BRAIN].stale_writes, 0);
    finished_close(&f);
}

#define ISOLATED_PRIMARY(interval)                                                                 \
    "system: patroni\ncluster: {nodes: 2}\nduration: 4m\nworkload: {interval: " interval "}\n"     \
    "faults: [{at: 60s, isolate: leader}]\n"

Test(problems, lost_writes_are_a_time_that_does_not_depend_on_the_workload)
{
    const struct problems rare = problems_from(ISOLATED_PRIMARY("1s"), 0);
    const struct problems busy = problems_from(ISOLATED_PRIMARY("50ms"), 0);
    cr_expect_eq(problems_worst(&rare), PROBLEM_LOST_WRITES);
    cr_expect(rare.of[PROBLEM_LOST_WRITES].by_design);
    cr_expect_float_eq(rare.of[PROBLEM_LOST_WRITES].longest, busy.of[PROBLEM_LOST_WRITES].longest,
                       1.5);
    const struct problems afterwards = problems_from(ISOLATED_PRIMARY("1s"), 200 * SECOND);
    cr_expect_eq(problems_worst(&afterwards), PROBLEM_COUNT);
}

Test(problems, the_lost_writes_of_a_users_own_code_are_not_called_its_design)
{
    static struct plugin_origin own;
    struct finished f = finish_run(ISOLATED_PRIMARY("1s"), 1);
    own.algorithm = *f.scenario->algorithm;
    plugin_origin_add(&own);
    const struct problems problems = problems_of(&f.record, 0);
    cr_expect(problems_have(&problems, PROBLEM_LOST_WRITES));
    cr_expect_not(problems.of[PROBLEM_LOST_WRITES].by_design);
    finished_close(&f);
}

static double metric(const struct finished *f, const char *name)
{
    return f->record.result.metrics[metric_find(name, strlen(name))].lo;
}

Test(problems, the_values_agree_with_the_metrics_in_any_storm)
{
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct finished f
            = finish_run("system: redis_sentinel\nredis_sentinel: {down-after-milliseconds: 1000}\n"
                         "cluster: {nodes: 3}\nduration: 1m\nleader_change_cost: 0s\n"
                         "workload: {interval: 100ms}\nchaos: {faults: 12}\n",
                         seed);
        struct failure failure = {0};
        cr_assert(run_find_prognosis(&f.record, &failure));
        const struct problems h = problems_of(&f.record, 0);
        const struct run_result *r = &f.record.result;
        sim_ns overlaps = 0;
        for (uint32_t i = 0; i < r->overlap_count; i++)
            overlaps += r->overlaps[i].end - r->overlaps[i].begin;
        cr_expect_float_eq((double) overlaps / 1e9, metric(&f, "effective_split_brain_time"), 1e-6,
                           "seed %d", (int) seed);
        cr_expect_float_eq(problems_time_down(&h), metric(&f, "lost_time"), 1e-6, "seed %d",
                           (int) seed);
        cr_expect_eq((double) h.of[PROBLEM_LEADER_CHANGES].count, metric(&f, "elections"),
                     "seed %d", (int) seed);
        cr_expect_float_eq(h.of[PROBLEM_LOST_WRITES].seconds, 0.1 * metric(&f, "lost_writes"), 1e-6,
                           "seed %d", (int) seed);
        finished_close(&f);
    }
}

Test(problems, a_run_that_waits_ends_soon_after_the_failover_and_a_plain_run_repeats_it)
{
    struct finished f
        = finish_run("system: etcd\ncluster: {nodes: 3}\nduration: 10s\n"
                     "workload: {interval: 100ms}\nfaults: [{at: 10s, crash: leader}]\n",
                     1);
    struct worker *worker = worker_create_waiting(f.scenario, MEMORY_MAX_DEFAULT, 0);
    struct run_record waited, plain;
    struct failure failure = {0};
    cr_assert(worker_run(worker, 1, EVENTS_MAX_DEFAULT, &waited));
    cr_expect_eq(waited.prognosis, PROGNOSIS_SERVES);
    cr_expect_eq(waited.result.status, WORLD_ENDED);
    cr_expect_lt(waited.result.ended_at, 25 * SECOND);
    f.scenario->duration = waited.result.ended_at;
    cr_assert(run_once(f.scenario, 1, EVENTS_MAX_DEFAULT, NULL, &plain, &failure));
    const struct problems a = problems_of(&waited, 0), b = problems_of(&plain, 0);
    cr_expect_gt(a.of[PROBLEM_OUTAGE].longest, 0.5);
    cr_expect_eq(a.of[PROBLEM_OUTAGE].longest, b.of[PROBLEM_OUTAGE].longest);
    run_record_free(&waited);
    run_record_free(&plain);
    worker_free(worker);
    finished_close(&f);
}

#define DEAF(duration)                                                                             \
    "algorithm: raft\nraft: {election_timeout: 300ms..600ms}\ncluster: {nodes: 3}\n"               \
    "network: {latency: 5ms}\nduration: " duration "\n"                                            \
    "faults: [{at: 1s, isolate: follower, direction: in}]\n"

Test(problems, an_endless_storm_is_unstable_whether_or_not_the_run_ends_in_one_of_its_outages)
{
    unsigned open = 0, runs = 12;
    for (uint64_t seed = 1; seed <= runs; seed++) {
        struct finished f = finish_run(DEAF("20s"), seed);
        cr_assert(run_find_prognosis(&f.record, &(struct failure){0}));
        const struct problems h = problems_of(&f.record, 0);
        open += problems_end_in_outage(&f.record);
        cr_expect(problems_are_unstable(&h), "seed %d", (int) seed);
        cr_expect_eq(h.down, DOWN_UNSTABLE, "seed %d", (int) seed);
        cr_expect_eq(h.of[PROBLEM_STAYS_DOWN].seconds, 0, "seed %d", (int) seed);
        finished_close(&f);
    }
    cr_expect(open > 0 && open < runs);
}

Test(problems, an_endless_storm_is_unstable_even_if_a_calm_leader_came_between_it_and_its_fault)
{
    struct finished f
        = finish_run("algorithm: lock\ncluster: {nodes: 5}\nduration: 8m\n"
                     "lock: {steps_down: when_refused, release_checks_owner: false}\n"
                     "network: {transport: tcp}\n"
                     "faults: [{at: 187099ms, for: 104484ms, isolate: leader, direction: in}]\n",
                     711440);
    const struct leadership_row *successor = &f.record.result.leaderships[1];
    cr_assert_gt(successor[1].begin - successor->begin, MINUTE);
    cr_assert(run_find_prognosis(&f.record, &(struct failure){0}));
    cr_expect_eq(f.record.prognosis, PROGNOSIS_UNSTABLE);
    finished_close(&f);
}

Test(problems, a_run_that_has_waited_tells_a_storm_from_a_cluster_that_stays_down)
{
    const char *const scenarios[] = {DEAF("2s"), ETCD "faults: [{at: 1m, crash: [n1, n2]}]\n"};
    for (unsigned i = 0; i < 2; i++) {
        struct finished f = finish_run(scenarios[i], 1);
        struct worker *worker = worker_create_waiting(f.scenario, MEMORY_MAX_DEFAULT, 5 * SECOND);
        struct run_record waited;
        cr_assert(worker_run(worker, 1, EVENTS_MAX_DEFAULT, &waited));
        const struct problems h = problems_of(&waited, 0);
        cr_expect_eq(problems_worst(&h), PROBLEM_STAYS_DOWN);
        cr_expect_eq(h.down, i == 0 ? DOWN_UNSTABLE : DOWN_NO_LEADER);
        run_record_free(&waited);
        worker_free(worker);
        finished_close(&f);
    }
}

Test(problems, a_cluster_that_needs_luck_to_lead_again_does_not_stay_down)
{
    static const char *const scenarios[]
        = {"algorithm: lease\ncluster: {nodes: 5}\nduration: 90s\n"
           "network: {transport: datagram, loss: 30%}\n",
           "system: etcd\ncluster: {nodes: 3}\nduration: 100s\nnetwork: {latency: 2ms}\n"
           "faults: [{at: 30s, loss: 55%}]\n"};
    for (unsigned i = 0; i < 2; i++) {
        unsigned open = 0;
        for (uint64_t seed = 1; seed <= 6; seed++) {
            struct finished f = finish_run(scenarios[i], seed);
            cr_assert(run_find_prognosis(&f.record, &(struct failure){0}));
            open += problems_end_in_outage(&f.record);
            cr_expect_neq(f.record.prognosis, PROGNOSIS_STAYS_DOWN, "%u, seed %d", i, (int) seed);
            finished_close(&f);
        }
        cr_expect_gt(open, 0);
    }
}

static struct finished finish_and_wait(const char *yaml, uint64_t seed)
{
    struct finished f = finish_run(yaml, seed);
    cr_assert(run_find_prognosis(&f.record, &(struct failure){0}));
    return f;
}

Test(problems, a_cluster_whose_votes_are_split_for_hundreds_of_rounds_recovers)
{
    unsigned late = 0;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct finished f = finish_and_wait(
            "algorithm: raft\nraft: {election_timeout: 150ms..151ms}\ncluster: {nodes: 5}\n"
            "network: {latency: 7ms..8ms}\nduration: 1s\n",
            seed);
        cr_expect_eq(f.record.prognosis, PROGNOSIS_SERVES, "seed %d", (int) seed);
        late += f.record.longer.last_outage > 20 * SECOND;
        finished_close(&f);
    }
    cr_expect_gt(late, 0);
}

#define LOCK "system: postgres_lock\ncluster: {nodes: 2}\nduration: 3m\n"

Test(problems, the_wait_covers_the_keep_alive_that_frees_a_lock)
{
    /* The writes of the isolated holder succeed, although it is not usable. */
    static const char *const scenarios[]
        = {LOCK "faults: [{at: 45s, crash: leader}]\n",
           LOCK "postgres_lock: {steps_down: never}\nworkload: {interval: 1s}\n"
                "faults: [{at: 45s, isolate: leader}]\n"};
    for (unsigned i = 0; i < 2; i++) {
        struct finished f = finish_and_wait(scenarios[i], 1);
        cr_expect_eq(f.record.prognosis, PROGNOSIS_SERVES, "%u", i);
        cr_expect_gt(f.record.longer.last_outage, 60 * MINUTE, "%u", i);
        finished_close(&f);
    }
}

Test(problems, a_cluster_without_a_quorum_gets_only_the_usual_wait_and_its_length_is_known)
{
    struct finished f = finish_and_wait("algorithm: raft\ncluster: {nodes: 3}\nduration: 5s\n"
                                        "faults: [{at: 1s, crash: [n1, n2]}]\n",
                                        1);
    const struct problems h = problems_of(&f.record, 0);
    cr_expect_eq(problems_worst(&h), PROBLEM_STAYS_DOWN);
    cr_expect(h.longer.length > 30 * SECOND && h.longer.length < 2 * MINUTE);
    cr_expect_eq(h.longer.last_outage, 0);
    finished_close(&f);
}

Test(problems, writes_that_a_wiped_disk_has_lost_are_not_blamed_on_the_replication)
{
    const struct problems h
        = problems_from("system: redis_sentinel\ncluster: {nodes: 1}\nduration: 20s\n"
                        "workload: {interval: 100ms}\n"
                        "faults: [{at: 10s, wipe: leader}]\n",
                        0);
    cr_expect(problems_have(&h, PROBLEM_LOST_WRITES));
    cr_expect_not(h.of[PROBLEM_LOST_WRITES].by_design);
}

Test(problems, a_given_timeout_decides_the_marks_of_outages_and_storms)
{
    struct finished f = finish_run("algorithm: raft\nraft: {election_timeout: 2s..4s}\n"
                                   "cluster: {nodes: 3}\nduration: 20m\n"
                                   "faults: [{every: 90s, for: 8s, pause: leader}]\n",
                                   1);
    const struct problems h = problems_of(&f.record, 0);
    const struct problem_sums own = problem_sums_of(&f.record, &h);
    const struct problem_sums given = problem_sums_with_timeout(&f.record, &h, 300 * MILLISECOND);
    cr_expect_eq(own.marked_outages.runs, 0);
    cr_expect_eq(given.marked_outages.runs, 1);
    cr_expect_eq(own.storms.count, 1);
    cr_expect_eq(given.storms.count, 0);
    finished_close(&f);
}
