/* One election as an experiment: the selectors `highest` and `lowest`, and the metrics of
 * convergence. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "sim/metrics.h"
#include "tests/unit/scenarios/running.h"

static struct running r;

static const struct run_result *run(const char *algorithm, unsigned nodes, const char *priorities,
                                    const char *rest)
{
    static char yaml[600];
    (void) snprintf(yaml, sizeof yaml, "algorithm: %s\ncluster: {nodes: %u, priorities: %s}\n%s",
                    algorithm, nodes, priorities, rest);
    running_open(&r, yaml, NULL, 0);
    return running_run(&r, 1);
}

static struct metric_value value_of(const char *name)
{
    return r.record.result.metrics[metric_find(name, strlen(name))];
}

static void expect_exactly(const char *name, double expected)
{
    const struct metric_value value = value_of(name);
    cr_expect(value.defined && !metric_is_open(&value), "%s is not exact", name);
    cr_expect_float_eq(value.lo, expected, 1e-9, "%s is %g, not %g, with %u nodes", name, value.lo,
                       expected, r.scenario->nodes);
}

static void expect_at_least(const char *name, double expected)
{
    const struct metric_value value = value_of(name);
    cr_expect(value.defined && value.unbounded, "%s is no lower bound", name);
    cr_expect_float_eq(value.lo, expected, 1e-9, "%s is %g, not %g", name, value.lo, expected);
}

static void expect_no_value(const char *name, bool is_undecided)
{
    cr_expect_not(value_of(name).defined, "%s has a value", name);
    cr_expect_eq(value_of(name).unbounded, is_undecided, "%s", name);
}

static node_id target_of(const struct run_result *result, uint32_t fault)
{
    cr_assert_lt(fault, result->fault_count);
    cr_assert_eq(result->faults[fault].target_count, 1);
    return result->fault_targets[result->faults[fault].target_begin];
}

/* ---- Selectors ------------------------------------------------------------------------------- */

Test(convergence, running_members_rank_by_priority_and_then_by_number)
{
    const struct run_result *result
        = run("bully", 5, "{n1: 1, n2: 7, n3: 1, n4: 7, n5: 3}",
              "duration: 1s\nfaults: [{at: 1ms, crash: highest}, {at: 2ms, crash: highest},\n"
              "  {at: 3ms, crash: lowest}, {at: 4ms, crash: lowest}, {at: 5ms, crash: lowest},\n"
              "  {at: 6ms, crash: highest}]\n");
    static const node_id expected[] = {3, 1, 0, 2, 4};
    for (uint32_t i = 0; i < 5; i++)
        cr_expect_eq(target_of(result, i), expected[i], "fault %u", i);
    expect_exactly("missed_faults", 1);
    running_close(&r);
}

Test(convergence, a_region_a_machine_or_a_step_may_be_named_highest)
{
    static const char *const scenarios[]
        = {"cluster: {nodes: 3, regions: {highest: [n1], rest: [n2, n3]}}\n"
           "duration: 1s\nfaults: [{at: 1ms, crash: highest}]\n",
           "cluster: {nodes: 3, machines: {highest: [n1]}}\n"
           "duration: 1s\nfaults: [{at: 1ms, crash: highest}]\n",
           "cluster: {nodes: 3}\nsteps: [{pick: n1, as: highest}, {crash: highest}, {wait: 1s}]\n"};
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        running_open(&r, scenarios[i], &(struct override){"algorithm", "bully"}, 1);
        cr_expect_eq(target_of(running_run(&r, 1), 0), 0, "%s", scenarios[i]);
        running_close(&r);
    }
}

/* ---- Formulas -------------------------------------------------------------------------------- */

#define FAST "duration: 2s\nnetwork: {latency: 1ms}\n"
#define BULLY_BEGINS(who)                                                                          \
    FAST "campaigns: manual\nfaults: [{at: 0s, crash: highest}, {at: 1ms, campaign: " who "}]\n"
#define BULLY_ANSWER_ROUNDS 21 /* its timeout for an answer */

Test(convergence, bully_takes_the_messages_and_rounds_of_its_best_and_worst_case)
{
    for (unsigned n = 4; n <= 32; n *= 2) {
        (void) run("bully", n, "shuffled", BULLY_BEGINS("lowest"));
        expect_exactly("election_messages", n * n - n - 1);
        expect_exactly("convergence_rounds", 2 + BULLY_ANSWER_ROUNDS);
        expect_exactly("convergence_time", (2 + BULLY_ANSWER_ROUNDS) * 1e-3);
        running_close(&r);
        (void) run("bully", n, "shuffled", BULLY_BEGINS("highest"));
        expect_exactly("election_messages", n - 1);
        expect_exactly("convergence_rounds", 1 + BULLY_ANSWER_ROUNDS);
        running_close(&r);
    }
}

Test(convergence, rings_take_the_messages_and_rounds_of_their_formulas)
{
    for (unsigned n = 4; n <= 64; n *= 2) {
        (void) run("ring", n, "ascending", FAST);
        expect_exactly("election_messages", 3 * n - 1);
        expect_exactly("convergence_rounds", 2 * n - 1);
        running_close(&r);
        (void) run("ring", n, "descending", FAST);
        expect_exactly("election_messages", n * (n + 3) / 2.0);
        expect_exactly("convergence_rounds", 2 * n - 1);
        running_close(&r);
        (void) run("hirschberg_sinclair", n, "ascending", FAST);
        expect_exactly("election_messages", 10 * n - 8);
        expect_exactly("convergence_rounds", 4 * n - 3);
        running_close(&r);
    }
}

/* Each side elects a leader. The first heartbeat of n6 after the partition leaves at 301 ms. */
Test(convergence, two_leaders_must_unite_and_a_later_election_changes_nothing)
{
    (void) run("bully", 6, "ascending",
               FAST "campaigns: manual\nfaults:\n"
                    "- {at: 0s, for: 250ms, partition: [[n1, n2], [n3, n4, n5, n6]]}\n"
                    "- {at: 1ms, campaign: all}\n"
                    "- {at: 1s, crash: leader}\n"
                    "- {at: 1001ms, campaign: lowest}\n");
    expect_exactly("convergence_time", 0.301);
    running_close(&r);
}

Test(convergence, a_node_that_lacks_the_leader_delays_it_until_it_crashes)
{
    (void) run("raft", 3, "ascending",
               FAST "campaigns: manual\nfaults: [{at: 0s, isolate: n3}, {at: 1ms, campaign: n1},"
                    " {at: 500ms, crash: n3}]\n");
    expect_exactly("convergence_time", 0.499);
    running_close(&r);
}

/* ---- Lower bounds and missing values --------------------------------------------------------- */

/* The election needs 299 messages and 199 rounds; its winner leads after 100 rounds. */
Test(convergence, a_count_that_the_end_of_the_run_cuts_short_is_a_lower_bound)
{
    (void) run("ring", 100, "ascending", "duration: 1s\nnetwork: {latency: 7ms}\n");
    expect_at_least("messages_per_election", 242);
    expect_at_least("election_messages", 242);
    expect_at_least("convergence_time", 1);
    expect_at_least("convergence_rounds", 1 / 0.007);
    running_close(&r);
    (void) run("ring", 100, "ascending", "duration: 2s\nnetwork: {latency: 7ms}\n");
    expect_exactly("messages_per_election", 299);
    expect_exactly("election_messages", 299);
    running_close(&r);
}

/* All follow n4 after 7 ms, and its announcement returns to it after 8 ms. */
Test(convergence, a_message_in_flight_leaves_only_the_counts_open)
{
    (void) run("ring", 4, "ascending", "duration: 7500us\nnetwork: {latency: 1ms}\n");
    expect_exactly("convergence_rounds", 7);
    expect_at_least("election_messages", 11);
    expect_at_least("messages_per_election", 11);
    running_close(&r);
}

Test(convergence, a_later_election_that_is_cut_short_leaves_messages_per_reelection_open)
{
    (void) run("bully", 4, "ascending",
               "duration: 522500us\nnetwork: {latency: 1ms}\ncampaigns: manual\n"
               "faults: [{at: 1ms, campaign: highest}, {at: 500ms, crash: leader},"
               " {at: 501ms, campaign: highest}]\n");
    expect_at_least("messages_per_reelection", 3);
    running_close(&r);
}

Test(convergence, a_limit_is_undecided_if_no_election_begins)
{
    (void) run("bully", 4, "ascending", FAST "campaigns: manual\n");
    expect_no_value("convergence_time", true);
    expect_no_value("convergence_rounds", true);
    expect_no_value("election_messages", true);
    running_close(&r);
}

Test(convergence, rounds_need_one_constant_latency)
{
    static const char *const networks[]
        = {"duration: 1s\nnetwork: {latency: 1ms..2ms}\n", "duration: 1s\nnetwork: {latency: 0s}\n",
           "duration: 1s\nnetwork: {latency: 1ms, links: [{between: [n1, n2], latency: 2ms}]}\n"};
    for (size_t i = 0; i < sizeof networks / sizeof *networks; i++) {
        (void) run("ring", 4, "ascending", networks[i]);
        expect_no_value("convergence_rounds", false);
        expect_exactly("election_messages", 11);
        running_close(&r);
    }
}

Test(convergence, an_algorithm_with_services_has_no_values)
{
    (void) run("lease", 3, "ascending", "duration: 60s\nnetwork: {latency: 1ms}\n");
    expect_no_value("convergence_time", false);
    expect_no_value("convergence_rounds", false);
    expect_no_value("election_messages", false);
    running_close(&r);
}
