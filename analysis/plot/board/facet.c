/* Draws the curves of one panel in one facet, with their axes and the texts at their ends. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/layout.h"

#define FEW_POINTS 12u
#define END_GAP 1.0     /* from the axes to these texts */
#define BAND_LINE 1.7   /* for each series without a leader */
#define NUMBER_LINES 2u /* below the x axis; a number that finds no room is left out */
#define NAME_LINES 12u  /* the same for names */
#define NAME_WIDTH 15.0 /* a longer name is cut */
#define COVERING 0.12   /* nearer lines hide each other */
#define SIGN_RISE 1.05  /* from a point to the middle of its sign */
#define NAMES_DODGE 0.6 /* of the distance of two names, for the points of all series */

static const struct board_cell *cell_at(const struct facet *f, unsigned series, unsigned x)
{
    return board_cell(f->board, f->panel, f->index, series, x);
}

static struct ruler x_ruler(const struct board *b)
{
    return (struct ruler){b->x.from, b->x.to, .is_logarithmic = b->x.logarithmic};
}

static double x_of(const struct facet *f, double at)
{
    return f->area.left + ticks_place(&f->board->x, at) * (f->area.right - f->area.left);
}

static double y_of(const struct facet *f, double value)
{
    return f->area.bottom
           - ruler_place(&f->y, ruler_clip(&f->y, value)) * (f->area.bottom - f->area.top);
}

static bool is_on_x(const struct board *b, double at)
{
    const double place = ticks_place(&b->x, at);
    return place > -1e-6 && place < 1 + 1e-6;
}

/* No line joins names, so their points stand beside each other. */
static double place_of(const struct board *b, unsigned series, unsigned x)
{
    const double offset = (series + 0.5) / b->series_count - 0.5;
    return b->x.marks[x].at + (b->joins_points ? 0 : NAMES_DODGE * offset);
}

/* A logarithmic axis has none for 0. */
static bool has_place(const struct facet *f, unsigned series, unsigned x)
{
    const struct board_cell *cell = cell_at(f, series, x);
    const bool has_x = f->board->x.marks[x].at > 0 || !f->board->x.logarithmic;
    const bool has_y = cell->value > 0 || !f->panel->is_logarithmic;
    return cell_has_value(cell) && has_x && has_y;
}

static bool is_drawn(const struct facet *f, unsigned series, unsigned x)
{
    return has_place(f, series, x) && is_on_x(f->board, place_of(f->board, series, x));
}

bool facet_point(const struct facet *f, unsigned series, unsigned x, struct spot *spot)
{
    *spot = (struct spot){x_of(f, place_of(f->board, series, x)),
                          y_of(f, cell_at(f, series, x)->value)};
    return is_drawn(f, series, x) && ruler_holds(&f->y, cell_at(f, series, x)->value);
}

/* ---- The texts at the ends ------------------------------------------------------------------- */

struct end {
    const char *name, *text; /* each can be "" */
    const char *colour;
    double x, value; /* of its point */
    double y;        /* of its first line */
};

struct ends {
    struct end all[BOARD_ENDS_MAX + BOARD_GUIDES];
    unsigned count;
};

/* A curve that stops early gets only its name, because a value would seem to be the last one. */
static struct end end_of(const struct facet *f, unsigned series, unsigned x, bool is_last)
{
    const struct board_cell *cell = cell_at(f, series, x);
    const struct board_series *s = &f->board->series[series];
    struct end end = {f->names_curves ? s->name : "", "", board_colour(f->board, f->index, series),
                      .x = place_of(f->board, series, x), .value = cell->value};
    if (is_last && !f->board->has_answer) /* else the value at the ring is the one that matters */
        end.text = cell->text;
    return end;
}

static struct ends find_ends(const struct facet *f)
{
    const struct board *b = f->board;
    struct ends ends = {.count = 0};
    unsigned last = b->x_count - 1;
    while (last > 0 && !is_on_x(b, b->x.marks[last].at))
        last--;
    for (unsigned series = 0; board_has_ends(b) && series < b->series_count; series++) {
        unsigned x = last + 1;
        while (x > 0 && !is_drawn(f, series, x - 1))
            x--;
        if (x == 0 || !board_shows(b, f->panel, f->index, series))
            continue;
        const struct end end = end_of(f, series, x - 1, x - 1 == last);
        if (*end.name != '\0' || *end.text != '\0')
            ends.all[ends.count++] = end;
    }
    const double n = b->x.marks[last].at;
    for (unsigned guide = 0; f->panel->has_guides && guide < BOARD_GUIDES; guide++)
        ends.all[ends.count++] = (struct end){"", board_guide_names[guide], COLOUR_QUIET, .x = n,
                                              .value = board_guide(guide, n)};
    return ends;
}

static double name_width(const struct facet *f, const struct end *end)
{
    return *end->name != '\0' ? pen_width(f->sheet, end->name, TYPE_BOLD) + 0.6 : 0;
}

double facet_end_width(const struct facet *f)
{
    const struct ends ends = find_ends(f);
    double width = 0;
    for (const struct end *end = ends.all; end < ends.all + ends.count; end++)
        width = fmax(width, name_width(f, end) + pen_width(f->sheet, end->text, 0));
    return width + END_GAP;
}

/* Keeps their order, and moves them apart evenly, but not beyond the axes. */
static void spread_ends(const struct facet *f, struct ends *ends)
{
    struct end *all = ends->all;
    for (unsigned i = 0; i < ends->count; i++) {
        struct end end = all[i];
        unsigned at = i;
        end.y = y_of(f, end.value);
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

static void write_ends(const struct facet *f)
{
    const struct sheet *s = f->sheet;
    const double x = f->area.right + END_GAP;
    struct ends ends = find_ends(f);
    spread_ends(f, &ends);
    for (const struct end *end = ends.all; end < ends.all + ends.count; end++) {
        const double from = x_of(f, end->x) + 0.5, y = y_of(f, end->value);
        const struct area leader = {from, y, x - 0.2, end->y};
        const bool stops_early
            = *end->text == '\0' && from < f->area.right - 2 && !f->board->has_answer;
        if (stops_early && !s->cells) { /* any line to the margin would continue the curve */
            pen_text(s, from, end->y - SHEET_LINE / 2, end->name, end->colour, TYPE_BOLD);
            continue;
        }
        if (fabs(end->y - y) > 0.2)
            pen_rule(s, leader, colour_mix(end->colour, 0.5).text);
        pen_text(s, x, end->y, end->name, end->colour, TYPE_BOLD);
        pen_text(s, x + name_width(f, end), end->y, end->text, end->colour, TYPE_LEFT);
    }
}

/* ---- Points without a leader ----------------------------------------------------------------- */

/* In any facet, so that the axes of neighbours are equally long. */
static bool has_band(const struct facet *f, unsigned series)
{
    const struct board *b = f->board;
    for (unsigned at = 0; f->panel == b->panels && at < b->facet_count * b->x_count; at++)
        if (board_cell(b, f->panel, at / b->x_count, series, at % b->x_count)->state
            == CELL_NO_LEADER)
            return true;
    return false;
}

/* A sign above the highest point must not touch the heading. All facets leave this room. */
static double room_for_signs(const struct facet *f)
{
    for (unsigned at = 0; at < board_cell_count(f->board); at++)
        if (*f->panel->cells[at].sign != '\0')
            return pen_space(f->sheet, SIGN_RISE);
    return 0;
}

double facet_least_height(const struct facet *f)
{
    double height = fmax((find_ends(f).count - 1.0) * SHEET_LINE, 4);
    for (unsigned series = 0; series < f->board->series_count; series++)
        height += has_band(f, series) ? BAND_LINE : 0;
    return height + room_for_signs(f);
}

/* They stand apart from the axis, and no line joins them. */
static void write_band(const struct facet *f, unsigned series, double y)
{
    const struct board *b = f->board;
    const struct board_series *own = &b->series[series];
    double left = INFINITY, right = 0;
    for (unsigned x = 0; x < b->x_count; x++) {
        if (cell_at(f, series, x)->state != CELL_NO_LEADER || !is_on_x(b, b->x.marks[x].at))
            continue;
        const double at = x_of(f, b->x.marks[x].at);
        const struct phrase cross = phrase_format(
            "pointtype 2 pointsize 0.9 * dot linewidth 1.5 linecolor rgb '%s'", own->colour);
        if (f->sheet->cells) /* gnuplot would draw the point type 'x' of a label as an 8 */
            pen_text(f->sheet, at, y, "x", own->colour, TYPE_CENTRE);
        else
            pen_point(f->sheet, at, y, cross.text);
        left = fmin(left, at - 0.7);
        right = fmax(right, at + 0.7);
    }
    if (left > right)
        return;
    pen_box(f->sheet, (struct area){left, y - 0.6, right, y + 0.6}, PEN_TINT);
    const double room = left - 0.4 - f->area.left;
    const char *name = b->series_heading == NULL ? own->name : "";
    const struct phrase choices[] = {
        phrase_format("%s%s%s", name, *name != '\0' ? " " : "", b->never_elects),
        phrase_format("%s%s%s", name, *name != '\0' ? ": " : "", b->no_leader),
        phrase_format("%s", b->no_leader),
    };
    for (size_t i = 0; i < sizeof choices / sizeof *choices; i++)
        if (pen_width(f->sheet, choices[i].text, TYPE_BOLD) <= room) {
            pen_text(f->sheet, left - 0.4, y, choices[i].text, own->colour, TYPE_BOLD | TYPE_RIGHT);
            return;
        }
    pen_text(f->sheet, right + 0.2, y, b->no_leader, own->colour, TYPE_BOLD);
}

/* ---- Axes ------------------------------------------------------------------------------------ */

static void choose_x_ticks(const struct board *b, double length, struct ticks *ticks)
{
    if (b->x.kind == MARKS_ROUND) {
        ticks_choose(ticks, &b->x, length, false);
        return;
    }
    ticks->count = b->x_count;
    for (unsigned i = 0; i < b->x_count; i++) {
        const struct chart_mark *mark = &b->x.marks[i];
        const struct lines name = letters_wrap(mark->text, NAME_WIDTH, 1, false);
        const unsigned at = b->x.kind == MARKS_NAMES ? (unsigned) mark->at - 1 : i;
        ticks->all[at] = (struct tick){mark->at, phrase_format("%.*s%s", (int) name.all->length,
                                                               mark->text, name.cut ? "…" : "")};
    }
}

double facet_write_x(const struct board *b, const struct sheet *s, double left, double right,
                     double top)
{
    const unsigned most = b->x.kind == MARKS_NAMES ? NAME_LINES : NUMBER_LINES;
    const double gap = s->cells ? SHEET_LINE / 2 : 0.5;
    double free_from[NAME_LINES] = {0}, height = 0;
    struct ticks ticks;
    choose_x_ticks(b, right - left, &ticks);
    for (const struct tick *t = ticks.all; t < ticks.all + ticks.count; t++) {
        if (!is_on_x(b, t->at) || *t->label.text == '\0')
            continue;
        const double x = left + ticks_place(&b->x, t->at) * (right - left);
        const double half = pen_width(s, t->label.text, TYPE_LEFT) / 2;
        const double middle = fmin(fmax(x, half), s->width - half);
        unsigned line = 0;
        while (line < most && middle - half < free_from[line])
            line++;
        const bool leads_down = line == 1 && b->x.kind != MARKS_NAMES && x > free_from[0] - 0.6;
        pen_rule(s, (struct area){x, top, x, top + 0.3 + leads_down * SHEET_LINE}, COLOUR_FAINT);
        if (line == most)
            continue;
        free_from[line] = middle + half + 0.6;
        pen_text(s, middle, top + gap + (line + 0.5) * SHEET_LINE, t->label.text, COLOUR_QUIET,
                 TYPE_CENTRE);
        height = fmax(height, (line + 1) * SHEET_LINE);
    }
    return pen_space(s, gap + height);
}

static void write_axes(const struct facet *f)
{
    const struct sheet *s = f->sheet;
    const struct area a = f->area;
    for (const struct tick *t = f->y.ticks; t < f->y.ticks + f->y.count; t++) {
        const double y = y_of(f, t->at);
        pen_rule(s, (struct area){a.left, y, a.right, y}, COLOUR_GRID);
        if (f->names_y)
            pen_text(s, a.left - 0.5, y, t->label.text, COLOUR_QUIET, TYPE_RIGHT);
    }
    pen_rule(s, (struct area){a.left, a.bottom, a.right, a.bottom}, COLOUR_FAINT);
    if (f->board->timeout > 0 && is_on_x(f->board, f->board->timeout)) {
        const double x = x_of(f, f->board->timeout);
        pen_line(s, (struct area){x, a.top, x, a.bottom},
                 "dashtype (3,6) linecolor rgb '" COLOUR_QUIET "'");
        const bool has_room = x + 0.3 + pen_width(s, "timeout", TYPE_LEFT) <= a.right;
        pen_text(s, has_room ? x + 0.3 : x - 0.3, a.bottom - 0.8, "timeout", COLOUR_QUIET,
                 has_room ? TYPE_LEFT : TYPE_RIGHT);
    }
}

static void write_limits(const struct facet *f)
{
    double last = NAN;
    for (unsigned at = 0; at < f->board->series_count * f->board->x_count; at++) {
        const struct board_cell *cell = cell_at(f, at / f->board->x_count, at % f->board->x_count);
        if (cell->limit == last || !ruler_holds(&f->y, cell->limit))
            continue;
        last = cell->limit;
        pen_line(f->sheet, (struct area){f->area.left, y_of(f, last), f->area.right, y_of(f, last)},
                 cell->limit_style);
    }
}

/* ---- Data ------------------------------------------------------------------------------------ */

static bool hides(const struct facet *f, unsigned other, unsigned series, unsigned x)
{
    const double y = y_of(f, cell_at(f, series, x)->value);
    return f->board->joins_points && is_drawn(f, other, x)
           && fabs(y_of(f, cell_at(f, other, x)->value) - y) < COVERING;
}

/* How many later curves cover this one at both values of x. */
static unsigned count_covers(const struct facet *f, unsigned series, unsigned from, unsigned to)
{
    unsigned covers = 0;
    for (unsigned other = series + 1; other < f->board->series_count; other++)
        covers += hides(f, other, series, from) && hides(f, other, series, to)
                  && board_shows(f->board, f->panel, f->index, other);
    return covers;
}

/* The top of the points at this x that leave no room for a sign between them. */
static double top_of_cluster(const struct facet *f, unsigned series, unsigned x)
{
    double top = y_of(f, cell_at(f, series, x)->value), before = INFINITY;
    while (f->board->joins_points && top < before) {
        before = top;
        for (unsigned other = 0; other < f->board->series_count; other++) {
            const double y = y_of(f, cell_at(f, other, x)->value);
            if (is_drawn(f, other, x) && y < top && y > top - SIGN_RISE - SHEET_LINE / 2)
                top = y;
        }
    }
    return top;
}

/* The signs of a cluster stand side by side above it, and above a limit that would cross them. */
static void write_sign(const struct facet *f, unsigned series, unsigned x)
{
    const double top = top_of_cluster(f, series, x);
    double before = 0, all = 0;
    for (unsigned other = 0; other < f->board->series_count; other++) {
        const bool is_near = f->board->joins_points || other == series;
        if (!is_near || !is_drawn(f, other, x) || top_of_cluster(f, other, x) != top)
            continue;
        before = other == series ? all : before;
        all += pen_width(f->sheet, cell_at(f, other, x)->sign, TYPE_LEFT);
    }
    const double left = fmax(x_of(f, place_of(f->board, series, x)) - all / 2, f->area.left);
    const double limit = cell_at(f, series, x)->limit;
    double y = top - SIGN_RISE;
    if (ruler_holds(&f->y, limit) && fabs(y_of(f, limit) - y) < SHEET_LINE / 2)
        y = y_of(f, limit) - SHEET_LINE / 2;
    pen_text(f->sheet, left + before, y, cell_at(f, series, x)->sign,
             board_colour(f->board, f->index, series), TYPE_LEFT);
}

static void write_markers(const struct facet *f, unsigned series)
{
    const struct sheet *s = f->sheet;
    const char *colour = board_colour(f->board, f->index, series);
    const struct board_series *own = &f->board->series[series];
    const double size = f->board->facet_count > 1 || f->board->x_count > FEW_POINTS ? 0.7 : 0.85;
    for (unsigned i = 0; i < f->board->x_count; i++) {
        const struct board_cell *cell = cell_at(f, series, i);
        struct spot at;
        if (!facet_point(f, series, i, &at))
            continue;
        const double x = at.x, y = at.y;
        const bool is_hollow = cell->is_hollow && !s->cells;
        if (!f->board->joins_points)
            pen_rule(s, (struct area){x, y_of(f, cell->high), x, y_of(f, cell->low)}, colour);
        /* The text at the end of a curve already has the sign of its last point. */
        const bool has_end
            = i + 1 == f->board->x_count && board_has_ends(f->board) && !f->board->has_answer;
        if (*cell->sign != '\0' && !has_end)
            write_sign(f, series, i);
        if (cell->is_hollow && s->cells) /* a letter has no hole, so it gets the tables' sign */
            pen_text(s, x + LETTERS_CELL, y, "!", COLOUR_ALARM, TYPE_CENTRE);
        /* Like its line, a marker grows if later ones cover it. */
        const double grown = size + 0.4 * fmin(count_covers(f, series, i, i), 2);
        pen_marker(s, x, y, own, is_hollow ? 1.12 * grown : grown, colour);
        if (is_hollow)
            pen_marker(s, x, y, own, grown - 0.45 * size, "#FFFFFF");
    }
}

/* A band would suggest a value where the runs have none, so such a point leaves a gap. */
static void write_points(const struct facet *f, unsigned series)
{
    FILE *out = f->sheet->out;
    fprintf(out, "$curve%u << END_OF_DATA\n", series + 1);
    for (unsigned x = 0; x < f->board->x_count; x++) {
        const struct board_cell *cell = cell_at(f, series, x);
        if (has_place(f, series, x))
            fprintf(out, "%.9g %.9g %.9g %.9g\n", place_of(f->board, series, x), cell->value,
                    ruler_clip(&f->y, cell->low), ruler_clip(&f->y, cell->high));
        else if (cell->state != CELL_ABSENT)
            fputc('\n', out);
    }
    fputs("END_OF_DATA\n", out);
}

/* A line grows with the number of later ones that cover it. */
static const double strokes[] = {1, 2.4, 3.8};
enum { STROKE_COUNT = sizeof strokes / sizeof *strokes };

/* False: there is no such line. */
static bool write_lines(const struct facet *f, unsigned series, unsigned stroke)
{
    FILE *out = f->sheet->out;
    const struct chart_mark *marks = f->board->x.marks;
    bool has_lines = false;
    fprintf(out, "$line%u_%u << END_OF_DATA\n", series + 1, stroke);
    for (unsigned x = 1, before = 0; x < f->board->x_count; x++) {
        const struct board_cell *cell = cell_at(f, series, x);
        if (cell->state == CELL_ABSENT)
            continue;
        const bool is_joined = has_place(f, series, before) && has_place(f, series, x);
        if (is_joined && fmin(count_covers(f, series, before, x), STROKE_COUNT - 1) == stroke) {
            has_lines = true;
            fprintf(out, "%.9g %.9g\n%.9g %.9g\n\n", marks[before].at,
                    cell_at(f, series, before)->value, marks[x].at, cell->value);
        }
        before = x;
    }
    fputs("END_OF_DATA\n", out);
    return has_lines;
}

static void write_plot(const struct facet *f)
{
    FILE *out = f->sheet->out;
    const struct board *b = f->board;
    const struct ruler x = x_ruler(b);
    const double weight = b->facet_count > 1 ? 1.6 : 2;
    unsigned shown[CHART_LOOKS], count = 0;
    bool has_lines[CHART_LOOKS][STROKE_COUNT]; /* gnuplot warns of an empty block */
    for (unsigned series = 0; series < b->series_count && count < CHART_LOOKS; series++)
        if (board_shows(b, f->panel, f->index, series))
            shown[count++] = series;
    fprintf(out, "# %s: x, value, low, high\n", f->panel->metric->name);
    for (unsigned i = 0; i < count; i++) {
        write_points(f, shown[i]);
        for (unsigned k = 0; k < STROKE_COUNT; k++)
            has_lines[i][k] = write_lines(f, shown[i], k);
    }
    pen_begin_plot(f->sheet, f->area, &x, &f->y);
    for (unsigned i = 0; b->joins_points && !f->sheet->cells && i < count; i++)
        fprintf(out,
                ", \\\n    $curve%u using 1:3:4 with filledcurves fillstyle transparent solid 0.16 "
                "noborder fillcolor rgb '%s'",
                shown[i] + 1, board_colour(b, f->index, shown[i]));
    static const char *const guides[BOARD_GUIDES]
        = {"x", "x * log(x > 2 ? x : 2) / log(2)", "x**2"};
    for (unsigned i = 0; f->panel->has_guides && i < BOARD_GUIDES; i++)
        fprintf(out, ", \\\n    %s linewidth 1.1 dashtype (6,6) linecolor rgb '" COLOUR_FAINT "'",
                guides[i]);
    for (unsigned i = 0; b->joins_points && i < count; i++)
        for (unsigned k = 0; k < STROKE_COUNT; k++)
            if (has_lines[i][k])
                fprintf(out,
                        ", \\\n    $line%u_%u with lines linetype 1 linewidth %g dashtype solid "
                        "linecolor rgb '%s'",
                        shown[i] + 1, k, weight * strokes[k], board_colour(b, f->index, shown[i]));
    pen_end_plot(f->sheet);
}

void facet_write(const struct facet *whole)
{
    struct facet f = *whole;
    const struct board *b = f.board;
    if (f.sheet->out == NULL)
        return;
    for (unsigned series = 0; series < b->series_count; series++)
        if (has_band(&f, series)) {
            write_band(&f, series, f.area.top + 0.2);
            f.area.top += BAND_LINE;
        }
    f.area.top += room_for_signs(&f);
    write_axes(&f);
    write_limits(&f);
    for (unsigned series = 0; series < b->series_count; series++)
        write_markers(&f, series);
    rings_write(&f);
    for (size_t i = 0; i < f.panel->overlay_count; i++) {
        const struct board_point *p = &f.panel->overlay[i];
        if (is_on_x(b, p->x) && ruler_holds(&f.y, p->y))
            pen_point(f.sheet, x_of(&f, p->x), y_of(&f, p->y), p->style);
    }
    write_ends(&f);
    write_plot(&f);
}
