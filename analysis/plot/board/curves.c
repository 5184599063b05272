/* Lays a board out as curves: the panels below each other, each with a grid of the facets. On a
 * wide sheet, the panels of several metrics without facets stand in two columns. */
#include <math.h>

#include "analysis/plot/board/layout.h"

#define USUAL_WIDTH 44.0
#define WIDE 56.0       /* the usual width of curves that stand side by side */
#define AXIS_MIN 6.5    /* the least length of an x axis */
#define NAME_SHARE 0.34 /* of a column; longer names get a key */
#define COLUMN_GAP 1.4
#define TICK_PITCH 1.8 /* the least distance of two numbers of a y axis */

/* Panels that stand below each other, and share their x axis. */
struct stack {
    const struct board *board;
    const struct sheet *sheet;
    const struct board_panel *panels;
    unsigned count;
    double stretch;
    bool names_curves;      /* at their ends; else a key does */
    struct area column;     /* without a bottom */
    double left, length;    /* of the first x axis */
    double pitch;           /* from one x axis to the next */
    unsigned columns, rows; /* of the facets */
};

static bool has_two_columns(const struct board *b, double width)
{
    const bool has_metrics = b->panel_count > 1 && b->panels[b->panel_count - 1].metric != NULL;
    return has_metrics && b->facet_count == 1 && width >= WIDE - 2;
}

/* The ends in the last facet must stand for all curves. */
static bool names_curves(const struct board *b, const struct sheet *s)
{
    const double room = NAME_SHARE * s->width / (has_two_columns(b, s->width) ? 2 : 1);
    const bool has_one_row = b->facet_count == 1 || (b->facet_count <= 3 && s->width >= WIDE - 2);
    const bool has_few = b->series_heading == NULL && b->series_count <= BOARD_ENDS_MAX;
    bool suits = has_one_row && has_few && b->joins_points && b->panels->kind != PANEL_RATE;
    for (unsigned i = 0; suits && i < b->series_count; i++) {
        const bool has_end
            = cell_has_value(board_cell(b, b->panels, b->facet_count - 1, i, b->x_count - 1));
        suits = has_end && pen_width(s, b->series[i].full_name, TYPE_LEFT) <= room;
    }
    return suits;
}

static double write_key(const struct board *b, const struct sheet *s, double top)
{
    const double room = s->width - 2 * SHEET_EDGE, sample = s->cells ? 1.8 : 2.8;
    if (*b->series->full_name == '\0')
        return top;
    top += pen_paragraph(s, SHEET_EDGE, top, room, b->series_heading, COLOUR_QUIET, TYPE_LEFT);
    double x = SHEET_EDGE, height = 0;
    for (const struct board_series *one = b->series; one < b->series + b->series_count; one++) {
        const double width = sample + 0.4 + pen_width(s, one->full_name, TYPE_LEFT);
        if (x > SHEET_EDGE && x + width > room) {
            top += height;
            x = SHEET_EDGE;
        }
        const double y = top + SHEET_LINE / 2;
        if (!s->cells && b->joins_points)
            pen_line(s, (struct area){x, y, x + sample, y},
                     pen_stroke(one->colour, one->is_unsafe).text);
        if (s->out != NULL)
            fprintf(s->out, "set label \"\" at %s point %s linecolor %s front\n",
                    sheet_place(s, x + sample / 2, y).text, pen_marker(s, one, 0.7).text,
                    pen_colour(one->colour).text);
        height = pen_paragraph(s, x + sample + 0.4, top, room - sample - 0.4, one->full_name,
                               one->colour, TYPE_LEFT);
        x += width + 1.2;
    }
    return top + height + pen_space(s, 0.6);
}

static struct facet facet_of(const struct stack *k, const struct board_panel *p, unsigned index)
{
    const bool has_ends = index + 1 == k->board->facet_count && p->kind != PANEL_RATE;
    return (struct facet){k->board, k->sheet, p, index,
                          .names_curves = k->names_curves && has_ends};
}

struct gutters {
    double left, right; /* for the numbers of the y axis, and for the names at the ends */
};

/* With any of the rulers that the panels may get. */
static struct gutters gutters_of(const struct stack *k)
{
    struct gutters most = {0};
    for (const struct board_panel *p = k->panels; p < k->panels + k->count; p++) {
        const struct facet last = facet_of(k, p, k->board->facet_count - 1);
        const struct extent extent = ruler_extent(k->board, p, 0, k->board->facet_count);
        for (unsigned steps = 2; steps <= 6; steps++) {
            const struct ruler y = ruler_make(p, &extent, steps);
            for (unsigned i = 0; i < y.count; i++)
                most.left = fmax(most.left, pen_width(k->sheet, y.ticks[i].label.text, 0) + 1.2);
        }
        most.right = fmax(most.right, labels_width(&last));
    }
    return most;
}

static void place_axes(struct stack *k)
{
    const struct board *b = k->board;
    const struct gutters gutters = gutters_of(k);
    const double room
        = k->column.right - k->column.left - gutters.left - gutters.right + COLUMN_GAP;
    const double fit = fmin(fmax(floor(room / (AXIS_MIN + COLUMN_GAP)), 1), 4);
    k->columns = (unsigned) ceil(b->facet_columns / ceil(b->facet_columns / fit));
    k->rows = (b->facet_count + k->columns - 1) / k->columns;
    k->left = k->column.left + gutters.left;
    k->pitch = room / k->columns;
    k->length = k->pitch - COLUMN_GAP;
}

static double usual_height(const struct stack *k, const struct board_panel *p)
{
    if (k->rows > 1)
        return p->kind == PANEL_SHARE ? 3.5 : 6.5;
    if (p->kind == PANEL_SHARE)
        return 5.5;
    if (k->count == 1)
        return 17;
    if (p->kind == PANEL_RATE) /* it spans five decades */
        return 14;
    return k->panels[k->count - 1].kind == PANEL_SHARE ? 14 : 11;
}

/* All facets of a panel have the same scale. Returns the bottom. */
static double write_row(const struct stack *k, const struct board_panel *p, unsigned row,
                        double top)
{
    const struct board *b = k->board;
    const struct sheet *s = k->sheet;
    const unsigned first = row * k->columns;
    const unsigned count = (unsigned) fmin(k->columns, b->facet_count - first);
    const bool has_headings = p == k->panels || k->rows > 1;
    double headings = 0, height = k->stretch * usual_height(k, p);
    for (unsigned i = 0; i < count; i++) {
        const struct facet f = facet_of(k, p, first + i);
        const char *heading = has_headings ? b->facets[first + i].heading : "";
        headings = fmax(headings, pen_paragraph(s, k->left + i * k->pitch + k->length / 2, top,
                                                k->length, heading, COLOUR_INK, TYPE_CENTRE));
        height = fmax(height, facet_least_height(&f));
    }
    top += headings + (s->cells ? SHEET_LINE / 2 : headings > 0 ? 0.4 : 0.7);
    height = pen_space(s, height);
    const struct extent extent = ruler_extent(b, p, 0, b->facet_count);
    const struct ruler y = ruler_make(p, &extent, (unsigned) fmin(height / TICK_PITCH + 0.2, 5));
    bool has_numbers = false;
    for (unsigned i = 0; i < count; i++) {
        struct facet f = facet_of(k, p, first + i);
        const double x = k->left + i * k->pitch;
        f.area = (struct area){x, top, x + k->length, top + height};
        f.y = y;
        f.names_y = i == 0;
        f.names_x = first + i + k->columns >= b->facet_count
                    && (k->rows > 1 || p + 1 == k->panels + k->count);
        has_numbers |= f.names_x;
        facet_write(&f);
    }
    return top + height
           + (has_numbers ? facet_x_height(b, s, k->length) : pen_space(s, k->rows > 1 ? 1.1 : 0.7))
           - (s->cells ? SHEET_LINE / 2 : 0);
}

static double write_stack(struct stack k)
{
    const struct sheet *s = k.sheet;
    const double room = k.column.right - k.column.left;
    double y = k.column.top;
    place_axes(&k);
    for (const struct board_panel *p = k.panels; p < k.panels + k.count; p++) {
        y += p > k.panels ? pen_space(s, 0.7) : 0;
        y += pen_heading(s, k.column.left, y, room, p) + pen_space(s, 0.3);
        for (unsigned row = 0; row < k.rows; row++)
            y = write_row(&k, p, row, y);
    }
    const char *label = k.board->x.label;
    const double half = fmin(pen_width(s, label, TYPE_LEFT), room) / 2;
    const double middle = k.left + ((k.columns - 1) * k.pitch + k.length) / 2;
    const double x = fmin(fmax(middle, k.column.left + half), k.column.right - half);
    return y + pen_paragraph(s, x, y, room, label, COLOUR_INK, TYPE_CENTRE);
}

static struct stack stack_of(const struct board *b, const struct sheet *s)
{
    return (struct stack){b,
                          s,
                          b->panels,
                          b->panel_count,
                          .names_curves = names_curves(b, s),
                          .column = {SHEET_EDGE, .right = s->width - SHEET_EDGE}};
}

double curves_usual_width(const struct board *b)
{
    return b->facet_count > 1 || b->panel_count > 2 ? WIDE : USUAL_WIDTH;
}

double curves_least_width(const struct board *b, const struct sheet *s)
{
    const struct stack k = stack_of(b, s);
    const struct gutters gutters = gutters_of(&k);
    return 2 * SHEET_EDGE + gutters.left + AXIS_MIN + gutters.right;
}

double curves_write(const struct board *b, const struct sheet *s, double top, double stretch)
{
    struct stack left = stack_of(b, s);
    left.stretch = s->cells ? 1.2 : stretch;
    left.column.top = left.names_curves && !s->cells ? top : write_key(b, s, top);
    if (!has_two_columns(b, s->width))
        return write_stack(left);
    struct stack right = left;
    left.count = (b->panel_count + 1) / 2;
    left.column.right = (s->width - COLUMN_GAP) / 2;
    right.panels += left.count;
    right.count -= left.count;
    right.column.left = (s->width + COLUMN_GAP) / 2;
    const double bottom = write_stack(left);
    return fmax(bottom, write_stack(right));
}
