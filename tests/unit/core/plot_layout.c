/* Axes, sizes and the layout of pictures. */
#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/plot/board/ruler.h"
#include "analysis/plot/scale.h"
#include "tests/unit/core/store_filled.h"

static struct chart_axis axis_for(enum metric_unit unit, double least, double most,
                                  enum chart_log wish)
{
    struct chart chart;
    struct extent e = {0};
    chart_begin(&chart);
    extent_add(&e, least, least, least);
    extent_add(&e, most, most, 1.1 * most);
    struct chart_axis axis = scale_make(&chart, &e, unit, "Words", wish).axis;
    axis.label = NULL;
    chart_free(&chart);
    return axis;
}

Test(plot_layout, positive_values_over_more_than_a_factor_of_20_get_a_logarithmic_axis)
{
    cr_expect(axis_for(UNIT_SECONDS, 0.1, 2.1, LOG_AUTOMATIC).logarithmic);
    cr_expect_not(axis_for(UNIT_SECONDS, 0.1, 1.9, LOG_AUTOMATIC).logarithmic);
    cr_expect_not(axis_for(UNIT_SECONDS, 0, 1000, LOG_AUTOMATIC).logarithmic);
    cr_expect_not(axis_for(UNIT_SECONDS, 0.1, 1000, LOG_NO).logarithmic);
    cr_expect(axis_for(UNIT_SECONDS, 0, 1, LOG_YES).logarithmic);
    cr_expect_not(axis_for(UNIT_SECONDS, 0, 0, LOG_YES).logarithmic);
}

Test(plot_layout, a_share_ends_at_100_percent)
{
    static const double least[] = {0, 0.01, 0.8, 0.99999, 1};
    for (size_t i = 0; i < sizeof least / sizeof *least; i++) {
        const struct chart_axis axis = axis_for(UNIT_RATIO, least[i], 1, LOG_AUTOMATIC);
        cr_expect(axis.to == 100 && axis.from >= 0 && axis.from < 100, "%g", least[i]);
        cr_expect_leq(axis.from, 100 * least[i]);
    }
}

Test(plot_layout, every_axis_has_two_different_numbers_whatever_its_range)
{
    static struct ticks ticks;
    for (int power = -7; power < 9; power++)
        for (unsigned step = 0; step < 40; step++) {
            const double least = 1.7 * pow(10, power), most = least * pow(1.5, step);
            const struct chart_axis axis
                = axis_for(UNIT_COUNT, least, most, step % 2 == 0 ? LOG_YES : LOG_NO);
            const char *last = "";
            unsigned labels = 0;
            ticks_choose(&ticks, &axis, 15, true);
            for (const struct tick *t = ticks.all; t < ticks.all + ticks.count; t++) {
                cr_assert_str_neq(t->label.text, last, "%g to %g", least, most);
                cr_assert_float_eq(strtod(t->label.text, NULL), t->at, 1e-6 * t->at + 1e-15);
                last = t->label.text;
                labels++;
            }
            cr_assert(ticks.all[0].at <= least && ticks.all[ticks.count - 1].at >= most,
                      "the ticks enclose %g to %g", least, most);
            cr_assert_geq(labels, 2, "%g to %g", least, most);
        }
}

Test(plot_layout, a_logarithmic_ruler_wastes_no_decade_and_keeps_its_numbers_apart)
{
    const struct board_panel panel
        = {.metric = &metric_infos[metric_find("lost_time", 9)], .is_logarithmic = true};
    for (unsigned i = 0; i < 200; i++) {
        const unsigned steps = 3 + i % 4;
        struct extent e = {0};
        extent_add(&e, 0.01 * pow(1.07, i), NAN, NAN);
        extent_add(&e, e.least * (21 + 3 * i), NAN, NAN);
        const struct ruler r = ruler_make(&panel, &e, steps);
        cr_assert(ruler_holds(&r, e.least) && ruler_holds(&r, e.most), "case %u", i);
        cr_assert(r.from >= e.least / 2.5 && r.to <= 2.5 * e.most, "case %u", i);
        cr_assert(r.count >= 2 && r.count <= steps + 1, "case %u", i);
        cr_assert(r.ticks[0].at == r.from && r.ticks[r.count - 1].at == r.to, "case %u", i);
    }
}

Test(plot_layout, a_text_breaks_at_spaces_and_never_inside_a_character)
{
    struct lines lines = letters_wrap("one two three", 7.5 * LETTERS_CELL, 4, true);
    cr_expect(lines.count == 2 && lines.all[0].length == 7 && !lines.cut);
    lines = letters_wrap("ääääääääää", 3.5 * LETTERS_CELL, 2, true);
    cr_expect(lines.count == 2 && lines.all[0].length == 6 && lines.all[1].length == 2
              && lines.cut);
}

Test(plot_layout, a_size_is_in_pixels_centimetres_or_inches)
{
    static const char *const wrong[]
        = {"",         "x",       "800x",        "8.5x6",     "8.5cmx600", "0x0",
           "-8cmx6cm", "1e3x500", "8cmx6cmx2cm", "99999x400", "1.2.3cm",   "nanxnan"};
    struct canvas_size size;
    struct failure failure = {0};
    cr_expect(canvas_size_read("800x600", &size, &failure) && size.width == 800
              && size.height == 600 && !size.in_points);
    cr_expect(canvas_size_read("3.5inx2in", &size, &failure) && size.width == 252
              && size.height == 144 && size.in_points);
    cr_assert(canvas_size_read("2.54cm", &size, &failure));
    cr_expect(fabs(size.width - 72) < 1e-9 && size.height == 0);
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        cr_expect(!canvas_size_read(wrong[i], &size, &failure) && failure.user, "%s", wrong[i]);
        failure_clear(&failure);
    }
}

#define POINT(run, name, nodes, value)                                                             \
    RUN_ROW(run, name ", k=" #nodes, 3, "{\"k\":\"" #nodes "\"}")                                  \
    "INSERT INTO metric (run_id, name, value) VALUES (" #run ",'lost_time'," #value "),(" #run     \
    ",'elections'," #run ");"

Test(plot_layout, each_curve_is_named_at_its_end_even_if_another_one_hides_it)
{
    struct database *d = plot_database(POINT(1, "a", 1, 5) POINT(2, "a", 2, 9) POINT(
        3, "b", 1, 9) POINT(4, "b", 2, 5) POINT(5, "c", 1, 5.01) POINT(6, "c", 2, 9));
    struct chart chart = plot_chart("sensitivity", d, &(struct plot_request){0});
    struct builder b;
    plot_write_program(plot_find("sensitivity"), &chart, plot_format_find("gp"),
                       builder_open(&b, &chart.arena));
    const char *program = builder_close(&b);
    const char *a = strstr(program, "label \"a\""), *c = strstr(program, "label \"c\"");
    cr_assert(a != NULL && c != NULL);
    cr_expect_neq(strtod(strstr(a, ", first ") + 8, NULL), strtod(strstr(c, ", first ") + 8, NULL));
    cr_expect_str_eq(chart.panels->board->panels->title, "Lost time per run");
    chart_free(&chart);
    database_close(d);
}

Test(plot_layout, an_axis_is_logarithmic_if_its_values_span_more_than_twentyfold)
{
    struct database *d = plot_database(POINT(1, "a", 1, 1) POINT(2, "a", 2, 1) POINT(3, "b", 1, 1.2)
                                           POINT(4, "b", 2, 21));
    struct chart chart = plot_chart("sensitivity", d, &(struct plot_request){0});
    cr_expect(chart.panels->board->panels->is_logarithmic);
    chart_free(&chart);
    database_close(d);
}

Test(plot_layout, several_metrics_have_a_panel_each_which_stand_side_by_side_unless_narrow)
{
    static const char *const metrics[] = {"lost_time", "elections"};
    struct database *d = plot_database(POINT(1, "a", 1, 5) POINT(2, "a", 2, 9) POINT(3, "b", 1, 9));
    struct chart chart = plot_chart("sensitivity", d,
                                    &(struct plot_request){.metrics = metrics, .metric_count = 2});
    cr_expect(chart.panels->board->panel_count == 2);
    cr_expect_str_eq(chart.csv_text, CSV_OF_BOARD "\n"
                                                  "\"lost_time\",\"\",\"a\",1,5,,,1,0,0\n"
                                                  "\"lost_time\",\"\",\"a\",2,9,,,1,0,0\n"
                                                  "\"lost_time\",\"\",\"b\",1,9,,,1,0,0\n"
                                                  "\"elections\",\"\",\"a\",1,1,,,1,0,0\n"
                                                  "\"elections\",\"\",\"a\",2,2,,,1,0,0\n"
                                                  "\"elections\",\"\",\"b\",1,3,,,1,0,0\n");
    struct canvas canvas = canvas_make(&chart, MEDIUM_PDF, (struct canvas_size){240, 0, true, 0});
    cr_expect(canvas.frame.sheet.height > 30 && canvas.font == 7, "in one column");
    canvas = canvas_make(&chart, MEDIUM_PDF, (struct canvas_size){500, 200, true, 0});
    cr_expect(canvas.frame.sheet.height < 30 && canvas.shrunk == 1, "side by side");
    canvas = canvas_make(&chart, MEDIUM_PDF, (struct canvas_size){240, 100, true, 0});
    cr_expect(canvas.shrunk < 0.85 && canvas.frame.lacks_height == 0, "with smaller letters");
    chart_free(&chart);
    chart = plot_chart("sensitivity", d, &(struct plot_request){0});
    cr_expect(chart.panel_count == 1 && chart.legend_count == 0, "short names need no legend");
    chart_free(&chart);
    database_close(d);
}

Test(plot_layout, every_metric_has_a_caption_without_an_identifier)
{
    for (uint32_t i = 0; i < metric_count(); i++) {
        const struct phrase caption = caption_metric(&metric_infos[i]);
        cr_expect_null(strpbrk(caption.text, "._"), "%s", caption.text);
        for (uint32_t k = 0; k < i; k++) {
            const struct phrase earlier = caption_metric(&metric_infos[k]);
            cr_expect_str_neq(caption.text, earlier.text);
        }
    }
    const struct phrase mean = caption_metric(&metric_infos[metric_find("downtime.mean", 13)]);
    cr_expect_str_eq(mean.text, "Mean outage");
}
