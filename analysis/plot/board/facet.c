/* Draws the curves of one panel in one facet. gnuplot gets all marks as values of the axes, so that
 * an exported script stays true with another range. */
#include <math.h>
#include <string.h>

#include "analysis/plot/board/layout.h"
#include "analysis/plot/rates.h"

#define FEW_POINTS 12u
#define BAND_LINE 1.7   /* for each series without a leader */
#define NAME_LINES 12u  /* below the x axis; a name that finds no room is left out */
#define NAME_WIDTH 15.0 /* a longer name is cut */
#define SIGN_ROOM 1.05  /* above the axes, if a point has a sign */
#define NAMES_DODGE 0.6 /* of the distance of two names, for the points of all series */
#define EDGE_PIECES 16.0 /* of an edge of a band that runs through the whole panel */
#define RATE_HEIGHT 7.0 /* the least one at which the periods do not touch */

static const struct board_cell *cell_at(const struct facet *f, unsigned series, unsigned x)
{
    return board_cell(f->board, f->panel, f->index, series, x);
}

static double x_of(const struct facet *f, double at)
{
    return f->area.left + ticks_place(&f->board->x, at) * (f->area.right - f->area.left);
}

bool facet_has_x(const struct board *b, double at)
{
    const double place = ticks_place(&b->x, at);
    return place > -1e-6 && place < 1 + 1e-6;
}

/* Above a name, the points stand side by side, because their whiskers would hide each other. */
static double place_of(const struct facet *f, unsigned series, unsigned x)
{
    const struct board *b = f->board;
    const double at = b->x.marks[x].at, offset = (series + 0.5) / b->series_count - 0.5;
    return b->joins_points ? at : at + NAMES_DODGE * offset;
}

/* A logarithmic axis has no place for 0. */
static bool has_place(const struct facet *f, unsigned series, unsigned x)
{
    const struct board_cell *cell = cell_at(f, series, x);
    const bool has_x = f->board->x.marks[x].at > 0 || !f->board->x.logarithmic;
    const bool has_y = cell->value > 0 || !f->panel->is_logarithmic;
    return cell_has_value(cell) && has_x && has_y;
}

bool facet_point(const struct facet *f, unsigned series, unsigned x, struct spot *spot)
{
    const double at = place_of(f, series, x);
    const double value = cell_at(f, series, x)->value;
    *spot = (struct spot){
        x_of(f, at), f->area.bottom - ruler_place(&f->y, value) * (f->area.bottom - f->area.top)};
    return has_place(f, series, x) && facet_has_x(f->board, at) && ruler_holds(&f->y, value);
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
        has_any |= lacks_leader && facet_has_x(b, b->x.marks[x].at);
        has_others |= !lacks_leader;
    }
    if (!has_any)
        return;
    double left = f->area.right, right = f->area.left;
    for (unsigned x = 0; has_others && x < b->x_count; x++) {
        const double at = b->x.marks[x].at;
        if (cell_at(f, series, x)->state != CELL_NO_LEADER || !facet_has_x(b, at))
            continue;
        pen_only_if(s, phrase_format("has_x(%.9g)", at));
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
        const char *hazard = b->x_hazards != NULL ? b->x_hazards[i] : "";
        ticks->all[at]
            = (struct tick){mark->at, phrase_format("%.*s%s%s", (int) name.all->length, mark->text,
                                                    name.cut ? "…" : "", hazard)};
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
        const bool has_room = line < most && facet_has_x(b, t->at);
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

/* For gnuplot's own ticks. */
static struct phrase x_format(const struct board *b)
{
    if (!b->x.has_units)
        return phrase_format("%%g");
    const double last = b->x.marks[b->x_count - 1].at / b->x.factor;
    return phrase_format("%%g %s", caption_unit(b->x.unit, last).name);
}

static void write_axes(const struct facet *f)
{
    const struct board *b = f->board;
    const struct sheet *s = f->sheet;
    struct ticks ticks;
    (void) choose_x_ticks(b, s, f->area.right - f->area.left, &ticks);
    pen_ticks(s, 'x', ticks.all, ticks.count, f->names_x);
    pen_ticks(s, 'y', f->y.ticks, f->y.count, f->names_y);
    if (b->x.kind != MARKS_NAMES)
        pen_free_ticks(s, 'x', ticks.count, b->x.logarithmic, f->names_x ? x_format(b).text : "");
    if (f->panel->kind != PANEL_RATE)
        pen_free_ticks(s, 'y', f->y.count, f->y.is_logarithmic,
                       f->names_y ? pen_format(f->panel) : "");
    fputs(s->cells ? "" : "set grid noxtics ytics\n", s->out);
    if (b->timeout > 0 && facet_has_x(b, b->timeout)) {
        const struct phrase is_shown = phrase_format("has_x(%.9g)", b->timeout);
        pen_only_if(s, is_shown);
        fprintf(
            s->out,
            "set arrow from first %.9g, graph 0 to first %.9g, graph 1 nohead back dashtype (6,6) "
            "linecolor rgb '" COLOUR_FAINT "'\n",
            b->timeout, b->timeout);
        if (f->panel == b->panels) {
            pen_only_if(s, is_shown);
            pen_text_at(s, phrase_format("first %.9g, graph 1 offset -0.5, -0.5", b->timeout),
                        "timeout", COLOUR_QUIET, TYPE_RIGHT);
        }
    }
    const double limit = f->panel->common_limit;
    if (limit == 0 || s->cells || !ruler_holds(&f->y, limit))
        return;
    fprintf(s->out, "if (has_y(%.9g)) {\n", limit);
    rates_write_excess(s->out, 'y', limit, f->names_y);
    fputs("}\n", s->out);
}

/* ---- Data ------------------------------------------------------------------------------------ */

/* A logarithmic axis has no place for an end at or below 0. */
static double low_end(const struct facet *f, const struct board_cell *cell)
{
    const double far_below = fmin(f->y.from, cell->value) / 1e3;
    return f->panel->is_logarithmic ? fmax(cell->low, far_below) : cell->low;
}

/* A line would suggest a value where the runs have none, so such a point leaves a gap. False: the
 * curve has no point. */
static bool write_points(const struct facet *f, unsigned series)
{
    FILE *out = f->sheet->out;
    bool has_points = false;
    fprintf(out, "$curve%u << END_OF_DATA\n", series + 1);
    for (unsigned x = 0; x < f->board->x_count; x++) {
        const struct board_cell *cell = cell_at(f, series, x);
        has_points |= has_place(f, series, x);
        if (has_place(f, series, x))
            fprintf(out, "%.9g %.9g %.9g %.9g\n", place_of(f, series, x), cell->value,
                    low_end(f, cell), cell->high);
        else if (cell->state != CELL_ABSENT)
            fputc('\n', out);
    }
    fputs("END_OF_DATA\n", out);
    return has_points;
}

/* Continues a polygon from its corner *at. When gnuplot clips a long edge in a PNG or a PDF, an
 * integer overflows, so such an edge has several pieces. */
static void write_edge(const struct facet *f, struct spot *at, struct spot to)
{
    const struct chart_axis *axis = &f->board->x;
    const double x = ticks_place(axis, at->x), dx = ticks_place(axis, to.x) - x;
    const double y = ruler_place(&f->y, at->y), dy = ruler_place(&f->y, to.y) - y;
    const unsigned pieces = (unsigned) ceil(EDGE_PIECES * fmin(sqrt(fabs(dx * dy)), 8));
    for (unsigned i = 1; i < pieces; i++)
        fprintf(f->sheet->out, " to %.6g, %.6g", ticks_value(axis, x + dx * i / pieces),
                ruler_value(&f->y, y + dy * i / pieces));
    fprintf(f->sheet->out, " to %.9g, %.9g", to.x, to.y);
    *at = to;
}

/* The band of the points from `first` to before `end`. */
static void write_interval(const struct facet *f, unsigned series, unsigned first, unsigned end)
{
    struct spot at = {place_of(f, series, first), low_end(f, cell_at(f, series, first))};
    fprintf(f->sheet->out, "set object polygon from %.9g, %.9g", at.x, at.y);
    for (unsigned x = first; x < end; x++)
        if (has_place(f, series, x))
            write_edge(f, &at, (struct spot){place_of(f, series, x), cell_at(f, series, x)->high});
    for (unsigned x = end; x-- > first;)
        if (has_place(f, series, x))
            write_edge(f, &at,
                       (struct spot){place_of(f, series, x), low_end(f, cell_at(f, series, x))});
    fprintf(f->sheet->out, " back clip fillstyle transparent solid 0.16 noborder fillcolor %s\n",
            pen_colour(board_colour(f->board, f->index, series)).text);
}

/* They have the gaps of the line. */
static void write_intervals(const struct facet *f, unsigned series)
{
    const unsigned count = f->board->x_count;
    for (unsigned first = 0, end = 1; first < count; first = end++) {
        if (!has_place(f, series, first))
            continue;
        while (end < count
               && (has_place(f, series, end) || cell_at(f, series, end)->state == CELL_ABSENT))
            end++;
        write_interval(f, series, first, end);
    }
}

static void plot_whiskers(const struct facet *f, unsigned series)
{
    fprintf(f->sheet->out,
            ", \\\n    $curve%u using 1:3:(0):($4 - $3) with vectors nohead linetype 1 "
            "linewidth 1.1 linecolor %s",
            series + 1, pen_colour(board_colour(f->board, f->index, series)).text);
}

/* Only the key of a changed range shows it. */
static void plot_title(const struct facet *f, const char *name)
{
    fputs(" title ", f->sheet->out);
    sheet_quote(f->sheet, (struct line){name, strlen(name)});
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
    if (f->names_curves && *labels_name(f, series) != '\0')
        plot_title(f, labels_name(f, series));
    fprintf(f->sheet->out, ", \\\n    $curve%u with points linetype 1 linewidth 1 %s linecolor %s",
            series + 1, pen_marker(f->sheet, &b->series[series], size).text,
            pen_colour(colour).text);
}

static void plot_references(const struct facet *f)
{
    static const char *const guides[BOARD_GUIDES]
        = {"x", "x * log(x > 2 ? x : 2) / log(2)", "x**2"};
    FILE *out = f->sheet->out;
    for (unsigned i = 0; f->panel->has_guides && i < BOARD_GUIDES; i++) {
        fprintf(out, ", \\\n    %s linewidth 1.1 dashtype (6,6) linecolor rgb '" COLOUR_FAINT "'",
                guides[i]);
        plot_title(f, board_guide_names[i]);
    }
    double last = NAN;
    for (unsigned at = 0; at < f->board->series_count * f->board->x_count; at++) {
        const struct board_cell *cell = cell_at(f, at / f->board->x_count, at % f->board->x_count);
        if (cell->limit == last || !ruler_holds(&f->y, cell->limit))
            continue;
        last = cell->limit;
        fprintf(out, ", \\\n    %.9g with lines %s", last, cell->limit_style);
    }
}

/* Begins a label, which vanishes if its place leaves the ranges. */
static void write_mark(const struct facet *f, double x, double y, const char *text)
{
    pen_only_if(f->sheet, phrase_format("has_x(%.9g) && has_y(%.9g)", x, y));
    fprintf(f->sheet->out, "set label \"%s\" at %.9g, %.9g ", text, x, y);
}

/* The ring of the choice, and the user's points. */
static void write_marks(const struct facet *f)
{
    const struct board *b = f->board;
    FILE *out = f->sheet->out;
    for (unsigned at = 0; at < b->series_count * b->x_count; at++) {
        const unsigned series = at / b->x_count, x = at % b->x_count;
        struct spot spot;
        if (board_index(b, f->index, series, x) != b->choice || !facet_point(f, series, x, &spot))
            continue;
        write_mark(f, place_of(f, series, x), cell_at(f, series, x)->value,
                   f->sheet->cells ? "[*]" : "");
        fprintf(out, "center front %s\n",
                f->sheet->cells ? "" : "point pointtype 6 pointsize 2 * dot linecolor rgb black");
    }
    for (const struct board_point *p = f->panel->overlay;
         p != NULL && p < f->panel->overlay + f->panel->overlay_count; p++)
        if (facet_has_x(b, p->x) && ruler_holds(&f->y, p->y)) {
            write_mark(f, p->x, p->y, "");
            fprintf(out, "point %s front\n", p->style);
        }
}

static void write_plot(const struct facet *f)
{
    const struct board *b = f->board;
    bool has_points[CHART_LOOKS] = {false}; /* gnuplot warns of an empty block */
    fprintf(f->sheet->out, "# %s: x, value, low, high\n", f->panel->name);
    for (unsigned i = 0; i < b->series_count; i++)
        has_points[i] = write_points(f, i);
    for (unsigned i = 0; !f->sheet->cells && b->joins_points && i < b->series_count; i++)
        write_intervals(f, i);
    pen_begin_plot(f->sheet);
    for (unsigned i = 0; !f->sheet->cells && !b->joins_points && i < b->series_count; i++)
        if (has_points[i])
            plot_whiskers(f, i);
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
    const struct board *b = f.board;
    const struct ruler x = {b->x.from, b->x.to, .is_logarithmic = b->x.logarithmic};
    for (unsigned series = 0; series < b->series_count; series++)
        f.area.top += has_band(&f, series) ? BAND_LINE : 0;
    f.area.top += room_for_signs(&f);
    pen_begin_panel(f.sheet, f.area, &x, &f.y);
    for (unsigned series = 0, bands = 0; series < b->series_count; series++)
        if (has_band(&f, series))
            write_band(&f, series, whole->area.top + 0.2 + BAND_LINE * bands++);
    write_axes(&f);
    write_marks(&f);
    labels_write(&f);
    write_plot(&f);
}
