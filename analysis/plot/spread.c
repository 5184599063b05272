#include "analysis/plot/spread.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/plot/caveats.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/scale.h"

#define BINS 40u
#define BELOW 0.2 /* of a row: the marks stand below its middle, and their text above */

extern const char spread_gp[];

enum { SHAPE_BOX = 1, SHAPE_POOLED }; /* as in spread.gp */

struct row_writing {
    struct chart *chart;
    const struct scale *scale;
    const struct spread_row *row;
    double y, colour;
};

unsigned spread_row_count(struct chart *chart, const struct plot_runs *runs)
{
    if (runs->series_count <= SPREAD_ROWS_MAX)
        return runs->series_count;
    chart_remark(chart,
                 chart_words(chart, "The first %u of %u variants; choose others with --variant",
                             SPREAD_ROWS_MAX, runs->series_count));
    return SPREAD_ROWS_MAX;
}

size_t spread_first(const struct run_value *sorted, size_t count)
{
    size_t first = 0;
    while (4 * (first + 1) < count && sorted[first].open)
        first++;
    return first;
}

/* By nearest rank, as in the tables. */
static double x_at(const struct row_writing *w, double share)
{
    const size_t rank = (size_t) fmax(ceil(share * (double) w->row->count), 1);
    return scale_value(w->scale, w->row->sorted[rank - 1].value);
}

static void write_box(const struct row_writing *w)
{
    const struct run_value *first = &w->row->sorted[spread_first(w->row->sorted, w->row->count)];
    const double least = scale_value(w->scale, first->value), most = x_at(w, 1);
    CHART_ROW(w->chart, SHAPE_BOX, least, most, w->y, 0, 0, w->colour);
    CHART_ROW(w->chart, SHAPE_BOX, least, least, w->y, 0.08, 0.08, w->colour);
    CHART_ROW(w->chart, SHAPE_BOX, most, most, w->y, 0.08, 0.08, w->colour);
    CHART_ROW(w->chart, SHAPE_BOX, x_at(w, 0.25), x_at(w, 0.75), w->y, 0.16, 0.16, w->colour);
    chart_note(w->chart, "Box: p25, median, p75. Whiskers: minimum, maximum.");
}

/* Each bin of a count holds equally many whole numbers. Others would show gaps that do not
 * exist. */
static void write_histogram(const struct row_writing *w)
{
    struct chart_axis bins = w->scale->axis;
    double counts[BINS] = {0}, most = 0;
    bool are_whole = bins.unit == UNIT_COUNT && !bins.logarithmic;
    for (size_t i = 0; i < w->row->count; i++)
        are_whole &= w->row->sorted[i].value == floor(w->row->sorted[i].value);
    if (are_whole) {
        bins.from = ceil(fmax(bins.from, 0)) - 0.5;
        bins.to = bins.from + BINS * ceil((bins.to - bins.from) / BINS);
    }
    for (size_t i = 0; i < w->row->count; i++) {
        const double place = ticks_place(&bins, scale_value(w->scale, w->row->sorted[i].value));
        if (place > -1e-9 && place < 1 + 1e-9)
            most = fmax(most, ++counts[(size_t) fmin(fmax(place * BINS, 0), BINS - 1)]);
    }
    for (unsigned i = 0; i < BINS; i++)
        if (counts[i] > 0)
            CHART_ROW(w->chart, SHAPE_BOX, ticks_value(&bins, (double) i / BINS),
                      ticks_value(&bins, (i + 1.0) / BINS), w->y + 0.26, 0.62 * counts[i] / most, 0,
                      w->colour);
    chart_note(w->chart, "Each row is scaled to its highest bar.");
}

struct chart_panel *spread_write(struct chart *chart, const struct plot_runs *runs,
                                 const struct spread_row *rows, const struct scale *scale,
                                 enum plot_style style)
{
    const unsigned count = spread_row_count(chart, runs);
    const bool has_bins = style == STYLE_HISTOGRAM;
    struct chart_panel *panel = chart_panel(chart);
    chart->script = spread_gp;
    panel->x = scale->axis;
    panel->y = chart_names(count, true);
    panel->least_height = (has_bins ? 4 : 2.5) * count;
    panel->height = (count > CHART_COLOURS ? 1 : 1.4) * panel->least_height;
    chart_block(chart, "marks");
    for (unsigned i = 0; i < count; i++) {
        const struct spread_row *row = &rows[i];
        const struct caveats caveats = caveats_of_series(runs, i);
        const char *colour = colour_of_look(legend_look_of_run(runs, caveats.run));
        const struct row_writing w
            = {chart, scale, row, i + 1 + BELOW, (double) strtol(colour + 1, NULL, 16)};
        const double x = scale_value(scale, row->pooled);
        const char *text = chart_words(chart, "%s%s", row->text, caveats_doubt(chart, caveats));
        struct chart_tag tag = {x, i + (has_bins ? 0.67 : 0.76), text, .place = TAG_ON};
        chart_mark(chart, &panel->y, i + 1,
                   caveats_with_design_gap(chart, runs, i, names_of_series(chart, runs, i)));
        const char *hazard = caveats_hazard(chart, caveats);
        panel->y.marks[i].colour = runs->several_algorithms ? colour : NULL;
        panel->y.marks[i].remark = hazard != NULL ? chart_words(chart, "(%s)", hazard) : NULL;
        if (row->count == 0)
            tag = (struct chart_tag){NAN, i + 1, text, TAG_ON, "rgb grey"};
        else if (has_bins)
            write_histogram(&w);
        else
            write_box(&w);
        CHART_ROW(chart, SHAPE_POOLED, x, x, w.y, has_bins ? 0.38 : 0.22, 0.24, 0);
        chart_add_tag(chart, panel, tag);
    }
    chart_block_end(chart);
    return panel;
}
