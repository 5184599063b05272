/* Draws the strip below the first curves of a board: at each point, the runs with a problem. */
#include <math.h>

#include "analysis/plot/board/layout.h"

#define ROW_HEIGHT 1.55
#define JOINT 0.07 /* stays white on each side of a cell */
#define MARKER_ROOM 1.2
#define NAME_WIDTH 9.0 /* the marker stands for a longer name, which the key has */
#define CELL_WIDTH 2.2 /* it has room for three digits */
#define END_REACH 0.04 /* of the axis; the least room for the outer half of a cell at its ends */

static double row_height(const struct sheet *s)
{
    return s->cells ? SHEET_LINE : ROW_HEIGHT;
}

static const char *name_of(const struct facet *f, const struct strip_row *row)
{
    const char *name = f->board->series[row->series].name;
    return pen_width(f->sheet, name, TYPE_LEFT) <= NAME_WIDTH ? name : "";
}

double strip_name_width(const struct facet *f)
{
    const struct board_strip *strip = &f->board->strip;
    double width = 0;
    for (const struct strip_row *row = strip->rows;
         row != NULL && row < strip->rows + strip->row_count; row++)
        width = fmax(width, pen_width(f->sheet, name_of(f, row), TYPE_BOLD) + MARKER_ROOM + 0.3);
    return width;
}

static void write_name(const struct facet *f, const struct strip_row *row, double y)
{
    const struct board_series *series = &f->board->series[row->series];
    const double x = f->area.left - MARKER_ROOM;
    pen_text(f->sheet, x - 0.1, y, name_of(f, row), series->colour, TYPE_BOLD | TYPE_RIGHT);
    pen_marker(f->sheet, x + MARKER_ROOM / 2, y, series, 0.85, series->colour);
}

/* Half the width of the cells at a value of x, as a share of the axis. The nearest two values set
 * it for all cells, but make only their own ones narrower than `least`. */
static double reach_of(const struct board *b, unsigned x, double least)
{
    double own = 0.5 / b->x_count, common = own;
    for (unsigned i = 1; i < b->x_count; i++) {
        const struct chart_mark *mark = &b->x.marks[i];
        const double half
            = fabs(ticks_place(&b->x, mark->at) - ticks_place(&b->x, mark[-1].at)) / 2;
        common = fmin(common, half);
        own = i == x || i == x + 1 ? fmin(own, half) : own;
    }
    return fmin(own, fmax(common, least));
}

void strip_widen_axis(struct board *b)
{
    struct chart_axis *axis = &b->x;
    const unsigned last = b->x_count - 1, first = axis->logarithmic && axis->marks->at <= 0;
    if (b->strip.row_count == 0 || axis->kind == MARKS_NAMES || first >= last)
        return;
    const double from
        = ticks_place(axis, axis->marks[first].at) - reach_of(b, first, END_REACH) * 1.25;
    const double to = ticks_place(axis, axis->marks[last].at) + reach_of(b, last, END_REACH) * 1.25;
    const struct chart_axis old = *axis;
    axis->from = ticks_value(&old, fmin(from, 0));
    axis->to = ticks_value(&old, fmax(to, 1));
}

static void write_frame(const struct sheet *s, struct area a)
{
    if (s->out != NULL && !s->cells)
        fprintf(s->out,
                "set object rectangle from %s to %s front noclip fillstyle empty border rgb "
                "'" COLOUR_INK "' linewidth 1.8\n",
                sheet_place(s, a.left, a.top).text, sheet_place(s, a.right, a.bottom).text);
}

static void write_row(const struct facet *f, const struct strip_row *row, double top)
{
    const struct board *b = f->board;
    const double length = f->area.right - f->area.left;
    const double joint = f->sheet->cells ? 0 : JOINT;
    for (unsigned x = 0; x < b->x_count; x++) {
        const struct strip_cell *cell = &row->cells[f->index * b->x_count + x];
        const double place = ticks_place(&b->x, b->x.marks[x].at);
        const double reach = reach_of(b, x, CELL_WIDTH / 2 / length);
        if (cell->text == NULL || !(place > -1e-6 && place < 1 + 1e-6))
            continue;
        const double left = f->area.left + fmax(place - reach, 0) * length;
        const double right = f->area.left + fmin(place + reach, 1) * length;
        const double side = right - left > 4 * joint ? joint : 0; /* else little would remain */
        const struct area box
            = {left + side, top + joint, right - side, top + row_height(f->sheet) - joint};
        pen_share(f->sheet, box, cell->text, cell->share, row->problem->fill);
        if (board_cell(b, b->panels, f->index, row->series, x)->is_chosen)
            write_frame(f->sheet, box);
    }
}

/* Facets that stand side by side have the same rows. */
static bool has_problem(const struct facet *f, const struct strip_row *row)
{
    const unsigned length = f->board->x_count;
    for (unsigned i = f->first * length; i < (f->first + f->count) * length; i++)
        if (row->cells[i].share > 0)
            return true;
    return false;
}

/* Only the facet at the left writes it. Returns its height. */
static double write_heading(const struct facet *f, const struct strip_problem *problem,
                            struct area column)
{
    struct sheet s = *f->sheet;
    const double gap = pen_space(&s, 0.4), room = column.right - column.left;
    s.out = f->names_y ? s.out : NULL;
    return gap + pen_title(&s, column.left, column.top + gap, room, problem->title, problem->gloss)
           + pen_space(&s, 0.15);
}

double strip_write(const struct facet *f, struct area column)
{
    const struct board_strip *strip = &f->board->strip;
    const struct strip_problem *last = NULL;
    for (unsigned i = 0; i < strip->row_count; i++) {
        const struct strip_row *row = &strip->rows[i];
        if (!has_problem(f, row))
            continue;
        if (row->problem != last)
            column.top += write_heading(f, row->problem, column);
        last = row->problem;
        if (f->names_y && f->board->series_count > 1)
            write_name(f, row, column.top + row_height(f->sheet) / 2);
        write_row(f, row, column.top);
        column.top += row_height(f->sheet);
    }
    return column.top;
}
