/* Which runs share a row of `compare`, and the limits of a confidence interval. */
#include <criterion/criterion.h>
#include <math.h>
#include <string.h>

#include "analysis/variants/table.h"
#include "tests/unit/core/store_filled.h"

#define ROW(id, scenario, text, variant, algorithm, seed, parameters)                              \
    "INSERT INTO run VALUES (" #id ",'" scenario "','" variant "','','" algorithm "'," #seed       \
    ",3,60000000000,'" parameters "','" text "','1',1,1,'0','completed',NULL);"
#define METRIC(run, name, value)                                                                   \
    "INSERT INTO metric (run_id, name, value) VALUES (" #run ",'" name "'," #value ");"
#define ELECTION(run, vacant, decided)                                                             \
    "INSERT INTO election (run_id, number, trigger, outcome, previous_leader, winner, term,"       \
    " vacant_ns, started_ns, decided_ns, recognized_ns, rounds, candidates, messages) VALUES "     \
    "(" #run ",(SELECT count(*) + 1 FROM election),"                                               \
    "'crash','won','n1','n2',1," #vacant "," #vacant "," #decided ",NULL,1,1,5);"

static struct run_groups read_groups(struct database *d, const char *const *wanted)
{
    struct run_groups groups;
    struct failure failure = {0};
    cr_assert(groups_read(d, wanted, &groups, &failure), "%s", failure_text(&failure));
    return groups;
}

static void expect_names(const char *sql, const char *const *names)
{
    struct database *d = plot_database(sql);
    struct run_groups groups = read_groups(d, NULL);
    uint32_t count = 0;
    for (; count < groups.count && names[count] != NULL; count++)
        cr_expect_str_eq(groups.groups[count].name, names[count]);
    cr_expect(names[count] == NULL && groups.count == count, "%u groups", groups.count);
    groups_free(&groups);
    database_close(d);
}

Test(compare, runs_of_another_algorithm_are_a_row_of_their_own)
{
    expect_names(ROW(1, "A", "t", "", "raft", 1, "{}")
                     ROW(2, "A", "t", "", "bully", 1, "{\"algorithm\":\"bully\"}"),
                 (const char *const[]){"raft", "bully", NULL});
}

Test(compare, a_single_group_needs_no_name)
{
    expect_names(ROW(1, "A", "t", "", "raft", 1, "{}") ROW(2, "A", "t", "", "raft", 2, "{}"),
                 (const char *const[]){"", NULL});
}

Test(compare, settings_that_differ_are_named_in_any_order_of_writing)
{
    expect_names(ROW(1, "A", "t", "", "raft", 1, "{\"k\":\"1\",\"same\":\"x\"}")
                     ROW(2, "A", "t", "", "raft", 2, "{\"same\":\"x\",\"k\":\"1\"}")
                         ROW(3, "A", "t", "", "raft", 1, "{\"same\":\"x\",\"k\":\"2\"}"),
                 (const char *const[]){"k=1", "k=2", NULL});
}

Test(compare, a_variant_run_again_with_a_setting_is_another_row)
{
    expect_names(ROW(1, "A", "t", "calm", "raft", 1, "{\"v\":\"1\"}")
                     ROW(2, "A", "t", "calm", "raft", 1, "{\"v\":\"1\",\"k\":\"2\"}")
                         ROW(3, "A", "t", "quick", "raft", 1, "{\"v\":\"2\"}"),
                 (const char *const[]){"calm", "calm, k=2", "quick", NULL});
}

Test(compare, scenarios_are_told_apart_by_as_much_of_their_title_as_it_takes)
{
    expect_names(ROW(1, "Storm, small", "a", "v", "raft", 1, "{}")
                     ROW(2, "Calm, with more", "b", "v", "raft", 1, "{}")
                         ROW(3, "Storm, large", "c", "v", "raft", 1, "{}"),
                 (const char *const[]){"Storm, small, v", "Calm, v", "Storm, large, v", NULL});
}

Test(compare, a_scenario_that_was_edited_is_another)
{
    expect_names(ROW(1, "A", "one", "v", "raft", 1, "{}") ROW(2, "A", "two", "v", "raft", 1, "{}"),
                 (const char *const[]){"text 1, v", "text 2, v", NULL});
}

#define ORIGIN(run, build, inputs)                                                                 \
    "INSERT INTO origin VALUES (" #run ",'" build "','{}','" inputs "');"

Test(compare, runs_with_other_samples_are_a_row_of_their_own)
{
    expect_names(ROW(1, "A", "t", "", "raft", 1, "{}") ROW(2, "A", "t", "", "raft", 1, "{}")
                     ORIGIN(1, "b", "{\"latencies\":\"1111111122222222\",\"disk\":\"33\"}")
                         ORIGIN(2, "b", "{\"latencies\":\"4444444455555555\",\"disk\":\"33\"}"),
                 (const char *const[]){"latencies=11111111", "latencies=44444444", NULL});
}

Test(compare, runs_of_another_build_are_a_row_of_their_own)
{
    expect_names(ROW(1, "A", "t", "calm", "raft", 1, "{}") ROW(2, "A", "t", "calm", "raft", 1, "{}")
                     ORIGIN(1, "12345678", "{}") ORIGIN(2, "87654321", "{}"),
                 (const char *const[]){"calm, 1+12345678", "calm, 1+87654321", NULL});
}

Test(compare, files_that_only_some_drawn_runs_use_do_not_split_a_row)
{
    expect_names(ROW(1, "A", "draw:", "", "raft", 1, "{}") ROW(2, "A", "draw:", "", "raft", 2, "{}")
                     ROW(3, "A", "draw:", "", "raft", 3, "{}") ORIGIN(1, "", "{\"a\":\"1\"}")
                         ORIGIN(2, "", "{\"b\":\"2\"}") ORIGIN(3, "", "{\"b\":\"3\"}"),
                 (const char *const[]){"a=1, b=2", "b=3", NULL});
}

Test(compare, a_run_with_another_trace_is_not_stored_twice)
{
    struct database *d = plot_database(
        ROW(1, "A", "t", "", "raft", 7, "{}") ROW(2, "A", "t", "", "raft", 7, "{}")
            ROW(3, "A", "t", "", "raft", 7, "{}") "UPDATE run SET trace_hash = 'ab' WHERE id = 2;");
    struct run_groups groups = read_groups(d, NULL);
    cr_expect_eq(groups.twice, 1);
    cr_expect_eq(groups_of(&groups, 2), 0);
    cr_expect_eq(groups_of(&groups, 3), GROUP_NONE);
    groups_free(&groups);
    database_close(d);
}

Test(compare, a_run_that_is_stored_twice_counts_once)
{
    struct database *d
        = plot_database(ROW(1, "A", "t", "", "raft", 7, "{}") ROW(2, "A", "t", "", "raft", 8, "{}")
                            ROW(3, "A", "t", "", "raft", 7, "{}") METRIC(1, "split_votes", 1)
                                METRIC(2, "split_votes", 4) METRIC(3, "split_votes", 1));
    struct run_groups groups = read_groups(d, NULL);
    struct table t;
    struct failure failure = {0};
    cr_expect_eq(groups.twice, 1);
    cr_expect_eq(groups_of(&groups, 3), GROUP_NONE);
    uint32_t metric = metric_find("split_votes", strlen("split_votes"));
    cr_assert(table_read(d, &metric_infos[metric], &groups, &t, &failure));
    cr_expect_eq(t.rows[0].runs, 2);
    cr_expect_float_eq(t.rows[0].estimate, 2.5, 1e-12);
    table_free(&t);
    groups_free(&groups);
    database_close(d);
}

Test(compare, wanted_variants_leave_the_others_out_and_an_unknown_one_is_a_user_error)
{
    struct database *d = plot_database(ROW(1, "A", "t", "calm", "raft", 1, "{\"v\":\"1\"}")
                                           ROW(2, "A", "t", "quick", "raft", 1, "{\"v\":\"2\"}")
                                               ROW(3, "A", "t", "bad", "raft", 1, "{\"v\":\"3\"}"));
    struct run_groups groups = read_groups(d, (const char *const[]){"bad", "calm", NULL});
    struct failure failure = {0};
    cr_expect_eq(groups.count, 2);
    cr_expect_eq(groups_of(&groups, 1), 0);
    cr_expect_eq(groups_of(&groups, 2), GROUP_NONE);
    cr_expect_eq(groups_of(&groups, 3), 1);
    groups_free(&groups);
    cr_expect(!groups_read(d, (const char *const[]){"qick", NULL}, &groups, &failure));
    cr_expect(failure.user);
    cr_expect_not_null(strstr(failure_text(&failure), "`quick`"));
    failure_clear(&failure);
    groups_free(&groups);
    database_close(d);
}

static struct estimate interval_of(const char *name, const char *sql)
{
    struct database *d = plot_database(sql);
    struct run_groups groups = read_groups(d, NULL);
    struct table t;
    struct failure failure = {0};
    cr_assert(table_read(d, &metric_infos[metric_find(name, strlen(name))], &groups, &t, &failure));
    const struct estimate e = {t.rows[0].estimate, t.rows[0].low, .high = t.rows[0].high};
    table_free(&t);
    groups_free(&groups);
    database_close(d);
    return e;
}

#define TWO_RUNS ROW(1, "A", "t", "", "raft", 1, "{}") ROW(2, "A", "t", "", "raft", 2, "{}")

Test(compare, an_interval_ends_where_the_metric_does)
{
    const struct estimate e = interval_of("availability", TWO_RUNS METRIC(1, "availability", 1)
                                                              METRIC(2, "availability", 0.1));
    cr_expect_eq(e.low, 0);
    cr_expect_leq(e.high, 1);
}

Test(compare, an_interval_assumes_no_outage_if_no_run_had_one)
{
    const struct estimate e = interval_of("availability", TWO_RUNS METRIC(1, "availability", 1)
                                                              METRIC(2, "availability", 1));
    cr_expect_eq(e.low, 1);
    cr_expect_eq(e.high, 1);
}

Test(compare, a_picture_and_the_table_have_the_same_value)
{
    static const char sql[] = ROW(1, "A", "t", "k=1", "raft", 1, "{\"k\":\"1\"}")
        ROW(2, "A", "t", "k=1", "raft", 2, "{\"k\":\"1\"}") ROW(3, "A", "t", "k=2", "raft", 1,
                                                                "{\"k\":\"2\"}")
            METRIC(1, "downtime.p50", 9) METRIC(2, "downtime.p50", 1) METRIC(3, "downtime.p50", 2)
                ELECTION(1, 0, 9000000000) ELECTION(2, 0, 1000000000) ELECTION(2, 0, 1000000000)
                    ELECTION(3, 0, 2000000000) "INSERT INTO leadership SELECT id, 'n2', 1, "
                                               "9000000000, duration_ns, 'crash', NULL FROM run;";
    const char *const metric = "downtime.p50";
    struct database *d = plot_database(sql);
    struct chart chart = plot_chart("sensitivity", d,
                                    &(struct plot_request){.metrics = &metric, .metric_count = 1});
    cr_expect_not_null(strstr(chart.csv_text, "\"downtime.p50\",\"\",\"\",1,1,"),
                       "not the median of 1, 1, 9 in:\n%s", chart.csv_text);
    chart_free(&chart);
    database_close(d);
}
