/* Elections of Bully and of both rings take as many messages as their formulas say: in the best
 * case, in the worst case, and on average. */
#include <criterion/criterion.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/scenarios/running.h"

/* The messages of all elections of a run. `key` has the value `value`. */
static unsigned messages(const char *algorithm, unsigned n, const char *key, const char *value,
                         const char *faults, uint64_t seed)
{
    struct running r;
    char yaml[200];
    (void) snprintf(yaml, sizeof yaml,
                    "duration: 2s\nseed: %u\ncluster: {nodes: %u}\nalgorithm: %s\n"
                    "network: {latency: 2ms}\nfaults: [%s]\n",
                    (unsigned) seed, n, algorithm, faults);
    running_open(&r, yaml, &(struct override){key, value}, 1);
    const struct run_result *result = running_run(&r, seed);
    uint64_t sent = 0;
    for (uint32_t i = 0; i < result->traffic_count; i++)
        sent += r.scenario->algorithm->messages[i].for_election ? result->traffic[i].sent : 0;
    running_assert_safe(&r);
    running_close(&r);
    return (unsigned) sent;
}

/* ---- Bully ----------------------------------------------------------------------------------- */

/* The messages after the crash of the coordinator, which only this node notices. */
static unsigned bully(unsigned n, unsigned detector)
{
    char others[600] = "{";
    for (unsigned id = 1; id <= n; id++)
        if (id != detector)
            (void) snprintf(others + strlen(others), sizeof others - strlen(others),
                            "n%u: {bully.detection_timeout: 60s}%s", id, id < n ? ", " : "}");
    return messages("bully", n, "cluster.overrides", others, "{at: 1s, crash: leader}", 1)
           - messages("bully", n, "cluster.overrides", others, "", 1);
}

Test(message_counts, bully_needs_from_n_minus_1_to_about_n_squared)
{
    for (unsigned n = 3; n <= 9; n++) {
        unsigned sum = 0;
        for (unsigned detector = 1; detector < n; detector++)
            sum += bully(n, detector);
        cr_expect_eq(bully(n, n - 1), n - 1, "best, n = %u", n);
        cr_expect_eq(bully(n, 1), (n - 1) * (n - 1) + n - 2, "worst, n = %u", n);
        /* The mean over all nodes that can notice is n(2n - 1)/6 + n - 2. */
        cr_expect_eq(6 * sum, (n - 1) * (n * (2 * n - 1) + 6 * (n - 2)), "mean, n = %u", n);
    }
}

/* ---- Rings ----------------------------------------------------------------------------------- */

/* All nodes start together. The n messages that announce the winner do not count. */
static unsigned ring(const char *algorithm, unsigned n, const char *order, uint64_t seed)
{
    return messages(algorithm, n, "cluster.priorities", order, "", seed) - n;
}

struct counts {
    unsigned least, most;
    double mean;
};

/* Over all (n - 1)! orders in which n1 is the highest; the others are rotations of these. */
static struct counts in_all_orders(const char *algorithm, unsigned n)
{
    struct counts c = {.least = UINT32_MAX};
    unsigned orders = 1, sum = 0;
    for (unsigned i = 2; i < n; i++)
        orders *= i;
    for (unsigned number = 0; number < orders; number++) {
        unsigned priorities[8] = {0};
        char text[100] = "{n1: 9";
        for (unsigned i = 0, rest = number; i + 1 < n; rest /= ++i) {
            priorities[i] = priorities[rest % (i + 1)];
            priorities[rest % (i + 1)] = i;
        }
        for (unsigned i = 0; i + 1 < n; i++)
            (void) snprintf(text + strlen(text), sizeof text - strlen(text), ", n%u: %u%s", i + 2,
                            priorities[i], i + 2 == n ? "}" : "");
        const unsigned sent = ring(algorithm, n, text, 1);
        c.least = sent < c.least ? sent : c.least;
        c.most = sent > c.most ? sent : c.most;
        sum += sent;
    }
    c.mean = (double) sum / orders;
    return c;
}

static double n_times_harmonic(unsigned n)
{
    double sum = 0;
    for (unsigned i = 1; i <= n; i++)
        sum += (double) n / i;
    return sum;
}

Test(message_counts, chang_and_roberts_need_from_2n_minus_1_to_n_times_n_plus_1_halves)
{
    for (unsigned n = 3; n <= 6; n++) {
        const struct counts c = in_all_orders("ring", n);
        cr_expect_eq(c.least, 2 * n - 1, "n = %u", n);
        cr_expect_eq(c.most, n * (n + 1) / 2, "n = %u", n);
        cr_expect_float_eq(c.mean, n_times_harmonic(n), 1e-9, "n = %u", n);
    }
    for (unsigned n = 2; n <= 64; n *= 2) {
        cr_expect_eq(ring("ring", n, "ascending", 1), 2 * n - 1, "n = %u", n);
        cr_expect_eq(ring("ring", n, "descending", 1), n * (n + 1) / 2, "n = %u", n);
    }
}

/* Only the highest node passes phase 0, which takes 3n messages. That node then sends 4 * 2^k
 * messages in each phase k with 2^k < n, and at last 2n. */
static unsigned best_of_hirschberg_sinclair(unsigned n)
{
    unsigned sum = 3 * n + 2 * n;
    for (unsigned reach = 2; reach < n; reach *= 2)
        sum += 4 * reach;
    return sum;
}

/* A node is the highest of w neighbours with the probability 1/w. It begins a phase if it was the
 * highest within the last phase's reach, and its probe goes on while it meets no higher node. */
static double mean_of_hirschberg_sinclair(unsigned n)
{
    double of_one_side = 0;
    for (unsigned reach = 1; reach / 2 < n; reach *= 2) {
        const unsigned last = reach / 2;
        for (unsigned hop = 1; hop <= reach && hop <= n; hop++)
            of_one_side += 1 / fmin(n, 1 + last + fmax(last, hop - 1));
        if (reach < n)
            of_one_side += reach / fmin(n, 1 + last + reach); /* the reply */
    }
    return 2 * n * of_one_side;
}

Test(message_counts, hirschberg_and_sinclair_need_the_messages_of_their_phases)
{
    for (unsigned n = 3; n <= 6; n++) {
        const struct counts c = in_all_orders("hirschberg_sinclair", n);
        cr_expect_eq(c.least, best_of_hirschberg_sinclair(n), "n = %u: %u", n, c.least);
        cr_expect_leq(c.most, 8 * n * (1 + log2(n)), "n = %u", n);
        cr_expect_float_eq(c.mean, mean_of_hirschberg_sinclair(n), 1e-9, "n = %u", n);
    }
    for (unsigned n = 5; n <= 65; n += 12) {
        const unsigned best = best_of_hirschberg_sinclair(n);
        cr_expect_eq(ring("hirschberg_sinclair", n, "ascending", 1), best, "n = %u", n);
        cr_expect_eq(ring("hirschberg_sinclair", n, "descending", 1), best, "n = %u", n);
    }
}

/* A node's priority is the number of zero bits at the end of its place, so half of the candidates
 * pass each phase. */
Test(message_counts, hirschberg_and_sinclair_need_n_log_n_in_a_bad_order)
{
    for (unsigned n = 16; n <= 64; n *= 2) {
        char text[700] = "{";
        for (unsigned id = 1; id <= n; id++)
            (void) snprintf(text + strlen(text), sizeof text - strlen(text), "n%u: %d%s", id,
                            __builtin_ctz(id), id < n ? ", " : "}");
        const unsigned sent = ring("hirschberg_sinclair", n, text, 1);
        cr_expect_geq(sent, 2 * n * log2(n), "n = %u: %u", n, sent);
        cr_expect_leq(sent, 8 * n * (1 + log2(n)), "n = %u: %u", n, sent);
    }
}

Test(message_counts, each_seed_shuffles_the_ring_anew)
{
    const unsigned n = 16, seeds = 150;
    double roberts = 0, sinclair = 0;
    for (unsigned seed = 1; seed <= seeds; seed++) {
        roberts += ring("ring", n, "shuffled", seed);
        sinclair += ring("hirschberg_sinclair", n, "shuffled", seed);
    }
    cr_expect_float_eq(roberts / seeds / n_times_harmonic(n), 1, 0.03);
    cr_expect_float_eq(sinclair / seeds / mean_of_hirschberg_sinclair(n), 1, 0.03);
}
