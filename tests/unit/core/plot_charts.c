/* What each kind of plot sends to gnuplot and to CSV. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/plot/gnuplot.h"
#include "analysis/plot/scale.h"
#include "tests/unit/core/store_filled.h"

#define ELECTION(run, number, trigger, outcome, vacant, started, decided)                          \
    "INSERT INTO election VALUES (" #run "," #number ",'" trigger "','" outcome                    \
    "','n1','n2'," #number "," #vacant "," #started "," #decided ",NULL,1,1,5,NULL,NULL,'" trigger \
    "' = 'timeout');"
#define LED(run, node, term, begin, end)                                                           \
    "INSERT INTO leadership VALUES (" #run ",'" node "'," #term "," #begin "000000000," #end       \
    "000000000,'crash',NULL);"
#define METRIC(run, name, value)                                                                   \
    "INSERT INTO metric (run_id, name, value) VALUES (" #run ",'" name "'," #value ");"
/* A row of the CSV, for the only curve and one run. */
#define POINT(metric, x, value) "\"" metric "\",\"\",\"\"," #x "," #value ",,,1,0,0\n"
#define TRADE_OFF CSV_OF_TRADE_OFF ",at_least,untested_runs\n"
#define USUAL_AXES "\"lost_time\",\"false_failovers\",0,0\n"

static const struct plot_request plain = {0};

static void expect_holds(const char *text, const char *part)
{
    cr_expect(strstr(text, part) != NULL, "no `%s` in:\n%s", part, text);
}

static void expect_csv(const char *kind, const char *sql, const char *csv)
{
    struct database *d = plot_database(sql);
    struct chart chart = plot_chart(kind, d, &plain);
    cr_expect_null(chart.empty, "%s", chart.empty);
    cr_expect_str_eq(chart.csv_text, csv);
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, an_open_vacancy_keeps_the_curve_below_all)
{
    const char *runs = RUN_ROW(1, "v", 3, "{}") ELECTION(1, 1, "crash", "won", 0, 1, 2000000000)
        ELECTION(1, 2, "crash", "open", 5, 6, NULL) ELECTION(1, 3, "timeout", "won", NULL, 6, 9);
    expect_csv("downtime", runs, CSV_OF_RUN_VALUES "\n\"v\",1,2,0\n\"v\",1,60,1\n");
    struct database *d = plot_database(runs);
    struct chart chart = plot_chart("downtime", d, &plain);
    expect_holds(chart.program_text, "\n2 0\n2 50\n60 50\n");
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, an_outage_is_drawn_whatever_its_cause_and_the_start_is_not)
{
    expect_csv(
        "downtime",
        RUN_ROW(1, "v", 3, "{}") "INSERT INTO outage VALUES (1,0,'startup',0,1000000000,NULL,0),"
                                 "(1,1,'timeout',2000000000,5000000000,NULL,0);" ELECTION(
                                     1, 1, "crash", "won", 0, 1, 2000000000),
        CSV_OF_RUN_VALUES "\n\"v\",1,3,0\n");
}

Test(plot_charts, two_leaders_at_once_are_split_brain_on_both_rows)
{
    expect_csv("leadership", RUN_ROW(1, "", 2, "{}") LED(1, "n1", 1, 0, 10) LED(1, "n2", 2, 8, 20),
               "row,begin,end,term,part,node,part_name\n"
               "1,0,8,1,0,\"n1\",\"acting\"\n"
               "1,8,10,1,2,\"n1\",\"split_brain\"\n"
               "2,8,10,2,2,\"n2\",\"split_brain\"\n"
               "2,10,20,2,0,\"n2\",\"acting\"\n");
}

Test(plot_charts, a_pause_from_before_a_win_hit_an_earlier_process)
{
    expect_csv("leadership",
               RUN_ROW(1, "", 2, "{}")
                   LED(1, "n1", 1, 8, 20) "INSERT INTO fault VALUES (1,'pause','n2 n1',"
                                          "7000000000,10000000000,1,'faults.0',1);",
               "row,begin,end,term,part,node,part_name\n"
               "1,8,20,1,0,\"n1\",\"acting\"\n");
}

Test(plot_charts, a_paused_leader_does_not_act)
{
    expect_csv("leadership",
               RUN_ROW(1, "", 2, "{}") LED(1, "n1", 1, 0, 10)
                   LED(1, "n2", 2, 8, 20) "INSERT INTO fault VALUES (1,'pause','n2 "
                                          "n1',7000000000,10000000000,1,'faults.0',1),"
                                          "(1,'pause','n2',8000000000,10000000000,2,'faults.1',1);",
               "row,begin,end,term,part,node,part_name\n"
               "1,0,7,1,0,\"n1\",\"acting\"\n"
               "1,7,10,1,1,\"n1\",\"paused\"\n"
               "2,8,10,2,1,\"n2\",\"paused\"\n"
               "2,10,20,2,0,\"n2\",\"acting\"\n");
}

Test(plot_charts, false_failovers_and_failed_rounds_are_counted_apart_in_a_storm)
{
    struct database *d
        = plot_database(RUN_ROW(1, "v", 3, "{}") ELECTION(1, 1, "startup", "won", NULL, 1, 2)
                            ELECTION(1, 2, "crash", "won", 1, 2, 30000000000)
                                ELECTION(1, 3, "timeout", "won", NULL, 2, 30000000001)
                                    ELECTION(1, 4, "timeout", "failed", NULL, 2, NULL));
    struct chart chart = plot_chart("storm", d, &plain);
    expect_holds(chart.csv_text, "\n1,0.5,0,0,1,\"v\",1,\n");
    expect_holds(chart.csv_text, "\n1,30.5,2,1,1,\"v\",0,\n");
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, a_mean_over_a_varied_parameter_has_a_row_a_value)
{
    expect_csv("sensitivity",
               RUN_ROW(1, "k=2", 3, "{\"k\":\"2\"}") RUN_ROW(2, "k=10", 3, "{\"k\":\"10\"}")
                   METRIC(1, "lost_time", 3) METRIC(2, "lost_time", 4),
               CSV_OF_BOARD "\n" POINT("lost_time", 2, 3) POINT("lost_time", 10, 4));
}

/* The pictures use milliseconds and minutes. */
Test(plot_charts, csv_has_seconds_and_shares_whatever_the_picture_s_units_are)
{
    expect_csv("sensitivity",
               RUN_ROW(1, "k=2", 3, "{\"k\":\"2\"}") RUN_ROW(2, "k=10", 3, "{\"k\":\"10\"}")
                   METRIC(1, "lost_time", 0.003) METRIC(2, "lost_time", 0.004),
               CSV_OF_BOARD "\n" POINT("lost_time", 2, 0.003) POINT("lost_time", 10, 0.004));
    expect_csv("trade-off",
               RUN_ROW(1, "v", 3, "{}") METRIC(1, "lost_time", 0.003)
                   METRIC(1, "false_failovers", 2),
               TRADE_OFF "\"v\",0.003,,,2,,,0,1," USUAL_AXES);
    expect_csv("leadership",
               RUN_ROW(1, "", 2, "{}") "UPDATE run SET duration_ns = 600000000000;" LED(1, "n1", 1,
                                                                                        0, 600),
               "row,begin,end,term,part,node,part_name\n1,0,600,1,0,\"n1\",\"acting\"\n");
}

Test(plot_charts, a_heatmap_leaves_the_cell_without_a_run_empty)
{
    expect_csv("heatmap",
               RUN_ROW(1, "a=1, b=1", 3, "{\"a\":\"1\",\"b\":\"1\"}")
                   RUN_ROW(2, "a=2, b=2", 3, "{\"a\":\"2\",\"b\":\"2\"}")
                       RUN_ROW(3, "a=2, b=1", 3, "{\"a\":\"2\",\"b\":\"1\"}")
                           METRIC(1, "lost_time", 3) METRIC(2, "lost_time", 4)
                               METRIC(3, "lost_time", 5),
               "x,y,estimate,low,high,runs,x_value,y_value,at_least,untested_runs\n"
               "1,1,3,,,1,\"1\",\"1\",0,0\n2,1,5,,,1,\"2\",\"1\",0,0\n"
               "1,2,,,,0,\"1\",\"2\",0,0\n2,2,4,,,1,\"2\",\"2\",0,0\n");
}

Test(plot_charts, nearly_equal_cells_of_a_heatmap_have_one_shade)
{
    struct database *d
        = plot_database(RUN_ROW(1, "a=1, b=1", 3, "{\"a\":\"1\",\"b\":\"1\"}")
                            RUN_ROW(2, "a=2, b=2", 3, "{\"a\":\"2\",\"b\":\"2\"}")
                                METRIC(1, "lost_time", 4) METRIC(2, "lost_time", 4.001));
    struct chart chart = plot_chart("heatmap", d, &plain);
    expect_holds(chart.program_text, "least = 4\nmost = 6\n");
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, good_values_of_two_metrics_alone_make_no_choice)
{
    expect_csv("trade-off",
               RUN_ROW(1, "quick", 3, "{}") RUN_ROW(2, "calm", 3, "{}") RUN_ROW(3, "bad", 3, "{}")
                   METRIC(1, "lost_time", 1) METRIC(1, "false_failovers", 9)
                       METRIC(2, "lost_time", 5) METRIC(2, "false_failovers", 0)
                           METRIC(3, "lost_time", 5) METRIC(3, "false_failovers", 9),
               TRADE_OFF "\"quick\",1,,,9,,,0,1," USUAL_AXES "\"calm\",5,,,0,,,0,1," USUAL_AXES
                         "\"bad\",5,,,9,,,0,1," USUAL_AXES);
}

Test(plot_charts, one_low_availability_does_not_flatten_the_others_in_a_trade_off)
{
    struct database *d
        = plot_database(RUN_ROW(1, "a", 3, "{}") RUN_ROW(2, "b", 3, "{}") RUN_ROW(3, "c", 3, "{}")
                            METRIC(1, "availability", 0.4) METRIC(2, "availability", 0.99)
                                METRIC(3, "availability", 0.999));
    struct chart chart = plot_chart(
        "trade-off", d, &(struct plot_request){.x = "availability", .y = "availability"});
    const struct chart_panel *p = chart.panels;
    const double a = ticks_place(&p->x, p->tags[0].x), b = ticks_place(&p->x, p->tags[1].x);
    cr_expect(a >= 0 && b > a + 0.2 && ticks_place(&p->x, p->tags[2].x) > b + 0.2);
    struct ticks ticks;
    ticks_choose(&ticks, &p->x, 30, false);
    cr_expect_geq(strtod(ticks.all[0].label.text, NULL), 99.9);
    cr_expect_str_eq(ticks.all[ticks.count - 1].label.text, "0");
    chart_free(&chart);
    database_close(d);
}

#define CUT_OFF_AND_LONG                                                                           \
    RUN_ROW(1, "a", 3, "{}")                                                                       \
    RUN_ROW(2, "b", 3, "{}")                                                                       \
    ELECTION(1, 1, "crash", "open", 0, 59953000000, NULL)                                          \
    ELECTION(2, 1, "crash", "won", 0, 0, 2000000000)

Test(plot_charts, a_short_unfinished_time_does_not_make_a_distribution_logarithmic)
{
    struct database *d = plot_database(CUT_OFF_AND_LONG);
    struct chart chart = plot_chart("election-time", d, &plain);
    expect_holds(chart.csv_text, ",0.047,1\n");
    cr_expect_not(chart.panels[0].x.logarithmic);
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, a_small_lower_bound_does_not_make_a_trade_off_logarithmic)
{
    struct database *d = plot_database(CUT_OFF_AND_LONG METRIC(1, "election_time.p50", 0.05) METRIC(
        2, "election_time.p50", 2) ELECTION(1, 2, "crash", "won", 0, 0, 50000000)
                                           ELECTION(1, 3, "crash", "won", 0, 0, 3000000000));
    struct chart chart = plot_chart(
        "trade-off", d, &(struct plot_request){.x = "election_time.p50", .y = "election_time.p50"});
    expect_holds(chart.csv_text, "\n\"a\",0.05,");
    cr_expect_not(chart.panels[0].x.logarithmic);
    chart_free(&chart);
    database_close(d);
}

#define CALM_AND_STORMY                                                                            \
    RUN_ROW(1, "loss=0", 3, "{\"loss\":\"0\"}")                                                    \
    RUN_ROW(2, "loss=20", 3, "{\"loss\":\"20\"}")                                                  \
    METRIC(1, "downtime.mean", 0.2)                                                                \
    METRIC(2, "downtime.mean", 0.1) METRIC(1, "availability", 0.99) METRIC(2, "availability", 0.9)

Test(plot_charts, a_storm_of_short_outages_looks_worse_than_one_long_outage)
{
    expect_csv("sensitivity", CALM_AND_STORMY METRIC(1, "lost_time", 1) METRIC(2, "lost_time", 35),
               CSV_OF_BOARD "\n" POINT("lost_time", 0, 1) POINT("lost_time", 20, 35));
}

Test(plot_charts, availability_stands_in_if_a_run_has_no_lost_time)
{
    expect_csv("sensitivity", CALM_AND_STORMY METRIC(1, "lost_time", 1),
               CSV_OF_BOARD "\n" POINT("availability", 0, 0.99) POINT("availability", 20, 0.9));
}

Test(plot_charts, a_variant_keeps_its_colour_and_one_without_a_value_is_named)
{
    struct database *d = plot_database(
        RUN_ROW(1, "a", 3, "{}") RUN_ROW(2, "b", 3, "{}") RUN_ROW(3, "c", 3, "{}")
            ELECTION(1, 1, "crash", "won", 0, 1, 2000000000)
                ELECTION(3, 1, "crash", "won", 0, 1, 3000000000) METRIC(1, "downtime.mean", 2)
                    METRIC(3, "downtime.mean", 3) METRIC(1, "false_failovers", 1)
                        METRIC(2, "false_failovers", 1) METRIC(3, "false_failovers", 1));
    static const char *const kinds[] = {"downtime", "election-time", "trade-off"};
    for (unsigned k = 0; k < sizeof kinds / sizeof *kinds; k++) {
        struct plot_request request = {.x = "downtime.mean"};
        struct chart chart = plot_chart(kinds[k], d, &request);
        expect_holds(chart.program_text, "look[1] = 1\n");
        expect_holds(chart.program_text, k < 2 ? "look[3] = 3\n" : "look[2] = 3\n");
        expect_holds(chart.legend[chart.legend_count - 1].text, "b: no");
        chart_free(&chart);
        request.variants = (const char *const[]){"c", NULL};
        chart = plot_chart(kinds[k], d, &request);
        cr_expect_str_eq(chart.panels[0].tags[0].style, "linetype 3", "%s", kinds[k]);
        expect_holds(chart.program_text, "look[1] = 3\n");
        chart_free(&chart);
    }
    database_close(d);
}

/* The open election began just before the end of the run. */
Test(plot_charts, a_percentile_is_that_of_the_table)
{
    struct database *d
        = plot_database(RUN_ROW(1, "v", 3, "{}") METRIC(1, "election_time.p50", 1)
                            ELECTION(1, 1, "crash", "won", 0, 0, 1000000000)
                                ELECTION(1, 2, "crash", "won", 0, 0, 2000000000)
                                    ELECTION(1, 3, "crash", "open", 0, 59990000000, NULL));
    struct chart chart = plot_chart("election-time", d, &plain);
    expect_holds(chart.notes, "v: p50 ≥ 1 s; 1\u00a0did\u00a0not\u00a0end");
    chart_free(&chart);
    chart = plot_chart("trade-off", d,
                       &(struct plot_request){.x = "election_time.p50", .y = "election_time.p50"});
    expect_holds(chart.csv_text, "\n\"v\",1,");
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, messages_are_averaged_by_size_of_the_cluster)
{
    expect_csv("messages",
               RUN_ROW(1, "cluster.nodes=5", 5, "{\"cluster.nodes\":\"5\"}")
                   RUN_ROW(2, "cluster.nodes=3", 3, "{\"cluster.nodes\":\"3\"}")
                       METRIC(1, "messages_per_election", 8) METRIC(2, "messages_per_election", 4),
               CSV_OF_BOARD "\n" POINT("messages_per_election", 3, 4)
                   POINT("messages_per_election", 5, 8));
}

Test(plot_charts, clusters_of_a_single_size_show_no_growth)
{
    struct database *d
        = plot_database(RUN_ROW(1, "", 5, "{}") METRIC(1, "messages_per_election", 8));
    struct chart chart = plot_chart("messages", d, &plain);
    cr_assert_not_null(chart.empty);
    expect_holds(chart.empty, "all clusters have 5 nodes");
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, more_variants_than_colours_have_a_row_each)
{
    struct database *d = plot_database(
        RUN_ROW(1, "a", 3, "{}") RUN_ROW(2, "b", 3, "{}") RUN_ROW(3, "c", 3, "{}")
            RUN_ROW(4, "d", 3, "{}") RUN_ROW(5, "e", 3, "{}") RUN_ROW(6, "f", 3, "{}")
                RUN_ROW(7, "g", 3, "{}") RUN_ROW(8, "h", 3, "{}") RUN_ROW(9, "i", 3, "{}")
                    ELECTION(2, 1, "crash", "won", 0, 1, 2000000000)
                        ELECTION(9, 1, "crash", "won", 0, 1, 3000000000)
                            ELECTION(3, 1, "crash", "open", 0, 1, NULL));
    struct chart chart = plot_chart("downtime", d, &plain);
    cr_assert_eq(chart.panels[0].y.mark_count, 9);
    cr_expect_str_eq(chart.panels[0].tags[0].text, "none in 60 s");
    expect_holds(chart.panels[0].tags[2].text, "p50 ≥ 60 s; 1");
    expect_holds(chart.program_text, "\n2 NaN NaN 1.2 ");
    expect_holds(chart.program_text, "\n2 3 3 9.2 ");
    chart_free(&chart);
    chart = plot_chart("downtime", d,
                       &(struct plot_request){.variants = (const char *const[]){"i", NULL}});
    cr_expect_str_eq(chart.csv_text, CSV_OF_RUN_VALUES "\n\"i\",9,3,0\n");
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, an_empty_result_says_so_for_every_kind)
{
    struct database *d = plot_database(RUN_ROW(1, "a=1, b=1", 3, "{\"a\":\"1\",\"b\":\"1\"}")
                                           RUN_ROW(2, "a=2, b=2", 3, "{\"a\":\"2\",\"b\":\"2\"}"));
    for (const struct plot_kind *const *k = plot_kinds; *k != NULL; k++) {
        struct chart chart = plot_chart((*k)->name, d, &(struct plot_request){.x = NULL});
        const char *last = chart.legend_count > 0 ? chart.legend[chart.legend_count - 1].text : "";
        cr_expect(chart.empty != NULL || ((*k)->over_time && strcmp(last, "no usable leader") == 0),
                  "%s drew nothing and said nothing", (*k)->name);
        chart_free(&chart);
    }
    database_close(d);
}

Test(plot_charts, a_metric_that_does_not_exist_is_a_user_error)
{
    struct database *d
        = plot_database(RUN_ROW(1, "", 3, "{\"a\":\"1\"}") RUN_ROW(2, "", 3, "{\"a\":\"2\"}"));
    const char *metric = "downtme.mean";
    struct failure failure = {0};
    struct chart chart;
    cr_expect(!plot_build(plot_find("sensitivity"), d,
                          &(struct plot_request){.metrics = &metric, .metric_count = 1}, &chart,
                          &failure));
    cr_expect(failure.user);
    expect_holds(failure_text(&failure), "did you mean `downtime.mean`");
    chart_free(&chart);
    failure_clear(&failure);
    database_close(d);
}

Test(plot_charts, no_text_can_end_a_string_or_start_a_command)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    static const char hostile[] = "a\"b`c`\\d\n$1@f'{g}ü";
    chart_quote(out, hostile, strlen(hostile));
    cr_assert_eq(fclose(out), 0);
    cr_expect_str_eq(text,
                     "\"a\\042b\\140c\\140\\134d \\044\\061\\100f\\047\\173g\\175\\303\\274\"");
    free(text);
}

Test(plot_charts, a_spreadsheet_takes_no_text_for_a_formula)
{
    struct database *d = plot_database(RUN_ROW(1, "=1+1", 3, "{}")
                                           ELECTION(1, 1, "crash", "won", 0, 1, 2000000000));
    struct chart chart = plot_chart("downtime", d, &plain);
    expect_holds(chart.csv_text, "\"'=1+1\"");
    chart_free(&chart);
    database_close(d);
}

/* Draws a plot with gnuplot, and returns the picture. The caller frees it. */
static char *draw(const char *kind, struct database *d, const char *format)
{
    struct chart chart = plot_chart(kind, d, &plain);
    struct failure failure = {0};
    char *program = NULL, *picture = NULL;
    size_t program_size = 0, size = 0;
    FILE *out = open_memstream(&program, &program_size);
    plot_write_program(plot_find(kind), &chart, plot_format_find(format), out);
    cr_assert_eq(fclose(out), 0);
    out = open_memstream(&picture, &size);
    cr_assert(gnuplot_draw(program, program_size, plot_format_find(format)->medium, out, &failure),
              "%s", failure_text(&failure));
    cr_assert_eq(fclose(out), 0);
    cr_expect_gt(size, 1000);
    free(program);
    chart_free(&chart);
    return picture;
}

Test(plot_charts, gnuplot_draws_every_kind_the_same_again)
{
    struct database *d = plot_database(
        RUN_ROW(1, "a=1%, b=1", 3, "{\"a\":\"1%\",\"b\":\"1\"}")
            RUN_ROW(2, "a=2%, b=2", 5, "{\"a\":\"2%\",\"b\":\"2\"}") METRIC(1, "lost_time", 3)
                METRIC(2, "lost_time", 4) METRIC(1, "false_failovers", 3)
                    METRIC(2, "false_failovers", 4) METRIC(1, "messages_per_second", 1)
                        METRIC(1, "messages_per_election", 3) METRIC(2, "messages_per_election", 4)
                            ELECTION(1, 2, "crash", "won", 1, 2, 30000000000) LED(1, "n1", 1, 0, 10)
                                LED(1, "n2", 2, 8, 20));
    for (const struct plot_kind *const *k = plot_kinds; *k != NULL; k++) {
        char *first = draw((*k)->name, d, "svg"), *second = draw((*k)->name, d, "svg");
        cr_expect_str_eq(first, second);
        expect_holds(first, "</svg>");
        free(first);
        free(second);
    }
    database_close(d);
}

Test(plot_charts, an_election_that_took_no_time_is_told_as_it_was)
{
    struct database *d = plot_database(RUN_ROW(1, "v", 3, "{}") ELECTION(
        1, 1, "crash", "won", 0, 7, 7) ELECTION(1, 2, "crash", "won", 0, 1000, 1500));
    struct chart chart = plot_chart("election-time", d, &plain);
    cr_expect_str_eq(chart.csv_text, CSV_OF_RUN_VALUES "\n\"v\",1,0,0\n\"v\",1,5e-07,0\n");
    expect_holds(chart.notes, "v: p50 0 s");
    chart_free(&chart);
    database_close(d);
    d = plot_database(RUN_ROW(1, "v", 3, "{}") ELECTION(1, 1, "crash", "won", 0, 7, 7));
    free(draw("election-time", d, "svg"));
    database_close(d);
}

Test(plot_charts, times_of_0_stand_just_left_of_the_others_on_a_logarithmic_axis)
{
    struct database *d
        = plot_database(RUN_ROW(1, "v", 3, "{}") ELECTION(1, 1, "crash", "won", 0, 7, 7) ELECTION(
            1, 2, "crash", "won", 0, 0, 12000000) ELECTION(1, 3, "crash", "won", 0, 0, 2000000000));
    struct chart chart = plot_chart("election-time", d, &plain);
    const struct chart_axis *x = &chart.panels[0].x;
    cr_expect(x->logarithmic && x->from / x->factor > 0.003 && x->from / x->factor < 0.005);
    struct ticks ticks;
    ticks_choose(&ticks, x, 25, false);
    cr_expect_str_eq(ticks.all[ticks.count - 1].label.text, "0");
    cr_expect_float_eq(ticks.all[ticks.count - 1].at / x->factor, 0.005, 1e-9);
    cr_expect_geq(ticks.all[0].at / x->factor, 0.0099);
    chart_free(&chart);
    chart = plot_chart("election-time", d, &(struct plot_request){.x_range = "1ms..3s"});
    expect_holds(chart.notes, "0 is drawn at 5 ms.");
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, a_pdf_is_the_same_in_every_time_zone)
{
    struct database *d
        = plot_database(RUN_ROW(1, "v", 3, "{}") ELECTION(1, 1, "crash", "won", 0, 1, 2000000000));
    struct chart chart = plot_chart("downtime", d, &plain);
    const char *const zones[] = {"UTC0", "JST-9"};
    char *program = NULL, *pictures[2] = {NULL};
    size_t program_size = 0, sizes[2] = {0};
    FILE *out = open_memstream(&program, &program_size);
    plot_write_program(plot_find("downtime"), &chart, plot_format_find("pdf"), out);
    cr_assert_eq(fclose(out), 0);
    for (unsigned i = 0; i < 2; i++) {
        struct failure failure = {0};
        cr_assert_eq(setenv("TZ", zones[i], 1), 0);
        out = open_memstream(&pictures[i], &sizes[i]);
        cr_assert(gnuplot_draw(program, program_size, MEDIUM_PDF, out, &failure), "%s",
                  failure_text(&failure));
        cr_assert_eq(fclose(out), 0);
    }
    cr_assert_eq(sizes[0], sizes[1]);
    cr_expect_arr_eq(pictures[0], pictures[1], sizes[0]);
    free(pictures[0]);
    free(pictures[1]);
    free(program);
    chart_free(&chart);
    database_close(d);
}

Test(plot_charts, without_gnuplot_the_package_is_named)
{
    struct failure failure = {0};
    cr_assert_eq(setenv("PATH", "/nonexistent", 1), 0);
    cr_expect(!gnuplot_draw("", 0, MEDIUM_SVG, stdout, &failure));
    cr_expect(!failure.user);
    expect_holds(failure_text(&failure), "gnuplot-nox");
    failure_clear(&failure);
}
