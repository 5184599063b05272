#include "analysis/plot/series.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/scale.h"

#define ROWS_MAX (CHART_PANELS_MAX / PLOT_METRICS_MAX)
#define GUIDE "linecolor rgb '#aaaaaa' linewidth 3" /* as in series.gp */

extern const char series_gp[];

static bool group_by(struct series_plot *plot, const char *key)
{
    const char *const keys[] = {plot->x.key, key};
    plot->rows = (struct axis){.count = 1};
    if (key != NULL)
        axis_read(&plot->rows, plot->runs, key);
    return runs_group(plot->runs, keys, key != NULL ? 2 : 1);
}

bool series_arrange(struct series_plot *plot, const char *key, unsigned few,
                    struct failure *failure)
{
    const char *keys[16];
    const bool chooses = group_by(plot, key) && key == NULL && plot->runs->series_count > few;
    const unsigned before = plot->runs->series_count;
    for (unsigned i = chooses ? runs_varied(plot->runs, keys, 16) : 0; i-- > 0;) {
        if (strcmp(keys[i], "algorithm") == 0 || !group_by(plot, keys[i]))
            continue;
        const unsigned after = plot->runs->series_count;
        if (plot->rows.count <= ROWS_MAX && after > 1 && 2 * after <= before)
            break;
        (void) group_by(plot, NULL);
    }
    if (key != NULL && (plot->rows.count > ROWS_MAX || strcmp(key, plot->x.key) == 0))
        return failure_set_user(
            failure,
            "--y takes a parameter that has at most %u values and is not on the x axis, not `%s`",
            ROWS_MAX, key);
    return arena_check(&plot->runs->arena, failure);
}

struct curves_panel {
    struct chart *chart;
    const struct series_plot *plot;
    const struct points *p;
    unsigned row;
    struct chart_panel *panel;
    struct scale y;
};

/* All rows of panels have the same scale. */
static struct scale scale_of(const struct curves_panel *c)
{
    const struct table *t = &c->p->table;
    const size_t stride = points_index(c->p, 1, 0, 0);
    /* A range that begins at 0 needs a linear axis. */
    struct extent extent = {.keeps_zero = !c->chart->axes_may_change && !c->plot->has_guides};
    enum chart_log wish = c->plot->y_log;
    for (size_t i = 0; i < t->count; i++) {
        if (points_have_value(c->p, i))
            extent_add(&extent, t->rows[i].estimate, t->rows[i].low, t->rows[i].high);
        extent_add(&extent, points_limit(c->p, i).value, NAN, NAN);
    }
    for (size_t i = 0; i < t->count; i++)
        for (size_t k = i + stride; points_have_value(c->p, i) && k < t->count; k += stride)
            if (points_have_value(c->p, k))
                scale_keep_apart(&extent, t->rows[i].estimate, t->rows[k].estimate, &wish);
    return scale_of_metric(c->chart, &extent, t->metric, wish);
}

/* Lines that grow with n and with n², from below the lowest point. */
static void write_guides(const struct curves_panel *c)
{
    const struct axis *x = c->p->x;
    double least = INFINITY;
    for (size_t i = 0; c->plot->has_guides && i < c->p->table.count; i++)
        if (c->p->table.rows[i].estimate > 0)
            least = fmin(least, c->p->table.rows[i].estimate / x->at[i % x->count]);
    const double slope = isinf(least) ? 0 : 0.8 * least * c->y.unit.factor;
    chart_number(c->chart, "slope", slope);
    chart_number(c->chart, "smallest", x->at[0]);
    if (slope == 0)
        return;
    c->panel->x.label = "Number of nodes n";
    c->panel->y.from = fmin(c->panel->y.from, slope * x->at[0]);
    chart_entry(c->chart, (struct chart_entry){"growth with n", .line = GUIDE " dashtype solid"});
    chart_entry(c->chart, (struct chart_entry){"growth with n²", .line = GUIDE " dashtype (3,2)"});
}

/* No line joins names, so their points stand beside each other. */
static double x_of(const struct curves_panel *c, unsigned series, unsigned i)
{
    const struct axis *x = c->p->x;
    if (x->kind == VALUES_NAMES)
        return x->place[i] + 0.7 * ((series + 0.5) / c->p->runs->series_count - 0.5);
    return c->panel->x.logarithmic && x->at[i] <= 0 ? (double) NAN : x->at[i] * c->panel->x.factor;
}

/* Whether the marks of a point also lie behind a point that has other caveats. */
static bool is_covered(const struct curves_panel *c, size_t at, double y)
{
    const size_t stride = points_index(c->p, 1, 0, 0);
    const char *own = caveats_words(c->chart, c->p->caveats[at]);
    for (size_t k = at % stride; *own != '\0' && k < c->p->table.count; k += stride) {
        const double other
            = ticks_place(&c->panel->y, scale_value(&c->y, c->p->table.rows[k].estimate));
        if (points_have_value(c->p, k)
            && strstr(caveats_words(c->chart, c->p->caveats[k]), own) == NULL
            && fabs(other - ticks_place(&c->panel->y, y)) < 2 * SCALE_TOUCHING)
            return true;
    }
    return false;
}

static void write_point(const struct curves_panel *c, size_t at, double x, double y,
                        struct chart_tag name)
{
    const struct table_row *row = &c->p->table.rows[at];
    /* A bar would make a problem that never occurred look as if it had. */
    const bool has_bar = !c->plot->is_overview || row->above_zero > 0;
    const double low = scale_end(&c->y, row->low),
                 high = has_bar ? scale_end(&c->y, row->high) : (double) NAN;
    CHART_ROW(c->chart, x, y, low, high);
    if (isfinite(low) && isfinite(high)) {
        chart_bar(c->chart, c->panel, (struct chart_bar){x, y, x, low});
        chart_bar(c->chart, c->panel, (struct chart_bar){x, y, x, high});
    }
    chart_tag(c->chart, c->panel, x, y, caveats_bound(c->chart, row->at_least));
    /* In an overview, the same marks in every panel would only hide the curves. */
    const bool is_first = c->p->table.metric == &metric_infos[c->plot->metrics[0]];
    const bool has_marks
        = !c->plot->is_overview || is_first || metric_gains_from_split_brain(c->p->table.metric);
    if (has_marks)
        caveats_ring(c->chart, c->panel, c->p->caveats[at], x, y);
    if (points_limit(c->p, at).result == OBJECTIVE_FAIL)
        chart_add_tag(c->chart, c->panel, (struct chart_tag){x, y, "FAIL", .style = name.style});
    else if (has_marks && is_covered(c, at, y))
        chart_add_tag(c->chart, c->panel, (struct chart_tag){x, y, name.text, .style = name.style});
}

/* Returns where the curve ends; NAN if it has no point. */
static double write_curve(const struct curves_panel *c, unsigned series, struct chart_tag name)
{
    struct chart_panel *panel = c->panel;
    double end = NAN;
    for (unsigned i = 0; i < c->p->x->count; i++) {
        const uint32_t at = points_index(c->p, series, i, c->row);
        const double x = x_of(c, series, i);
        if (points_have_value(c->p, at)) {
            const double y = scale_value(&c->y, c->p->table.rows[at].estimate);
            write_point(c, at, x, y, name);
            end = isnan(y) ? end : y;
        } else if (points_lack_leader(c->p, at)) {
            const struct chart_dot dot = {x, .style = name.style, .in_band = true};
            (void) ARRAY_APPEND(&c->chart->arena, panel->dots, panel->dot_count, dot);
            end = panel->y.band * (double) INFINITY;
            CHART_ROW(c->chart, x, NAN, NAN, NAN);
        }
    }
    return end;
}

static void write_limits(const struct curves_panel *c)
{
    double last = NAN;
    unsigned undecided = 0;
    for (size_t i = 0; i < c->p->table.count; i++) {
        const struct limit limit = points_limit(c->p, i);
        const double y = scale_value(&c->y, limit.value);
        undecided += limit.result == OBJECTIVE_TOO_FEW_RUNS;
        if (isnan(y) || y == last || i / c->p->x->count % c->plot->rows.count != c->row)
            continue;
        fprintf(c->chart->program,
                "set arrow from graph 0, first %.9g to graph 1, first %.9g nohead %s\n", y, y,
                legend_objective(c->chart, limit.text));
        last = y;
    }
    if (undecided > 0)
        chart_remark(c->chart, chart_words(c->chart, "too few runs to judge %s at %s",
                                           c->p->table.metric->name,
                                           phrase_counted(undecided, "point").text));
}

/* Names that need a heading belong into a legend with that title. So do those that each panel would
 * repeat, except in an overview, whose panels are far from the legend. */
static bool names_stand_beside_curves(const struct curves_panel *c)
{
    const bool are_short = legend_names_are_short(c->chart, c->p->runs); /* finds the heading */
    const bool has_heading = c->chart->legend_heading != NULL && *c->chart->legend_heading != '\0';
    const bool repeats = c->plot->metric_count * c->plot->rows.count > 1 && !c->plot->is_overview;
    return are_short && !has_heading && (!repeats || c->p->runs->series_count == 1);
}

static void write_panel(struct curves_panel *c)
{
    struct chart *chart = c->chart;
    const struct plot_runs *runs = c->p->runs;
    const struct metric_info *metric = c->p->table.metric;
    const struct axis *rows = c->p->y;
    struct chart_panel *panel = c->panel = chart_panel(chart);
    c->y = scale_of(c);
    panel->x = axis_to_scale(c->p->x, chart, c->plot->x_log);
    panel->y = c->y.axis;
    panel->metric = metric->name;
    const char *value
        = rows != NULL ? caption_setting(&chart->arena, rows->key, rows->texts[c->row]) : NULL;
    panel->heading = value;
    if (chart->wide && c->plot->metric_count > 1) {
        panel->heading = chart_words(chart, panel->y.logarithmic ? "%s (log\u00a0scale)" : "%s",
                                     scale_heading(&c->y, &panel->y));
        panel->y.label = value;
        panel->height = rows != NULL ? 9 : panel->height;
    }
    write_guides(c);
    for (size_t i = 0; panel->y.band == 0 && i < c->p->table.count; i++)
        if (points_lack_leader(c->p, i))
            panel->y.band = metric->less_is_better ? 1 : -1;
    panel->y.band_text = chart_words(chart, "no leader");
    write_limits(c);
    const bool joined = c->p->x->kind != VALUES_NAMES;
    const bool is_direct = joined && names_stand_beside_curves(c);
    struct legend_entry *legend = arena_array(&chart->arena, runs->series_count, sizeof *legend);
    const struct plot_run *only = NULL; /* a run of the panel, if that has one algorithm's curve */
    if (rows != NULL && runs->series_count == 1 && strcmp(rows->key, "algorithm") == 0)
        for (unsigned i = 0; only == NULL && i < c->p->x->count; i++)
            only = c->p->caveats[points_index(c->p, 0, i, c->row)].run;
    chart_block(chart, "points");
    for (unsigned i = 0; legend != NULL && i < runs->series_count; i++) {
        const char *name = only != NULL ? only->algorithm : names_of_series(chart, runs, i);
        const unsigned look = only != NULL ? legend_look_of_run(runs, only) : legend_look(runs, i);
        struct chart_tag end = {.text = name, TAG_MARGIN, legend_style(chart, look)};
        end.y = write_curve(c, i, end);
        CHART_ROW(chart, NAN, NAN, NAN, NAN); /* gnuplot does not count an index without rows */
        chart_series_end(chart);
        const bool is_named = is_direct || (runs->series_count == 1 && !joined);
        legend[i] = (struct legend_entry){!isnan(end.y), is_named ? NULL : name, look};
        if (isnan(end.y))
            legend[i].text
                = chart_words(chart, "%s: %s", name,
                              caveats_absence(chart, caveats_of_series(runs, i),
                                              chart_words(chart, "no value of %s", metric->name)));
        else if (is_direct && only == NULL)
            chart_add_tag(chart, panel, end);
    }
    chart_block_end(chart);
    chart_number(chart, "joined", joined);
    if (legend != NULL)
        legend_write(chart, runs, legend, joined);
}

static bool are_few(const struct points *p, struct failure *failure)
{
    const size_t stride = points_index(p, 1, 0, 0);
    unsigned count = 0;
    for (size_t i = 0, next = 0; i < p->table.count; i++)
        if (i >= next && p->caveats[i].runs > 0) {
            count++;
            next = (i / stride + 1) * stride;
        }
    return count <= CHART_LOOKS
           || failure_set_user(failure,
                               "one plot shows at most %u curves, but there are %u; choose "
                               "variants with --variant NAME, which can be repeated, or use a "
                               "heatmap for two varied parameters",
                               CHART_LOOKS, count);
}

bool series_draw(struct database *database, const struct series_plot *plot, struct chart *chart,
                 struct failure *failure)
{
    struct points all[PLOT_METRICS_MAX] = {0};
    const struct axis *rows = plot->rows.key != NULL ? &plot->rows : NULL;
    unsigned without = plot->runs->count;
    if (plot->x_log == LOG_YES && plot->x.kind >= VALUES_RANGES)
        return failure_set_user(failure,
                                "the values of %s are no numbers, so their axis cannot be "
                                "logarithmic; use --log y or none",
                                plot->x.key);
    bool good = true;
    for (unsigned m = 0; good && m < plot->metric_count; m++) {
        all[m] = (struct points){plot->runs, &plot->x, rows, .objectives = plot->objectives};
        good = points_read(database, &all[m], plot->metrics[m], chart, failure)
               && are_few(&all[m], failure);
        if (good)
            points_note_runs(chart, &all[m].table, "point", true);
        if (good)
            points_remark_on_failovers(chart, &all[m]);
    }
    for (size_t i = 0; good && i < all->table.count; i++)
        without -= all->caveats[i].runs;
    if (without > 0)
        chart_note(chart, "Left out: %s without %s.", phrase_counted(without, "run").text,
                   plot->x.key);
    chart->script = series_gp;
    chart->panel_metric = plot->metric_count * plot->rows.count > 1 ? all->table.metric : NULL;
    chart->row_length = rows != NULL && plot->metric_count > 1 ? plot->metric_count : 0;
    chart->wide = rows != NULL || (plot->is_overview && plot->metric_count > 1);
    for (unsigned place = 1; good && place <= plot->rows.count; place++) {
        unsigned row = 0;
        while (rows != NULL && rows->place[row] != place)
            row++;
        for (unsigned m = 0; m < plot->metric_count; m++)
            write_panel(&(struct curves_panel){chart, plot, &all[m], .row = row});
    }
    caveats_name_series(chart, plot->runs);
    for (unsigned m = 0; m < plot->metric_count; m++)
        table_free(&all[m].table);
    return good;
}
