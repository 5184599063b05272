/* The candidates of a search as a picture: what they tolerate against what a crash costs. */
#include <math.h>

#include "analysis/operate/tune/tune.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/scatter.h"

/* The candidates with finite values, from left to right. */
static unsigned find_points(struct tune *t, struct scatter_point points[SHOWN_CANDIDATES_MAX])
{
    struct advice_search *search = &t->adviser.search;
    unsigned count = 0;
    for (const struct candidate_values *f = t->adviser.shown;
         f < t->adviser.shown + t->adviser.shown_count; f++) {
        const double x = tolerance_shortest(&f->tolerance), y = f->crash.median;
        const bool is_chosen = f->candidate == t->best && f->candidate != search->present;
        if (!f->is_measured || isinf(x) || isinf(y))
            continue;
        unsigned at = count++;
        for (; at > 0 && x < points[at - 1].x.estimate; at--)
            points[at] = points[at - 1];
        points[at] = (struct scatter_point){{x, x, x},
                                            {y, y, y},
                                            arena_format(&search->arena, "%s%s",
                                                         is_chosen ? "recommended: " : "",
                                                         candidate_name(search, f->candidate)),
                                            .is_chosen = is_chosen};
    }
    return count;
}

static void write_chart(struct scatter_point *drawn, unsigned count, struct chart *chart)
{
    struct extent xs = {0}, ys = {0};
    for (unsigned i = 0; i < count; i++) {
        const double x = drawn[i].x.estimate, y = drawn[i].y.estimate;
        drawn[i].look = i;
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
    scatter_write(chart, &(struct scatter){drawn, count, x, y, .choice = NULL});
}

bool tune_draw(struct tune *t, const char *path, FILE *file, struct failure *failure)
{
    struct scatter_point points[SHOWN_CANDIDATES_MAX];
    struct chart chart = {0};
    const unsigned count = find_points(t, points);
    if (count == 0)
        return failure_set_user(failure, "there is no trade-off to draw, because the cluster does "
                                         "not recover from a crash; leave out -o");
    chart_begin(&chart);
    chart.wording = t->adviser.scenario->wording;
    write_chart(points, count, &chart);
    chart_finish(&chart);
    const bool good
        = plot_draw(plot_find("trade-off"), &chart, plot_format_find(path), file, failure);
    chart_free(&chart);
    return good;
}
