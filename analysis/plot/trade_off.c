/* The plot `trade-off`: two metrics, with a point for each variant. It shows what an improvement of
 * one metric costs in the other. */
#include <ctype.h>
#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/answer/answer.h"
#include "analysis/plot/answer.h"
#include "analysis/plot/caveats.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/points.h"
#include "analysis/plot/rates.h"
#include "analysis/plot/scatter.h"
#include "analysis/store/read/metrics.h"

#define DEFAULT_Y "false_failovers"
#define SECOND_Y "messages_per_second" /* if false failovers tell no variants apart */
#define OUTLIER 5                      /* times most other values */

struct point {
    const struct table_row *x, *y;
    struct caveats caveats;
    bool is_chosen, is_tied; /* by the answer */
    bool is_below_axis;      /* its rate is */
    const char *low_rate; /* as in struct scatter_point */
};

struct trade {
    struct plot_runs *runs;
    const struct plot_request *request;
    const struct points *xs, *ys;
    struct point *points; /* one for each variant */
    unsigned count;
};

static bool is_drawn(const struct point *p)
{
    return p->x->count > 0 && p->y->count > 0;
}

/* Whether the axes must have room for it. */
static bool is_in_view(const struct point *p)
{
    return is_drawn(p) && (!p->is_below_axis || p->is_chosen || p->is_tied);
}

static bool is_bound(const struct point *p)
{
    return p->x->at_least || p->y->at_least;
}

static struct scatter_value value_of(const struct table_row *row)
{
    const struct point_bar bar = points_bar(row);
    return (struct scatter_value){row->estimate, bar.low, bar.high};
}

static void write_csv_value(struct chart *chart, const struct table_row *row)
{
    const struct scatter_value v = value_of(row);
    const bool has_bar = isfinite(v.low) && isfinite(v.high);
    chart_cell(chart, v.estimate);
    chart_cell(chart, has_bar ? v.low : (double) NAN);
    chart_cell(chart, has_bar ? v.high : (double) NAN);
}

static const char *name_of(const struct points *p)
{
    return p->has_rates ? RATES_NAME : p->table.metric->name;
}

static void write_csv(const struct trade *t, struct chart *chart)
{
    chart->has_caveats = true;
    chart_csv_block(chart, CSV_OF_TRADE_OFF);
    for (unsigned i = 0; i < t->count; i++) {
        const struct point *p = &t->points[i];
        if (!is_drawn(p))
            continue;
        chart_cell_text(chart, t->runs->labels[i]);
        write_csv_value(chart, p->x);
        write_csv_value(chart, p->y);
        chart_cell(chart, p->is_chosen);
        chart_cell(chart, (double) (t->xs->has_rates ? p->y : p->x)->count);
        chart_cell_text(chart, name_of(t->xs));
        chart_cell_text(chart, name_of(t->ys));
        chart_caveat_cells(chart, is_bound(p), p->caveats.untested);
        chart_csv_row_end(chart);
    }
}

/* Many variants are easier to read as a few lines, along a varied number. If there is such a
 * number, the series of the runs are these lines afterwards. */
static bool find_lines(struct trade *t, struct axis *axis)
{
    const char *keys[16];
    const unsigned count = t->count > CHART_COLOURS ? runs_varied(t->runs, keys, 16) : 0;
    for (unsigned i = count; i-- > 0;) {
        axis_read(axis, t->runs, keys[i]);
        if (axis->kind == VALUES_NAMES || axis->overflow)
            continue;
        runs_group(t->runs, &keys[i], 1);
        if (t->runs->series_count <= (t->count > SCATTER_NAMES_MAX ? CHART_LOOKS : CHART_COLOURS))
            return true;
    }
    if (count > 0)
        runs_group(t->runs, NULL, 0);
    return false;
}

/* "1.5 s" is shorter than the user's "1500ms". The text is a copy, because the chart outlives the
 * runs. */
static const char *step_text(const struct axis *axis, unsigned at, struct chart *chart)
{
    return chart_words(chart, "%s",
                       axis->kind == VALUES_DURATIONS
                           ? phrase_seconds(axis->at[at]).text
                           : caption_values(&chart->arena, axis->texts[at]));
}

static void list_lines(const struct trade *t, const struct axis *axis, struct scatter *s,
                       struct chart *chart)
{
    const bool has_rates = t->xs->has_rates || t->ys->has_rates;
    for (unsigned series = 0; series < t->runs->series_count; series++) {
        const char *name = legend_text(chart, t->runs, series, NULL);
        const unsigned before = s->count;
        for (unsigned at = 0; at < axis->count; at++)
            for (const struct point *p = t->points; p < t->points + t->count; p++)
                if (is_drawn(p) && p->caveats.run->series == series
                    && axis_find(axis, p->caveats.run) == at)
                    s->points[s->count++]
                        = (struct scatter_point){value_of(p->x),
                                                 value_of(p->y),
                                                 name,
                                                 .look = legend_look(t->runs, series),
                                                 .is_chosen = p->is_chosen,
                                                 .is_tied = p->is_tied,
                                                 .size = at / (axis->count - 1.0),
                                                 .step = step_text(axis, at, chart),
                                                 .low_rate = p->low_rate};
        if (s->count == before)
            chart_remark(chart, legend_text(chart, t->runs, series,
                                            has_rates ? RATES_NO_ESTIMATE : "no value"));
    }
    if (s->count < t->count)
        chart_caution(chart, chart_words(chart, "Not shown: %s without %s",
                                         phrase_counted(t->count - s->count, "variant").text,
                                         has_rates ? "an estimate" : "a value"));
}

static void explain_steps(const struct trade *t, const struct axis *axis, const struct scatter *s,
                          struct chart *chart)
{
    if (scatter_has_steps(s)) {
        chart_remark(chart, chart_words(chart, "Point labels: %s",
                                        names_of_factor(chart, t->runs, axis->key)));
        return;
    }
    struct arena *arena = &chart->arena;
    const char *ends = chart_words(chart, "%s to %s", caption_values(arena, axis->texts[0]),
                                   caption_values(arena, axis->texts[axis->count - 1]));
    chart_note(chart, "Small to large markers: %s.", caption_in_words(arena, axis->key, ends));
}

static void list_points(const struct trade *t, struct scatter *s, struct chart *chart)
{
    for (unsigned i = 0; i < t->count; i++) {
        const struct point *p = &t->points[i];
        if (is_drawn(p))
            s->points[s->count++] = (struct scatter_point){value_of(p->x),
                                                           value_of(p->y),
                                                           legend_text(chart, t->runs, i, NULL),
                                                           .look = legend_look(t->runs, i),
                                                           .is_chosen = p->is_chosen,
                                                           .low_rate = p->low_rate};
    }
}

static void name_undrawn(const struct trade *t, struct chart *chart)
{
    for (unsigned i = 0; i < t->count; i++) {
        const struct points *lacking = t->points[i].x->count > 0 ? t->ys : t->xs;
        const char *usual = lacking->has_rates ? RATES_NO_ESTIMATE
                                               : chart_words(chart, "no value of “%s”",
                                                             points_caption(lacking).text);
        const char *why = caveats_absence(chart, caveats_of_series(t->runs, i), usual);
        if (!is_drawn(&t->points[i]))
            chart_remark(chart, legend_text(chart, t->runs, i, why));
    }
}

static void add_signs(const struct trade *t, const struct scatter *s, struct chart *chart)
{
    struct chart_panel *panel = chart->panels;
    for (const struct point *p = t->points; p < t->points + t->count; p++) {
        if (!is_drawn(p))
            continue;
        const char *bound = caveats_bound(chart, is_bound(p));
        const struct chart_dot dot
            = {scale_value(&s->x, p->x->estimate), scale_value(&s->y, p->y->estimate),
               .signs = chart_words(chart, "%s%s", bound, caveats_doubt(chart, p->caveats))};
        if (*dot.signs != '\0')
            ARRAY_APPEND(&chart->arena, panel->dots, panel->dot_count, dot);
    }
}

/* A plot of some variants marks no choice, which would rest on others than it shows. */
static bool find_points(struct database *database, struct trade *t, struct chart *chart,
                        struct failure *failure)
{
    const struct answer *a = NULL;
    if (t->runs->whole == NULL && (a = runs_answer(database, t->runs, failure)) == NULL)
        return false;
    answer_quote(chart, a);
    t->points = arena_array(&chart->arena, t->count, sizeof *t->points);
    for (unsigned i = 0; i < t->count; i++) {
        struct point *p = &t->points[i];
        *p = (struct point){&t->xs->table.rows[i], &t->ys->table.rows[i],
                            .caveats = caveats_of_series(t->runs, i)};
        const struct points *rates = t->ys->has_rates ? t->ys : t->xs;
        if (rates->has_rates && is_drawn(p)
            && !rates_have_number(t->runs->answer, rates_find(t->runs, &p->caveats)))
            p->low_rate = chart_words(chart, "%s", points_rate_text(rates, i).text);
        const uint32_t group = p->caveats.run->group;
        if (a == NULL || group == GROUP_NONE)
            continue;
        const struct outcome *o = &a->outcome;
        p->is_chosen = a->is_advice ? o->choice == group : o->standings[group].has_star;
        p->is_tied = !a->is_advice && o->no_choice == NO_CHOICE_TIE && o->standings[group].is_top;
    }
    return true;
}

/* On a linear axis, a few large values would squeeze most others into one corner. Sets *e. */
static bool has_outliers(const struct trade *t, const struct table *table, bool of_rest,
                         struct extent *e)
{
    unsigned small = 0;
    *e = (struct extent){.keeps_zero = true, .begins_at_data = true};
    for (unsigned i = 0; i < t->count; i++) {
        const struct table_row *row = &table->rows[i];
        if (is_in_view(&t->points[i]) && of_rest)
            extent_add(e, 1 - row->estimate, 1 - row->high, 1 - row->low);
        else if (is_in_view(&t->points[i]))
            (row->at_least ? extent_add_bound : extent_add)(e, row->estimate, row->low, row->high);
    }
    for (unsigned i = 0; i < t->count; i++) {
        const double value = of_rest ? 1 - table->rows[i].estimate : table->rows[i].estimate;
        small += is_in_view(&t->points[i]) && !table->rows[i].at_least && value > 0
                 && OUTLIER * value < e->most;
    }
    return 2 * small > e->positive || extent_is_wide(e);
}

static struct scale scale_with_limit(const struct trade *t, const struct points *rates,
                                     struct chart *chart)
{
    const struct answer *a = t->runs->answer;
    struct extent e = {};
    extent_add(&e, rates_unit(a).per_day, NAN, NAN);
    for (unsigned i = 0; i < t->count; i++)
        if (rates_have_number(a, rates_find(t->runs, &rates->caveats[i])))
            extent_add(&e, rates->table.rows[i].estimate, NAN, NAN);
    return scale_of_rates(chart, &e);
}

/* Shares near 100 % differ in what they lack, so that gets the logarithmic scale: 90, 99, 99.9. */
static struct scale scale_of(const struct trade *t, enum overlay_column axis, struct chart *chart)
{
    const struct points *own = axis == OVERLAY_X ? t->xs : t->ys;
    const struct table *table = &own->table;
    if (own->has_rates)
        return scale_with_limit(t, own, chart);
    const bool is_share = table->metric->unit == UNIT_RATIO && !table->metric->less_is_better;
    const bool is_free
        = !chart->axes_may_change && wishes_log(t->request, axis, LOG_AUTOMATIC) == LOG_AUTOMATIC;
    struct extent e;
    if (is_share && is_free && has_outliers(t, table, true, &e)) {
        struct scale s = scale_of_metric(chart, &e, table->metric, LOG_YES);
        const double least = s.axis.from;
        s.axis.from = s.axis.to;
        s.axis.to = least;
        s.axis.shows_rest = true;
        return s;
    }
    const enum chart_log usual = has_outliers(t, table, false, &e) ? LOG_YES : LOG_NO;
    return scale_of_metric(chart, &e, table->metric, wishes_log(t->request, axis, usual));
}

/* The axis of the rates decides which points the other one must hold. The user's range can show
 * any of them. */
static void find_low_points(struct trade *t, struct chart *chart)
{
    const struct points *rates = t->ys->has_rates ? t->ys : t->xs;
    if (!rates->has_rates || chart->axes_may_change)
        return;
    const double least = scale_with_limit(t, rates, chart).axis.from;
    for (unsigned i = 0; i < t->count; i++)
        t->points[i].is_below_axis = rates->table.rows[i].estimate < least;
}

static bool write_chart(struct trade *t, struct chart *chart, struct failure *failure)
{
    const struct metric_info *x = t->xs->table.metric, *y = t->ys->table.metric;
    unsigned drawn = 0, low = 0;
    for (const struct point *p = t->points; p < t->points + t->count; p++) {
        drawn += is_drawn(p);
        low += p->low_rate != NULL;
    }
    if (drawn == 0)
        return chart_empty(chart, "no variant has values of both %s and %s", x->name, y->name);
    if (low == drawn)
        return chart_empty(chart, "no variant has as much as one false failover a year");

    struct phrase across = points_caption(t->xs);
    across.text[0] = (char) tolower((unsigned char) across.text[0]);
    chart->subject = chart_words(chart, "%s vs. %s", points_caption(t->ys).text, across.text);
    chart_note(chart, "The %s %s is better.", y->less_is_better ? "lower" : "upper",
               x->less_is_better ? "left" : "right");
    points_note_runs(chart, t->xs->has_rates ? &t->ys->table : &t->xs->table, "point", true);
    points_note_constants(chart, &t->ys->table);
    struct axis axis;
    struct scatter s = {.points = arena_array(&chart->arena, t->count, sizeof *s.points)};
    find_low_points(t, chart);
    s.x = scale_of(t, OVERLAY_X, chart);
    s.y = scale_of(t, OVERLAY_Y, chart);
    const struct answer *a = t->runs->answer;
    s.has_stars = a != NULL && a->outcome.choice == GROUP_NONE;
    s.choice = s.has_stars ? "best of those that pass" : "choice";
    s.rate_limit = t->xs->has_rates || t->ys->has_rates ? rates_common_limit(a) : 0;
    write_csv(t, chart); /* while each variant is a series */
    s.joined = find_lines(t, &axis);
    if (!s.joined && t->count > SCATTER_NAMES_MAX)
        return failure_set_user(failure,
                                "one plot shows at most %u variants, but there are %u; choose "
                                "some with --variant NAME, which can be repeated",
                                SCATTER_NAMES_MAX, t->count);
    if (s.joined)
        list_lines(t, &axis, &s, chart);
    else
        list_points(t, &s, chart);

    legend_use_shades(chart, t->runs);
    scatter_write(chart, &s);
    add_signs(t, &s, chart);
    if (s.joined)
        explain_steps(t, &axis, &s, chart);
    else
        name_undrawn(t, chart);
    if (chart->legend_heading != NULL && chart->legend_count == 0)
        chart->legend_heading = chart_words(chart, "Point labels: %s", chart->legend_heading);
    return true;
}

static bool choose_metrics(struct database *database, const struct plot_runs *runs,
                           const struct plot_request *request, uint32_t *x, uint32_t *y,
                           struct failure *failure)
{
    const char *first = request->metric_count > 0 ? request->metrics[0] : NULL;
    const char *second = request->metric_count > 1 ? request->metrics[1] : NULL;
    first = request->x == NULL ? first : request->x;
    second = request->y == NULL ? second : request->y;
    if (second == NULL) {
        second = DEFAULT_Y;
        if (!select_usual_metric(database, &second, failure))
            return false;
    }
    return metric_choose(database, runs, first, x, failure)
           && metric_named(second, strlen(second), y, failure);
}

/* Whether each variant with a complete run has a value, and these lie in the range. */
static bool has_values(const struct points *p, double least, double most)
{
    for (size_t i = 0; i < p->table.count; i++)
        if (p->table.rows[i].count > 0
                ? p->table.rows[i].estimate < least || p->table.rows[i].estimate > most
                : p->caveats[i].ended_early < p->caveats[i].runs)
            return false;
    return true;
}

/* Whether false failovers would put all points on one line, or leave out most variants. */
static bool tell_nothing(const struct points *p)
{
    const struct table *t = &p->table;
    if (!p->has_rates) {
        const double first = t->count > 1 && t->rows->count > 0 ? t->rows->estimate : 0;
        return has_values(p, first, first);
    }
    size_t estimated = 0, numbers = 0;
    for (size_t i = 0; i < t->count; i++) {
        estimated += t->rows[i].count > 0;
        numbers += rates_have_number(p->runs->answer, rates_find(p->runs, &p->caveats[i]));
    }
    return numbers == 0 || 2 * estimated <= t->count;
}

static bool build(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure)
{
    uint32_t x, y;
    if (!choose_metrics(database, runs, request, &x, &y, failure))
        return false;
    runs_group(runs, NULL, 0);
    struct points xs = {.runs = runs}, ys = xs, second = xs;
    struct trade t = {runs, request, &xs, &ys, .count = runs->series_count};
    bool good = points_read(database, &xs, x, chart, failure)
                && points_read(database, &ys, y, chart, failure)
                && points_take_rates(database, runs, &xs, failure)
                && points_take_rates(database, runs, &ys, failure);
    const bool chooses_y = request->y == NULL && request->metric_count < 2;
    if (good && chooses_y && strcmp(xs.table.metric->name, SECOND_Y) != 0 && tell_nothing(&ys)) {
        y = metric_find(SECOND_Y, strlen(SECOND_Y));
        good = points_read(database, &second, y, chart, failure);
        t.ys = good && has_values(&second, 0, INFINITY) ? &second : t.ys;
    }
    good = good && find_points(database, &t, chart, failure) && write_chart(&t, chart, failure);
    table_free(&xs.table);
    table_free(&ys.table);
    table_free(&second.table);
    return good;
}

extern const char trade_off_gp[];

const struct plot_kind trade_off_plot = {
    .name = "trade-off",
    .about = "two metrics (--x, --y; default: lost time and false failovers) of each variant",
    .script = trade_off_gp,
    .metrics_max = 2,
    .takes_x = true,
    .takes_y = true,
    .logs_y = true,
    .has_scales = true,
    .names_variants = true,
    .has_intervals = true,
    .needs_all_runs = true,
    .build = build,
};
