/* The rules of analysis/statistics. The expected numbers come from a second implementation.
 * `./bootstrap calibration` plants bugs in the module, and these tests must find them. */
#include <criterion/criterion.h>
#include <math.h>

#include "analysis/statistics/decision.h"

#define MOST 8192
#define NEAR(actual, expected) cr_expect_float_eq(actual, expected, 1e-4, "%.5f", actual)

struct series {
    struct run_value all[MOST];
    size_t count;
    struct measurement measurement;
};
static struct series one, other;

static void clear(void)
{
    measurement_free(&one.measurement);
    measurement_free(&other.measurement);
    one.count = other.count = 0;
}
TestSuite(statistics, .fini = clear);

static void add_to(struct series *s, uint64_t seed, double value, bool open)
{
    s->all[s->count++] = (struct run_value){value, seed, (int64_t) seed, open};
}

/* Each value is a run of its own. */
static void add(struct series *s, size_t count, double first, double step, bool open)
{
    for (size_t i = 0; i < count; i++)
        add_to(s, s->count, first + step * (double) i, open);
}

static struct estimate measured(struct series *s, double share, double z)
{
    const struct samples all = {s->all, s->count};
    measurement_free(&s->measurement);
    const struct unseen unseen = {.after_zeros = 7, .is_sum = true};
    measurement_make(&s->measurement, &(struct measurement_request){all, all, share, unseen, z});
    return s->measurement.estimate;
}

static struct measurement_change changed(double share)
{
    (void) measured(&one, share, Z_FIXED);
    (void) measured(&other, share, Z_FIXED);
    return change_of(&one.measurement, &other.measurement, 0.1, Z_FIXED);
}

Test(statistics, a_mean_allows_for_one_run_that_was_not_drawn)
{
    add(&one, 3, 1, 1, false);
    add(&one, 1, 6, 0, false);
    const struct estimate e = measured(&one, 0, Z_FIXED);
    NEAR(e.value, 3);
    NEAR(e.low, 0.94505);
    NEAR(e.high, 8.85503);
}

Test(statistics, zeros_do_not_prove_a_mean_or_a_share_of_zero)
{
    add(&one, 100, 0, 0, false);
    NEAR(measured(&one, 0, Z_FIXED).high, 0.25317);
    NEAR(estimate_share(0, 100, Z_FIXED).high, 0.03617);
    cr_expect_eq(estimate_share(9, 9, Z_FIXED).high, 1);
}

Test(statistics, one_more_hit_never_lowers_an_end_of_a_share)
{
    static const double deviations[] = {Z_FIXED, Z_SEQUENTIAL};
    for (size_t i = 0; i < sizeof deviations / sizeof *deviations; i++)
        for (uint64_t runs = 1; runs <= 60; runs++)
            for (uint64_t hits = 0; hits < runs; hits++) {
                const struct estimate fewer = estimate_share(hits, runs, deviations[i]);
                const struct estimate more = estimate_share(hits + 1, runs, deviations[i]);
                cr_assert(fewer.low <= more.low && fewer.high <= more.high, "%d of %d", (int) hits,
                          (int) runs);
            }
}

Test(statistics, one_more_event_never_lowers_the_upper_end_until_every_run_has_one)
{
    static const double sizes[] = {0.001, 0.1, 3, 7};
    for (size_t size = 0; size < sizeof sizes / sizeof *sizes; size++) {
        clear();
        add(&one, 20, 0, 0, false);
        double before = measured(&one, 0, Z_FIXED).high;
        for (size_t i = 0; i + 1 < one.count; i++) {
            one.all[i].value = sizes[size];
            const double high = measured(&one, 0, Z_FIXED).high;
            cr_expect_geq(high, before, "%zu events of %g", i + 1, sizes[size]);
            before = high;
        }
        one.all[one.count - 1].value = sizes[size];
        cr_expect_lt(measured(&one, 0, Z_FIXED).high, 1.2 * sizes[size]);
    }
}

Test(statistics, a_mean_of_samples_weighs_each_run_by_their_number)
{
    for (uint64_t run = 1; run <= 4; run++)
        for (uint64_t i = 0; i < run; i++)
            add_to(&one, run, (double) run, false);
    const struct estimate e = measured(&one, 0, Z_FIXED);
    NEAR(e.value, 3);
    NEAR(e.low, 1.19055);
    NEAR(e.high, 8.95977);
}

Test(statistics, a_percentile_needs_enough_runs_for_an_upper_end)
{
    cr_expect_eq(percentile_runs_needed(0.9, Z_FIXED), 36);
    cr_expect_eq(percentile_runs_needed(0.95, Z_FIXED), 72);
    cr_expect_eq(percentile_runs_needed(0.99, Z_FIXED), 366);
    add(&one, 35, 1, 1, false);
    cr_expect(isinf(measured(&one, 0.9, Z_FIXED).high));
    add(&one, 1, 36, 0, false);
    cr_expect_eq(measured(&one, 0.9, Z_FIXED).high, 36);
}

Test(statistics, runs_count_for_a_percentile_and_not_samples)
{
    for (uint64_t run = 0; run < 50; run++)
        for (uint64_t i = 0; i < 20; i++)
            add_to(&one, run, (double) (20 * run + i), false);
    const struct estimate e = measured(&one, 0.5, Z_FIXED);
    cr_expect(e.value == 499 && e.low == 362 && e.high == 654, "%g..%g", e.low, e.high);
}

Test(statistics, a_p99_of_a_hundred_runs_has_an_upper_end_only_for_one_look)
{
    for (uint64_t i = 0; i < 800; i++)
        add_to(&one, i / 8, (double) i, false);
    cr_expect(isfinite(measured(&one, 0.99, Z_FIXED).high));
    cr_expect(isinf(measured(&one, 0.99, 2).high));
    one.count -= 8;
    cr_expect(isinf(measured(&one, 0.99, Z_FIXED).high));
}

Test(statistics, a_sample_that_was_cut_off_gives_its_weight_to_the_longer_ones)
{
    add(&one, 200, 1, 1, false);
    add(&one, 100, 100.5, 0, true);
    const struct estimate median = measured(&one, 0.5, Z_FIXED);
    cr_expect(median.value == 100.5 && median.at_least && !one.measurement.is_cut_off);
    NEAR(median.high, 137);
    NEAR(measured(&one, 0, Z_FIXED).high, 127.77237);
}

Test(statistics, too_many_unknown_samples_leave_no_upper_end)
{
    add(&one, 96, 1, 0.01, false);
    add(&one, 4, 3, 0, true);
    NEAR(measured(&one, 0, Z_FIXED).high, 2.03727);
    cr_expect(isfinite(measured(&one, 0.5, Z_FIXED).high));
    cr_expect(isinf(measured(&one, 0.99, Z_FIXED).high) && one.measurement.is_cut_off);
    add(&one, 2, 3, 0, true);
    cr_expect(isinf(measured(&one, 0, Z_FIXED).high) && one.measurement.is_cut_off);
}

Test(statistics, a_limit_must_hold_on_the_whole_interval_or_nowhere)
{
    const struct estimate e = {2, 1, 3, false};
    cr_expect_eq(ruling_of_limit((struct limit_of_values){3, true, true}, e), RULING_PASS);
    cr_expect_eq(ruling_of_limit((struct limit_of_values){3, true, false}, e), RULING_UNDECIDED);
    cr_expect_eq(ruling_of_limit((struct limit_of_values){1, true, false}, e), RULING_FAIL);
    cr_expect_eq(ruling_of_limit((struct limit_of_values){0.5, false, false}, e), RULING_PASS);
}

Test(statistics, runs_with_the_same_seeds_are_pairs)
{
    add(&other, 20, 1, 1, false);
    add(&one, 20, 1.3, 1.3, false);
    const struct measurement_change c = changed(0);
    NEAR(c.low, 1.58435);
    NEAR(c.high, 4.07196);
    cr_expect(c.ruling == RULING_FAIL && c.p_value < 0.001 && !c.is_better);
    cr_expect(change_of(&other.measurement, &one.measurement, 0.1, Z_FIXED).is_better);
    one.measurement.more_is_better = true;
    cr_expect(change_of(&one.measurement, &other.measurement, 0.1, Z_FIXED).is_better);
    for (size_t i = 0; i < one.count; i++)
        one.all[i].seed += 100;
    cr_expect_eq(changed(0).ruling, RULING_UNDECIDED);
}

Test(statistics, a_few_other_seeds_without_a_rare_event_show_no_gain)
{
    add(&other, 700, 0, 0, false);
    add(&other, 300, 1, 0, false);
    for (uint64_t seed = 3001; seed <= 3006; seed++)
        add_to(&one, seed, 0, false);
    const struct measurement_change c = changed(0);
    cr_expect(!c.is_better);
    cr_expect_eq(c.ruling, RULING_UNDECIDED);
}

Test(statistics, no_worse_means_that_twice_the_tolerance_is_ruled_out)
{
    for (unsigned runs = 10; runs <= 100; runs *= 10) {
        clear();
        add(&other, runs, 1, 0, false);
        for (unsigned i = 0; i < runs; i++)
            add(&one, 1, i % 2 == 0 ? 0.75 : 1.35, 0, false);
        cr_expect_eq(changed(0).ruling, runs == 10 ? RULING_UNDECIDED : RULING_PASS);
    }
}

Test(statistics, equal_runs_pass_and_fewer_than_five_others_cannot_tell)
{
    add(&other, 4, 1, 1, false);
    add(&one, 4, 1, 1, false);
    cr_expect(changed(0).ruling == RULING_PASS && changed(0.99).ruling == RULING_PASS);
    one.count = 0;
    add(&one, 4, 1.001, 1, false);
    cr_expect_eq(changed(0).ruling, RULING_UNDECIDED);
}

static enum ruling regressed(double share)
{
    (void) changed(share);
    return regression_of(&one.measurement, &other.measurement, 0.1, Z_FIXED, false).ruling;
}

Test(statistics, five_runs_that_are_all_worse_show_a_regression_and_four_do_not)
{
    add(&other, 4, 1, 30, false);
    add(&one, 4, 20, 600, false);
    cr_expect_eq(regressed(0), RULING_UNDECIDED);
    add(&other, 1, 2, 0, false);
    add(&one, 1, 40, 0, false);
    cr_expect(regressed(0) == RULING_FAIL && regressed(0.9) == RULING_FAIL);
    cr_expect_eq(regression_of(&other.measurement, &one.measurement, 0.1, Z_FIXED, false).ruling,
                 RULING_UNDECIDED);
    one.all[4].value = 2.1;
    cr_expect_eq(regressed(0), RULING_UNDECIDED);
}

Test(statistics, a_run_of_another_seed_must_be_worse_than_all_old_runs)
{
    add(&other, 5, 1, 1, false);
    for (uint64_t i = 0; i < 5; i++)
        add_to(&one, 100 + i, i == 0 ? 4 : 10 * (double) (i * i), false);
    cr_expect_eq(regressed(0), RULING_UNDECIDED);
    one.all[0].value = 6;
    cr_expect_eq(regressed(0), RULING_FAIL);
}

Test(statistics, a_rare_event_has_the_tolerance_of_one_in_ten_runs)
{
    add(&other, 2, 1, 0, false);
    add(&other, 998, 0, 0, false);
    add(&one, 5, 1, 0, false);
    add(&one, 995, 0, 0, false);
    cr_expect_eq(changed(0).ruling, RULING_PASS);
    other.all[0].value = other.all[1].value = 0;
    cr_expect_eq(changed(0).ruling, RULING_UNDECIDED);
}

/* Of the runs, `falls` have the event only on the old side, `both` on both, and `rises` only on the
 * new one. */
static struct measurement_change rare_change(size_t runs, size_t falls, size_t both, size_t rises,
                                             bool are_all)
{
    clear();
    for (size_t i = 0; i < runs; i++) {
        add_to(&other, i, i < falls + both, false);
        add_to(&one, i, i >= falls && i < falls + both + rises, false);
    }
    (void) changed(0);
    return regression_of(&one.measurement, &other.measurement, 0.1, Z_SEQUENTIAL, are_all);
}

Test(statistics, a_significant_rise_of_a_rare_event_is_a_regression)
{
    cr_expect_eq(rare_change(8192, 0, 6, 36, false).ruling, RULING_FAIL);
    const struct measurement_change nine = rare_change(4096, 0, 6, 9, false);
    cr_expect_eq(nine.ruling, RULING_FAIL);
    NEAR(nine.p_value, 2.0 / 512);
    cr_expect_eq(rare_change(4096, 0, 6, 8, false).ruling, RULING_PASS);
    cr_expect_eq(rare_change(4096, 0, 0, 9, false).ruling, RULING_FAIL);
    /* This rise is significant, but within the tolerance. */
    cr_expect_eq(rare_change(4096, 0, 200, 12, false).ruling, RULING_PASS);
}

Test(statistics, a_rare_event_is_the_same_only_after_4096_runs_or_at_the_limit_of_events)
{
    cr_expect_eq(rare_change(2048, 1, 2, 2, false).ruling, RULING_UNDECIDED);
    const struct measurement_change late = rare_change(4096, 1, 2, 2, false);
    cr_expect(late.ruling == RULING_PASS && late.is_rare);
    cr_expect_eq(rare_change(2048, 1, 2, 2, true).ruling, RULING_PASS);
    const struct measurement_change never_worse = rare_change(2048, 1, 2, 0, false);
    cr_expect(never_worse.ruling == RULING_PASS && never_worse.is_rare);
    cr_expect_gt(never_worse.high, 0);
}

Test(statistics, the_runs_for_never_rule_out_one_failure_in_a_thousand)
{
    NEAR(share_ruled_out(1), 0.95);
    NEAR(share_ruled_out(100), 0.02951);
    cr_expect_lt(share_ruled_out(SEQUENCE_RARE_RUNS), 0.001);
    cr_expect_gt(share_ruled_out(SEQUENCE_RARE_RUNS / 2), 0.001);
}

Test(statistics, with_a_least_unseen_value_smaller_outages_never_raise_the_upper_end)
{
    double before = 0;
    for (unsigned outages = 0; outages <= 100; outages += 50) {
        clear();
        add(&one, outages, 0.01, 0, false);
        add(&one, 100 - outages, 0, 0, false);
        (void) measured(&one, 0, Z_FIXED);
        const struct unseen unseen = {.after_zeros = 600, .is_sum = true, .least = 6};
        const double high = estimate_ratio(&one.measurement.runs, unseen, Z_FIXED).high;
        cr_expect(high > before && high < 0.25, "%u outages: %f", outages, high);
        before = high;
    }
}

Test(statistics, a_change_of_a_percentile_has_the_errors_of_both_sides)
{
    add(&other, 200, 1, 1, false);
    add(&one, 200, 2, 2, false);
    const struct measurement_change c = changed(0.5);
    NEAR(c.low, 69.98334);
    NEAR(c.high, 132.69557);
}

Test(statistics, a_new_value_that_was_cut_off_is_never_shown_to_be_no_worse)
{
    add(&other, 100, 1, 0, false);
    add(&one, 90, 0.9, 0, false);
    add(&one, 10, 1, 0, true);
    cr_expect_eq(changed(0).ruling, RULING_UNDECIDED);
}

Test(statistics, a_sequence_ends_at_its_limits)
{
    cr_expect_eq(sequence_limit_of(256, 100, 100), SEQUENCE_GOES_ON);
    cr_expect_eq(sequence_limit_of(256, 101, 100), SEQUENCE_OUT_OF_EVENTS);
    cr_expect_eq(sequence_limit_of(65536, 1, 100), SEQUENCE_OUT_OF_RUNS);
}
