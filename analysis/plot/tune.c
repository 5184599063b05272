#include "analysis/plot/tune.h"

#include <math.h>

#include "analysis/advice/tune/answer.h"
#include "analysis/plot/plot.h"

struct point {
    const struct tune_candidate *candidate;
    double rides_out, crash;
};

/* The rows with finite figures, from left to right. */
static unsigned find_points(const struct tune *t, struct point points[TUNE_ROWS_MAX])
{
    unsigned count = 0;
    for (unsigned i = 0; i < t->row_count; i++) {
        const struct tune_candidate *c = t->rows[i];
        const struct point p = {c, ride_out_shortest(&c->ride_out), c->cure->crash.usual};
        if (isinf(p.rides_out) || isinf(p.crash))
            continue;
        unsigned at = count++;
        for (; at > 0 && p.rides_out < points[at - 1].rides_out; at--)
            points[at] = points[at - 1];
        points[at] = p;
    }
    return count;
}

static void write_front(const struct point *points, unsigned count, struct chart *chart)
{
    chart_block(chart, "front", NULL);
    for (unsigned i = 0; i < count; i++) {
        bool beaten = false;
        for (unsigned k = i + 1; k < count; k++)
            beaten |= points[k].crash < points[i].crash;
        if (beaten)
            continue;
        chart_cell(chart, points[i].rides_out);
        chart_cell(chart, points[i].crash);
        chart_row_end(chart);
    }
    chart_block_end(chart);
}

static void write_chart(const struct tune *t, const struct point *points, unsigned count,
                        struct chart *chart)
{
    const char *labels[TUNE_ROWS_MAX];
    chart_block(chart, "points", "series,x,x_low,x_high,y,y_low,y_high,best,runs,label");
    for (unsigned i = 0; i < count; i++) {
        const struct tune_candidate *c = points[i].candidate;
        const char *mark = tune_row_mark(t, c);
        const double x = points[i].rides_out, y = points[i].crash;
        const double cells[]
            = {i + 1.0, x, x, x, y, y, y, c == t->best, (double) c->cure->crash.harms.runs};
        labels[i] = builder_format(&chart->arena, "%s%s%s", mark,
                                   *mark != '\0' && c != t->now ? ": " : "", tune_name(t, c));
        for (size_t k = 0; k < sizeof cells / sizeof *cells; k++)
            chart_cell(chart, cells[k]);
        chart_cell_text(chart, labels[i]);
        chart_row_end(chart);
    }
    chart_block_end(chart);
    write_front(points, count, chart);
    chart_texts(chart, "label", labels, count);
    chart_number(chart, "series", count);
    chart_text(chart, "x_label", "longest hiccup that is ridden out (s), more is better");
    chart_text(chart, "y_label", "outage after a crash (s), less is better");
    chart_number(chart, "x_zero", 1);
    chart_number(chart, "y_zero", 1);
    chart_text(chart, "headline", "What does it cost to ride out longer hiccups?");
    chart_text(chart, "subtitle", "the worst kind of hiccup, and the usual outage");
    chart->height = 1 + 0.03 * count;
}

bool tune_draw(const struct tune *t, const char *path, FILE *file, struct failure *failure)
{
    struct point points[TUNE_ROWS_MAX];
    struct chart chart = {0};
    const unsigned count = find_points(t, points);
    if (count == 0)
        return failure_set_user(failure, "there is no trade-off to draw, because the cluster does "
                                         "not recover from a crash; leave out -o");
    bool good = chart_begin(&chart);
    chart.wording = t->request.scenario->wording;
    if (good)
        write_chart(t, points, count, &chart);
    good = chart_finish(&chart) && good;
    good = good ? plot_draw(plot_find("trade-off"), &chart, plot_format_find(path), file, failure)
                : failure_set(failure, "out of memory");
    chart_free(&chart);
    return good;
}
