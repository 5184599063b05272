/* Marks the points that the answer of a board has chosen. */
#include <math.h>

#include "analysis/plot/board/layout.h"

/* Whether the box lies within the axes, and no curve passes through it. */
static bool is_free(const struct facet *f, struct area box)
{
    for (unsigned series = 0; series < f->board->series_count; series++)
        for (unsigned x = 1; x < f->board->x_count; x++) {
            struct spot from, to;
            if (!facet_point(f, series, x - 1, &from) || !facet_point(f, series, x, &to))
                continue;
            const double slope = (to.y - from.y) / (to.x - from.x);
            const double enters = from.y + slope * (fmax(box.left, from.x) - from.x);
            const double leaves = from.y + slope * (fmin(box.right, to.x) - from.x);
            const bool is_beside = to.x < box.left || from.x > box.right;
            if (!is_beside && fmax(enters, leaves) > box.top && fmin(enters, leaves) < box.bottom)
                return false;
        }
    const struct area a = f->area;
    const bool fits_width = box.left > a.left && box.right < a.right;
    return fits_width && box.top > a.top && box.bottom < a.bottom;
}

/* At the first free corner of its point, or beside it, if there is room. */
static void write_value(const struct facet *f, double x, double y, const char *text,
                        const char *colour)
{
    const double width = pen_width(f->sheet, text, TYPE_BOLD), near = 0.8, far = near + SHEET_LINE;
    const struct area corners[]
        = {{x - width, y - far, x, y - near},
           {x, y + near, x + width, y + far},
           {x, y - far, x + width, y - near},
           {x - width, y + near, x, y + far},
           {x + far, y - SHEET_LINE / 2, x + far + width, y + SHEET_LINE / 2}};
    for (size_t i = 0; i < sizeof corners / sizeof *corners; i++)
        if (is_free(f, corners[i])) {
            pen_text(f->sheet, corners[i].left, corners[i].top + SHEET_LINE / 2, text, colour,
                     TYPE_BOLD);
            return;
        }
}

/* The values of several chosen points could cover each other, so they get only their rings. */
static void write_ring(const struct facet *f, unsigned series, unsigned x, bool is_alone)
{
    const struct sheet *s = f->sheet;
    const struct board_cell *cell = board_cell(f->board, f->panel, f->index, series, x);
    const char *colour = board_colour(f->board, f->index, series);
    const struct board_series *own = &f->board->series[series];
    struct spot at;
    if (!cell->is_chosen || !facet_point(f, series, x, &at))
        return;
    if (s->cells)
        pen_text(s, at.x, at.y, "[ ]", COLOUR_INK, TYPE_CENTRE);
    else
        pen_point(s, at.x, at.y,
                  "pointtype 6 pointsize 2.3 * dot linewidth 1.6 linecolor '" COLOUR_INK "'");
    pen_marker(s, at.x, at.y, own, 0.85, colour); /* again, because later curves can cover it */
    if (cell->is_hollow && !s->cells)
        pen_marker(s, at.x, at.y, own, 0.47, "#FFFFFF");
    if (is_alone && !s->cells)
        write_value(f, at.x, at.y, cell->text, colour);
}

void rings_write(const struct facet *f)
{
    const struct board *b = f->board;
    const unsigned points = b->series_count * b->x_count;
    unsigned chosen = 0;
    for (unsigned i = 0; i < points; i++)
        chosen += board_cell(b, f->panel, f->index, i / b->x_count, i % b->x_count)->is_chosen;
    for (unsigned i = 0; i < points; i++)
        write_ring(f, i / b->x_count, i % b->x_count, chosen == 1);
}
