/* The plot `heatmap`: a metric over two varied parameters, with the same values as `compare`. */
#include <math.h>
#include <string.h>

#include "analysis/compare/answer/answer.h"
#include "analysis/plot/caveats.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/points.h"
#include "analysis/plot/rates.h"
#include "analysis/plot/scale.h"
#include "analysis/rate/words.h"

#define WRITTEN_COLUMNS_MAX 8u /* with more columns or rows, a bar explains the colours instead */
#define WRITTEN_ROWS_MAX 40u

static void write_csv(struct chart *chart, const struct points *p)
{
    chart->has_caveats = true;
    chart_csv_block(chart, CSV_OF_HEATMAP);
    for (unsigned i = 0; i < p->table.count; i++) {
        const unsigned column = i % p->x->count, row = i / p->x->count;
        chart_cell(chart, column + 1);
        chart_cell(chart, row + 1);
        points_write_estimate(chart, &p->table.rows[i]);
        chart_cell_text(chart, p->x->texts[column]);
        chart_cell_text(chart, p->y->texts[row]);
        chart_caveat_cells(chart, p->table.rows[i].at_least, p->caveats[i].untested);
        chart_csv_row_end(chart);
    }
}

/* The rates that the tables give only as a bound share the lightest shade. */
static double shade_of(const struct points *p, size_t at)
{
    const double value = p->table.rows[at].estimate;
    if (!p->has_rates)
        return value;
    return fmax(value, rate_display_floor(rates_unit(p->runs->answer).per_day));
}

/* Writes the colour and the text of each cell. Returns the width of the widest text. */
static double write_values(struct chart *chart, const struct points *p, const struct scale *shades,
                           bool turned)
{
    double widest = 0;
    chart_block(chart, "figures");
    for (unsigned i = 0; i < p->table.count; i++) {
        const struct table_row *cell = &p->table.rows[i];
        const struct caveats c = p->caveats[i];
        const bool led = !caveats_never_led(c), has_colour = cell->count > 0 && led;
        const char *bound = caveats_bound(chart, cell->at_least && led);
        const char *signs = caveats_doubt(chart, c), *hazard = caveats_hazard(chart, c);
        const struct phrase number = p->has_rates && has_colour
                                         ? points_rate_text(p, i)
                                         : caption_number(cell->estimate, shades->unit);
        const char *missing = caveats_rule_out(c, p->table.metric) ? "none" : "no value";
        missing = p->has_rates ? RATES_NO_ESTIMATE : missing;
        const char *text = chart_words(
            chart, "%s%s%s", bound,
            has_colour ? number.text
                       : caveats_absence(chart, c, cell->runs > 0 ? missing : "no run"),
            signs);
        const unsigned column = p->x->place[i % p->x->count], row = p->y->place[i / p->x->count];
        widest = fmax(widest, letters_width(text, strlen(text), false));
        chart_cell(chart, turned ? row : column);
        chart_cell(chart, turned ? column : row);
        chart_cell(chart, has_colour ? scale_value(shades, shade_of(p, i)) : NAN);
        chart_cell_text(chart, text);
        chart_cell_text(chart, chart_words(chart, "%s%s", bound, signs));
        chart_cell_text(chart, hazard != NULL ? hazard : "");
        CHART_ROW(chart, !led);
        if (!led || hazard != NULL)
            chart_entry(chart,
                        (struct chart_entry){
                            led ? hazard : chart_words(chart, "no leader in any run"),
                            .box = chart_words(chart, "fillcolor rgb %s fillstyle solid 1 noborder",
                                               led ? "split_colour" : "outage_colour")});
    }
    chart_block_end(chart);
    return widest;
}

/* Differences of a few percent must not take the whole range of shades. */
static void write_colours(struct chart *chart, const struct extent *e, const struct scale *shades,
                          const struct points *p)
{
    const struct metric_info *metric = p->table.metric;
    const bool logarithmic = shades->axis.logarithmic;
    double least = (logarithmic ? e->least_positive : e->least) * shades->unit.factor;
    double most = e->most * shades->unit.factor;
    if (metric->less_is_better)
        most = fmax(most, 1.5 * least);
    else if (!logarithmic)
        least = fmin(least, metric->unit == UNIT_RATIO ? fmax(most - fmax(100 - most, 1e-4) / 2, 0)
                                                       : most / 1.5);
    chart_number(chart, "less_is_better", metric->less_is_better);
    chart_number(chart, "logarithmic", logarithmic);
    chart_number(chart, "least", least);
    const struct chart_axis bar = {.from = least,
                                   .to = most > least * (1 + 1e-7) ? most : least + 1,
                                   .logarithmic = logarithmic,
                                   .has_rates = shades->axis.has_rates};
    struct ticks ticks;
    chart_number(chart, "most", bar.to);
    ticks_choose(&ticks, &bar, 9, true);
    fputs("set cbtics ", chart->program);
    ticks_write(chart->program, &ticks);
    fputc('\n', chart->program);
    if (logarithmic)
        chart_note(chart, "%s: the colour scale is logarithmic.", points_caption(p).text);
}

static bool write_chart(const struct points *p, const struct plot_request *request,
                        struct chart *chart)
{
    struct extent extent = {0};
    const struct table *table = &p->table;
    for (const struct table_row *cell = table->rows; cell < table->rows + table->count; cell++)
        if (cell->count > 0 && !caveats_never_led(p->caveats[cell - table->rows]))
            extent_add(&extent, shade_of(p, (size_t) (cell - table->rows)), NAN, NAN);
    if (extent.count == 0)
        return chart_empty(chart, "no %srun has a value of %s",
                           p->runs->untested.ended_early > 0 ? "complete " : "",
                           table->metric->name);
    /* Names are long, and read better beside rows than below columns. */
    const bool turned = request->x == NULL && request->y == NULL && p->x->kind >= VALUES_RANGES
                        && p->y->kind < VALUES_RANGES;
    const struct axis *across = turned ? p->y : p->x;
    const struct axis *upright = turned ? p->x : p->y;
    const bool written = across->count <= WRITTEN_COLUMNS_MAX && upright->count <= WRITTEN_ROWS_MAX;
    chart_note(chart, "Darker is worse.");
    if (!p->has_rates)
        points_note_runs(chart, table, "cell", false);
    struct chart_panel *panel = chart_panel(chart);
    const struct scale shades
        = p->has_rates ? scale_of_rates(chart, &extent)
                       : scale_of_metric(chart, &extent, table->metric, request->y_log);
    write_csv(chart, p);
    const double widest = write_values(chart, p, &shades, turned);
    write_colours(chart, &extent, &shades, p);
    chart_number(chart, "written", written);
    panel->heading = shades.axis.label;
    if (chart->panel_count == 1)
        chart->subject = chart_words(chart, "%s by %s and %s", points_caption(p).text,
                                     names_of_factor(chart, p->runs, across->key),
                                     names_of_factor(chart, p->runs, upright->key));
    panel->x = axis_evenly(across, chart, false);
    panel->y = axis_evenly(upright, chart, upright->kind == VALUES_NAMES);
    if (strcmp(upright->key, "algorithm") == 0)
        panel->y.label = NULL;
    panel->least_width = written ? (widest + 0.35) * across->count : panel->least_width;
    panel->least_height = 3;
    panel->height = fmin(fmax(3.2 * upright->count, 8), 18);
    panel->right = written ? 0 : 5.5;
    return true;
}

static bool read_axes(const struct plot_runs *runs, const struct plot_request *request,
                      struct axis *x, struct axis *y, struct failure *failure)
{
    const char *first = varied_key(runs, request->x, 0, "heatmap", failure);
    const char *second = first == NULL ? NULL : varied_key(runs, request->y, 1, "heatmap", failure);
    if (second != NULL && request->y == NULL && strcmp(first, second) == 0)
        second = varied_key(runs, NULL, 0, "heatmap", failure);
    if (second == NULL)
        return false;
    if (strcmp(first, second) == 0)
        return failure_set_user(failure,
                                "both axes of the heatmap would show %s; set --x and --y to "
                                "different parameters",
                                first);
    axis_read(x, runs, first);
    axis_read(y, runs, second);
    return axis_fits(x, failure) && axis_fits(y, failure);
}

/* Rejects runs with another difference: a mean over them would hide it. */
static bool one_series(struct plot_runs *runs, const struct axis *x, const struct axis *y,
                       struct failure *failure)
{
    const char *keys[] = {x->key, y->key, "algorithm"};
    /* A system brings its algorithm, unless the user has set that. */
    bool follows_system = strcmp(x->key, "system") == 0 || strcmp(y->key, "system") == 0;
    for (unsigned i = 0; i < runs->key_count; i++)
        follows_system &= strcmp(runs->keys[i].key, "algorithm") != 0;
    runs_group(runs, keys, follows_system ? 3 : 2);
    return runs->series_count == 1
           || failure_set_user(
               failure,
               "a heatmap of %s and %s shows one variant, but there are several (`%s`, `%s`…); "
               "choose one with --variant NAME",
               x->key, y->key, runs->labels[0], runs->labels[1]);
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    uint32_t metric;
    struct axis x, y;
    const unsigned count = request->metric_count;
    bool good = read_axes(runs, request, &x, &y, failure) && one_series(runs, &x, &y, failure);
    for (unsigned i = 0; good && (i == 0 || i < count); i++) {
        struct points p = {runs, &x, .y = &y};
        good = metric_choose(database, runs, count > 0 ? request->metrics[i] : NULL, &metric,
                             failure)
               && points_read(database, &p, metric, chart, failure)
               && points_take_rates(database, runs, &p, failure);
        chart->panel_metric = count > 1 ? p.table.metric : NULL;
        good = good && write_chart(&p, request, chart);
        table_free(&p.table);
    }
    return good;
}

extern const char heatmap_gp[];

const struct plot_kind heatmap_plot = {
    .name = "heatmap",
    .about = "a metric over two varied parameters (--metric, --x, --y)",
    .script = heatmap_gp,
    .metrics_max = PLOT_METRICS_MAX,
    .in_panels = true,
    .logs_y = true,
    .takes_x = true,
    .takes_y = true,
    .needs_all_runs = true,
    .build = build,
};
