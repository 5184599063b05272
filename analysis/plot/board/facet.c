/* Draws the curves of one panel in one facet. gnuplot gets the ticks and all marks as values of the
 * axes, so that an exported script stays true with another range. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/layout.h"

#define FEW_POINTS 12u
#define BAND_LINE 1.7   /* for each series without a leader */
#define NAME_LINES 12u  /* below the x axis; a name that finds no room is left out */
#define NAME_WIDTH 15.0 /* a longer name is cut */
#define SIGN_ROOM 1.05  /* above the axes, if a point has a sign */
#define NAMES_DODGE 0.6 /* of the distance of two names, for the points of all series */
#define RATE_HEIGHT 7.0 /* the least one at which the periods do not touch */

static const struct board_cell *cell_at(const struct facet *f, unsigned series, unsigned x)
{
    return board_cell(f->board, f->panel, f->index, series, x);
}

static double x_of(const struct facet *f, double at)
{
    return f->area.left + ticks_place(&f->board->x, at) * (f->area.right - f->area.left);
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

/* A rate of 0 lies at the first tick. */
static double height_of(const struct facet *f, double value)
{
    return f->panel->kind == PANEL_RATE ? fmax(value, f->y.ticks->at) : value;
}

/* Any other logarithmic axis has no place for 0. */
static bool has_place(const struct facet *f, unsigned series, unsigned x)
{
    const struct board_cell *cell = cell_at(f, series, x);
    const bool has_x = f->board->x.marks[x].at > 0 || !f->board->x.logarithmic;
    const bool has_y = height_of(f, cell->value) > 0 || !f->panel->is_logarithmic;
    return cell_has_value(cell) && has_x && has_y;
}

bool facet_point(const struct facet *f, unsigned series, unsigned x, struct spot *spot)
{
    const double at = place_of(f->board, series, x);
    const double value = height_of(f, cell_at(f, series, x)->value);
    *spot = (struct spot){
        x_of(f, at), f->area.bottom - ruler_place(&f->y, value) * (f->area.bottom - f->area.top)};
    return has_place(f, series, x) && is_on_x(f->board, at) && ruler_holds(&f->y, value);
}

struct phrase facet_height(const struct facet *f, double y)
{
    const double place = (f->area.bottom - y) / (f->area.bottom - f->area.top);
    return phrase_format("first %.9g", ruler_value(&f->y, place));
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
            return pen_space(f->sheet, SIGN_ROOM);
    return 0;
}

double facet_least_height(const struct facet *f)
{
    double height = fmax(labels_height(f), f->panel->kind == PANEL_RATE ? RATE_HEIGHT : 3);
    for (unsigned series = 0; series < f->board->series_count; series++)
        height += has_band(f, series) ? BAND_LINE : 0;
    return height + room_for_signs(f);
}

/* Their crosses stand above the axis, and no line joins them. A series that has only such points
 * gets only the words. */
static void write_band(const struct facet *f, unsigned series, double y)
{
    const struct board *b = f->board;
    const struct sheet *s = f->sheet;
    const struct board_series *own = &b->series[series];
    bool has_others = false, has_any = false;
    for (unsigned x = 0; x < b->x_count; x++) {
        const bool lacks_leader = cell_at(f, series, x)->state == CELL_NO_LEADER;
        has_any |= lacks_leader && is_on_x(b, b->x.marks[x].at);
        has_others |= !lacks_leader;
    }
    if (!has_any)
        return;
    double left = f->area.right, right = f->area.left;
    for (unsigned x = 0; has_others && x < b->x_count; x++) {
        const double at = b->x.marks[x].at;
        if (cell_at(f, series, x)->state != CELL_NO_LEADER || !is_on_x(b, at))
            continue;
        pen_text_at(s, phrase_format("first %.9g, screen %.4f", at, 1 - y / s->height),
                    s->cells ? "x" : "×", own->colour, TYPE_CENTRE | TYPE_BOLD);
        left = fmin(left, x_of(f, at) - 0.9);
        right = fmax(right, x_of(f, at) + 0.9);
    }
    const char *name = b->series_heading == NULL ? own->name : "";
    const struct phrase choices[] = {
        phrase_format("%s%s%s", name, *name != '\0' ? " " : "", b->never_elects),
        phrase_format("%s%s%s", name, *name != '\0' ? ": " : "", b->no_leader),
        phrase_format("%s", b->no_leader),
    };
    for (size_t i = 0; i < sizeof choices / sizeof *choices; i++)
        if (pen_width(s, choices[i].text, TYPE_LEFT) <= left - f->area.left) {
            pen_text(s, left, y, choices[i].text, own->colour, TYPE_RIGHT);
            return;
        }
    pen_text(s, right, y, b->no_leader, own->colour, TYPE_LEFT);
}

/* ---- Axes ------------------------------------------------------------------------------------ */

static void list_x_ticks(const struct board *b, double length, struct ticks *ticks)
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

/* A name that would touch the one before it moves to a lower line, and such a number is left out.
 * Returns the number of lines. */
static unsigned choose_x_ticks(const struct board *b, const struct sheet *s, double length,
                               struct ticks *ticks)
{
    static const char breaks[NAME_LINES + 1] = "\n\n\n\n\n\n\n\n\n\n\n\n";
    const unsigned most = b->x.kind == MARKS_NAMES ? NAME_LINES : 1;
    double free_from[NAME_LINES];
    unsigned lines = 0;
    list_x_ticks(b, length, ticks);
    for (struct tick *t = ticks->all; t < ticks->all + ticks->count; t++) {
        const double x = ticks_place(&b->x, t->at) * length;
        const double half = pen_width(s, t->label.text, TYPE_LEFT) / 2;
        unsigned line = 0;
        while (line < lines && x - half < free_from[line])
            line++;
        const bool has_room = line < most && is_on_x(b, t->at);
        t->label = phrase_format("%.*s%s", has_room ? (int) line : 0, breaks,
                                 has_room ? t->label.text : "");
        if (has_room) {
            free_from[line] = x + half + 0.5;
            lines += line == lines;
        }
    }
    return lines;
}

double facet_x_height(const struct board *b, const struct sheet *s, double length)
{
    struct ticks ticks;
    const unsigned lines = choose_x_ticks(b, s, length, &ticks);
    return s->cells ? (lines + 1) * SHEET_LINE : 1.5 * lines + 0.3;
}

static void write_axes(const struct facet *f)
{
    const struct board *b = f->board;
    const struct sheet *s = f->sheet;
    struct ticks ticks;
    (void) choose_x_ticks(b, s, f->area.right - f->area.left, &ticks);
    pen_ticks(s, 'x', ticks.all, ticks.count, f->names_x);
    pen_ticks(s, 'y', f->y.ticks, f->y.count, f->names_y);
    fputs(s->cells ? "" : "set grid noxtics ytics\n", s->out);
    if (b->timeout > 0 && is_on_x(b, b->timeout)) {
        fprintf(
            s->out,
            "set arrow from first %.9g, graph 0 to first %.9g, graph 1 nohead back dashtype (6,6) "
            "linecolor rgb '" COLOUR_FAINT "'\n",
            b->timeout, b->timeout);
        if (f->panel == b->panels)
            pen_text_at(s, phrase_format("first %.9g, graph 1 offset -0.5, -0.5", b->timeout),
                        "timeout", COLOUR_QUIET, TYPE_RIGHT);
    }
    const double limit = cell_at(f, 0, 0)->limit;
    if (f->panel->kind != PANEL_RATE || s->cells || !ruler_holds(&f->y, limit))
        return;
    fprintf(s->out,
            "set object rectangle from graph 0, first %.9g to graph 1, graph 1 behind fillstyle "
            "transparent solid 0.08 noborder fillcolor rgb needless_colour\n",
            limit);
    if (f->names_y)
        pen_text_at(s, phrase_format("graph 1, graph 1 offset -0.5, -0.6"), "too many",
                    colour_mix(colours[COLOUR_SPURIOUS].fill, -0.25).text, TYPE_RIGHT);
}

/* ---- Data ------------------------------------------------------------------------------------ */

/* A line would suggest a value where the runs have none, so such a point leaves a gap. False: the
 * curve has no point. */
static bool write_points(const struct facet *f, unsigned series)
{
    FILE *out = f->sheet->out;
    const double least = f->panel->is_logarithmic ? f->y.from / 1e3 : -(double) INFINITY;
    bool has_points = false;
    fprintf(out, "$curve%u << END_OF_DATA\n", series + 1);
    for (unsigned x = 0; x < f->board->x_count; x++) {
        const struct board_cell *cell = cell_at(f, series, x);
        has_points |= has_place(f, series, x);
        if (has_place(f, series, x))
            fprintf(out, "%.9g %.9g %.9g %.9g\n", place_of(f->board, series, x),
                    height_of(f, cell->value), fmax(height_of(f, cell->low), least),
                    height_of(f, cell->high));
        else if (cell->state != CELL_ABSENT)
            fputc('\n', out);
    }
    fputs("END_OF_DATA\n", out);
    return has_points;
}

static void plot_interval(const struct facet *f, unsigned series)
{
    const struct phrase colour = pen_colour(board_colour(f->board, f->index, series));
    if (f->board->joins_points && f->panel->kind != PANEL_RATE)
        fprintf(f->sheet->out,
                ", \\\n    $curve%u using 1:3:4 with filledcurves fillstyle transparent solid 0.16 "
                "noborder fillcolor %s",
                series + 1, colour.text);
    else
        fprintf(f->sheet->out,
                ", \\\n    $curve%u using 1:3:(0):($4 - $3) with vectors nohead linetype 1 "
                "linewidth 0.7 linecolor %s",
                series + 1, colour.text);
}

static void plot_series(const struct facet *f, unsigned series)
{
    const struct board *b = f->board;
    const char *colour = board_colour(b, f->index, series);
    const double size = b->facet_count > 1 || b->x_count > FEW_POINTS ? 0.65 : 0.8;
    bool is_unsafe = false;
    for (unsigned x = 0; x < b->x_count; x++)
        is_unsafe |= b->hazards[board_index(b, f->index, series, x)].name != NULL;
    if (b->joins_points)
        fprintf(f->sheet->out, ", \\\n    $curve%u with lines %s", series + 1,
                f->sheet->cells && is_unsafe ? "linetype 0" : pen_stroke(colour, is_unsafe).text);
    fprintf(f->sheet->out, ", \\\n    $curve%u with points linetype 1 linewidth 1 %s linecolor %s",
            series + 1, pen_marker(f->sheet, &b->series[series], size).text,
            pen_colour(colour).text);
}

static void plot_references(const struct facet *f)
{
    static const char *const guides[BOARD_GUIDES]
        = {"x", "x * log(x > 2 ? x : 2) / log(2)", "x**2"};
    FILE *out = f->sheet->out;
    for (unsigned i = 0; f->panel->has_guides && i < BOARD_GUIDES; i++)
        fprintf(out, ", \\\n    %s linewidth 1.1 dashtype (6,6) linecolor rgb '" COLOUR_FAINT "'",
                guides[i]);
    double last = NAN;
    for (unsigned at = 0; at < f->board->series_count * f->board->x_count; at++) {
        const struct board_cell *cell = cell_at(f, at / f->board->x_count, at % f->board->x_count);
        if (cell->limit == last || !ruler_holds(&f->y, cell->limit))
            continue;
        last = cell->limit;
        fprintf(out, ", \\\n    %.9g with lines %s", last, cell->limit_style);
    }
}

/* The ring of the choice, and the user's points. */
static void write_marks(const struct facet *f)
{
    const struct board *b = f->board;
    FILE *out = f->sheet->out;
    for (unsigned at = 0; at < b->series_count * b->x_count; at++) {
        const unsigned series = at / b->x_count, x = at % b->x_count;
        struct spot spot;
        if (board_index(b, f->index, series, x) == b->choice && facet_point(f, series, x, &spot))
            fprintf(out, "set label %s at %.9g, %.9g center front %s\n",
                    f->sheet->cells ? "\"[*]\"" : "\"\"", place_of(b, series, x),
                    height_of(f, cell_at(f, series, x)->value),
                    f->sheet->cells ? ""
                                    : "point pointtype 6 pointsize 2 * dot linecolor rgb black");
    }
    for (const struct board_point *p = f->panel->overlay;
         p != NULL && p < f->panel->overlay + f->panel->overlay_count; p++)
        if (is_on_x(b, p->x) && ruler_holds(&f->y, p->y))
            fprintf(out, "set label \"\" at %.9g, %.9g point %s front\n", p->x, p->y, p->style);
}

static void write_plot(const struct facet *f)
{
    const struct board *b = f->board;
    const struct ruler x = {b->x.from, b->x.to, .is_logarithmic = b->x.logarithmic};
    bool has_points[CHART_LOOKS] = {false}; /* gnuplot warns of an empty block */
    fprintf(f->sheet->out, "# %s: x, value, low, high\n", f->panel->name);
    for (unsigned i = 0; i < b->series_count; i++)
        has_points[i] = write_points(f, i);
    pen_begin_plot(f->sheet, f->area, &x, &f->y);
    for (unsigned i = 0; !f->sheet->cells && i < b->series_count; i++)
        if (has_points[i])
            plot_interval(f, i);
    plot_references(f);
    for (unsigned i = b->series_count; i-- > 0;) /* the first series lies on top */
        if (has_points[i])
            plot_series(f, i);
    pen_end_plot(f->sheet);
}

void facet_write(const struct facet *whole)
{
    struct facet f = *whole;
    if (f.sheet->out == NULL)
        return;
    for (unsigned series = 0; series < f.board->series_count; series++)
        if (has_band(&f, series)) {
            write_band(&f, series, f.area.top + 0.2);
            f.area.top += BAND_LINE;
        }
    f.area.top += room_for_signs(&f);
    write_axes(&f);
    write_marks(&f);
    labels_write(&f);
    write_plot(&f);
}
