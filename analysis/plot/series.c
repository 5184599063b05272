#include "analysis/plot/series.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/scale.h"
#include "sim/observe/metric_aliases.h"
#include "sim/observe/metric_traits.h"

#define COLUMNS_MAX 4u /* of facets, on a page */
#define ROWS_MAX 5u
#define DODGE_WIDTH 0.08   /* share of the x axis, for all series together */
#define FACETS_HEIGHT 44.0 /* em, for all rows together, if each then has a usable height */
#define GROWTH_SPAN 2.0    /* a logarithmic axis would exaggerate smaller differences */
#define GUIDE "linecolor rgb '#aaaaaa' linewidth 3" /* as in series.gp */

extern const char series_gp[];

_Static_assert(CHART_PANELS_MAX >= PLOT_METRICS_MAX * CHART_FACETS_MAX,
               "each metric has its facets");

bool series_assign(struct series_plot *plot, const struct plot_request *request, const char *x,
                   struct failure *failure)
{
    struct plot_runs *runs = plot->runs;
    struct factors *f = &plot->factors;
    struct view view = {.series = request->series, .x = x, .panels = request->y};
    *f = factors_assign(runs->groups, runs->contenders, &view, &runs->arena);
    if (factors_find_wanted(f, x) == NULL) /* an axis can also show a key that named variants set */
        view.x = NULL;
    if (!factors_check(f, &view, failure))
        return false;
    const struct factor *y = factors_find(f, request->y);
    if (y != NULL && (y->count > CHART_FACETS_MAX || y->role != FACTOR_PANEL))
        return failure_set_user(
            failure,
            "--y takes a parameter that has at most %u values and is not on the x axis, not `%s`",
            CHART_FACETS_MAX, y->key);
    while (factors_levels(f, FACTOR_PANEL) > CHART_FACETS_MAX)
        (void) factors_fix_last(f, request->y);
    return true;
}

const char *series_x_key(const struct series_plot *plot)
{
    const struct factor *x = factors_first(&plot->factors, FACTOR_X);
    return x != NULL && x->is_setting ? x->key : NULL;
}

void series_tell_fixed(struct chart *chart, const struct factors *f, const struct contenders *all)
{
    unsigned unsafe = 0;
    bool has_only_late_writes = false;
    if (factors_first(f, FACTOR_FIXED) == NULL)
        return;
    for (uint32_t i = 0; all != NULL && i < all->count; i++) {
        const struct problems *problems = &all->all[i].problems;
        if (factors_show(f, i))
            continue;
        const bool has_two_writers = problems_have(problems, PROBLEM_SPLIT_BRAIN);
        unsafe += has_two_writers || problems_have(problems, PROBLEM_LOST_WRITES);
        has_only_late_writes |= has_two_writers && !problems_have_overlap(problems);
    }
    chart->subtitle = chart_words(chart, "Only for %s; --variant selects other values.",
                                  factors_fixed_name(f, &chart->arena));
    if (unsafe > 0)
        chart->subtitle = chart_words(chart, "%s Not shown: %s with split brain%s or lost writes.",
                                      chart->subtitle, phrase_counted(unsafe, "variant").text,
                                      has_only_late_writes ? ", " LATE_WRITES_LABEL : "");
}

/* ---- Facets ---------------------------------------------------------------------------------- */

static unsigned count_facets(const struct series_plot *plot)
{
    return factors_levels(&plot->factors, FACTOR_PANEL);
}

/* Whether the first factor of the panels makes the columns, and the others the rows, as in
 * ggplot2's facet_grid(). Otherwise the panels fill one row after another, as in facet_wrap(). */
static bool is_crossed(const struct series_plot *plot)
{
    const struct factor *first = factors_first(&plot->factors, FACTOR_PANEL);
    if (first == NULL || first->count > COLUMNS_MAX)
        return false;
    const unsigned rows = count_facets(plot) / first->count;
    return rows > 1 && rows <= ROWS_MAX;
}

static unsigned count_columns(const struct series_plot *plot)
{
    if (is_crossed(plot))
        return factors_first(&plot->factors, FACTOR_PANEL)->count;
    const double rows = ceil((double) count_facets(plot) / COLUMNS_MAX);
    return (unsigned) ceil(count_facets(plot) / rows);
}

/* The level of the panels' factors at a place, which counts row by row. */
static unsigned level_at(const struct series_plot *plot, unsigned place)
{
    if (!is_crossed(plot))
        return place;
    const unsigned columns = count_columns(plot), rows = count_facets(plot) / columns;
    return place % columns * rows + place / columns;
}

/* Gives the panel at a place its size and its headings. */
static void make_facet(struct chart *chart, const struct series_plot *plot, unsigned place,
                       struct chart_panel *panel)
{
    const unsigned columns = count_columns(plot), column = place % columns, row = place / columns;
    const double rows = plot->metric_count * ceil((double) count_facets(plot) / columns);
    struct factors others = plot->factors;
    struct arena *arena = &chart->arena;
    panel->height = fmin(fmax(FACETS_HEIGHT / rows, 8), 13);
    panel->least_width = 5;
    if (!is_crossed(plot)) {
        panel->heading
            = names_own_or_given(chart, factors_level_name(&others, FACTOR_PANEL, place, arena));
        return;
    }
    const struct factor *first = factors_first(&others, FACTOR_PANEL);
    others.all[first - others.all].role = FACTOR_FIXED;
    if (row == 0)
        panel->heading = names_own_or_given(chart, factor_caption(first, column, arena));
    if (column + 1 == columns)
        panel->row_heading
            = names_own_or_given(chart, factors_level_name(&others, FACTOR_PANEL, row, arena));
}

/* ---- One panel ------------------------------------------------------------------------------- */

struct curves_panel {
    struct chart *chart;
    const struct series_plot *plot;
    const struct points *p;
    struct point_marks *marks;
    unsigned level;           /* of the factors of the panels */
    enum chart_log durations; /* see scale_of_durations() */
    struct chart_panel *panel;
    struct scale y;
    bool dodges; /* the series stand a little apart along the x axis */
};

/* The values of all panels of a metric. Can change an automatic *wish. */
static struct extent extent_of(const struct curves_panel *c, enum chart_log *wish)
{
    const struct table *t = &c->p->table;
    const size_t stride = points_index(c->p, 1, 0, 0);
    /* A range that begins at 0 needs a linear axis. */
    struct extent extent = {.keeps_zero = !c->chart->axes_may_change && !c->plot->has_guides};
    for (size_t i = 0; i < t->count; i++) {
        const struct point_bar bar = points_bar(&t->rows[i]);
        if (points_have_value(c->p, i))
            extent_add(&extent, t->rows[i].estimate, bar.low, bar.high);
        extent_add(&extent, points_limit(c->p, i).value, NAN, NAN);
    }
    for (size_t i = 0; i < t->count; i++)
        for (size_t k = i + stride; points_have_value(c->p, i) && k < t->count; k += stride)
            if (points_have_value(c->p, k))
                scale_keep_apart(&extent, t->rows[i].estimate, t->rows[k].estimate, wish);
    return extent;
}

static struct scale scale_of(const struct curves_panel *c)
{
    const struct metric_info *metric = c->p->table.metric;
    const bool follows_x = c->durations != LOG_AUTOMATIC && metric->unit == UNIT_SECONDS;
    enum chart_log wish = follows_x ? c->durations : c->plot->y_log;
    const struct extent extent = extent_of(c, &wish);
    if (c->plot->shows_growth && extent.most >= GROWTH_SPAN * extent.least_positive)
        wish = LOG_YES;
    return scale_of_metric(c->chart, &extent, metric, wish);
}

/* A duration over a duration is often a straight line, which unequal scales would bend. So if one
 * of these axes needs a logarithmic scale, all get it, or else none. LOG_AUTOMATIC: the plot has no
 * such pair, or the user has chosen the scales. */
static enum chart_log scale_of_durations(struct chart *chart, const struct series_plot *plot,
                                         const struct points *all)
{
    const bool is_chosen = plot->x_log != LOG_AUTOMATIC || plot->y_log != LOG_AUTOMATIC;
    if (is_chosen || plot->x.kind != VALUES_DURATIONS)
        return LOG_AUTOMATIC;
    const struct extent x = axis_extent(&plot->x);
    const bool x_needs_log = scale_is_logarithmic(&x, LOG_AUTOMATIC);
    bool has_pair = false, y_needs_log = false, each_y_needs_log = true;
    for (const struct points *p = all; p < all + plot->metric_count; p++) {
        if (p->table.metric->unit != UNIT_SECONDS)
            continue;
        enum chart_log wish = LOG_AUTOMATIC;
        const struct extent y = extent_of(&(struct curves_panel){chart, plot, .p = p}, &wish);
        has_pair |= y.positive > 0;
        y_needs_log |= scale_is_logarithmic(&y, wish);
        each_y_needs_log &= scale_is_logarithmic(&y, wish) || y.positive == 0;
    }
    if (!has_pair)
        return LOG_AUTOMATIC;
    /* A range or an overlay can add a 0 to an axis that is linear by itself. */
    if (chart->axes_may_change)
        return x_needs_log && each_y_needs_log ? LOG_YES : LOG_NO;
    return x.least > 0 && (x_needs_log || y_needs_log) ? LOG_YES : LOG_NO;
}

bool series_counts_messages(const struct metric_info *metric)
{
    return metric_traits_of(metric).subject == ABOUT_MESSAGES && metric->unit == UNIT_COUNT;
}

/* Besides `messages`, any count of messages over the size has them, if they are straight. */
static bool has_guides(const struct curves_panel *c)
{
    const bool counts_messages = series_counts_messages(c->p->table.metric);
    const bool is_over_size = strcmp(c->p->x->key, "cluster.nodes") == 0;
    const bool is_log_log = c->panel->x.logarithmic && c->panel->y.logarithmic;
    return c->plot->has_guides || (counts_messages && is_over_size && is_log_log);
}

/* Lines that grow with n, n log n and n², from below the lowest point. */
static void write_guides(const struct curves_panel *c)
{
    const struct axis *x = c->p->x;
    double least = INFINITY;
    for (size_t i = 0; has_guides(c) && i < c->p->table.count; i++)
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
    chart_entry(c->chart,
                (struct chart_entry){"growth with n log n", .line = GUIDE " dashtype (14,6)"});
    chart_entry(c->chart, (struct chart_entry){"growth with n²", .line = GUIDE " dashtype (3,2)"});
}

/* Whether one series covers another one at most of its points, or hides that it had no leader. */
static bool has_covered_series(const struct curves_panel *c)
{
    const struct table *t = &c->p->table;
    const size_t stride = points_index(c->p, 1, 0, 0);
    for (size_t a = 0; a < t->count; a += stride)
        for (size_t b = a + stride; b < t->count; b += stride) {
            size_t covered = 0;
            for (size_t i = 0; i < stride; i++) {
                if (points_lack_leader(c->p, a + i) && points_lack_leader(c->p, b + i))
                    return true;
                if (!points_have_value(c->p, a + i) || !points_have_value(c->p, b + i))
                    continue;
                const double own
                    = ticks_place(&c->y.axis, scale_value(&c->y, t->rows[a + i].estimate));
                const double other
                    = ticks_place(&c->y.axis, scale_value(&c->y, t->rows[b + i].estimate));
                covered += fabs(own - other) < SCALE_TOUCHING;
            }
            if (2 * covered > stride)
                return true;
        }
    return false;
}

/* Each point must stay nearest to its own value. */
static double dodge_width(const struct curves_panel *c)
{
    const struct chart_axis *axis = &c->panel->x;
    double width = DODGE_WIDTH;
    for (const struct chart_mark *m = axis->marks + 1; m < axis->marks + axis->mark_count; m++)
        width = fmin(width, (ticks_place(axis, m->at) - ticks_place(axis, m[-1].at)) / 2);
    return width;
}

/* No line joins names, so their points stand beside each other. */
static double x_of(const struct curves_panel *c, unsigned series, unsigned i)
{
    const struct axis *x = c->p->x;
    const double offset = (series + 0.5) / c->p->runs->series_count - 0.5;
    if (x->kind == VALUES_NAMES)
        return x->place[i] + 0.7 * offset;
    const struct chart_axis *axis = &c->panel->x;
    const double value = x->at[i] * axis->factor;
    if (axis->logarithmic && value <= 0)
        return NAN;
    return c->dodges ? ticks_value(axis, ticks_place(axis, value) + dodge_width(c) * offset)
                     : value;
}

static void write_point(const struct curves_panel *c, size_t at, double x, double y, unsigned look)
{
    const struct table_row *row = &c->p->table.rows[at];
    /* A bar would make a problem that never occurred look as if it had. */
    const bool has_bar = !c->plot->is_overview || row->above_zero > 0;
    const struct point_bar bar = points_bar(row);
    const double low = scale_end(&c->y, bar.low),
                 high = has_bar ? scale_end(&c->y, bar.high) : (double) NAN;
    CHART_ROW(c->chart, x, y, low, high);
    if (isfinite(low) && isfinite(high)) {
        chart_bar(c->chart, c->panel, (struct chart_bar){x, y, x, low});
        chart_bar(c->chart, c->panel, (struct chart_bar){x, y, x, high});
    }
    caveats_mark(c->chart, c->panel, c->marks,
                 (struct marked_point){x, y, c->p->caveats[at], row->at_least, look, .size = 1});
    if (points_limit(c->p, at).result == OBJECTIVE_FAIL)
        chart_add_tag(c->chart, c->panel,
                      (struct chart_tag){x, y, "FAIL", .style = legend_style(c->chart, look)});
}

/* Returns where the curve ends; NAN if it has no point. */
static double write_curve(const struct curves_panel *c, unsigned series, unsigned look)
{
    struct chart_panel *panel = c->panel;
    double end = NAN;
    for (unsigned i = 0; i < c->p->x->count; i++) {
        const uint32_t at = points_index(c->p, series, i, c->level);
        const double x = x_of(c, series, i);
        if (points_have_value(c->p, at)) {
            const double y = scale_value(&c->y, c->p->table.rows[at].estimate);
            write_point(c, at, x, y, look);
            end = isnan(y) ? end : y;
        } else if (points_lack_leader(c->p, at)) {
            const struct chart_dot dot
                = {x, .style = legend_style(c->chart, look), .in_band = true};
            ARRAY_APPEND(&c->chart->arena, panel->dots, panel->dot_count, dot);
            end = panel->y.band * (double) INFINITY;
            CHART_ROW(c->chart, x, NAN, NAN, NAN);
        } else if (c->p->caveats[at].runs > 0) { /* a line would suggest a value here */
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
        if (isnan(y) || y == last || i / c->p->x->count % count_facets(c->plot) != c->level)
            continue;
        fprintf(c->chart->program,
                "set arrow from graph 0, first %.9g to graph 1, first %.9g nohead %s\n", y, y,
                legend_objective(c->chart, limit.text));
        last = y;
    }
    if (undecided > 0)
        chart_remark(c->chart, chart_words(c->chart, "too few runs to judge %s at %s",
                                           metric_printed_name(c->p->table.metric->name),
                                           phrase_counted(undecided, "point").text));
}

/* Names that need a heading belong into a legend with that title. So do those that each panel would
 * repeat, except in an overview, whose panels are far from the legend. */
static bool names_stand_beside_curves(const struct curves_panel *c)
{
    const bool are_short = legend_names_are_short(c->chart, c->p->runs); /* finds the heading */
    const bool has_heading = c->chart->legend_heading != NULL && *c->chart->legend_heading != '\0';
    const bool slopes_need_width = c->plot->shows_growth && c->plot->metric_count > 1;
    if (count_facets(c->plot) > 1 || slopes_need_width)
        return false;
    const bool repeats = c->plot->metric_count > 1 && !c->plot->is_overview;
    return are_short && !has_heading && (!repeats || c->p->runs->series_count == 1);
}

static bool is_drawn_anywhere(const struct points *p, unsigned series)
{
    for (uint32_t i = points_index(p, series, 0, 0); i < points_index(p, series + 1, 0, 0); i++)
        if (points_have_value(p, i) || points_lack_leader(p, i))
            return true;
    return false;
}

/* Why a series has no point. A logarithmic axis can leave out all of its values. */
static const char *absence_of(const struct curves_panel *c, unsigned series)
{
    const char *metric = metric_printed_name(c->p->table.metric->name);
    if (is_drawn_anywhere(c->p, series))
        return chart_words(c->chart, "%s is 0", metric);
    return caveats_absence(c->chart, caveats_of_series(c->p->runs, series),
                           chart_words(c->chart, "no value of %s", metric));
}

static void write_panel(struct curves_panel *c, unsigned place)
{
    struct chart *chart = c->chart;
    const struct plot_runs *runs = c->p->runs;
    const struct metric_info *metric = c->p->table.metric;
    const bool is_facet = count_facets(c->plot) > 1;
    const struct factor *algorithm = factors_find(&c->plot->factors, "algorithm");
    struct chart_panel *panel = c->panel = chart_panel(chart);
    c->y = scale_of(c);
    panel->x = axis_to_scale(c->p->x, chart,
                             c->durations != LOG_AUTOMATIC ? c->durations : c->plot->x_log);
    panel->y = c->y.axis;
    panel->metric = metric->name;
    if (is_facet) {
        make_facet(chart, c->plot, place, panel);
        c->dodges
            = !chart->axes_may_change && c->p->x->kind != VALUES_NAMES && has_covered_series(c);
        if (c->dodges)
            chart_note(chart, "Series are shifted sideways, because they overlap.");
        if (panel->y.logarithmic)
            panel->y.label = chart_words(chart, "%s, log\u00a0scale", panel->y.label);
    } else if (chart->wide) {
        panel->heading = chart_words(chart, panel->y.logarithmic ? "%s (log\u00a0scale)" : "%s",
                                     scale_heading(&c->y, &panel->y));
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
    if (runs->series_count == 1 && algorithm != NULL && algorithm->role == FACTOR_PANEL)
        for (unsigned i = 0; only == NULL && i < c->p->x->count; i++)
            only = c->p->caveats[points_index(c->p, 0, i, c->level)].run;
    chart_block(chart, "points");
    for (unsigned i = 0; i < runs->series_count; i++) {
        /* The runs are freed before the chart is drawn, so the chart needs its own copy. */
        const char *name = only != NULL ? chart_words(chart, "%s", only->algorithm)
                                        : names_of_series(chart, runs, i);
        const unsigned look = only != NULL ? legend_look_of_run(runs, only) : legend_look(runs, i);
        struct chart_tag end = {.text = name, TAG_MARGIN, legend_style(chart, look)};
        end.y = write_curve(c, i, look);
        CHART_ROW(chart, NAN, NAN, NAN, NAN); /* gnuplot does not count an index without rows */
        chart_series_end(chart);
        const bool is_named = is_direct || (runs->series_count == 1 && !joined);
        const bool is_drawn = is_facet ? is_drawn_anywhere(c->p, i) : !isnan(end.y);
        legend[i] = (struct legend_entry){is_drawn, is_named ? NULL : name, look};
        if (!is_drawn)
            legend[i].text = chart_words(chart, "%s: %s", name, absence_of(c, i));
        else if (is_direct && only == NULL)
            chart_add_tag(chart, panel, end);
    }
    chart_block_end(chart);
    chart_number(chart, "joined", joined);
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
    struct point_marks marks = {0};
    const unsigned facets = count_facets(plot);
    unsigned without = 0;
    if (plot->x_log == LOG_YES && plot->x.kind >= VALUES_RANGES)
        return failure_set_user(failure,
                                "the values of %s are no numbers, so their axis cannot be "
                                "logarithmic; use --log y or none",
                                plot->x.key);
    runs_group_by_roles(plot->runs, &plot->factors, plot->x.key);
    bool good = true;
    for (unsigned m = 0; good && m < plot->metric_count; m++) {
        all[m] = (struct points){plot->runs, &plot->x, .objectives = plot->objectives,
                                 .facets = &plot->factors};
        good = points_read(database, &all[m], plot->metrics[m], chart, failure)
               && are_few(&all[m], failure);
        if (good)
            points_note_runs(chart, &all[m].table, "point", true);
        if (good)
            points_remark_on_failovers(chart, &all[m]);
    }
    for (size_t i = 0; good && i < all->table.count; i++)
        caveats_count(&marks, all->caveats[i]);
    for (unsigned i = 0; i < plot->runs->count; i++)
        without += axis_find(&plot->x, &plot->runs->runs[i]) == plot->x.count;
    if (without > 0)
        chart_note(chart, "Left out: %s without %s.", phrase_counted(without, "run").text,
                   plot->x.key);
    chart->script = series_gp;
    chart->panel_metric = plot->metric_count * facets > 1 ? all->table.metric : NULL;
    chart->row_length = facets > 1 ? facets : 0;
    chart->facet_columns = facets > 1 ? count_columns(plot) : 0;
    chart->wide = facets > 1 || (plot->is_overview && plot->metric_count > 1);
    const enum chart_log durations = good ? scale_of_durations(chart, plot, all) : LOG_AUTOMATIC;
    for (unsigned m = 0; good && m < plot->metric_count; m++)
        for (unsigned place = 0; place < facets; place++)
            write_panel(&(struct curves_panel){chart, plot, &all[m], &marks,
                                               .level = level_at(plot, place),
                                               .durations = durations},
                        place);
    caveats_explain(chart, &marks, plot->runs);
    series_tell_fixed(chart, &plot->factors, plot->runs->contenders);
    for (unsigned m = 0; m < plot->metric_count; m++)
        table_free(&all[m].table);
    return good;
}
