/* The intervals of means and quantiles cover the truth, also for rare, open and related values. */
#include "analysis/compare/estimate.h"

#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>

#include "sim/base/rng.h"

static struct quantile quantile_of(const struct run_value *values, size_t count, double share)
{
    struct ranking ranking;
    cr_assert(ranking_make(&ranking, values, count));
    const struct quantile q = estimate_quantile(&ranking, share);
    free(ranking.sorted);
    return q;
}

Test(estimate, zeros_in_all_runs_do_not_prove_a_mean_of_zero)
{
    const struct run_value zeros[100] = {0};
    cr_expect_float_eq(estimate_mean(UNIT_COUNT, zeros, 100).high, 0.0384, 1e-4);
    cr_expect_float_eq(estimate_mean(UNIT_RATIO, zeros, 100).high, 0.0370, 1e-4);
    cr_expect(isinf(estimate_mean(UNIT_SECONDS, zeros, 100).high));
}

Test(estimate, the_interval_of_a_rare_count_covers_its_mean)
{
    enum { TRIALS = 1000, RUNS = 100 };
    struct rng stream = rng_stream(1, RNG_CHAOS, 0, 0);
    for (unsigned per_mille = 7; per_mille < 100; per_mille += 12) {
        unsigned covered = 0;
        for (unsigned trial = 0; trial < TRIALS; trial++) {
            struct run_value values[RUNS];
            for (unsigned i = 0; i < RUNS; i++)
                values[i] = (struct run_value){.value = rng_below(&stream, 1000) < per_mille};
            const struct quantile q = estimate_mean(UNIT_COUNT, values, RUNS);
            covered += q.low <= per_mille / 1000.0 && per_mille / 1000.0 <= q.high;
        }
        cr_expect_gt(covered, TRIALS * 94 / 100, "%u in 1000: %u", per_mille, covered);
    }
}

Test(estimate, an_open_value_is_at_least_as_long_as_it_was)
{
    const struct run_value values[]
        = {{1, .run = 1}, {2, .run = 2}, {3, .run = 3}, {40, .run = 4, .open = true}};
    const struct quantile median = quantile_of(values, 4, 0.5), tail = quantile_of(values, 4, 0.99);
    cr_expect(median.value == 2 && !median.at_least);
    cr_expect(tail.value == 40 && tail.at_least && isinf(tail.high));
    const struct quantile mean = estimate_mean(UNIT_SECONDS, values, 4);
    cr_expect(mean.value == 11.5 && mean.at_least && isinf(mean.high));
}

Test(estimate, a_short_open_value_may_still_become_the_longest)
{
    const struct run_value values[] = {{0.1, .run = 1, .open = true}, {2, .run = 2}, {3, .run = 3}};
    cr_expect(quantile_of(values, 3, 0.99).at_least);
}

/* Each run draws a timeout from 0 to 1000, and its times lie within 50 of that. */
Test(estimate, the_interval_of_a_median_allows_for_runs_that_differ)
{
    enum { TRIALS = 500, RUNS = 30, EACH = 8, COUNT = RUNS * EACH };
    struct rng stream = rng_stream(2, RNG_CHAOS, 0, 0);
    unsigned covered = 0;
    for (unsigned trial = 0; trial < TRIALS; trial++) {
        struct run_value values[COUNT];
        uint64_t drawn = 0;
        for (unsigned i = 0; i < COUNT; i++) {
            drawn = i % EACH == 0 ? rng_below(&stream, 1001) : drawn;
            values[i]
                = (struct run_value){(double) (drawn + rng_below(&stream, 101)), .run = i / EACH};
        }
        const struct quantile q = quantile_of(values, COUNT, 0.5);
        covered += q.low <= 550 && 550 <= q.high;
    }
    cr_expect_gt(covered, TRIALS * 92 / 100, "%u", covered);
    cr_expect_lt(covered, TRIALS * 99 / 100, "%u", covered);
}
