#include "analysis/explain/election/cause.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/explain/cause_counts/finder.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/election/diff.h"
#include "analysis/explain/election/explain.h"
#include "tests/unit/core/watched.h"

/* Checks the root cause of the second election, which follows the scenario's fault. */
static void expect_cause(const char *text, enum root_cause cause)
{
    struct watched w;
    watch(&w, text, 1);
    struct explanation e = explain(&w, 2);
    cr_expect_eq(e.cause, cause, "%s: %s, not %s", text, root_cause_names[e.cause],
                 root_cause_names[cause]);
    unwatch(&w);
}

/* Whether `why` says that the beginning of the second election is missing if the history starts at
 * this time. */
static bool is_incomplete_from(const struct scenario *scenario, sim_ns from)
{
    struct history late = {.from = from};
    struct observer observer = history_observer(&late);
    struct worker *worker = worker_create(scenario, MEMORY_MAX_DEFAULT, &observer, 1);
    struct run_record again;
    cr_assert(worker_run(worker, 1, EVENTS_MAX_DEFAULT, &again));
    bool incomplete
        = explain_election(&late, scenario, &again.result, &again.result.elections[1]).incomplete;
    worker_free(worker);
    run_record_free(&again);
    history_clear(&late);
    return incomplete;
}

Test(why, the_first_election_is_the_start)
{
    struct watched w;
    watch(&w, RAFT, 1);
    struct explanation e = explain(&w, 1);
    cr_expect_eq(e.cause, ROOT_STARTUP);
    cr_assert_not_null(e.timer);
    cr_expect_eq(e.armed->kind, RECORD_STARTED);
    unwatch(&w);
}

Test(why, each_fault_is_told_as_the_root_cause)
{
    expect_cause(RAFT "faults: [{at: 5s, crash: leader}]\n", ROOT_CRASH);
    expect_cause(RAFT "faults: [{at: 5s, stop: leader}]\n", ROOT_STOP);
    expect_cause(RAFT "faults: [{at: 5s, for: 2s, pause: leader}]\n", ROOT_PAUSE);
    expect_cause(RAFT "faults: [{at: 5s, for: 2s, isolate: leader}]\n", ROOT_PARTITION);
    expect_cause(RAFT "faults: [{at: 5s, transfer: n1}, {at: 6s, transfer: n2}]\n", ROOT_TRANSFER);
    expect_cause(RAFT "faults: [{at: 5s, for: 2s, latency: 2s}]\n", ROOT_DELAY);
    expect_cause(RAFT "faults: [{at: 5s, for: 290ms, loss: 100%}]\n", ROOT_LOSS);
}

Test(why, a_follower_that_was_cut_off_explains_the_election_that_its_return_makes)
{
    struct watched w;
    watch(&w, RAFT "faults: [{at: 5s, for: 3s, isolate: follower}]\n", 1);
    struct explanation e = explain(&w, 2);
    cr_expect_eq(e.cause, ROOT_PARTITION);
    cr_expect_eq(e.fault, 0);
    cr_expect_gt(e.earlier, 3, "it was a candidate again and again");
    cr_expect_gt(e.candidacy->at, 8 * SECOND);
    cr_expect_lt(e.first_candidacy->at, 6 * SECOND);
    cr_expect_eq(e.outcomes.partitioned, e.outcomes.sent);
    unwatch(&w);
}

#define ACROSS                                                                                     \
    "duration: 20s\ncluster: {nodes: 5}\nalgorithm: raft\n"                                        \
    "raft: {election_timeout: 1740ms..1790ms, heartbeat_interval: 200ms, pre_vote: true}\n"        \
    "network: {latency: 30ms}\nworkload: {interval: 0s}\n"                                         \
    "faults: [{at: %dms, for: 1800ms, pause: leader}]\n"

/* The last heartbeat is on its way when the leader is paused. The timer that it sets fires just
 * before the leader resumes. With pre-vote, the candidacy comes after that. */
Test(why, a_pause_across_the_whole_silence_is_its_cause)
{
    unsigned across = 0;
    for (int at = 5000; at < 5200; at += 10) {
        char text[512];
        (void) snprintf(text, sizeof text, ACROSS, at);
        struct watched w;
        watch(&w, text, 1);
        for (uint32_t number = 2; number <= w.record.result.election_count; number++) {
            struct explanation e = explain(&w, number);
            cr_expect_eq(e.cause, ROOT_PAUSE, "at %d ms: %s", at, root_cause_names[e.cause]);
            cr_expect_eq(e.fault, 0);
            across += e.cause == ROOT_PAUSE && e.election->started > w.record.result.faults[0].end;
        }
        unwatch(&w);
    }
    cr_expect_gt(across, 0, "none was across the whole silence");
}

/* KRaft's leader sends only answers to fetches. If a fetch does not arrive, the follower gets no
 * answer. */
Test(why, a_fault_that_delays_or_loses_fetches_is_a_cause_too)
{
    static const struct {
        const char *fault;
        enum root_cause cause;
    } cases[] = {
        {"block: {from: follower, to: leader}", ROOT_PARTITION},
        {"hold: {from: follower, to: leader}", ROOT_DELAY},
        {"slow: leader, by: 5000x", ROOT_DELAY},
        {"latency: 20s", ROOT_DELAY},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[256];
        (void) snprintf(text, sizeof text,
                        "duration: 60s\ncluster: {nodes: 3}\nalgorithm: kraft\n"
                        "kraft: {pre_vote: false}\nworkload: {interval: 0s}\n"
                        "faults: [{at: 20s, for: 15s, %s}]\n",
                        cases[i].fault);
        struct watched w;
        unsigned found = 0, asked = 0;
        watch(&w, text, 1);
        for (uint32_t number = 2; number <= w.record.result.election_count; number++) {
            struct explanation e = explain(&w, number);
            cr_expect_neq(e.cause, ROOT_TIMEOUT, "%s, no. %d", cases[i].fault, (int) number);
            found += e.cause == cases[i].cause && e.fault == 0;
            asked += e.decisive.sent != NULL;
        }
        cr_expect_gt(found, 0, "%s: none of %d elections", cases[i].fault,
                     (int) w.record.result.election_count - 1);
        cr_expect(asked > 0 || i >= 2, "%s", cases[i].fault);
        unwatch(&w);
    }
}

/* Checks the cause of every election with a healthy leader after the first fault. */
static void expect_cause_of_spurious(const char *text, enum root_cause cause)
{
    unsigned found = 0;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct watched w;
        watch(&w, text, seed);
        for (uint32_t number = 2; number <= w.record.result.election_count; number++) {
            struct explanation e = explain(&w, number);
            if (e.election->trigger != TRIGGER_TIMEOUT
                || e.election->started < w.record.result.faults[0].begin)
                continue;
            found++;
            cr_expect_eq(e.cause, cause, "%s, seed %d, no. %d: %s", text, (int) seed, (int) number,
                         root_cause_names[e.cause]);
            cr_expect_eq(e.fault, 0, "%s, seed %d, no. %d", text, (int) seed, (int) number);
        }
        unwatch(&w);
    }
    cr_expect_gt(found, 0, "%s: no such election", text);
}

/* n5 raises its term while it is cut off. When it returns, it deposes the leader. */
Test(why, a_return_with_a_higher_term_is_explained_by_the_cut_also_under_another_leader)
{
    expect_cause_of_spurious(RAFT "disk: {sync: 3ms}\nfaults:\n  - {at: 5s, for: 6s, isolate: n5}\n"
                                  "  - {at: 7s, for: 2s, pause: leader}\n",
                             ROOT_PARTITION);
}

/* The run has only one fault and no other problem, so this fault must explain every later election.
 * Takeovers are an exception, because some algorithms make them without any fault. */
Test(why, the_only_fault_is_behind_every_election_after_it)
{
    static const char *const names[] = {"raft",
                                        "kraft",
                                        "mongodb",
                                        "viewstamped_replication",
                                        "ballot_leader_election",
                                        "lease",
                                        "fast_leader_election",
                                        "zookeeper_recipe",
                                        "kafka_controller",
                                        "hierarchical"};
    static const struct {
        const char *fault;
        uint32_t causes;
    } cases[] = {
        {"crash: [n1, n2, n3]", 1u << ROOT_CRASH | 1u << ROOT_RESTART},
        {"isolate: leader", 1u << ROOT_PARTITION},
        {"partition: ring", 1u << ROOT_PARTITION},
        {"block: {from: leader, to: follower}", 1u << ROOT_PARTITION},
        {"slow: all, by: 100x", 1u << ROOT_DELAY},
        {"latency: 2s", 1u << ROOT_DELAY},
        {"loss: 60%", 1u << ROOT_LOSS},
        {"transfer: n2", 1u << ROOT_TRANSFER},
    };
    for (size_t i = 0; i < sizeof names / sizeof *names * 8; i++) {
        const char *fault = cases[i % 8].fault;
        char text[512];
        (void) snprintf(text, sizeof text,
                        "duration: 80s\ncluster: {nodes: 5}\nalgorithm: %s\n"
                        "disk: {sync: 2ms}\nnetwork: {latency: 1ms..5ms}\n"
                        "workload: {interval: 100ms, guard: quorum}\nfaults: [{at: 30s, %s%s}]\n",
                        names[i / 8], i % 8 == 7 ? "" : "for: 10s, ", fault);
        struct watched w;
        watch(&w, text, 3);
        for (uint32_t number = 1; number <= w.record.result.election_count; number++) {
            struct explanation e = explain(&w, number);
            bool after = e.election->started >= 30 * SECOND;
            uint32_t expected = after ? cases[i % 8].causes : 1u << ROOT_STARTUP;
            cr_expect(expected >> e.cause & 1, "%s, %s, no. %d: %s", names[i / 8], fault,
                      (int) number, root_cause_names[e.cause]);
            cr_expect_eq(e.fault, after ? 0 : NO_FAULT, "%s, %s, no. %d", names[i / 8], fault,
                         (int) number);
        }
        unwatch(&w);
    }
}

/* A later fault can still destroy a message that was on its way at the election. It must not be
 * named as the cause. */
Test(why, no_fault_is_named_that_came_after_the_election)
{
    unsigned named = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct watched w;
        watch(&w,
              "duration: 20s\ncluster: {nodes: 5}\nalgorithm: invitation\n"
              "disk: {sync: \"uniform(1ms, 40ms)\"}\nnetwork: {latency: 1ms..10ms, order: fifo}\n"
              "workload: {interval: 100ms}\nchaos: {faults: 60}\n",
              seed);
        for (uint32_t number = 1; number <= w.record.result.election_count; number++) {
            struct explanation e = explain(&w, number);
            if (e.fault == NO_FAULT || e.election->trigger != TRIGGER_TIMEOUT)
                /* in other elections, a fault can have begun after the loss of the leader */
                continue;
            named++;
            cr_expect_leq(w.record.result.faults[e.fault].begin, e.election->started,
                          "seed %d, no. %d", (int) seed, (int) number);
        }
        unwatch(&w);
    }
    cr_expect_gt(named, 100, "%u", named);
}

/* When `settle` begins, all faults end at the same time. */
Test(why, a_restart_is_explained_by_the_fault_that_stopped_the_node)
{
    struct watched w;
    watch(&w,
          "duration: 20s\nsettle: 10s\ncluster: {nodes: 5}\nalgorithm: invitation\n"
          "network: {latency: 1ms..5ms}\nworkload: {interval: 0s}\n"
          "faults: [{at: 5s, crash: n2}, {at: 6s, crash: n3}, {at: 7s, latency: 6ms}]\n",
          1);
    unsigned restarts = 0;
    for (uint32_t number = 1; number <= w.record.result.election_count; number++) {
        struct explanation e = explain(&w, number);
        if (e.cause != ROOT_RESTART)
            continue;
        restarts++;
        cr_expect_eq(e.fault, e.candidate == 1 ? 0 : 1, "n%u: fault %u", e.candidate + 1, e.fault);
    }
    cr_expect_eq(restarts, 2, "%u", restarts);
    unwatch(&w);
}

Test(why, a_follower_that_restarts_during_a_split_brain_is_no_crashed_leader)
{
    struct watched w;
    watch(&w,
          "duration: 30s\nalgorithm: bully\ncluster: {nodes: 3}\n"
          "faults: [{at: 10s, for: 15s, crash: n2}, {at: 12s, partition: [[n1]]}]\n",
          1);
    const struct explanation e = explain(&w, w.record.result.election_count);
    cr_expect_eq(e.cause, ROOT_RESTART);
    cr_expect_eq(e.fault, 0);
    unwatch(&w);
}

/* MongoDB's primary hands over before it stops, and waits until another member has all writes. */
Test(why, a_leader_that_stops_slowly_was_stopped_by_its_fault)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct watched w;
        watch(&w,
              "duration: 60s\ncluster: {nodes: 3}\nalgorithm: mongodb\ndisk: {sync: 2ms}\n"
              "network: {latency: 1ms..5ms}\nworkload: {interval: 1ms, guard: quorum}\n"
              "faults: [{at: 40s, for: 10s, stop: leader}]\n",
              seed);
        struct explanation e = explain(&w, 2);
        cr_expect_eq(e.cause, ROOT_STOP, "seed %d: %s", (int) seed, root_cause_names[e.cause]);
        cr_expect_eq(e.fault, 0, "seed %d", (int) seed);
        unwatch(&w);
    }
}

/* Two nodes become candidates, and one wins. The other one does not know that yet when its timer
 * fires again. */
Test(why, a_candidate_that_does_not_know_the_new_leader_has_an_earlier_cause)
{
    unsigned rivals = 0;
    for (uint64_t seed = 1; seed <= 30; seed++) {
        struct watched w;
        watch(&w,
              "duration: 30s\ncluster: {nodes: 5}\nalgorithm: kraft\n"
              "kraft: {lost_election: backoff}\n"
              "disk: {sync: \"uniform(1ms, 15ms)\"}\nnetwork: {latency: 1ms}\n"
              "workload: {interval: 0s}\nfaults: [{at: 10s, crash: leader}]\n",
              seed);
        for (uint32_t number = 2; number <= w.record.result.election_count; number++) {
            struct explanation e = explain(&w, number);
            if (e.election->trigger != TRIGGER_TIMEOUT)
                continue;
            bool after = e.election->started >= 10 * SECOND;
            rivals++;
            cr_expect_not_null(e.unnoticed);
            cr_expect_eq(e.cause, after ? ROOT_CRASH : ROOT_STARTUP, "seed %d, no. %d: %s",
                         (int) seed, (int) number, root_cause_names[e.cause]);
            cr_expect_eq(e.fault, after ? 0 : NO_FAULT);
        }
        unwatch(&w);
    }
    cr_expect_gt(rivals, 2, "%u", rivals);
}

/* Messages and writes from the slow time arrive long after its end. */
Test(why, slowness_explains_elections_after_its_end)
{
    unsigned after = 0;
    for (uint64_t seed = 1; seed <= 4; seed++) {
        struct watched w;
        watch(&w,
              "duration: 60s\ncluster: {nodes: 5}\nalgorithm: bully\ndisk: {sync: 20us}\n"
              "network: {latency: 1ms..5ms}\nworkload: {interval: 0s}\n"
              "faults: [{at: 30s, for: 5s, slow: all, by: 10000x}]\n",
              seed);
        for (uint32_t number = 1; number <= w.record.result.election_count; number++) {
            struct explanation e = explain(&w, number);
            if (e.election->trigger != TRIGGER_TIMEOUT || e.election->started < 36 * SECOND)
                continue;
            after++;
            cr_expect_eq(e.cause, ROOT_DELAY, "no. %d: %s", (int) number,
                         root_cause_names[e.cause]);
            cr_expect_eq(e.fault, 0);
        }
        unwatch(&w);
    }
    cr_expect_gt(after, 10, "%u", after);
}

#define LEASE "duration: 3m\ncluster: {nodes: 3}\nalgorithm: lease\nworkload: {interval: 0s}\n"

Test(why, a_leader_without_answers_is_explained_by_the_fault_that_held_them_back)
{
    expect_cause_of_spurious(LEASE "faults: [{at: 60s, for: 15s, slow: s1, by: 2500x}]\n",
                             ROOT_DELAY);
}

Test(why, a_leader_that_cannot_renew_its_lease_was_lost_to_the_partition)
{
    struct watched w;
    watch(&w, LEASE "faults: [{at: 60s, for: 15s, block: {from: leader, to: s1}}]\n", 1);
    cr_assert_eq(w.record.result.election_count, 2);
    struct explanation e = explain(&w, 2);
    cr_expect_eq(e.election->trigger, TRIGGER_PARTITION);
    cr_expect_eq(e.election->vacant, 60 * SECOND);
    cr_expect_eq(e.cause, ROOT_PARTITION);
    cr_expect_eq(e.fault, 0);
    unwatch(&w);
}

Test(why, a_slow_leader_whose_answers_came_at_last_is_a_delay)
{
    expect_cause_of_spurious("duration: 60s\ncluster: {nodes: 3}\nalgorithm: kraft\n"
                             "kraft: {pre_vote: false}\ndisk: {sync: 4ms}\n"
                             "network: {latency: 1ms}\n"
                             "workload: {interval: 200ms, guard: quorum}\n"
                             "faults: [{at: 20s, for: 6s, slow: leader, by: 500x}]\n",
                             ROOT_DELAY);
}

Test(why, a_timeout_below_the_heartbeat_interval_is_its_own_cause)
{
    struct watched w;
    watch(&w,
          "duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\n"
          "raft: {election_timeout: 100ms..150ms, heartbeat_interval: 200ms}\n"
          "network: {latency: 5ms}\nworkload: {interval: 0s}\n",
          1);
    uint32_t last = w.record.result.election_count;
    cr_assert_gt(last, 2);
    struct explanation e = explain(&w, last);
    cr_expect_eq(e.cause, ROOT_TIMEOUT, "%s", root_cause_names[e.cause]);
    unwatch(&w);
}

Test(why, a_history_that_begins_too_late_says_so)
{
    struct watched w;
    watch(&w, RAFT "faults: [{at: 5s, crash: leader}]\n", 1);
    cr_expect(is_incomplete_from(w.scenario, w.record.result.elections[1].started));
    unwatch(&w);
}

Test(why, the_causal_chain_is_told_backwards_with_the_fault_in_it)
{
    struct watched w;
    struct chain chain = {0};
    watch(&w, RAFT "faults: [{at: 5s, for: 2s, isolate: leader}]\n", 1);
    struct explanation e = explain(&w, 2);
    chain_add_election(&chain, &w.history, &w.record, &e);
    cr_assert_gt(chain.count, 3);
    bool fault = false;
    for (size_t i = 0; i < chain.count; i++) {
        fault |= strstr(chain.steps[i].text, "(`faults.0`)") != NULL;
        cr_expect(i == 0 || chain.steps[i].at <= chain.steps[i - 1].at, "%s", chain.steps[i].text);
    }
    cr_expect(fault);
    cr_expect(strstr(chain.steps[0].text, "became leader of term 2 with the votes of") != NULL);
    chain_clear(&chain);
    unwatch(&w);
}

/* Checks the explanation of the first spurious election after the fault, line by line. */
static void expect_told(const char *text, const char *const *lines, size_t count)
{
    struct watched w;
    struct chain chain = {0};
    watch(&w, text, 1);
    for (uint32_t number = 2; number <= w.record.result.election_count && chain.count == 0;
         number++) {
        struct explanation e = explain(&w, number);
        if (e.election->trigger == TRIGGER_TIMEOUT)
            chain_add_election(&chain, &w.history, &w.record, &e);
    }
    cr_assert_geq(chain.count, count, "%s", text);
    for (size_t i = 0; i < count; i++)
        cr_expect(strstr(chain.steps[i].text, lines[i]) != NULL, "%s: not `%s`",
                  chain.steps[i].text, lines[i]);
    chain_clear(&chain);
    unwatch(&w);
}

Test(why, the_node_that_deposed_a_leader_is_named_with_its_reason)
{
    static const char *const deposed[]
        = {"became leader of term", "after a higher term had deposed the leader",
           "stepped down because it learned of a higher term",
           "n5 had raised the term. It became a candidate for term"};
    expect_told("duration: 40s\ncluster: {nodes: 5}\nalgorithm: raft\nnetwork: {latency: 80ms}\n"
                "raft: {election_timeout: 1s..2s, heartbeat_interval: 200ms}\n"
                "workload: {interval: 0s}\nfaults: [{at: 5s, for: 20s, isolate: n5}]\n"
                "phases: fixed\n",
                deposed, 4);
    static const char *const expired[]
        = {"became leader", "became a candidate", "stepped down because it could not renew"};
    expect_told(LEASE "faults: [{at: 60s, for: 15s, slow: s1, by: 2500x}]\n", expired, 3);
}

Test(why, a_message_that_waited_for_a_slow_disk_says_so)
{
    static const char *const waited[]
        = {"became leader", "stepped down", "became a candidate for term",
           "for the disk, and arrived too late"};
    expect_told("duration: 40s\ncluster: {nodes: 3}\nalgorithm: kraft\ndisk: {sync: 5ms}\n"
                "network: {latency: 1ms}\nworkload: {interval: 20ms, guard: quorum}\n"
                "faults: [{at: 20s, for: 100ms, slow: leader, by: 2000x}]\n",
                waited, 4);
}

Test(why, causes_are_the_same_whether_asked_for_in_a_sweep_or_alone)
{
    struct watched w;
    watch(&w, RAFT "network: {loss: 5%}\nchaos: {faults: 20}\n", 9);
    struct worker *worker = worker_create_with(
        w.scenario, &(struct worker_options){MEMORY_MAX_DEFAULT, .causes = &root_cause_finder});
    struct run_record again;
    cr_assert(worker_run(worker, 9, EVENTS_MAX_DEFAULT, &again));
    cr_expect_eq(again.result.trace_hash, w.record.result.trace_hash);
    cr_assert_gt(again.result.election_count, 3);
    for (uint32_t i = 0; i < again.result.election_count; i++)
        cr_expect_eq(again.causes[i], explain(&w, i + 1).cause);
    worker_free(worker);
    run_record_free(&again);
    unwatch(&w);
}

/* `conclave why` keeps only the part of the run that it needs. `sweep --causes` keeps all of it. */
Test(why, a_part_of_the_history_gives_the_same_cause_as_the_whole)
{
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct watched w;
        watch(&w,
              "duration: 60s\ncluster: {nodes: 3}\nalgorithm: kraft\nkraft: {pre_vote: false}\n"
              "disk: {sync: 4ms}\nnetwork: {latency: 1ms}\n"
              "workload: {interval: 200ms, guard: quorum}\n"
              "faults: [{every: 10s..15s, for: 1s..6s, slow: leader, by: 500x}]\n",
              seed);
        for (uint32_t i = 0; i < w.record.result.election_count; i++) {
            struct history part = {0};
            struct explanation e;
            struct failure failure = {0};
            cr_assert(explain_again(&w.record, &w.record.result.elections[i], &part, &e, &failure));
            cr_expect_eq(e.cause, explain(&w, i + 1).cause, "seed %d, no. %d", (int) seed,
                         (int) i + 1);
            history_clear(&part);
        }
        unwatch(&w);
    }
}

static void expect_the_chain_of_the_whole_history(const char *text, uint64_t seed)
{
    struct watched w;
    struct history part = {0};
    struct chain short_chain = {0}, whole_chain = {0};
    struct explanation e;
    watch(&w, text, seed);
    const struct explanation whole = explain(&w, 2);
    cr_assert_gt(whole.election->rounds, 100);
    cr_assert(explain_again(&w.record, whole.election, &part, &e, &(struct failure){0}));
    cr_expect_lt(part.count, w.history.count / 3);
    chain_add_election(&short_chain, &part, &w.record, &e);
    chain_add_election(&whole_chain, &w.history, &w.record, &whole);
    cr_assert_eq(short_chain.count, whole_chain.count);
    for (size_t i = 0; i < whole_chain.count; i++)
        cr_expect_str_eq(short_chain.steps[i].text, whole_chain.steps[i].text);
    chain_clear(&short_chain);
    chain_clear(&whole_chain);
    history_clear(&part);
    unwatch(&w);
}

Test(why, a_long_election_has_the_same_chain_without_the_records_of_its_failed_rounds)
{
#define LONG_RUN "duration: 130s\ncluster: {nodes: 5}\nalgorithm: raft\n"
    for (uint64_t seed = 1; seed <= 3; seed++) {
        expect_the_chain_of_the_whole_history(
            LONG_RUN "faults: [{at: 5s, for: 120s, latency: 500ms}]", seed);
        expect_the_chain_of_the_whole_history(
            LONG_RUN "faults: [{at: 5s, for: 120s, crash: all}, {at: 6s, restart: [n1, n2]}]",
            seed);
    }
}

Test(why, the_start_of_a_slower_counterfactual_is_the_same_election_moved)
{
    struct watched a, b;
    watch(&a, RAFT, 1);
    watch(&b,
          "duration: 30s\ncluster: {nodes: 5}\nalgorithm: raft\n"
          "raft: {election_timeout: 5s..6s}\nworkload: {interval: 0s}\n",
          1);
    struct election_pair pairs[2];
    cr_assert_eq(a.record.result.election_count + b.record.result.election_count, 2);
    cr_assert_eq(elections_pair(&a.record.result, &b.record.result, pairs), 1);
    cr_expect_eq(pairs[0].change, PAIR_MOVED);
    unwatch(&a);
    unwatch(&b);
}

Test(why, a_counterfactual_without_the_fault_loses_its_election)
{
    struct watched a, b;
    watch(&a, RAFT "faults: [{at: 5s, crash: n1}, {at: 9s, crash: leader}]\n", 4);
    watch(&b, RAFT "faults: [{at: 9s, crash: leader}]\n", 4);
    struct election_pair pairs[16];
    uint32_t most = a.record.result.election_count + b.record.result.election_count;
    cr_assert_leq(most, 16);
    size_t count = elections_pair(&a.record.result, &b.record.result, pairs);
    cr_expect_eq(pairs[0].change, PAIR_SAME);
    size_t same = 0, appeared = 0;
    for (size_t i = 0; i < count; i++) {
        same += pairs[i].here != NULL && pairs[i].there != NULL;
        appeared += pairs[i].change == PAIR_APPEARED;
    }
    cr_expect_eq(same, b.record.result.election_count);
    cr_expect_eq(appeared, 0);
    unwatch(&a);
    unwatch(&b);
}
