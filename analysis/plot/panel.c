/* Lays out one panel of a chart: its axes with their numbers, names and labels, its heading and its
 * tags. */
#include <limits.h>
#include <math.h>
#include <string.h>

#include "analysis/plot/board/board.h"
#include "analysis/plot/colours.h"
#include "analysis/plot/frame.h"
#include "analysis/plot/scale.h"

#define TICK_ROOM 1.1   /* from an axis to its numbers */
#define NAME_WIDTH 24.0 /* a longer name below an axis is cut */
#define NAME_SHARE 0.41 /* of the panel's width, for the names of rows */
#define SLANT_PITCH 1.7 /* slanted names need so much room each; else they stand upright */
#define TAGS_MAX 64u    /* further ones are left out */
#define CORNER_GAP 0.7  /* from a point to its tag */
#define LABEL_LINES 3u  /* of a label or a heading */

#define ARROW_LENGTH 0.02 /* as a share of the axis */

static double inner_width(const struct panel_box *box)
{
    return fmax(box->width - box->left - box->right, 1);
}

static double width_of(const struct sheet *s, const char *text)
{
    return letters_width(text, strlen(text), s->cells);
}

static double clipped_place(const struct chart_axis *axis, double value)
{
    return fmin(fmax(ticks_place(axis, value), 0), 1);
}

/* The user's ranges can leave a place out. */
static bool is_on(const struct chart_axis *axis, double value)
{
    return fabs(ticks_place(axis, value) - clipped_place(axis, value)) < 1e-9;
}

/* ---- Names ----------------------------------------------------------------------------------- */

static struct lines row_name(const struct sheet *s, const char *text, double width)
{
    return letters_wrap(text, fmin(NAME_SHARE * width, 16), 6, s->cells);
}

static struct lines column_name(const struct sheet *s, const struct chart_mark *mark)
{
    return letters_wrap(mark->text, NAME_WIDTH, 1, s->cells);
}

struct column_names {
    int angle; /* in degrees */
    double height;
    double overhang; /* beyond the left end of the axis */
};

static struct column_names column_names(const struct sheet *s, const struct chart_axis *x,
                                        double length)
{
    const double pitch = length / fabs(x->to - x->from);
    double widest = 0, overhang = 0;
    for (unsigned i = 0; i < x->mark_count; i++) {
        const double width = column_name(s, &x->marks[i]).width;
        widest = fmax(widest, width);
        overhang = fmax(overhang, 0.71 * width - ticks_place(x, x->marks[i].at) * length);
    }
    if (widest + 0.4 <= pitch || s->cells)
        return (struct column_names){0, SHEET_LINE, 0};
    if (pitch >= SLANT_PITCH)
        return (struct column_names){45, 0.71 * widest + 0.8, overhang + 0.5};
    return (struct column_names){90, widest + 0.3, 0};
}

double panel_least_width(const struct sheet *s, const struct chart_panel *p)
{
    if (p->board != NULL)
        return board_least_width(p->board, s) - 2 * SHEET_EDGE;
    return fmax(p->least_width, p->x.kind == MARKS_NAMES ? 1.2 * fabs(p->x.to - p->x.from) : 0);
}

double panel_least_height(const struct sheet *s, const struct chart_panel *p, double width)
{
    if (p->board != NULL)
        return board_height(p->board, s);
    double least = p->least_height;
    for (unsigned i = 0; p->y.kind == MARKS_NAMES && i < p->y.mark_count; i++) {
        const unsigned lines = row_name(s, p->y.marks[i].text, width).count
                               + row_name(s, p->y.marks[i].remark, width).count;
        const double row = lines * SHEET_LINE + (lines > 1 ? sheet_gap(s) : 0);
        least = fmax(least, row * fabs(p->y.to - p->y.from));
    }
    return least;
}

/* ---- Tags ------------------------------------------------------------------------------------ */

static constexpr double TEXT_REACH = 0.45; /* from the middle of a line of text to its top */

struct spot {
    double x, y, width; /* x: of the text's begin */
};

static bool is_free(const struct spot *taken, unsigned count, struct spot spot)
{
    for (unsigned i = 0; i < count; i++)
        if (fabs(taken[i].y - spot.y) < SHEET_LINE - 0.01
            && spot.x < taken[i].x + taken[i].width + 0.5 && taken[i].x < spot.x + spot.width + 0.5)
            return false;
    return true;
}

static void write_leader_line(const struct sheet *s, double x, double from, double to)
{
    if (s->out == NULL || s->cells)
        return;
    fprintf(s->out, "set arrow from %s to %s nohead linewidth 0.6 linecolor rgb '#999999' back\n",
            sheet_place(s, x, from).text, sheet_place(s, x, to).text);
}

/* A place between the axes, on the sheet. */
static struct spot spot_of(const struct chart_panel *p, const struct panel_box *box, double x,
                           double y)
{
    return (struct spot){box->x + box->left + ticks_place(&p->x, x) * inner_width(box),
                         box->y + box->top + (1 - ticks_place(&p->y, y)) * box->inner, 0};
}

/* Whether a text there would lie within the axes, and clear of the points that have bars. */
static bool is_clear(const struct chart_panel *p, const struct panel_box *box, struct spot text)
{
    for (const struct chart_bar *bar = p->bars; bar != NULL && bar < p->bars + p->bar_count; bar++)
        if (!is_free(&text, 1, spot_of(p, box, bar->x, bar->y)))
            return false;
    const struct spot from = spot_of(p, box, p->x.from, p->y.from);
    return text.x > from.x && text.x + text.width < from.x + inner_width(box)
           && text.y + SHEET_LINE / 2 < from.y;
}

/* Narrows the part of a line, in shares of its length, to what lies within `reach` of 0 along one
 * axis. */
static void narrow(double part[2], double from, double to, double reach)
{
    const double first = (-reach - from) / (to - from), second = (reach - from) / (to - from);
    part[0] = fmax(part[0], fmin(first, second));
    part[1] = fmin(part[1], fmax(first, second));
}

static unsigned count_crossings(const struct chart_panel *p, const struct panel_box *box,
                                const struct chart_bar *lines, unsigned count, struct spot text)
{
    const double middle = text.x + text.width / 2;
    unsigned crossings = 0;
    for (unsigned i = 0; i < count; i++) {
        const struct spot from = spot_of(p, box, lines[i].x, lines[i].y);
        const struct spot to = spot_of(p, box, lines[i].end_x, lines[i].end_y);
        double part[2] = {0, 1};
        narrow(part, from.x - middle, to.x - middle, text.width / 2);
        narrow(part, from.y - text.y, to.y - text.y, TEXT_REACH);
        crossings += isfinite(from.x + from.y + to.x + to.y) && part[0] < part[1];
    }
    return crossings;
}

/* Moves the text to the free corner of the tag's point that the fewest lines and bars cross. False:
 * it has none. */
static bool find_corner(const struct chart_panel *p, const struct panel_box *box,
                        const struct chart_tag *tag, const struct spot *taken, unsigned count,
                        struct spot *text)
{
    const struct spot point = spot_of(p, box, tag->x, tag->y);
    const double right = point.x + CORNER_GAP, left = point.x - CORNER_GAP - text->width;
    const double above = point.y - CORNER_GAP, below = point.y + CORNER_GAP;
    const double corners[][2] = {{right, above}, {left, below}, {left, above}, {right, below}};
    unsigned fewest = UINT_MAX;
    for (size_t i = 0; i < sizeof corners / sizeof *corners; i++) {
        const struct spot spot = {corners[i][0], corners[i][1], text->width};
        const unsigned crossings = count_crossings(p, box, p->lines, p->line_count, spot)
                                   + count_crossings(p, box, p->bars, p->bar_count, spot);
        if (crossings < fewest && is_free(taken, count, spot) && is_clear(p, box, spot)) {
            fewest = crossings;
            *text = spot;
        }
    }
    return fewest < UINT_MAX;
}

/* Each tag moves up until it is free. Returns the height that the tags need above the panel. */
static double write_tags(const struct sheet *s, const struct chart_panel *p,
                         const struct panel_box *box)
{
    struct spot taken[TAGS_MAX] = {};
    const double top = box->y + box->top, left = box->x + box->left, end = left + inner_width(box);
    double above = 0;
    for (unsigned i = 0, count = 0; i < p->tag_count && count < TAGS_MAX; i++) {
        const struct chart_tag *tag = &p->tags[i];
        const bool is_inside
            = tag->place == TAG_ON || (is_on(&p->x, tag->x) && is_on(&p->y, tag->y));
        if (!is_inside)
            continue;
        const struct lines text = letters_wrap(tag->text, inner_width(box), 1, s->cells);
        const double x
            = left + (isnan(tag->x) ? 0.5 : ticks_place(&p->x, tag->x)) * inner_width(box);
        const double y = top + (1 - ticks_place(&p->y, tag->y)) * box->inner
                         + (tag->place == TAG_ABOVE ? -0.4 : SHEET_LINE / 2);
        double begin = x - text.width / 2;
        if (tag->place == TAG_BESIDE || tag->place == TAG_LEFT)
            begin = tag->place == TAG_BESIDE && x + 1 + text.width < end ? x + 0.8
                                                                         : x - 0.8 - text.width;
        struct spot spot = {fmin(fmax(begin, left + 0.2), end - text.width - 0.2),
                            y - SHEET_LINE / 2, text.width};
        if (tag->place == TAG_CORNER && !find_corner(p, box, tag, taken, count, &spot))
            continue;
        while (!is_free(taken, count, spot))
            spot.y -= SHEET_LINE;
        taken[count++] = spot;
        if (tag->place != TAG_CORNER && spot.y < y - SHEET_LINE)
            write_leader_line(s, x, y, spot.y + 0.5);
        (void) sheet_put_lines(
            s, &text, spot.x, spot.y - SHEET_LINE / 2,
            phrase_format("left textcolor %s", tag->style != NULL ? tag->style : "rgb black").text);
        above = fmax(above, top - spot.y + SHEET_LINE / 2);
    }
    return above;
}

/* ---- Error bars ------------------------------------------------------------------------------ */

static bool is_clipped(const struct chart_panel *p, const struct chart_bar *bar)
{
    return is_on(&p->x, bar->x) && is_on(&p->y, bar->y)
           && !(is_on(&p->x, bar->end_x) && is_on(&p->y, bar->end_y));
}

bool panel_clips_bars(const struct chart_panel *p)
{
    for (unsigned i = 0; i < p->bar_count; i++)
        if (is_clipped(p, &p->bars[i]))
            return true;
    return false;
}

static double direction(const struct chart_axis *axis, double from, double to)
{
    return ((to > from) - (to < from)) * (axis->to > axis->from ? 1 : -1);
}

/* Without an arrowhead, a clipped bar would show a narrower interval than the data support. */
static void write_arrowheads(const struct sheet *s, const struct chart_panel *p)
{
    for (unsigned i = 0; i < p->bar_count; i++) {
        const struct chart_bar *bar = &p->bars[i];
        if (!is_clipped(p, bar))
            continue;
        const double x = clipped_place(&p->x, bar->end_x), y = clipped_place(&p->y, bar->end_y);
        const double dx = direction(&p->x, bar->x, bar->end_x);
        const double dy = direction(&p->y, bar->y, bar->end_y);
        if (s->cells) { /* the last row of a terminal's panel can hold the label of the axis */
            const char *head = dx != 0 ? "<>" : "v^";
            fprintf(s->out, "set label \"%c\" at graph %.4f, %.4f front\n", head[dx + dy > 0],
                    x - ARROW_LENGTH * dx, y - 2 * ARROW_LENGTH * dy);
            continue;
        }
        fprintf(s->out,
                "set arrow from graph %.4f, %.4f to graph %.4f, %.4f head filled size screen %.5f, "
                "25 fixed linewidth 0.6 linecolor rgb '#444444' front\n",
                x - ARROW_LENGTH * dx, y - ARROW_LENGTH * dy, x, y, 0.45 / s->width);
    }
}

/* ---- Margins --------------------------------------------------------------------------------- */

/* A terminal cannot turn text, so the label of the y axis stands above the panel there. */
static struct lines y_label(const struct sheet *s, const struct chart_panel *p,
                            const struct panel_box *box)
{
    return letters_wrap(p->y.label, s->cells ? box->width : box->inner + 1, LABEL_LINES, s->cells);
}

static struct lines across(const struct sheet *s, const char *text, const struct panel_box *box)
{
    return letters_wrap(text, box->width - 2 * SHEET_EDGE, LABEL_LINES, s->cells);
}

double panel_left(const struct sheet *s, const struct chart_panel *p, const struct panel_box *box)
{
    double widest = 0, overhang = 0;
    if (p->board != NULL)
        return SHEET_EDGE;
    if (p->y.kind == MARKS_NAMES) {
        for (unsigned i = 0; i < p->y.mark_count; i++)
            widest = fmax(widest, fmax(row_name(s, p->y.marks[i].text, box->name_room).width,
                                       row_name(s, p->y.marks[i].remark, box->name_room).width)
                                      - 0.6);
    } else {
        struct ticks ticks;
        ticks_choose(&ticks, &p->y, box->inner, true);
        widest = ticks.widest + (s->cells ? 1 : 0);
    }
    const unsigned lines = s->cells ? 0 : y_label(s, p, box).count;
    const double left
        = SHEET_EDGE + lines * SHEET_LINE + (lines > 0 ? 0.2 : 0) + widest + TICK_ROOM;
    if (p->x.kind == MARKS_NAMES)
        overhang = column_names(s, &p->x, box->width - left - p->right - 1).overhang;
    return fmax(left, overhang + SHEET_EDGE);
}

/* The height of the numbers or names below the axis. */
static double marks_height(const struct sheet *s, const struct chart_panel *p,
                           const struct panel_box *box)
{
    if (p->x.kind == MARKS_NAMES)
        return column_names(s, &p->x, inner_width(box)).height + sheet_gap(s);
    return SHEET_LINE + (s->cells ? SHEET_LINE : 0.6);
}

void panel_margins(const struct sheet *s, const struct chart_panel *p, struct panel_box *box)
{
    const struct sheet measure = {.width = s->width, .height = s->height, .cells = s->cells};
    if (p->board != NULL) {
        box->right = SHEET_EDGE;
        box->bottom = sheet_gap(s);
        return;
    }
    box->right = SHEET_EDGE + p->right + 0.2;
    if (p->x.kind != MARKS_NAMES) {
        struct ticks ticks;
        ticks_choose(&ticks, &p->x, inner_width(box), false);
        for (unsigned i = 0; i < ticks.count; i++) {
            const double rest = (1 - ticks_place(&p->x, ticks.all[i].at)) * inner_width(box);
            box->right = fmax(box->right, width_of(s, ticks.all[i].label.text) / 2 - rest + 0.6);
        }
    }
    const unsigned lines
        = across(s, p->heading, box).count + (s->cells ? y_label(s, p, box).count : 0);
    box->top = 0;
    box->top = lines * SHEET_LINE + fmax(write_tags(&measure, p, box), 1.5 * sheet_gap(s));
    box->bottom
        = marks_height(s, p, box) + across(s, p->x.label, box).count * SHEET_LINE + sheet_gap(s);
}

/* ---- Writing --------------------------------------------------------------------------------- */

static void write_axis(FILE *out, char name, const struct chart_axis *axis, double length)
{
    struct ticks ticks;
    fprintf(out, "%sset logscale %c\nset %crange [%.12g:%.12g]\nset %ctics ",
            axis->logarithmic ? "" : "un", name, name, axis->from, axis->to, name);
    if (axis->kind == MARKS_NAMES) {
        /* For an empty list, gnuplot would choose numbers. */
        fputs(axis->mark_count == 0 ? "(\"\" 0" : "(", out);
        for (unsigned i = 0; i < axis->mark_count; i++)
            fprintf(out, "%s\"\" %.12g", i == 0 ? "" : ", ", axis->marks[i].at);
        fputs(") scale 0\n", out);
        return;
    }
    ticks_choose(&ticks, axis, length, name == 'y');
    ticks_write(out, &ticks);
    fputs(" scale 0.5\n", out);
}

/* gnuplot rounds the places of data and those on the screen to different lines of a terminal. So
 * the name of a row has the place of its data. Its first line is `above` that. */
static void write_name_in_cells(const struct sheet *s, const struct lines *name, double x,
                                double at, int above)
{
    for (unsigned i = 0; i < name->count; i++) {
        fputs("set label ", s->out);
        sheet_quote(s, name->all[i]);
        fprintf(s->out, "%s at screen %.4f, first %.12g offset 0, %d right front\n",
                name->cut && i + 1 == name->count ? ".\"…\"" : "", x / s->width, at,
                above - (int) i);
    }
}

static void write_names(const struct sheet *s, const struct chart_panel *p,
                        const struct panel_box *box)
{
    const double left = box->x + box->left, bottom = box->y + box->top + box->inner;
    for (unsigned i = 0; p->y.kind == MARKS_NAMES && i < p->y.mark_count; i++) {
        const struct lines name = row_name(s, p->y.marks[i].text, box->name_room);
        const struct lines remark = row_name(s, p->y.marks[i].remark, box->name_room);
        if (s->cells) {
            const int above = (int) (name.count + remark.count) / 2;
            write_name_in_cells(s, &name, left - 0.5, p->y.marks[i].at, above);
            write_name_in_cells(s, &remark, left - 0.5, p->y.marks[i].at, above - (int) name.count);
            continue;
        }
        double y = bottom - ticks_place(&p->y, p->y.marks[i].at) * box->inner
                   - (name.count + remark.count) * SHEET_LINE / 2;
        const char *colour = p->y.marks[i].colour != NULL ? p->y.marks[i].colour : COLOUR_INK;
        y += sheet_put_lines(s, &name, left - 0.5, y,
                             phrase_format("right textcolor rgb '%s'", colour).text);
        (void) sheet_put_lines(s, &remark, left - 0.5, y, "right textcolor rgb split_colour");
    }
    if (p->x.kind != MARKS_NAMES)
        return;
    const int angle = column_names(s, &p->x, inner_width(box)).angle;
    const struct phrase how = phrase_format(angle == 0 ? "center" : "right rotate by %d", angle);
    for (unsigned i = 0; i < p->x.mark_count; i++) {
        const struct lines name = column_name(s, &p->x.marks[i]);
        (void) sheet_put_lines(s, &name,
                               left + ticks_place(&p->x, p->x.marks[i].at) * inner_width(box),
                               bottom + (angle == 0 ? sheet_gap(s) : 0), how.text);
    }
}

/* Centres the text on the panel's inside, as far as the panel's edges allow. */
static void write_across(const struct sheet *s, const char *text, const struct panel_box *box,
                         double top)
{
    const struct lines lines = across(s, text, box);
    const double x
        = fmin(box->left + inner_width(box) / 2, box->width - SHEET_EDGE - lines.width / 2);
    (void) sheet_put_lines(s, &lines, box->x + x, top, "center");
}

static void write_dots(const struct sheet *s, const struct chart_panel *p)
{
    for (size_t i = 0; i < p->dot_count; i++) {
        const struct chart_dot *dot = &p->dots[i];
        if (!is_on(&p->x, dot->x) || !is_on(&p->y, dot->y))
            continue;
        if (dot->signs != NULL)
            fprintf(s->out, "set label \"%s\" at %.9g, %.9g right offset -0.7, 0.6 front\n",
                    dot->signs, dot->x, dot->y);
        else
            fprintf(s->out, "set label \"\" at %.9g, %.9g point %s front\n", dot->x, dot->y,
                    dot->style);
    }
}

void panel_write(const struct sheet *s, const struct chart_panel *p, const struct panel_box *box)
{
    const double top = box->y + box->top, bottom = top + box->inner;
    fprintf(s->out, "set lmargin at screen %.4f\nset rmargin at screen %.4f\n",
            (box->x + box->left) / s->width, (box->x + box->left + inner_width(box)) / s->width);
    fprintf(s->out, "set tmargin at screen %.4f\nset bmargin at screen %.4f\n", 1 - top / s->height,
            1 - bottom / s->height);
    if (p->board != NULL) {
        board_write(p->board, s, top, box->inner);
        return;
    }
    fprintf(s->out, "em = %.5f # as a share of the plot's width\n", 1 / s->width);
    write_axis(s->out, 'x', &p->x, inner_width(box));
    write_axis(s->out, 'y', &p->y, box->inner);
    write_names(s, p, box);
    write_dots(s, p);
    write_arrowheads(s, p);
    (void) write_tags(s, p, box);
    write_across(s, p->heading, box, box->y);
    write_across(s, p->x.label, box, bottom + marks_height(s, p, box));
    const struct lines label = y_label(s, p, box);
    if (s->cells)
        (void) sheet_put_lines(s, &label, box->x + 1, top - label.count * SHEET_LINE, "left");
    for (unsigned i = 0; !s->cells && i < label.count; i++)
        sheet_put_line(s, label.all[i], label.cut && i + 1 == label.count,
                       box->x + SHEET_EDGE + (i + 0.45) * SHEET_LINE, (top + bottom) / 2,
                       "center rotate by 90");
}
