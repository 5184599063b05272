/* The texts at the curves of a facet: their names, the signs of their points, and the value of the
 * choice. If a range of the script is changed, the others follow their points, and gnuplot's key
 * replaces the names. */
#include <limits.h>
#include <math.h>

#include "analysis/plot/board/layout.h"

#define END_GAP 0.7       /* from the axes to the names */
#define SHARED_WIDTH 11.0 /* of the names of curves that end in one point */
#define SIGN_RISE 1.0     /* from a point to the middle of its sign */

static const struct board_cell *cell_at(const struct facet *f, unsigned series, unsigned x)
{
    return board_cell(f->board, f->panel, f->index, series, x);
}

/* ---- Names ----------------------------------------------------------------------------------- */

struct end {
    struct phrase name;
    const char *colour;
    double value; /* of its last point */
    double y;     /* of its name */
};

struct ends {
    struct end all[BOARD_ENDS_MAX + BOARD_GUIDES];
    unsigned count;
};

/* Many curves of a problem end at 0, and then share one label. */
static void add_end(const struct facet *f, struct ends *ends, struct end end)
{
    for (struct end *other = ends->all; other < ends->all + ends->count; other++)
        if (f->panel->kind != PANEL_METRIC && other->value == end.value) {
            const struct phrase both = phrase_format("%s, %s", other->name.text, end.name.text);
            const bool fits = pen_width(f->sheet, both.text, TYPE_LEFT) <= SHARED_WIDTH;
            other->name = fits ? both : phrase_format("%s", "");
            other->colour = COLOUR_QUIET;
            return;
        }
    ends->all[ends->count++] = end;
}

/* The last value of x on the axis at which the curve has a point; UINT_MAX if there is none. */
static unsigned last_point(const struct facet *f, unsigned series)
{
    const struct board *b = f->board;
    for (unsigned x = b->x_count; x-- > 0;)
        if (cell_has_value(cell_at(f, series, x)) && facet_has_x(b, b->x.marks[x].at))
            return x;
    return UINT_MAX;
}

const char *labels_name(const struct facet *f, unsigned series)
{
    const struct board_series *own = &f->board->series[series];
    return f->panel == f->board->panels ? own->full_name : own->name;
}

static struct ends find_ends(const struct facet *f)
{
    const struct board *b = f->board;
    struct ends ends = {.count = 0};
    for (unsigned i = 0; f->names_curves && i < b->series_count; i++) {
        const unsigned x = last_point(f, i);
        const char *name = labels_name(f, i);
        if (x != UINT_MAX && *name != '\0')
            add_end(f, &ends,
                    (struct end){phrase_format("%s", name), board_colour(b, f->index, i),
                                 .value = cell_at(f, i, x)->value});
    }
    const bool has_guides = f->panel->has_guides && f->index + 1 == b->facet_count;
    const double n = fmin(b->x.marks[b->x_count - 1].at, b->x.to);
    for (unsigned guide = 0; has_guides && guide < BOARD_GUIDES; guide++)
        ends.all[ends.count++] = (struct end){phrase_format("%s", board_guide_names[guide]),
                                              COLOUR_QUIET, .value = board_guide(guide, n)};
    return ends;
}

double labels_width(const struct facet *f)
{
    const struct ends ends = find_ends(f);
    double width = 0;
    for (const struct end *end = ends.all; end < ends.all + ends.count; end++)
        width = fmax(width, pen_width(f->sheet, end->name.text, TYPE_LEFT));
    return width + END_GAP;
}

double labels_height(const struct facet *f)
{
    return (find_ends(f).count - 1.0) * SHEET_LINE;
}

/* Keeps their order, and moves them apart evenly, but not beyond the axes. */
static void spread_ends(const struct facet *f, struct ends *ends)
{
    struct end *all = ends->all;
    for (unsigned i = 0; i < ends->count; i++) {
        struct end end = all[i];
        unsigned at = i;
        end.y = f->area.bottom
                - ruler_place(&f->y, ruler_clip(&f->y, end.value)) * (f->area.bottom - f->area.top);
        for (; at > 0 && all[at - 1].y > end.y; at--)
            all[at] = all[at - 1];
        all[at] = end;
    }
    for (unsigned round = 0; round < 50; round++)
        for (unsigned i = 1; i < ends->count; i++) {
            const double push = fmax(all[i - 1].y + SHEET_LINE - all[i].y, 0) / 2;
            all[i - 1].y = fmax(all[i - 1].y - push, f->area.top);
            all[i].y += push;
        }
    double limit = f->area.bottom + SHEET_LINE;
    for (unsigned i = ends->count; i-- > 0;)
        limit = all[i].y = fmin(all[i].y, limit - SHEET_LINE);
}

/* A text near a point. It keeps that distance in any range, and vanishes with the point. */
static void write_near(const struct facet *f, struct spot point, struct spot at, const char *text,
                       const char *colour, unsigned flags)
{
    const struct sheet *s = f->sheet;
    const struct area a = f->area;
    const double x = ticks_value(&f->board->x, (point.x - a.left) / (a.right - a.left));
    const double y = ruler_value(&f->y, (a.bottom - point.y) / (a.bottom - a.top));
    if (*text == '\0')
        return;
    pen_only_if(s, phrase_format("has_x(%.9g) && has_y(%.9g)", x, y));
    pen_text_at(s,
                phrase_format("first %.6g, first %.6g offset screen %.4f, screen %.4f", x, y,
                              (at.x - point.x) / s->width, (point.y - at.y) / s->height),
                text, colour, flags);
}

static void write_end(const struct facet *f, const struct end *end)
{
    const double place = 1 + END_GAP / (f->area.right - f->area.left);
    if (*end->name.text == '\0')
        return;
    pen_only_if(f->sheet, phrase_format("!x_changed && !y_changed"));
    pen_text_at(f->sheet, phrase_format("graph %.4f, %s", place, facet_height(f, end->y).text),
                end->name.text, end->colour, TYPE_LEFT);
}

/* ---- Signs ----------------------------------------------------------------------------------- */

/* Those of close points stand side by side. */
static void write_signs(const struct facet *f, unsigned x)
{
    for (unsigned series = 0; series < f->board->series_count; series++) {
        struct spot own, other;
        if (!facet_point(f, series, x, &own))
            continue;
        struct spot at = {own.x - 0.4, own.y - SIGN_RISE};
        for (unsigned i = 0; i < series; i++)
            if (facet_point(f, i, x, &other) && other.x == own.x
                && fabs(other.y - own.y) < SHEET_LINE)
                at.x += pen_width(f->sheet, cell_at(f, i, x)->sign, TYPE_LEFT);
        write_near(f, own, at, cell_at(f, series, x)->sign,
                   board_colour(f->board, f->index, series), TYPE_LEFT);
    }
}

/* ---- The choice ------------------------------------------------------------------------------ */

/* Whether the box lies within the axes, and neither a curve nor the limit passes through it. */
static bool is_free(const struct facet *f, struct area box)
{
    for (unsigned series = 0; series < f->board->series_count; series++)
        for (unsigned x = 1; x < f->board->x_count; x++) {
            struct spot from, to;
            (void) facet_point(f, series, x - 1, &from); /* a line can leave the axes */
            (void) facet_point(f, series, x, &to);
            if (!isfinite(from.x + from.y + to.x + to.y))
                continue;
            const double slope = (to.y - from.y) / (to.x - from.x);
            const double enters = from.y + slope * (fmax(box.left, from.x) - from.x);
            const double leaves = from.y + slope * (fmin(box.right, to.x) - from.x);
            const bool is_beside = to.x < box.left || from.x > box.right;
            if (!is_beside && fmax(enters, leaves) > box.top && fmin(enters, leaves) < box.bottom)
                return false;
        }
    const struct area a = f->area;
    const double limit
        = a.bottom - ruler_place(&f->y, cell_at(f, 0, 0)->limit) * (a.bottom - a.top);
    if (limit > box.top && limit < box.bottom)
        return false;
    const bool fits_width = box.left > a.left && box.right < a.right;
    return fits_width && box.top > a.top - SHEET_LINE && box.bottom < a.bottom;
}

/* At the first free corner or side of its point, if there is room. A rate below the axis has no
 * point, and its words stand at the bottom. */
static void write_value(const struct facet *f, unsigned series, unsigned x)
{
    const char *text = cell_at(f, series, x)->text;
    const double width = pen_width(f->sheet, text, TYPE_BOLD), near = 0.7, far = near + SHEET_LINE;
    const double half = SHEET_LINE / 2;
    struct spot at;
    const bool is_below = f->panel->kind == PANEL_RATE && cell_at(f, series, x)->value < f->y.from;
    const bool has_point = facet_point(f, series, x, &at);
    if (f->sheet->cells || (!has_point && !is_below))
        return;
    at.y = fmin(at.y, f->area.bottom);
    const struct area corners[] = {{at.x - width - near, at.y - far, at.x - near, at.y - near},
                                   {at.x + near, at.y + near, at.x + near + width, at.y + far},
                                   {at.x + near, at.y - far, at.x + near + width, at.y - near},
                                   {at.x - width - near, at.y + near, at.x - near, at.y + far},
                                   {at.x - width - far, at.y - half, at.x - far, at.y + half},
                                   {at.x + far, at.y - half, at.x + far + width, at.y + half}};
    for (size_t i = 0; i < sizeof corners / sizeof *corners; i++)
        if (is_free(f, corners[i])) {
            write_near(f, at, (struct spot){corners[i].left, corners[i].top + SHEET_LINE / 2}, text,
                       board_colour(f->board, f->index, series), TYPE_BOLD);
            return;
        }
}

void labels_write(const struct facet *f)
{
    const struct board *b = f->board;
    struct ends ends = find_ends(f);
    spread_ends(f, &ends);
    for (const struct end *end = ends.all; end < ends.all + ends.count; end++)
        write_end(f, end);
    if (ends.count > 0 && !f->sheet->cells)
        fputs("if (x_changed || y_changed) set key at graph 1, graph 1 left top Left reverse "
              "samplen 1 font ','.sprintf('%.1f', 0.8 * font_size)\n",
              f->sheet->out);
    for (unsigned x = 0; x < b->x_count; x++) {
        write_signs(f, x);
        for (unsigned series = 0; series < b->series_count; series++)
            if (board_index(b, f->index, series, x) == b->choice)
                write_value(f, series, x);
    }
}
