/* Lays a board out as rows: the names at the left, and as many panels beside them as fit. Further
 * panels repeat the rows below. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/layout.h"

#define PANEL_GAP 1.5
#define WORD_GAP 0.6
#define AXIS_MIN 9.0
#define SHARE_MIN 7.5    /* the width of a panel of shares */
#define SHARE_USUAL 10.2 /* with this one, its gloss needs only two lines */
#define BOX_MIN 4.0      /* the width of its cells */
#define STEPS_MAX 5u
#define AXIS_SPARE 10.0 /* the first axis is so much longer if the board chooses its width */
#define NAME_SHARE 0.33 /* of the sheet; longer names get more lines */
#define NAME_WIDTH 17.0
#define USUAL_WIDTH 44.0 /* the least one that a board chooses, so that its heading has few lines */
#define FEW_ROWS 6u      /* so many get more room */
#define MANY_ROWS 12u    /* more have their numbers at the top, too */
#define CROWD 0.02       /* of the axis: nearer dots spread across their row */

struct column { /* of a panel */
    const struct board_panel *panel;
    double before, after; /* the widths of the texts on both sides of its axis */
    double left, width;
};

struct row_axis {
    const struct board_panel *panel;
    struct area area;
    struct ruler ruler;
};

struct table_part { /* the panels that stand side by side */
    const struct board *board;
    const struct sheet *sheet;
    struct sheet measure; /* the same one, but it only measures */
    struct column columns[BOARD_PANELS_MAX];
    unsigned count;
    double names;   /* their width */
    double pitch;   /* of the rows */
    unsigned rows;  /* of the whole board */
    bool is_shaded; /* the names have different colours */
};

/* ---- Widths ---------------------------------------------------------------------------------- */

static const char *heading_of(const struct board *b, unsigned facet)
{
    if (*b->facets[facet].heading == '\0' && b->series_heading != NULL)
        return b->series_heading;
    return b->facets[facet].heading;
}

static unsigned name_type(const struct board *b)
{
    return *heading_of(b, 0) == '\0' ? TYPE_BOLD : TYPE_LEFT;
}

static struct type timeout_type(const struct sheet *s)
{
    return (struct type){sheet_small(s), .colour = COLOUR_QUIET};
}

static double names_width(const struct board *b, const struct sheet *s)
{
    double width = 0;
    for (const struct board_series *one = b->series; one < b->series + b->series_count; one++) {
        width = fmax(width, pen_width(s, one->name, name_type(b)));
        if (one->timeout != NULL)
            width = fmax(width, sheet_text_width(s, one->timeout, timeout_type(s)) + 0.1);
    }
    return fmin(width, fmin(NAME_SHARE * s->width, NAME_WIDTH));
}

/* With its least width. */
static struct column column_of(const struct board *b, const struct sheet *s,
                               const struct board_panel *p)
{
    struct column c = {.panel = p};
    for (const struct board_cell *cell = p->cells; cell < p->cells + board_cell_count(b); cell++) {
        if (!cell_has_value(cell))
            continue;
        c.before = fmax(c.before, pen_width(s, cell->text, cell->fails ? TYPE_BOLD : 0) + WORD_GAP);
        c.after = fmax(c.after, pen_width(s, cell->detail, TYPE_LEFT));
    }
    if (p->metric == NULL) {
        const double heading = fmax(pen_width(s, p->title, TYPE_BOLD), SHARE_MIN);
        c.before = fmax(c.before, BOX_MIN);
        c.width = fmax(c.before + WORD_GAP + c.after, heading);
        return c;
    }
    c.after = 1.6; /* the last number of the axis overhangs */
    c.width = c.before + AXIS_MIN + c.after;
    return c;
}

double rows_least_width(const struct board *b, const struct sheet *s)
{
    double widest = 0;
    for (unsigned i = 0; i < b->panel_count; i++)
        widest = fmax(widest, column_of(b, s, &b->panels[i]).width);
    return 2 * SHEET_EDGE + names_width(b, s) + 1 + widest;
}

double rows_usual_width(const struct board *b)
{
    const struct sheet s = {.width = NAME_WIDTH / NAME_SHARE};
    double width = 2 * SHEET_EDGE + names_width(b, &s) + 1 - PANEL_GAP + AXIS_SPARE;
    for (unsigned i = 0; i < b->panel_count; i++)
        width += fmax(column_of(b, &s, &b->panels[i]).width, SHARE_USUAL) + PANEL_GAP;
    return fmax(width, USUAL_WIDTH);
}

static double x_of(const struct row_axis *a, double value)
{
    return a->area.left + ruler_place(&a->ruler, value) * (a->area.right - a->area.left);
}

static bool have_room(const struct sheet *s, const struct row_axis *a)
{
    const double gap = s->cells ? 2 * LETTERS_CELL : 0.8; /* rounding to cells can take one */
    for (const struct tick *t = a->ruler.ticks + 1; t < a->ruler.ticks + a->ruler.count; t++) {
        const double texts = pen_width(s, t->label.text, 0) + pen_width(s, t[-1].label.text, 0);
        if (x_of(a, t->at) - x_of(a, t[-1].at) < texts / 2 + gap)
            return false;
    }
    return true;
}

/* With as many ticks as have room. */
static struct row_axis axis_of(const struct table_part *t, const struct column *c)
{
    const struct extent extent = ruler_extent(t->board, c->panel, 0, t->board->facet_count);
    struct row_axis a
        = {c->panel, .area = {.left = c->left + c->before, .right = c->left + c->width - c->after}};
    unsigned steps = STEPS_MAX;
    do
        a.ruler = ruler_make(c->panel, &extent, steps--);
    while (steps >= 2 && !have_room(t->sheet, &a));
    return a;
}

/* Takes the panels from panel `next` on that fit, and returns the first panel that remains. Ample
 * spare room first widens the shares. The axes get the rest, and the first one most. */
static unsigned fill_part(struct table_part *t, unsigned next)
{
    const double left = SHEET_EDGE + t->names + 1;
    double spare = t->sheet->width - SHEET_EDGE - left + PANEL_GAP;
    unsigned axes = 0;
    for (t->count = 0; next < t->board->panel_count; next++) {
        const struct column c = column_of(t->board, t->sheet, &t->board->panels[next]);
        if (t->count > 0 && c.width + PANEL_GAP > spare)
            break;
        t->columns[t->count++] = c;
        spare -= c.width + PANEL_GAP;
        axes += c.panel->metric != NULL;
    }
    for (struct column *c = t->columns; c < t->columns + t->count; c++) {
        const double more = fmax(fmin(SHARE_USUAL - c->width, spare - AXIS_MIN / 2), 0);
        c->width += more;
        spare -= more;
    }
    for (struct column *c = t->columns; c < t->columns + t->count; c++) {
        if (c->panel->metric != NULL)
            c->width += spare * (c == t->columns ? 3 : 2) / (2 * axes + 1);
        c->left = c == t->columns ? left : c[-1].left + c[-1].width + PANEL_GAP;
    }
    return next;
}

/* ---- Heights --------------------------------------------------------------------------------- */

/* A further part that only counts problems repeats only the rows that had one. */
static bool has_row(const struct table_part *t, unsigned facet, unsigned series)
{
    const bool is_further = t->columns->panel != t->board->panels;
    for (const struct column *c = t->columns; c < t->columns + t->count; c++) {
        const struct board_cell *cell = board_cell(t->board, c->panel, facet, series, 0);
        const bool is_clean = c->panel->metric == NULL && cell_has_value(cell) && cell->value == 0;
        if (board_shows(t->board, c->panel, facet, series) && !(is_further && is_clean))
            return true;
    }
    return false;
}

/* Returns the height of the heading. */
static double write_block_heading(const struct table_part *t, const struct sheet *s, unsigned facet,
                                  double top)
{
    const bool is_further = t->columns->panel != t->board->panels;
    const double text
        = pen_title(s, SHEET_EDGE, top + pen_space(s, 0.35), s->width - 2 * SHEET_EDGE,
                    heading_of(t->board, facet), is_further ? "" : t->board->facets[facet].remark);
    return text > 0 ? text + pen_space(s, 0.45) : 0;
}

/* Returns the height of the name. Only in the first block, the timeout stands below it. */
static double write_name(const struct table_part *t, const struct sheet *s, unsigned facet,
                         const struct board_series *series, double top)
{
    const bool is_first = facet == 0 && t->columns->panel == t->board->panels;
    const double name
        = pen_paragraph(s, SHEET_EDGE, top, t->names, series->name,
                        t->is_shaded ? series->colour : COLOUR_INK, name_type(t->board));
    return name
           + sheet_put_paragraph(s, is_first ? series->timeout : NULL, timeout_type(s), SHEET_EDGE,
                                 top + name, t->names);
}

struct row { /* all zero: before the first one */
    unsigned facet, series, number;
    bool begins_block;
    double top, bottom; /* from the top of the first block */
};

/* Moves on to the next row. False: there is none. */
static bool next_row(const struct table_part *t, struct row *row)
{
    const struct board *b = t->board;
    const unsigned first = row->number == 0 ? 0 : row->facet * b->series_count + row->series + 1;
    for (unsigned at = first; at < b->facet_count * b->series_count; at++) {
        const unsigned facet = at / b->series_count, series = at % b->series_count;
        if (!has_row(t, facet, series))
            continue;
        const bool begins_block = row->number == 0 || facet != row->facet;
        double top = row->bottom;
        if (begins_block)
            top += write_block_heading(t, &t->measure, facet, 0)
                   + (row->number > 0 ? pen_space(t->sheet, 0.4) : 0);
        const double name = write_name(t, &t->measure, facet, &b->series[series], 0);
        const double height
            = fmax(t->pitch, name + pen_space(t->sheet, name > SHEET_LINE ? 0.6 : 0.2));
        *row = (struct row){facet,        series, row->number + 1,
                            begins_block, top,    .bottom = top + height};
        return true;
    }
    return false;
}

/* A terminal has no line between two lines. */
static double middle_of(const struct table_part *t, const struct row *row)
{
    return t->sheet->cells ? row->top + SHEET_LINE / 2 : (row->top + row->bottom) / 2;
}

/* ---- Drawing --------------------------------------------------------------------------------- */

static void write_names(const struct table_part *t, double top)
{
    const struct sheet *s = t->sheet;
    for (struct row row = {0}; next_row(t, &row);) {
        const struct board_series *series = &t->board->series[row.series];
        const double heading
            = row.begins_block ? write_block_heading(t, &t->measure, row.facet, 0) : 0;
        const double y = top + row.top - heading;
        if (heading > 0) {
            pen_rule(s, (struct area){SHEET_EDGE, y, s->width - SHEET_EDGE, y}, COLOUR_FAINT);
            (void) write_block_heading(t, s, row.facet, y);
        }
        const double height = write_name(t, &t->measure, row.facet, series, 0);
        (void) write_name(t, s, row.facet, series, top + (row.top + row.bottom - height) / 2);
    }
}

static double half_height(const struct table_part *t)
{
    return fmin(0.32 * t->pitch, 0.9);
}

/* A cell for the share of each row's runs. */
static void write_shares(const struct table_part *t, const struct column *c, double top)
{
    const struct sheet *s = t->sheet;
    const double right = c->left + c->before, half = fmin(t->pitch / 2 - 0.07, 0.8);
    for (struct row row = {0}; next_row(t, &row);) {
        const struct board_cell *cell = board_cell(t->board, c->panel, row.facet, row.series, 0);
        const double y = top + middle_of(t, &row);
        if (cell_has_value(cell))
            pen_share(s, (struct area){c->left, y - half, right, y + half}, cell->text, cell->value,
                      c->panel->fill);
        else
            pen_text(s, c->left, y, cell->text, COLOUR_QUIET, TYPE_LEFT);
        pen_text(s, right + WORD_GAP, y, cell->detail, COLOUR_INK, TYPE_LEFT);
    }
}

static void write_whisker(const struct sheet *s, double left, double right, double y)
{
    fprintf(s->out,
            "set arrow from %s to %s heads size screen %.5f, 90 front linewidth 1.1 "
            "linecolor rgb '" COLOUR_INK "'\n",
            sheet_place(s, left, y).text, sheet_place(s, right, y).text, 0.25 / s->width);
}

/* The texts of a row, and the marks that are no data. */
static void write_row(const struct table_part *t, const struct row_axis *a, const struct row *row)
{
    const struct sheet *s = t->sheet;
    const struct board_cell *cell = board_cell(t->board, a->panel, row->facet, row->series, 0);
    const double left = a->area.left, y = a->area.top + middle_of(t, row), half = half_height(t);
    const double top = a->area.top + row->top, bottom = a->area.top + row->bottom;
    pen_text(s, left - WORD_GAP, y, cell->text, cell->fails ? COLOUR_ALARM : COLOUR_INK,
             TYPE_RIGHT | (cell->fails ? TYPE_BOLD : 0));
    for (const struct tick *tick = a->ruler.ticks; tick < a->ruler.ticks + a->ruler.count; tick++)
        pen_rule(s, (struct area){x_of(a, tick->at), top, x_of(a, tick->at), bottom}, COLOUR_GRID);
    if (a->ruler.from == 0 && cell->value > 0)
        pen_box(
            s, (struct area){left, y - half, x_of(a, ruler_clip(&a->ruler, cell->value)), y + half},
            colour_mix(board_colour(t->board, row->facet, row->series), PEN_PALE).text);
    if (cell->high > cell->low && !s->cells)
        write_whisker(s, x_of(a, ruler_clip(&a->ruler, cell->low)),
                      x_of(a, ruler_clip(&a->ruler, cell->high)), y);
    if (ruler_holds(&a->ruler, cell->limit))
        pen_line(s, (struct area){x_of(a, cell->limit), top, x_of(a, cell->limit), bottom},
                 cell->limit_style);
    for (size_t i = 0; i < a->panel->overlay_count; i++) {
        const struct board_point *p = &a->panel->overlay[i];
        if (p->y == row->number && ruler_holds(&a->ruler, p->x))
            pen_point(s, x_of(a, p->x), y, p->style);
    }
}

/* From -0.5 to 0.5. A dot stays in the middle of its row unless it has neighbours. */
static double spread_of(const struct ruler *r, const struct board_cell *cell, unsigned dot)
{
    const double own = ruler_place(r, cell->dots[dot].value);
    const unsigned enough = 12;
    unsigned near = 0;
    for (unsigned i = dot > enough ? dot - enough : 0; i <= dot + enough && i < cell->dot_count;
         i++)
        near += i != dot && fabs(ruler_place(r, cell->dots[i].value) - own) < CROWD;
    return (fmod(0.618034 * dot, 1) - 0.5) * pow(fmin((double) near / enough, 1), 0.6);
}

static void write_letter(const struct table_part *t, const struct row_axis *a,
                         const struct row *row, double value, const char *letter)
{
    if (ruler_holds(&a->ruler, value))
        pen_text(t->sheet, x_of(a, value), a->area.top + middle_of(t, row), letter, COLOUR_INK,
                 TYPE_LEFT);
}

/* In a terminal, gnuplot would round data to other lines than texts. */
static void write_letters(const struct table_part *t, const struct row_axis *a)
{
    for (struct row row = {0}; next_row(t, &row);) {
        const struct board_cell *cell = board_cell(t->board, a->panel, row.facet, row.series, 0);
        if (!cell_has_value(cell))
            continue;
        for (unsigned i = 0; i < cell->dot_count; i++)
            write_letter(t, a, &row, cell->dots[i].value, cell->dots[i].is_hollow ? "!" : ".");
        if (cell->high > cell->low) {
            write_letter(t, a, &row, cell->low, "[");
            write_letter(t, a, &row, cell->high, "]");
        }
        write_letter(t, a, &row, cell->value, "|");
    }
}

static void write_dots(const struct table_part *t, const struct row_axis *a)
{
    for (struct row row = {0}; next_row(t, &row);) {
        const struct board_cell *cell = board_cell(t->board, a->panel, row.facet, row.series, 0);
        const bool is_alone = cell->dot_count == 1;
        for (unsigned i = 0; i < cell->dot_count; i++) {
            const bool is_hollow = cell->dots[i].is_hollow;
            const double size = is_hollow ? 0.52 : 0.38;
            fprintf(t->sheet->out, "%.9g %.2f %.2f 0x%s%s %d\n", cell->dots[i].value,
                    middle_of(t, &row) + 1.7 * half_height(t) * spread_of(&a->ruler, cell, i),
                    is_alone ? 0.8 : size, is_alone || is_hollow ? "00" : "70",
                    board_colour(t->board, row.facet, row.series) + 1, is_hollow ? 6 : 7);
        }
    }
}

static void write_data(const struct table_part *t, const struct row_axis *a)
{
    FILE *out = t->sheet->out;
    const double half = half_height(t);
    fprintf(out, "# %s: value, place, size, colour, shape\n$dots << END_OF_DATA\n",
            a->panel->metric->name);
    write_dots(t, a);
    fputs("END_OF_DATA\n$means << END_OF_DATA\n", out);
    for (struct row row = {0}; next_row(t, &row);) {
        const struct board_cell *cell = board_cell(t->board, a->panel, row.facet, row.series, 0);
        if (cell_has_value(cell))
            fprintf(out, "%.9g %.2f\n", cell->value, middle_of(t, &row));
    }
    fputs("END_OF_DATA\n", out);
    pen_begin_plot(t->sheet, a->area, &a->ruler,
                   &(struct ruler){.from = a->area.bottom - a->area.top});
    fprintf(out,
            ", $dots using 1:2:($3 * dot):5:4 with points pointtype variable pointsize variable "
            "linewidth 0.6 linecolor rgb variable, \\\n"
            "    $means using 1:($2 - %.2f):(0):(%.2f) with vectors nohead linewidth 1.6 "
            "dashtype solid "
            "linecolor rgb '" COLOUR_INK "'",
            half + 0.08, 2 * half + 0.16);
    pen_end_plot(t->sheet);
}

static void write_metric(const struct table_part *t, const struct column *c, double top,
                         double bottom)
{
    const struct board *b = t->board;
    const struct sheet *s = t->sheet;
    const struct extent extent = ruler_extent(b, c->panel, 0, b->facet_count);
    struct row_axis a = axis_of(t, c);
    a.area.top = top;
    a.area.bottom = bottom;
    const unsigned every = have_room(s, &a) ? 1 : a.ruler.count - 1; /* else only the ends */
    for (unsigned i = 0; extent.count > 0 && i < a.ruler.count; i += every) {
        const struct tick *tick = &a.ruler.ticks[i];
        const double x = x_of(&a, tick->at), y = pen_space(s, 0.3) + SHEET_LINE / 2;
        pen_text(s, x, bottom + y, tick->label.text, COLOUR_QUIET, TYPE_CENTRE);
        if (t->rows > MANY_ROWS)
            pen_text(s, x, top - y, tick->label.text, COLOUR_QUIET, TYPE_CENTRE);
    }
    for (struct row row = {0}; next_row(t, &row);) {
        const struct board_cell *cell = board_cell(b, c->panel, row.facet, row.series, 0);
        const bool is_alarm = cell->state == CELL_NO_LEADER && c->panel == b->panels;
        if (cell_has_value(cell))
            write_row(t, &a, &row);
        else
            pen_text(s, c->left, top + middle_of(t, &row), cell->text,
                     is_alarm ? COLOUR_ALARM : COLOUR_QUIET, is_alarm ? TYPE_BOLD : TYPE_LEFT);
    }
    if (s->cells)
        write_letters(t, &a);
    else
        write_data(t, &a);
}

/* Whether the heading of the names has room above them, beside the headings of the panels. */
static bool has_corner(const struct table_part *t)
{
    const char *heading = t->board->series_heading;
    return t->board->facet_count > 1 && heading != NULL
           && pen_width(t->sheet, heading, TYPE_LEFT) <= t->names;
}

static unsigned count_rows(const struct board *b, const struct board_panel *p)
{
    unsigned count = 0;
    for (unsigned i = 0; i < board_cell_count(b); i++)
        count += p->cells[i].state != CELL_ABSENT;
    return count;
}

static double write_part(const struct table_part *t, double top)
{
    const struct sheet *s = t->sheet;
    double headings = 0, label = 0;
    struct row last = {0};
    while (next_row(t, &last))
        continue;
    for (const struct column *c = t->columns; c < t->columns + t->count; c++) {
        const char *remark = c->panel->is_logarithmic ? "log scale" : "";
        if (c == t->columns && c->panel->metric == NULL
            && last.number < count_rows(t->board, c->panel))
            remark = "0 for the others";
        const bool has_numbers = t->rows > MANY_ROWS && c->panel->metric != NULL;
        headings = fmax(headings, pen_heading(s, c->left, top, c->width, c->panel, remark)
                                      + (has_numbers ? pen_space(s, 0.2) + SHEET_LINE : 0));
    }
    if (has_corner(t))
        pen_text(s, SHEET_EDGE, top + headings - SHEET_LINE / 2, t->board->series_heading,
                 COLOUR_QUIET, TYPE_LEFT);
    top += headings + pen_space(s, 0.4);
    const double bottom = top + last.bottom, numbers = pen_space(s, 0.3) + SHEET_LINE;
    if (s->out != NULL)
        write_names(t, top);
    for (const struct column *c = t->columns; c < t->columns + t->count; c++) {
        if (c->panel->metric == NULL) {
            write_shares(t, c, top);
            continue;
        }
        if (s->out != NULL)
            write_metric(t, c, top, bottom);
        label = fmax(label, pen_paragraph(s, c->left + c->width / 2, bottom + numbers, c->width,
                                          t->board->x.label, COLOUR_QUIET, TYPE_CENTRE));
    }
    return bottom + numbers + label;
}

double rows_write(const struct board *b, const struct sheet *s, double top, double stretch)
{
    struct table_part t = {b, s, *s, .names = names_width(b, s), .rows = count_rows(b, b->panels)};
    t.measure.out = NULL;
    for (unsigned i = 0; i < b->series_count; i++)
        t.is_shaded |= strcmp(b->series[i].colour, b->series->colour) != 0;
    const double air = t.rows <= FEW_ROWS ? 1.1 : 0.3;
    t.pitch = SHEET_LINE + (s->cells ? 0 : stretch * air);
    if (b->facet_count > 1 && !has_corner(&t))
        top += pen_paragraph(s, SHEET_EDGE, top, s->width - 2 * SHEET_EDGE, b->series_heading,
                             COLOUR_QUIET, TYPE_LEFT);
    for (unsigned next = 0; next < b->panel_count;) {
        top += next > 0 ? pen_space(s, 1) : 0;
        next = fill_part(&t, next);
        top = write_part(&t, top);
    }
    return top;
}
