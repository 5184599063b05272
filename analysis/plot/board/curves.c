/* Lays a board out as curves. Without facets, the first panel stands left of the others. With
 * facets, each panel is a grid. On a narrow sheet, the panels stand below each other. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/layout.h"

#define WIDE 62.0        /* the usual width of curves that stand side by side */
#define STRIP_WIDTH 55.0 /* the same for one panel with a strip */
#define FACET_WIDTH 14.0 /* the least one, with the texts at the ends */
#define AXIS_MIN 7.0     /* the least length of an x axis */
#define COLUMN_GAP 1.4
#define NAMED_MAX 6u    /* more curves get a key */
#define NAME_WIDTH 7.0  /* so do longer names */
#define HEADING_GAP 1.0 /* the highest number of the y axis reaches into it */
#define TICK_PITCH 1.8  /* the least distance of two numbers of a y axis */

struct page {
    const struct board *board;
    const struct sheet *sheet;
    double stretch;
    bool names_curves;
    double heading; /* the least height of the first one of a column */
};

static bool names_curves(const struct board *b, const struct sheet *s)
{
    bool are_short = b->series_heading == NULL && b->series_count <= NAMED_MAX;
    for (unsigned i = 0; i < b->series_count; i++)
        are_short &= pen_width(s, b->series[i].name, TYPE_LEFT) <= NAME_WIDTH;
    return are_short && b->facet_count == 1 && b->joins_points;
}

static double write_key(const struct page *g, double top)
{
    const struct board *b = g->board;
    const struct sheet *s = g->sheet;
    const double room = s->width - 2 * SHEET_EDGE, indent = s->cells ? 1.8 : 1.2;
    const bool is_needed = !g->names_curves || s->cells;
    if (!is_needed || *b->series->name == '\0')
        return top;
    top += pen_paragraph(s, SHEET_EDGE, top, room, b->series_heading, COLOUR_QUIET, TYPE_LEFT);
    double x = 0, height = 0;
    for (unsigned i = 0; i < b->series_count; i++) {
        const struct board_series *series = &b->series[i];
        const double width = indent + pen_width(s, series->name, TYPE_BOLD);
        if (x > 0 && x + width > room) {
            top += height;
            x = 0;
        }
        pen_marker(s, SHEET_EDGE + x + 0.4, top + SHEET_LINE / 2, series, 0.9, series->colour);
        height = pen_paragraph(s, SHEET_EDGE + x + indent, top, room - indent, series->name,
                               series->colour, TYPE_BOLD);
        x += width + 1.4;
    }
    return top + height + pen_space(s, 0.7);
}

static const char *remark_on(const struct board_panel *p)
{
    return p->is_logarithmic ? "log scale" : "";
}

static bool has_strip(const struct board *b, const struct board_panel *p)
{
    return p == b->panels && b->strip.row_count > 0;
}

static struct facet facet_of(const struct page *g, const struct board_panel *p, unsigned index)
{
    return (struct facet){g->board,
                          g->sheet,
                          p,
                          index,
                          .first = index,
                          .count = 1,
                          .names_y = true,
                          .names_curves = g->names_curves};
}

static struct ruler ruler_for(const struct page *g, const struct board_panel *p, unsigned first,
                              unsigned count, double height)
{
    const struct extent extent = ruler_extent(g->board, p, first, count);
    const double most = 5 + p->is_logarithmic;
    return ruler_make(p, &extent, (unsigned) fmin(height / TICK_PITCH + 0.2, most));
}

struct gutters {
    double left, right; /* for the numbers of the y axis, and for the texts at the ends */
};

/* Of panels that stand above each other, with any of the rulers that they may get. */
static struct gutters gutters_of(const struct page *g, const struct board_panel *panels,
                                 unsigned count)
{
    struct gutters most = {0};
    for (const struct board_panel *p = panels; p < panels + count; p++)
        for (unsigned index = 0; index < g->board->facet_count; index++) {
            const struct facet f = facet_of(g, p, index);
            const struct extent extent = ruler_extent(g->board, p, index, 1);
            for (unsigned steps = 2; steps <= 6; steps++) {
                const struct ruler y = ruler_make(p, &extent, steps);
                for (unsigned i = 0; i < y.count; i++)
                    most.left
                        = fmax(most.left, pen_width(g->sheet, y.ticks[i].label.text, 0) + 0.6);
            }
            if (has_strip(g->board, p))
                most.left = fmax(most.left, strip_name_width(&f));
            most.right = fmax(most.right, facet_end_width(&f));
        }
    return most;
}

/* Centres the label below the axis, as far as the column allows. Returns its height. */
static double write_x_label(const struct page *g, struct area column, double middle, double top)
{
    const char *label = g->board->x.label;
    const double room = column.right - column.left;
    const double half = fmin(pen_width(g->sheet, label, TYPE_LEFT), room) / 2;
    return pen_paragraph(g->sheet, fmin(fmax(middle, column.left + half), column.right - half), top,
                         room, label, COLOUR_QUIET, TYPE_CENTRE);
}

/* A strip separates the curves from the values of x below it, so they get their own if it has
 * several rows, and there is room. Returns the height. */
static double write_above_strip(const struct page *g, double left, double right, double top)
{
    const struct sheet *s = g->sheet;
    if (s->cells)
        return SHEET_LINE / 2;
    return s->is_short || g->board->strip.row_count == 1
               ? 0.5
               : facet_write_x(g->board, s, left, right, top);
}

/* ---- Without facets -------------------------------------------------------------------------- */

static double write_heading(const struct page *g, const struct board_panel *p, struct area column,
                            double top)
{
    return pen_heading(g->sheet, column.left, top, column.right - column.left, p, remark_on(p));
}

/* Writes panels below each other, each with axes of this height. Returns the bottom. */
static double write_stack(const struct page *g, const struct board_panel *panels, unsigned count,
                          struct area column, double height)
{
    const struct sheet *s = g->sheet;
    const struct gutters gutters = gutters_of(g, panels, count);
    const double left = column.left + gutters.left, right = column.right - gutters.right;
    double y = column.top;
    for (const struct board_panel *p = panels; p < panels + count; p++) {
        struct facet f = facet_of(g, p, 0);
        const double own = pen_space(s, fmax(height, facet_least_height(&f)));
        y += p > panels ? pen_space(s, 0.9) : 0;
        y += fmax(write_heading(g, p, column, y), p == panels ? g->heading : 0);
        y += s->cells ? SHEET_LINE / 2 : HEADING_GAP;
        f.area = (struct area){left, y, right, y + own};
        f.y = ruler_for(g, p, 0, 1, own);
        facet_write(&f);
        y += own;
        if (has_strip(g->board, p)) {
            column.top = y + write_above_strip(g, left, right, y);
            y = strip_write(&f, column) - (s->cells ? SHEET_LINE / 2 : 0);
        }
        if (!s->is_short || p + 1 == panels + count)
            y += facet_write_x(g->board, s, left, right, y);
        y -= s->cells ? SHEET_LINE / 2 : 0;
    }
    return y + write_x_label(g, column, (left + right) / 2, y);
}

static double write_stacks(const struct page *g, double top)
{
    const struct board *b = g->board;
    const double width = g->sheet->width, middle = width / 2;
    const struct area whole = {SHEET_EDGE, top, .right = width - SHEET_EDGE};
    const struct gutters gutters = gutters_of(g, b->panels, b->panel_count);
    const bool has_room = middle - COLUMN_GAP - gutters.left - gutters.right >= AXIS_MIN;
    if (b->panel_count == 1 || g->sheet->is_narrow || !has_room)
        return write_stack(g, b->panels, b->panel_count, whole,
                           g->stretch * (b->panel_count == 1 ? 14 : 10));
    /* Up to three panels, the first one has its column to itself. */
    const unsigned first = b->panel_count <= 3 ? 1 : b->panel_count / 2;
    const unsigned rest = b->panel_count - first;
    const struct area left = {whole.left, top, .right = middle - COLUMN_GAP / 2};
    const struct area right = {middle + COLUMN_GAP / 2, top, .right = whole.right};
    struct sheet measure = *g->sheet;
    measure.out = NULL;
    struct page trial = {b, &measure, g->stretch, g->names_curves, 0}, page = *g;
    const struct facet with_strip = facet_of(&trial, b->panels, 0);
    const double height
        = g->stretch * (rest == 1 ? 15 : 6.5) + (strip_write(&with_strip, left) - top) / rest;
    page.heading = trial.heading = fmax(write_heading(&trial, b->panels, left, top),
                                        write_heading(&trial, b->panels + first, right, top));
    const double bottom = write_stack(&page, b->panels + first, rest, right, height);

    /* The left column grows to the same length. */
    const double ample = 100, end = write_stack(&trial, b->panels, first, left, ample);
    const double rate = (write_stack(&trial, b->panels, first, left, 2 * ample) - end) / ample;
    return fmax(bottom, write_stack(&page, b->panels, first, left, ample + (bottom - end) / rate));
}

/* ---- With facets ----------------------------------------------------------------------------- */

struct grid {
    const struct board_panel *panel;
    struct gutters gutters;
    unsigned columns, rows;
    double pitch; /* of the columns */
};

static struct grid grid_of(const struct page *g)
{
    const struct board *b = g->board;
    struct grid grid = {.gutters = gutters_of(g, b->panels, b->panel_count)};
    const double room = g->sheet->width - 2 * SHEET_EDGE - grid.gutters.left + COLUMN_GAP;
    const double least = fmax(FACET_WIDTH, grid.gutters.right + COLUMN_GAP + AXIS_MIN);
    const double fit = g->sheet->is_narrow && board_has_ends(b) ? 1 : fmax(floor(room / least), 1);
    grid.columns = (unsigned) ceil(b->facet_columns / ceil(b->facet_columns / fit));
    grid.rows = (b->facet_count + grid.columns - 1) / grid.columns;
    grid.pitch = room / grid.columns;
    return grid;
}

static bool has_row(const struct board *b, const struct grid *grid, unsigned row)
{
    for (unsigned i = row * grid->columns; i < (row + 1) * grid->columns && i < b->facet_count; i++)
        if (board_shows_facet(b, grid->panel, i))
            return true;
    return false;
}

/* Each row of a metric has the scale that fits its data. Returns the bottom. */
static double write_grid_row(const struct page *g, const struct grid *grid, unsigned row,
                             bool is_last, double top)
{
    const struct board *b = g->board;
    const struct sheet *s = g->sheet;
    const struct board_panel *p = grid->panel;
    const unsigned first = row * grid->columns;
    const unsigned count = (unsigned) fmin(grid->columns, b->facet_count - first);
    const double left = SHEET_EDGE + grid->gutters.left, room = grid->pitch - COLUMN_GAP;
    const double length = room - grid->gutters.right;
    double headings = 0, height = g->stretch * 7;
    height *= grid->rows == 1 ? 1.6 : 1;
    for (unsigned i = 0; i < count; i++) {
        const struct facet f = facet_of(g, p, first + i);
        headings
            = fmax(headings, pen_paragraph(s, left + i * grid->pitch, top, room,
                                           b->facets[first + i].heading, COLOUR_INK, TYPE_LEFT));
        height = fmax(height, facet_least_height(&f));
    }
    top += headings + (s->cells ? SHEET_LINE / 2 : 0.7);
    height = pen_space(s, height);
    const struct ruler y = ruler_for(g, p, first, count, height);
    double bottom = top + height, numbers = 0;
    for (unsigned i = 0; i < count; i++) {
        struct facet f = facet_of(g, p, first + i);
        const double x = left + i * grid->pitch;
        f.area = (struct area){x, top, x + length, top + height};
        f.y = y;
        f.first = first;
        f.count = count;
        f.names_y = i == 0;
        facet_write(&f);
        bool ends_with_numbers = false; /* above a strip that has no rows here */
        if (has_strip(b, p)) {
            const double strip_top
                = f.area.bottom + write_above_strip(g, x, x + length, f.area.bottom);
            const struct area whole = {SHEET_EDGE, strip_top, .right = s->width - SHEET_EDGE};
            bottom = strip_write(&f, whole) - (s->cells ? SHEET_LINE / 2 : 0);
            ends_with_numbers = bottom == strip_top && strip_top - f.area.bottom > SHEET_LINE;
        }
        if ((is_last || first + i + grid->columns >= b->facet_count) && !ends_with_numbers)
            numbers = facet_write_x(b, s, x, x + length, bottom);
    }
    return bottom + numbers + (s->cells ? SHEET_LINE / 2 : is_last ? 0 : 1);
}

static double write_grid(const struct page *g, const struct grid *grid, double top)
{
    const struct board *b = g->board;
    const struct sheet *s = g->sheet;
    const struct area whole = {SHEET_EDGE, top, s->width - SHEET_EDGE, top};
    unsigned shown = 0, last = 0;
    for (unsigned row = 0; row < grid->rows; row++)
        if (has_row(b, grid, row)) {
            shown++;
            last = row;
        }
    const char *own = remark_on(grid->panel);
    const char *more = grid->panel->range.to == 0 && shown > 1 ? "each row has its own scale" : "";
    const bool has_both = *own != '\0' && *more != '\0';
    pen_rule(s, whole, COLOUR_FAINT);
    top += pen_space(s, 0.4);
    top += pen_heading(s, whole.left, top, whole.right - whole.left, grid->panel,
                       phrase_format("%s%s%s", own, has_both ? "; " : "", more).text);
    top += pen_space(s, 0.5);
    for (unsigned row = 0; row < grid->rows; row++)
        if (has_row(b, grid, row))
            top = write_grid_row(g, grid, row, row == last, top);
    const double middle = (whole.left + grid->gutters.left + whole.right - grid->gutters.right) / 2;
    return top + write_x_label(g, whole, middle, top);
}

/* ---- The whole ------------------------------------------------------------------------------- */

double curves_usual_width(const struct board *b)
{
    if (b->facet_count == 1 && b->panel_count == 1)
        return b->strip.row_count > 0 ? STRIP_WIDTH : 0; /* 0: one column */
    return b->facet_columns > 4 ? WIDE + FACET_WIDTH : WIDE;
}

double curves_least_width(const struct board *b, const struct sheet *s)
{
    const struct page g = {b, s, 1, names_curves(b, s), 0};
    const struct gutters gutters = gutters_of(&g, b->panels, b->panel_count);
    return 2 * SHEET_EDGE + gutters.left + AXIS_MIN + gutters.right;
}

double curves_write(const struct board *b, const struct sheet *s, double top, double stretch)
{
    const struct page g = {b, s, s->cells ? 1.5 : stretch, names_curves(b, s), 0};
    top = write_key(&g, top);
    if (b->facet_count == 1)
        return write_stacks(&g, top);
    struct grid grid = grid_of(&g);
    for (unsigned i = 0; i < b->panel_count; i++) {
        grid.panel = &b->panels[i];
        top = write_grid(&g, &grid, top + (i > 0 ? pen_space(s, 0.7) : 0));
    }
    return top;
}
