/* Applies --overlay, --x-range and --y-range to a chart. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/plot/plot.h"
#include "analysis/plot/scale.h"
#include "scenarios/language/text/decimal.h"
#include "scenarios/language/text/units.h"

#define NUMBER_MIN 1e-12 /* the labels of an axis have no room for smaller or larger numbers */
#define NUMBER_MAX 1e15

/* ---- Values ---------------------------------------------------------------------------------- */

static const char *expected_of(const struct chart_axis *axis)
{
    if (axis->kind == MARKS_NAMES)
        return "one of the names on the axis";
    if (axis->unit == UNIT_SECONDS)
        return "a time with its unit, such as 150ms";
    return axis->unit == UNIT_RATIO ? "a percentage, such as 99.5%"
                                    : "a number without a unit, such as 20";
}

static bool read_number(const char *text, const char *unit, double *number)
{
    struct decimal d;
    size_t rest;
    const char *why;
    if (!read_decimal(text, strlen(text), true, &d, &rest, &why) || d.negative || d.unclear_comma)
        return false;
    *number = (double) d.whole + (double) d.fraction / (double) power_of_ten(d.places);
    const bool is_zero = *number == 0 && !d.is_cut;
    const bool in_bounds = is_zero || (*number >= NUMBER_MIN && *number <= NUMBER_MAX);
    return in_bounds && strcmp(text + rest, unit) == 0;
}

/* The data choose the unit that an axis shows, so a time or a share must name its own. */
static bool read_place(const struct chart_axis *axis, const char *text, double *place)
{
    const char *why;
    sim_ns time;
    for (unsigned i = 0; axis->kind == MARKS_NAMES && i < axis->mark_count; i++)
        if (strcmp(axis->marks[i].text, text) == 0) {
            *place = axis->marks[i].at;
            return true;
        }
    if (axis->kind == MARKS_NAMES)
        return false;
    if (axis->unit == UNIT_RATIO && read_number(text, "%", place))
        return true;
    if (axis->unit == UNIT_SECONDS && read_duration(text, strlen(text), &time, &why)) {
        *place = (double) time / 1e9 * axis->factor;
        return true;
    }
    const bool needs_unit = axis->unit == UNIT_SECONDS || axis->unit == UNIT_RATIO;
    return read_number(text, "", place) && (!needs_unit || *place == 0);
}

/* ---- The overlay ----------------------------------------------------------------------------- */

/* gnuplot's shapes that the first curves do not have. */
static const int shapes[] = {3, 1, 8, 10, 14, 15};
#define SHAPES (sizeof shapes / sizeof *shapes)

struct laying {
    struct chart *chart;
    const struct overlay *overlay;
    struct failure *failure;
    const char *labels[SHAPES], *styles[SHAPES];
    unsigned label_count;
};

static bool fail_at(const struct laying *l, const struct overlay_cell *cell, const char *expected)
{
    return failure_set_user(l->failure, "%s:%u:%u: expected %s, found `%.80s`", l->overlay->path,
                            cell->line, cell->column, expected, cell->text);
}

/* NULL: *failure says why. */
static const char *style_of(struct laying *l, const struct overlay_cell *cell)
{
    const char *slash = strrchr(l->overlay->path, '/');
    const char *file = slash != NULL ? slash + 1 : l->overlay->path;
    const char *label = cell->text != NULL && *cell->text != '\0' ? cell->text : file;
    unsigned i = 0;
    while (i < l->label_count && strcmp(l->labels[i], label) != 0)
        i++;
    if (i < l->label_count)
        return l->styles[i];
    if (i == SHAPES) {
        (void) fail_at(l, cell, chart_words(l->chart, "one of the first %zu labels", SHAPES));
        return NULL;
    }
    l->labels[l->label_count++] = arena_format(&l->chart->arena, "%s", label);
    l->styles[i] = arena_format(&l->chart->arena,
                                "linecolor rgb black pointtype %d pointsize 1.2 * dot", shapes[i]);
    chart_entry(l->chart, (struct chart_entry){l->labels[i], .point = l->styles[i]});
    return l->styles[i];
}

/* NULL: *failure says why. */
static struct chart_panel *panel_of(const struct laying *l, const struct overlay_cell *metric)
{
    struct chart *chart = l->chart;
    if (metric->text == NULL && chart->panel_count == 1)
        return chart->panels;
    if (metric->text == NULL) {
        (void) failure_set_user(l->failure,
                                "%s: with several panels, the file needs a column `metric`",
                                l->overlay->path);
        return NULL;
    }
    for (struct chart_panel *p = chart->panels; p < chart->panels + chart->panel_count; p++)
        if (p->metric != NULL && strcmp(p->metric, metric->text) == 0)
            return p;
    const char *first = chart->panels[0].metric;
    (void) fail_at(l, metric,
                   first != NULL ? chart_words(chart, "a metric of the plot, such as %s", first)
                                 : "no column `metric` for this kind of plot");
    return NULL;
}

/* Reads a value, and widens the axis if the value lies outside. */
static bool take_place(const struct laying *l, const struct overlay_cell *cell,
                       struct chart_axis *axis, double *place)
{
    if (!read_place(axis, cell->text, place))
        return fail_at(l, cell, expected_of(axis));
    if (axis->logarithmic && *place == 0)
        return fail_at(l, cell, "a value above 0, or a linear axis (--log none)");
    if (axis->kind == MARKS_NAMES)
        return true;
    const double room = axis->logarithmic ? 0.15 * *place : 0.04 * fmax(axis->to, *place);
    const bool lies_outside = *place < axis->from || *place > axis->to;
    if (*place < axis->from)
        axis->from = fmax(*place - room, 0);
    if (*place > axis->to)
        axis->to = *place + room;
    if (lies_outside && axis->kind == MARKS_VALUES)
        axis->kind = MARKS_ROUND;
    return true;
}

static bool lay_over(struct chart *chart, const struct overlay *overlay, struct failure *failure)
{
    struct laying l = {.chart = chart, .overlay = overlay, .failure = failure};
    for (unsigned i = 0; i < overlay->count; i++) {
        const struct overlay_cell *cells = overlay->points[i].cells;
        struct chart_panel *panel = panel_of(&l, &cells[OVERLAY_METRIC]);
        struct chart_dot dot = {.style = style_of(&l, &cells[OVERLAY_LABEL])};
        if (panel == NULL || dot.style == NULL)
            return false;
        if (!take_place(&l, &cells[OVERLAY_X], &panel->x, &dot.x)
            || !take_place(&l, &cells[OVERLAY_Y], &panel->y, &dot.y))
            return false;
        ARRAY_APPEND(&chart->arena, panel->dots, panel->dot_count, dot);
    }
    return true;
}

/* ---- Ranges ---------------------------------------------------------------------------------- */

/* Whether the user's range or overlay has a 0 for this axis, so that it must stay linear. */
static bool needs_zero(const struct plot_request *request, enum overlay_column axis)
{
    const struct overlay *overlay = request->overlay;
    bool needs
        = axis == OVERLAY_X && request->x_range != NULL && strtod(request->x_range, NULL) == 0;
    for (unsigned i = 0; axis == OVERLAY_Y && i < request->y_range_count; i++)
        needs |= strtod(request->y_ranges[i], NULL) == 0;
    for (unsigned i = 0; overlay != NULL && i < overlay->count; i++)
        needs |= strtod(overlay->points[i].cells[axis].text, NULL) == 0;
    return needs;
}

enum chart_log wishes_log(const struct plot_request *request, enum overlay_column axis,
                          enum chart_log usual)
{
    const enum chart_log wish = axis == OVERLAY_X ? request->x_log : request->y_log;
    if (wish != LOG_AUTOMATIC)
        return wish;
    return needs_zero(request, axis) ? LOG_NO : usual;
}

bool wishes_set_range(struct chart *chart, struct chart_axis *axis, char name, const char *text,
                      struct failure *failure)
{
    const char *dots = strstr(text, "..");
    double from, to;
    if (axis->kind == MARKS_NAMES)
        return failure_set_user(failure,
                                "--%c-range: this axis has names, not numbers; choose "
                                "among them with --variant NAME",
                                name);
    const char *first
        = arena_format(&chart->arena, "%.*s", dots == NULL ? 0 : (int) (dots - text), text);
    if (dots == NULL || !read_place(axis, first, &from) || !read_place(axis, dots + 2, &to))
        return failure_set_user(failure, "--%c-range takes A..B, not `%s`; each end is %s", name,
                                text, expected_of(axis));
    if (to <= from * (1 + 1e-7))
        return failure_set_user(failure, "--%c-range `%s`: the first end must be the lower one",
                                name, text);
    if (axis->logarithmic && from == 0)
        return failure_set_user(failure,
                                "--%c-range `%s`: this axis is logarithmic; begin above 0%s", name,
                                text, axis->has_rates ? "" : ", or make it linear with --log none");
    axis->from = from;
    axis->to = to;
    axis->kind = MARKS_ROUND;
    return true;
}

static bool read_alike(const struct chart_axis *a, const struct chart_axis *b)
{
    return strcmp(expected_of(a), expected_of(b)) == 0;
}

bool wishes_apply(struct chart *chart, const struct plot_request *request, struct failure *failure)
{
    for (const struct chart_panel *p = chart->panels + 1; p < chart->panels + chart->panel_count;
         p++) {
        const bool mixes_x = request->x_range != NULL && !read_alike(&p[-1].x, &p->x);
        const bool mixes_y = request->y_range_count == 1 && !read_alike(&p[-1].y, &p->y);
        if ((mixes_x || mixes_y) && p->metric != NULL)
            return failure_set_user(failure,
                                    "--%c-range: the panels of %s and %s have different units; "
                                    "choose panels with --metric",
                                    mixes_x ? 'x' : 'y', p[-1].metric, p->metric);
    }
    bool good = request->overlay == NULL || lay_over(chart, request->overlay, failure);
    for (unsigned i = 0; good && i < chart->panel_count; i++) {
        struct chart_panel *p = &chart->panels[i];
        const unsigned count = request->y_range_count;
        good = (request->x_range == NULL
                || wishes_set_range(chart, &p->x, 'x', request->x_range, failure))
               && (count == 0
                   || wishes_set_range(chart, &p->y, 'y', request->y_ranges[i % count], failure));
    }
    return good;
}
