/* One election takes the messages and the rounds that the formulas of courses and papers give. */
#include <criterion/criterion.h>
#include <stdio.h>

#include "tests/tools/checks/sample.h"
#include "tests/unit/scenarios/running.h"

#define MANUAL "campaigns: manual\n"
#define N1_BEGINS MANUAL "faults: [{at: 5ms, campaign: n1}]\n"

struct cost {
    double messages, rounds;
};

struct election {
    const char *algorithm;
    unsigned nodes;
    const char *topology, *priorities;
    const char *rest; /* of the scenario */
};

static void open_election(struct running *r, struct election e, unsigned seed)
{
    char yaml[500];
    (void) snprintf(
        yaml, sizeof yaml,
        "algorithm: %s\nduration: %ums\nseed: %u\ncluster: {nodes: %u, priorities: %s}\n"
        "network: {latency: 1ms, topology: %s}\n%s",
        e.algorithm, 100 + 6 * e.nodes, seed, e.nodes, e.priorities, e.topology, e.rest);
    running_open(r, yaml, NULL, 0);
}

static void expect_cost(struct election e, struct cost cost)
{
    struct running r;
    open_election(&r, e, 1);
    running_run(&r, 1);
    const double messages = running_metric(&r, "election_messages");
    const double rounds = running_metric(&r, "convergence_rounds");
    cr_expect_eq(messages, cost.messages, "%s, %s of %u: %g messages, not %g", e.algorithm,
                 e.topology, e.nodes, messages, cost.messages);
    cr_expect_eq(rounds, cost.rounds, "%s, %s of %u: %g rounds, not %g", e.algorithm, e.topology,
                 e.nodes, rounds, cost.rounds);
    running_assert_safe(&r);
    running_close(&r);
}

/* 4, 7, 13, 25, 49; and in the large sample up to 769. */
#define FOR_EACH_SIZE(n) for (unsigned n = 4; n <= (is_large_sample() ? 1000 : 50); n = 2 * n - 1)

/* ---- Echo ------------------------------------------------------------------------------------ */

/* `farthest` is the greatest distance from n1. A last round is needed if two nodes at this distance
 * are neighbours. */
static void expect_one_wave(const char *topology, unsigned n, unsigned edges, unsigned farthest,
                            bool are_neighbours)
{
    expect_cost((struct election){"echo", n, topology, "shuffled", N1_BEGINS},
                (struct cost){4 * edges - n + 1, 3 * farthest + are_neighbours});
}

Test(one_election, echo_with_one_initiator_needs_4m_minus_n_plus_1_messages_and_3e_rounds)
{
    FOR_EACH_SIZE(n)
    {
        expect_one_wave("line", n, n - 1, n - 1, false);
        expect_one_wave("star", n, n - 1, 1, false);
        expect_one_wave("ring", n, n, n / 2, n % 2 == 1);
        expect_one_wave("complete", n, n * (n - 1) / 2, 1, true);
    }
    for (unsigned width = 2; width <= 64; width *= 2)
        expect_one_wave("grid", width * width, 2 * width * (width - 1), 2 * (width - 1), false);
}

Test(one_election, echo_with_all_initiators_on_a_complete_graph_needs_cubic_messages_and_4_rounds)
{
    for (unsigned n = 3; n <= (is_large_sample() ? 200 : 50); n *= 2)
        expect_cost((struct election){"echo", n, "complete", "ascending", ""},
                    (struct cost){n * (n - 1) * (n + 2) / 2.0, 4});
}

static node_id highest_of_first(const struct scenario *s, unsigned count)
{
    node_id highest = 0;
    for (node_id id = 1; id < count; id++)
        if (s->priorities[id] >= s->priorities[highest])
            highest = id;
    return highest;
}

/* The initiators are the first `initiators` nodes. */
static void expect_highest_initiator(const char *rest, unsigned initiators)
{
    for (unsigned seed = 1; seed <= 40; seed++) {
        struct running r;
        char yaml[400];
        (void) snprintf(yaml, sizeof yaml,
                        "algorithm: echo\nduration: 10s\nseed: %u\n"
                        "cluster: {nodes: 20, priorities: shuffled}\n"
                        "network: {latency: 1ms..50ms, duplicate: 20%%, topology: random(3)}\n%s",
                        seed, rest);
        running_open(&r, yaml, NULL, 0);
        const struct run_result *result = running_run(&r, seed);
        cr_assert_eq(result->leadership_count, 1, "seed %u", seed);
        cr_expect_eq(result->leaderships[0].node, highest_of_first(r.scenario, initiators),
                     "seed %u", seed);
        cr_expect_lt(running_metric(&r, "convergence_time"), 5, "seed %u", seed);
        running_assert_safe(&r);
        running_close(&r);
    }
}

Test(one_election, echo_elects_the_highest_initiator_despite_delays_duplicates_and_pauses)
{
    expect_highest_initiator("faults: [{at: 20ms, for: 1s, pause: random}]\n", 20);
    expect_highest_initiator(MANUAL "faults: [{at: 5ms, campaign: [n1, n2, n3]}]\n", 3);
}

Test(one_election, a_node_of_echo_that_has_joined_a_wave_begins_none)
{
    expect_cost((struct election){"echo", 5, "line", "ascending",
                                  MANUAL "faults: [{at: 5ms, campaign: n1}, "
                                         "{at: 8ms, campaign: n2}, {at: 50ms, campaign: n5}]\n"},
                (struct cost){12, 12});
}

Test(one_election, a_lone_node_of_echo_leads_without_a_message)
{
    expect_cost((struct election){"echo", 1, "complete", "ascending", ""}, (struct cost){0, 0});
}

/* ---- Rings ----------------------------------------------------------------------------------- */

static const char *const ring_topologies[] = {"complete", "ring", NULL};

Test(one_election, chang_and_roberts_need_3n_minus_1_to_n_times_n_plus_3_halves_messages)
{
    for (const char *const *topology = ring_topologies; *topology != NULL; topology++)
        FOR_EACH_SIZE(n)
        {
            expect_cost((struct election){"ring", n, *topology, "ascending", ""},
                        (struct cost){3 * n - 1, 2 * n - 1});
            expect_cost((struct election){"ring", n, *topology, "descending", ""},
                        (struct cost){n * (n + 3) / 2.0, 2 * n - 1});
        }
}

Test(one_election, hirschberg_and_sinclair_need_10n_minus_8_messages_in_ascending_order)
{
    for (const char *const *topology = ring_topologies; *topology != NULL; topology++)
        for (unsigned n = 4; n <= (is_large_sample() ? 512 : 64); n *= 2)
            expect_cost((struct election){"hirschberg_sinclair", n, *topology, "ascending", ""},
                        (struct cost){10 * n - 8, 4 * n - 3});
}

/* ---- Bully ----------------------------------------------------------------------------------- */

#define HIGHEST_IS_DEAD(initiator)                                                                 \
    MANUAL "faults: [{at: 0s, crash: highest}, {at: 1ms, campaign: " initiator "}]\n"
#define ANSWER_ROUNDS 21 /* 2 * message_delay + processing_delay */

Test(one_election, bully_needs_n_minus_1_to_n_squared_minus_n_minus_1_messages)
{
    FOR_EACH_SIZE(n)
    {
        expect_cost(
            (struct election){"bully", n, "complete", "shuffled", HIGHEST_IS_DEAD("lowest")},
            (struct cost){n * n - n - 1, 2 + ANSWER_ROUNDS});
        expect_cost(
            (struct election){"bully", n, "complete", "shuffled", HIGHEST_IS_DEAD("highest")},
            (struct cost){n - 1, 1 + ANSWER_ROUNDS});
    }
}
