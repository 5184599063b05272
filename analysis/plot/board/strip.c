/* Draws the strip below the first curves of a board: at each point, the runs with a problem. */
#include <math.h>

#include "analysis/plot/board/layout.h"

#define ROW_HEIGHT 1.75
#define JOINT 0.07 /* stays white on each side of a cell */
#define SWATCH 0.9 /* the side of a sample in the key */
#define MARKER_ROOM 1.2
#define LEAST_TYPE 0.75 /* of a number in a narrow cell */
#define LEAST_BAR 0.2   /* of a row's height, so that a single run shows */

static double row_height(const struct sheet *s)
{
    return s->cells ? SHEET_LINE : ROW_HEIGHT;
}

double strip_height(const struct board *b, const struct sheet *s)
{
    return b->strip.row_count * row_height(s);
}

/* A terminal has no colours, so a letter follows the number. */
static struct phrase letter_of(const struct board_strip *strip, const struct strip_problem *problem)
{
    return phrase_format("%c", (int) ('a' + (problem - strip->problems)));
}

double strip_write_key(const struct board *b, const struct sheet *s, struct area column)
{
    const struct board_strip *strip = &b->strip;
    const char *title = "Runs with";
    if (strip->row_count == 0)
        return 0;
    double x = column.left + pen_width(s, title, TYPE_BOLD) + 1.2, y = column.top + SHEET_LINE / 2;
    pen_text(s, column.left, y, title, COLOUR_INK, TYPE_BOLD);
    for (unsigned i = 0; i < strip->problem_count; i++) {
        const struct strip_problem *problem = &strip->problems[i];
        const double indent = s->cells ? 3 * LETTERS_CELL : SWATCH + 0.4;
        const char *words
            = indent + pen_width(s, problem->words, TYPE_LEFT) <= column.right - column.left
                      && !s->cells
                  ? problem->words
                  : problem->name;
        const double width = indent + pen_width(s, words, TYPE_LEFT);
        if (x + width > column.right) {
            x = column.left;
            y += SHEET_LINE;
        }
        pen_box(s, (struct area){x, y - SWATCH / 2, x + SWATCH, y + SWATCH / 2}, problem->fill);
        if (s->cells)
            pen_text(s, x, y, phrase_format("%s:", letter_of(strip, problem).text).text, COLOUR_INK,
                     TYPE_LEFT);
        pen_text(s, x + indent, y, words, COLOUR_QUIET, TYPE_LEFT);
        x += width + 1.2;
    }
    return y + SHEET_LINE / 2 + pen_space(s, 0.4) - column.top;
}

static const char *name_of(const struct facet *f, const struct strip_row *row)
{
    return f->names_curves ? f->board->series[row->series].name : "";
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

/* Further rows of a series repeat only its marker. */
static void write_name(const struct facet *f, const struct strip_row *row, double y)
{
    const char *colour = f->board->series[row->series].colour;
    const double x = f->area.left - MARKER_ROOM;
    if (row == f->board->strip.rows || row[-1].series != row->series)
        pen_text(f->sheet, x - 0.1, y, name_of(f, row), colour, TYPE_BOLD | TYPE_RIGHT);
    pen_marker(f->sheet, x + MARKER_ROOM / 2, y, row->series, 0.85, colour);
}

/* Half the width of the cells at a value of x, as a share of the axis. */
static double reach_of(const struct board *b, unsigned x)
{
    const double own = ticks_place(&b->x, b->x.marks[x].at);
    double reach = 0.5 / b->x_count;
    for (unsigned other = 0; other < b->x_count; other++)
        if (other != x)
            reach = fmin(reach, fabs(ticks_place(&b->x, b->x.marks[other].at) - own) / 2);
    return reach;
}

void strip_widen_axis(struct board *b)
{
    struct chart_axis *axis = &b->x;
    const unsigned last = b->x_count - 1, first = axis->logarithmic && axis->marks->at <= 0;
    if (b->strip.row_count == 0 || axis->kind == MARKS_NAMES || first >= last)
        return;
    const double from = ticks_place(axis, axis->marks[first].at) - reach_of(b, first) * 1.25;
    const double to = ticks_place(axis, axis->marks[last].at) + reach_of(b, last) * 1.25;
    const struct chart_axis old = *axis;
    axis->from = ticks_value(&old, fmin(from, 0));
    axis->to = ticks_value(&old, fmax(to, 1));
}

/* Without room for its number, a cell is a bar whose height is the share of the runs. */
static void write_cell(const struct facet *f, const struct strip_cell *cell, struct area box)
{
    const struct sheet *s = f->sheet;
    const struct strip_problem *problem = cell->problem;
    const struct phrase letter
        = s->cells && problem != NULL ? letter_of(&f->board->strip, problem) : (struct phrase){""};
    const struct phrase count = phrase_format("%s%s", cell->text, letter.text);
    const double x = (box.left + box.right) / 2, y = (box.top + box.bottom) / 2;
    const double fit = (box.right - box.left) / (pen_width(s, count.text, TYPE_LEFT) + 0.1);
    const bool has_room = fit >= (s->cells ? 1 : LEAST_TYPE);
    const struct type type
        = {fmin(fit, 1), .colour = problem != NULL ? problem->ink : COLOUR_QUIET};
    if (problem == NULL || !has_room)
        pen_box(s, box, COLOUR_NO_PROBLEM);
    if (!has_room)
        box.top = box.bottom - fmax(cell->share, LEAST_BAR) * (box.bottom - box.top);
    if (problem != NULL)
        pen_box(s, box, problem->fill);
    if (has_room || s->cells)
        sheet_put_text(s, has_room ? count.text : letter.text, type, x, y, "center");
}

static void write_frame(const struct sheet *s, struct area a)
{
    if (!s->cells)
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
        const double place = ticks_place(&b->x, b->x.marks[x].at), reach = reach_of(b, x);
        if (cell->text == NULL || !(place > -1e-6 && place < 1 + 1e-6))
            continue;
        const struct area box
            = {f->area.left + fmax(place - reach, 0) * length + joint, top + joint,
               f->area.left + fmin(place + reach, 1) * length - joint,
               top + row_height(f->sheet) - joint};
        write_cell(f, cell, box);
        if (board_cell(b, b->panels, f->index, row->series, x)->is_chosen)
            write_frame(f->sheet, box);
    }
}

void strip_write(const struct facet *f, double top)
{
    const struct board_strip *strip = &f->board->strip;
    for (unsigned i = 0; f->sheet->out != NULL && i < strip->row_count; i++) {
        const struct strip_row *row = &strip->rows[i];
        const double y = top + i * row_height(f->sheet);
        if (f->names_y && f->board->series_count > 1)
            write_name(f, row, y + row_height(f->sheet) / 2);
        write_row(f, row, y);
    }
}
