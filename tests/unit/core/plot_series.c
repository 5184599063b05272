/* How the runs of a database become series, and how the values of a parameter become an axis. */
#include <criterion/criterion.h>
#include <string.h>

#include "analysis/plot/axis.h"
#include "tests/unit/core/store_filled.h"

static struct run_groups groups;

static struct plot_runs load(struct database *database)
{
    struct plot_runs runs;
    struct failure failure = {0};
    cr_assert(groups_read(database, NULL, &groups, &failure), "%s", failure_text(&failure));
    cr_assert(runs_load(database, &groups, false, &runs, &failure), "%s", failure_text(&failure));
    return runs;
}

static void unload(struct plot_runs *runs)
{
    runs_free(runs);
    groups_free(&groups);
}

Test(plot_series, a_key_on_the_axis_leaves_the_label_and_joins_the_runs)
{
    struct database *d = plot_database(
        RUN_ROW(1, "pre-vote, network.loss=0%", 3, "{\"network.loss\":\"0%\"}")
            RUN_ROW(2, "pre-vote, network.loss=5%", 3, "{\"network.loss\":\"5%\"}")
                RUN_ROW(3, "plain, network.loss=5%", 3, "{\"network.loss\":\"5%\"}"));
    struct plot_runs runs = load(d);
    const char *key = "network.loss";
    runs_group(&runs, &key, 1);
    cr_expect_eq(runs.series_count, 2);
    cr_expect_str_eq(runs.labels[0], "pre-vote");
    cr_expect_str_eq(runs.labels[1], "plain");
    runs_group(&runs, NULL, 0);
    cr_expect_eq(runs.series_count, 3);
    cr_expect_str_eq(runs.labels[1], "pre-vote, network.loss=5%");
    unload(&runs);
    database_close(d);
}

Test(plot_series, algorithms_on_the_axis_are_one_series)
{
    struct database *d = plot_database(
        RUN_ROW(1, "algorithm=raft, network.loss=0%", 3,
                "{\"algorithm\":\"raft\",\"network.loss\":\"0%\"}")
            RUN_ROW(2, "algorithm=bully, network.loss=0%", 3,
                    "{\"algorithm\":\"bully\",\"network.loss\":\"0%\"}")
                RUN_ROW(
                    3, "algorithm=bully, network.loss=5%", 3,
                    "{\"algorithm\":\"bully\",\"network.loss\":\"5%\"}") "UPDATE run SET algorithm "
                                                                         "= 'bully' WHERE id > 1;");
    struct plot_runs runs = load(d);
    const char *keys[] = {"algorithm", "network.loss"};
    runs_group(&runs, keys, 2);
    cr_expect_eq(runs.series_count, 1, "%s, %s", runs.labels[0], runs.labels[1]);
    runs_group(&runs, keys, 1);
    cr_expect_eq(runs.series_count, 2);
    cr_expect_str_eq(runs.labels[1], "network.loss=5%");
    struct axis axis;
    axis_read(&axis, &runs, "algorithm");
    cr_expect_eq(axis.kind, VALUES_NAMES, "no algorithm lies between two others");
    axis_read(&axis, &runs, "network.loss");
    cr_expect_eq(axis.kind, VALUES_RATES);
    unload(&runs);
    database_close(d);
}

Test(plot_series, runs_without_a_variant_are_told_apart_by_what_was_set)
{
    struct database *d
        = plot_database(RUN_ROW(1, "", 3, "{\"a\":\"1\",\"b\":\"7\"}") RUN_ROW(2, "", 3,
                                                                               "{\"a\":\"2\","
                                                                               "\"b\":\"7\"}"));
    struct plot_runs runs = load(d);
    runs_group(&runs, NULL, 0);
    cr_expect_eq(runs.series_count, 2);
    cr_expect_str_eq(runs.labels[0], "a=1");
    const char *keys[4];
    cr_expect_eq(runs_varied(&runs, keys, 4), 1);
    cr_expect_str_eq(keys[0], "a");
    unload(&runs);
    database_close(d);
}

Test(plot_series, values_with_different_units_stand_in_order_of_their_size)
{
    struct database *d = plot_database(
        RUN_ROW(1, "", 3, "{\"t\":\"1s\"}") RUN_ROW(2, "", 3, "{\"t\":\"900ms\"}")
            RUN_ROW(3, "", 3, "{\"t\":\"20us\"}") RUN_ROW(4, "", 3, "{\"t\":\"1s\"}"));
    struct plot_runs runs = load(d);
    struct axis axis;
    axis_read(&axis, &runs, "t");
    cr_assert_eq(axis.count, 3);
    cr_expect_str_eq(axis.texts[0], "20us");
    cr_expect_str_eq(axis.texts[1], "900ms");
    cr_expect_str_eq(axis.texts[2], "1s");
    cr_expect_eq(axis.kind, VALUES_DURATIONS);
    cr_expect_float_eq(axis.at[1], 0.9, 1e-12);
    cr_expect_eq(axis_find(&axis, &runs.runs[3]), 2);
    unload(&runs);
    database_close(d);
}

Test(plot_series, ranges_are_ordered_but_stand_at_even_distances)
{
    struct database *d = plot_database(RUN_ROW(1, "", 3, "{\"t\":\"1s..2s\"}")
                                           RUN_ROW(2, "", 3, "{\"t\":\"150ms..300ms\"}"));
    struct plot_runs runs = load(d);
    struct axis axis;
    axis_read(&axis, &runs, "t");
    cr_expect_str_eq(axis.texts[0], "150ms..300ms");
    cr_expect_eq(axis.kind, VALUES_RANGES);
    cr_expect_eq(axis.at[1], 2);
    unload(&runs);
    database_close(d);
}

Test(plot_series, two_variants_of_one_name_that_were_set_differently_are_two_series)
{
    struct database *d = plot_database(RUN_ROW(1, "calm", 3, "{\"v\":\"1\"}")
                                           RUN_ROW(2, "calm", 3, "{\"v\":\"1\",\"k\":\"2\"}"));
    struct plot_runs runs = load(d);
    runs_group(&runs, NULL, 0);
    cr_assert_eq(runs.series_count, 2);
    cr_expect_str_eq(runs.labels[0], "calm");
    cr_expect_str_eq(runs.labels[1], "calm, k=2");
    unload(&runs);
    database_close(d);
}

Test(plot_series, a_run_that_does_not_set_the_key_stands_nowhere_on_its_axis)
{
    struct database *d = plot_database(RUN_ROW(1, "", 3, "{\"t\":\"1s\",\"u\":\"1\"}") RUN_ROW(
        2, "", 3, "{\"u\":\"2\"}") RUN_ROW(3, "", 3, "{\"t\":\"2s\",\"u\":\"1\"}"));
    struct plot_runs runs = load(d);
    struct axis axis;
    axis_read(&axis, &runs, "t");
    cr_expect_eq(axis.count, 2);
    cr_expect_eq(axis_find(&axis, &runs.runs[1]), axis.count);
    const char *keys[4];
    cr_expect_eq(runs_varied(&runs, keys, 4), 1);
    cr_expect_str_eq(keys[0], "u");
    unload(&runs);
    database_close(d);
}
