/* The tests of a difference agree with the tables of textbooks. */
#include <criterion/criterion.h>

#include "analysis/compare/chance.h"

struct listed {
    const double *values;
    uint64_t first_seed;
};

static struct observation listed_at(const void *context, size_t i)
{
    const struct listed *l = context;
    return (struct observation){l->first_seed + i, l->values[i]};
}

static double chance(const double *a, const double *b, size_t count, uint64_t first_seed_of_b)
{
    const struct listed x = {a, 1}, y = {b, first_seed_of_b};
    return chance_of_difference(&(struct observations){listed_at, &x, count},
                                &(struct observations){listed_at, &y, count});
}

/* Hours of sleep, from Student, The probable error of a mean, 1908. */
static const double first[] = {0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0};
static const double second[] = {1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4};

Test(chance, runs_with_the_same_seeds_are_pairs)
{
    cr_expect_float_eq(chance(first, second, 10, 1), 0.002833, 1e-6);
}

Test(chance, runs_with_other_seeds_get_the_test_of_welch)
{
    cr_expect_float_eq(chance(first, second, 10, 101), 0.0794, 1e-3);
}

Test(chance, equal_runs_and_single_runs_show_no_difference)
{
    cr_expect_float_eq(chance(first, first, 10, 1), 1, 1e-12);
    cr_expect_float_eq(chance(first, second, 1, 1), 1, 1e-12);
}

Test(chance, two_equal_counts_are_no_certainty)
{
    const double ones[] = {1, 1}, zeros[] = {0, 0};
    cr_expect_float_eq(chance(ones, zeros, 2, 1), 0.125, 1e-12);
}

Test(chance, single_runs_differ_only_if_they_have_many_events)
{
    cr_expect_lt(chance_of_sums(96, 96, 27, 27), 1e-6);
    cr_expect_gt(chance_of_sums(96, 3, 27, 1), 0.2);
}

Test(chance, shares_of_the_same_seeds_get_the_sign_test)
{
    const double none[100] = {0}, eleven[100] = {1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1};
    const struct listed x = {none, 1}, y = {eleven, 1};
    const struct observations a = {listed_at, &x, 100}, b = {listed_at, &y, 100};
    cr_expect_float_eq(chance_of_shares(&a, &b), 2.0 / 2048, 1e-12);
    cr_expect_float_eq(chance_of_shares(&b, &b), 1, 1e-12);
}

/* Fisher's lady sorts 8 cups of tea. She gets 3 of 4 right by luck in 17 of 70 cases. */
Test(chance, shares_of_other_seeds_get_the_test_of_fisher)
{
    const double milk_first[] = {1, 1, 1, 0}, tea_first[] = {1, 0, 0, 0};
    const struct listed x = {milk_first, 1}, y = {tea_first, 101};
    const struct observations a = {listed_at, &x, 4}, b = {listed_at, &y, 4};
    cr_expect_float_eq(chance_of_shares(&a, &b), 2 * 17.0 / 70, 1e-12);
    cr_expect_float_eq(chance_of_shares(&b, &a), 2 * 17.0 / 70, 1e-12);
}
