#include "analysis/plot/scatter.h"

#include <math.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/plot/legend.h"
#include "analysis/plot/rates.h"
#include "analysis/plot/scale.h"
#include "sim/assert.h"

#define NAME_BYTES 24u  /* a longer name stands in the legend, and not at its point */
#define NAME_LIFT 0.045 /* as a share of the axis */
#define CHOICE "linecolor rgb black linewidth 1.6 pointtype ring pointsize 2.3 * dot"

/* On the axis. Without a whole interval, both ends lie at the estimate. */
static struct scatter_value placed(const struct scale *scale, struct scatter_value v, bool has_bar)
{
    const double value = scale_value(scale, v.estimate);
    if (!isfinite(v.low) || !isfinite(v.high) || !has_bar)
        return (struct scatter_value){value, value, value};
    return (struct scatter_value){value, scale_end(scale, v.low), scale_end(scale, v.high)};
}

static double distance(const struct scale *scale, double a, double b)
{
    return fabs(ticks_place(&scale->axis, scale_value(scale, a))
                - ticks_place(&scale->axis, scale_value(scale, b)));
}

static bool touch(const struct scatter *s, unsigned a, unsigned b)
{
    return distance(&s->x, s->points[a].x.estimate, s->points[b].x.estimate) < 0.025
           && distance(&s->y, s->points[a].y.estimate, s->points[b].y.estimate) < 0.045;
}

/* Whether the legend alone would not tell the points apart. */
static bool needs_numbers(const struct scatter *s)
{
    for (unsigned i = 0; i < s->count; i++)
        for (unsigned k = 0; k < i; k++)
            if (s->points[i].look == s->points[k].look)
                return true;
    return s->count > CHART_COLOURS;
}

static bool any_touch(const struct scatter *s)
{
    for (unsigned i = 0; i < s->count; i++)
        for (unsigned k = 0; k < i; k++)
            if (touch(s, i, k))
                return true;
    return false;
}

/* Points that touch share a tag. */
static void write_numbers(struct chart *chart, struct chart_panel *panel, const struct scatter *s)
{
    bool tagged[SCATTER_NAMES_MAX] = {false};
    sim_assert(s->count <= SCATTER_NAMES_MAX);
    for (unsigned i = 0; i < s->count; i++) {
        struct chart_tag tag = {scale_value(&s->x, s->points[i].x.estimate),
                                scale_value(&s->y, s->points[i].y.estimate),
                                .text = chart_words(chart, "%u", i + 1)};
        if (tagged[i] || isnan(tag.x) || isnan(tag.y))
            continue;
        for (unsigned k = i + 1; k < s->count; k++)
            if (!tagged[k] && touch(s, i, k)) {
                tagged[k] = true;
                tag.text = chart_words(chart, "%s, %u", tag.text, k + 1);
            }
        chart_add_tag(chart, panel, tag);
    }
}

static bool is_below(const struct scale *scale, double value)
{
    return scale->axis.has_rates && value < scale->axis.from;
}

/* A logarithmic axis has none for 0, and that of rates has none for a very low one. */
static bool has_place(const struct scatter *s, const struct scatter_point *p)
{
    return !isnan(scale_value(&s->x, p->x.estimate)) && !isnan(scale_value(&s->y, p->y.estimate))
           && !is_below(&s->x, p->x.estimate) && !is_below(&s->y, p->y.estimate);
}

/* The name stands a little higher than its point, or lower at the top, clear of the error bar. */
static void write_name(struct chart *chart, struct chart_panel *panel, const struct scatter *s,
                       const struct scatter_point *p, const char *text)
{
    const double place = ticks_place(&panel->y, scale_value(&s->y, p->y.estimate));
    const double y
        = ticks_value(&panel->y, place + (place + NAME_LIFT < 1 ? NAME_LIFT : -NAME_LIFT));
    chart_add_tag(chart, panel,
                  (struct chart_tag){scale_value(&s->x, p->x.estimate), y, text, TAG_BESIDE,
                                     legend_style(chart, p->look)});
}

static void write_entry(struct chart *chart, const struct scatter *s, const struct scatter_point *p,
                        const char *text)
{
    const char *style = legend_style(chart, p->look);
    chart_entry(chart,
                (struct chart_entry){text, .line = s->joined ? style : NULL, .point = style});
}

/* What stands before the name of a point. */
static const char *rank_of(const struct scatter *s, const struct scatter_point *p)
{
    if (p->is_tied)
        return "tie";
    return s->has_stars ? "best" : "choice";
}

static void mark_choice(struct chart *chart, struct chart_panel *panel, const struct scatter *s,
                        const struct scatter_point *p)
{
    const struct chart_dot ring
        = {scale_value(&s->x, p->x.estimate), scale_value(&s->y, p->y.estimate), .style = CHOICE};
    ARRAY_APPEND(&chart->arena, panel->dots, panel->dot_count, ring);
    chart_entry(chart, (struct chart_entry){s->choice, .point = CHOICE});
    if (s->joined)
        write_name(chart, panel, s, p, chart_words(chart, "%s: %s", rank_of(s, p), p->step));
}

static bool is_low_winner(const struct scatter *s, const struct scatter_point *p)
{
    return (p->is_chosen || p->is_tied) && p->low_rate != NULL && !has_place(s, p);
}

/* It has no point, so words at the lower end of the rates stand at its other value. Long ones would
 * hide where that is, and leave the name to the legend. */
static void name_low_winner(struct chart *chart, struct chart_panel *panel, const struct scatter *s,
                            const struct scatter_point *p)
{
    const char *name = s->joined ? p->step : p->name;
    const bool fits = s->joined || strlen(name) <= NAME_BYTES;
    const char *text = chart_words(chart, "%s: %s%s%s", rank_of(s, p), fits ? name : "",
                                   fits ? ", " : "", p->low_rate);
    if (s->y.axis.has_rates) {
        chart_add_tag(chart, panel,
                      (struct chart_tag){scale_value(&s->x, p->x.estimate), s->y.axis.from, text,
                                         TAG_ABOVE, legend_style(chart, p->look)});
        return;
    }
    struct scatter_point edge = *p;
    edge.x.estimate = s->x.axis.from;
    write_name(chart, panel, s, &edge, text);
}

static void write_limit(struct chart *chart, const struct scatter *s)
{
    const char axis = s->y.axis.has_rates ? 'y' : 'x';
    fputs("if (!has_letters) {\n", chart->program);
    rates_write_excess(chart->program, axis, s->rate_limit, true);
    fprintf(chart->program,
            axis == 'y' ? "set arrow from graph 0, first %.9g to graph 1, first %.9g"
                        : "set arrow from first %.9g, graph 0 to first %.9g, graph 1",
            s->rate_limit, s->rate_limit);
    fputs(" nohead back " RATES_LIMIT_STYLE "\n}\n", chart->program);
}

static void note_low_rates(struct chart *chart, const struct scatter *s)
{
    for (const struct scatter_point *p = s->points; s->joined && p < s->points + s->count; p++) {
        if (p->low_rate == NULL || has_place(s, p))
            continue;
        const bool is_found = (s->y.axis.has_rates ? p->y : p->x).estimate > 0;
        chart_caution(
            chart, is_found ? "A line leaves the axis at a rate below 1/year"
                            : chart_words(chart, "A line ends where no false failover was found"));
    }
}

bool scatter_has_steps(const struct scatter *s)
{
    return s->joined && s->count <= SCATTER_NAMES_MAX;
}

/* Like a line, an interval leaves the axis of the rates without an arrowhead. */
static void record_bars(struct chart *chart, struct chart_panel *panel, const struct scatter *s,
                        struct scatter_value x, struct scatter_value y)
{
    if (!is_below(&s->x, x.low))
        chart_bar(chart, panel, (struct chart_bar){x.estimate, y.estimate, x.low, y.estimate});
    if (!is_below(&s->y, y.low))
        chart_bar(chart, panel, (struct chart_bar){x.estimate, y.estimate, x.estimate, y.low});
    chart_bar(chart, panel, (struct chart_bar){x.estimate, y.estimate, x.high, y.estimate});
    chart_bar(chart, panel, (struct chart_bar){x.estimate, y.estimate, x.estimate, y.high});
}

static void record_line(struct chart *chart, struct chart_panel *panel, const struct scatter *s,
                        const struct scatter_point *from, const struct scatter_point *to)
{
    const struct chart_bar line
        = {scale_value(&s->x, from->x.estimate), scale_value(&s->y, from->y.estimate),
           scale_value(&s->x, to->x.estimate), scale_value(&s->y, to->y.estimate)};
    ARRAY_APPEND(&chart->arena, panel->lines, panel->line_count, line);
}

static void write_names(struct chart *chart, struct chart_panel *panel, const struct scatter *s,
                        bool numbered)
{
    const bool needs_legend = numbered || s->joined || any_touch(s);
    unsigned series = 0;
    fprintf(chart->program, "array look[%u]\n", s->count);
    for (unsigned i = 0; i < s->count; i++) {
        const struct scatter_point *p = &s->points[i];
        if (s->joined && i + 1 < s->count && p[1].look == p->look)
            continue; /* a line has one entry */
        fprintf(chart->program, "look[%u] = %u\n", ++series, p->look + 1);
        if (!s->joined && is_low_winner(s, p) && strlen(p->name) <= NAME_BYTES)
            continue; /* see name_low_winner() */
        const unsigned longest = p->is_chosen ? 2 * NAME_BYTES : NAME_BYTES;
        const bool is_low = !s->joined && p->low_rate != NULL && !has_place(s, p);
        const char *name = is_low ? chart_words(chart, "%s: %s", p->name, p->low_rate) : p->name;
        if (!needs_legend && has_place(s, p) && strlen(p->name) <= longest)
            write_name(chart, panel, s, p, p->name);
        else
            write_entry(chart, s, p, numbered ? chart_words(chart, "%u: %s", i + 1, name) : name);
    }
    chart_number(chart, "series", series);
}

static void write_steps(struct chart *chart, struct chart_panel *panel, const struct scatter *s)
{
    for (const struct scatter_point *p = s->points; p < s->points + s->count; p++)
        if (!p->is_chosen && has_place(s, p))
            chart_add_tag(chart, panel,
                          (struct chart_tag){scale_value(&s->x, p->x.estimate),
                                             scale_value(&s->y, p->y.estimate), p->step, TAG_CORNER,
                                             legend_style(chart, p->look)});
}

void scatter_write(struct chart *chart, const struct scatter *s)
{
    struct chart_panel *panel = chart_panel(chart);
    const bool numbered = !s->joined && needs_numbers(s);
    panel->x = s->x.axis;
    panel->y = s->y.axis;
    panel->height = s->joined ? 26 : 20; /* the steps need room */
    chart->wide |= s->joined;
    write_names(chart, panel, s, numbered);
    chart_block(chart, "points");
    for (unsigned i = 0; i < s->count; i++) {
        const struct scatter_point *p = &s->points[i];
        const struct scatter_value x = placed(&s->x, p->x, has_place(s, p));
        const struct scatter_value y = placed(&s->y, p->y, has_place(s, p));
        record_bars(chart, panel, s, x, y);
        CHART_ROW(chart, x.estimate, x.low, x.high, y.estimate, y.low, y.high,
                  s->joined && !scatter_has_steps(s) ? 0.55 + 0.75 * p->size : 1.15);
        if (!s->joined || i + 1 == s->count || p[1].look != p->look)
            chart_series_end(chart);
        else
            record_line(chart, panel, s, p, p + 1);
    }
    chart_block_end(chart);
    for (const struct scatter_point *p = s->points; p < s->points + s->count; p++)
        if (p->is_chosen && has_place(s, p))
            mark_choice(chart, panel, s, p);
        else if (is_low_winner(s, p))
            name_low_winner(chart, panel, s, p);
    if (s->rate_limit > 0)
        write_limit(chart, s);
    note_low_rates(chart, s);
    if (scatter_has_steps(s))
        write_steps(chart, panel, s);
    if (numbered)
        write_numbers(chart, panel, s);
}
