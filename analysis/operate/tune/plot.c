/* The rows of a search as a picture: what they tolerate against what a crash costs. */
#include <math.h>

#include "analysis/operate/tune/answer.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/scatter.h"

struct point {
    const struct tune_candidate *candidate;
    double tolerance, crash;
};

/* The rows with finite figures, from left to right. */
static unsigned find_points(const struct tune *t, struct point points[TUNE_ROWS_MAX])
{
    unsigned count = 0;
    for (unsigned i = 0; i < t->row_count; i++) {
        const struct tune_candidate *c = t->rows[i];
        const struct point p = {c, tolerance_shortest(&c->tolerance), c->fix->crash.median};
        if (isinf(p.tolerance) || isinf(p.crash))
            continue;
        unsigned at = count++;
        for (; at > 0 && p.tolerance < points[at - 1].tolerance; at--)
            points[at] = points[at - 1];
        points[at] = p;
    }
    return count;
}

static void write_chart(const struct tune *t, const struct point *points, unsigned count,
                        struct chart *chart)
{
    struct scatter_point drawn[TUNE_ROWS_MAX];
    struct extent xs = {0}, ys = {0};
    for (unsigned i = 0; i < count; i++) {
        const struct tune_candidate *c = points[i].candidate;
        const char *mark = tune_row_mark(t, c);
        const double x = points[i].tolerance, y = points[i].crash;
        drawn[i] = (struct scatter_point){{x, x, x},
                                          {y, y, y},
                                          builder_format(&chart->arena, "%s%s%s", mark,
                                                         *mark != '\0' && c != t->now ? ": " : "",
                                                         tune_name(t, c)),
                                          .look = i,
                                          .best = true};
        for (unsigned k = i + 1; k < count; k++)
            drawn[i].best = drawn[i].best && points[k].crash >= y;
        extent_add(&xs, x, x, x);
        extent_add(&ys, y, y, y);
    }
    const struct scale x = scale_make(chart, &xs, UNIT_SECONDS,
                                      "Longest stall without a leader change", LOG_AUTOMATIC);
    const struct scale y
        = scale_make(chart, &ys, UNIT_SECONDS, "Outage after a crash", LOG_AUTOMATIC);
    chart->title = "Stall tolerance against the cost of a crash";
    chart->wide = true;
    chart_note(chart, "Worst kind of stall; median outage. The lower right is better.");
    scatter_write(chart, &(struct scatter){drawn, count, x, y, false});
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
    good = chart_finish(&chart) && good
               ? plot_draw(plot_find("trade-off"), &chart, plot_format_find(path), file, failure)
               : failure_set(failure, "out of memory");
    chart_free(&chart);
    return good;
}
