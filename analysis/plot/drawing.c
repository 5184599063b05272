#include "analysis/plot/drawing.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/phrase.h"
#include "sim/assert.h"

/* ---- Places ---------------------------------------------------------------------------------- */

int64_t drawing_zoom(const struct timeline *t)
{
    const sim_ns length = t->focus.max - t->focus.min;
    if (length <= 0 || t->focus.min < t->from || t->focus.max > t->to)
        return 1;
    const int64_t zoom = (t->to - t->from - length) / length;
    return zoom >= 4 ? zoom : 1;
}

/* The time since the window's begin, in which the focus counts `zoom` times. */
static double stretched(const struct drawing *d, sim_ns at)
{
    const struct sim_range f = d->t->focus;
    const sim_ns inside = at < f.min ? 0 : (at < f.max ? at : f.max) - f.min;
    return (double) (at - d->t->from) + (double) inside * (double) (d->zoom - 1);
}

int64_t drawing_x(const struct drawing *d, sim_ns at)
{
    double span = stretched(d, d->t->to);
    double place = stretched(d, at) / (span > 0 ? span : 1);
    return (int64_t) ((LEFT + place * (d->width - LEFT - RIGHT)) * 10);
}

int64_t drawing_x_within(const struct drawing *d, sim_ns at)
{
    return drawing_x(d, at < d->t->from ? d->t->from : at > d->t->to ? d->t->to : at);
}

bool drawing_next_span(const struct drawing *d, sim_ns begin, sim_ns end, struct drawing_span *span)
{
    enum { WIDTH_MIN = 25 };
    const int64_t left = drawing_x_within(d, begin), right = drawing_x_within(d, end);
    if (begin > d->t->to || end < d->t->from || right < span->end)
        return false;
    span->x = left > span->end ? left : span->end;
    span->end = right > span->x + WIDTH_MIN ? right : span->x + WIDTH_MIN;
    return true;
}

int drawing_y(const struct drawing *d, node_id node)
{
    return d->top + LANE / 2 + timeline_lane(d->t, node) * LANE;
}

struct name_lines drawing_lines(const struct drawing *d, int count)
{
    return (struct name_lines){
        .count = count, .width = 10.0 * d->width, .letter = d->t->width > 0 ? 84 : 72};
}

struct name_place name_lines_place(struct name_lines *lines, double at, size_t letters)
{
    sim_assert(lines->count <= NAME_LINES_MAX);
    const double width = (double) letters * lines->letter;
    const double from = at + width > lines->width ? lines->width - width : at;
    for (int line = 0; line < lines->count; line++)
        if (lines->free_from[line] <= from) {
            lines->free_from[line] = from + width + lines->letter;
            return (struct name_place){line, from};
        }
    return (struct name_place){-1, from};
}

/* ---- Shapes ---------------------------------------------------------------------------------- */

static struct pixel pixel_at(int64_t x, int y)
{
    return (struct pixel){(double) x / 10, y};
}

void drawing_put_line(const struct drawing *d, int64_t x1, int y1, int64_t x2, int y2,
                      struct ink ink)
{
    d->painter->line(d->out, pixel_at(x1, y1), pixel_at(x2, y2), &ink);
}

void drawing_put_box(const struct drawing *d, int64_t x, int y, int64_t width, int height,
                     struct ink ink)
{
    const struct pixel corners[] = {pixel_at(x, y), pixel_at(x + width, y),
                                    pixel_at(x + width, y + height), pixel_at(x, y + height)};
    d->painter->area(d->out, corners, 4, &ink);
}

void drawing_put_circle(const struct drawing *d, int64_t x, int y, double radius, struct ink ink)
{
    d->painter->circle(d->out, pixel_at(x, y), radius, &ink);
}

void drawing_put_text(const struct drawing *d, int64_t x, int y, const char *text,
                      struct lettering lettering)
{
    const int usual = lettering.size > 0 ? lettering.size : 12;
    lettering.size = d->t->width > 0 ? 14 : usual;
    lettering.colour = lettering.colour != NULL ? lettering.colour : TEXT_COLOUR;
    d->painter->text(d->out, pixel_at(x, y), text, &lettering);
}

void drawing_put_label(const struct drawing *d, struct drawing_span span, int y, const char *text,
                       const char *shorter, const char *colour)
{
    enum { MARGIN = 70 };
    const int64_t room = (span.end - span.x - MARGIN) / (d->t->width > 0 ? 80 : 62);
    text = (int64_t) strlen(text) <= room ? text : shorter;
    if ((int64_t) strlen(text) <= room)
        drawing_put_text(d, span.x + MARGIN, y, text, (struct lettering){colour, .size = 11});
}

bool drawing_begin_group(const struct drawing *d)
{
    fputs(d->painter->has_tooltips ? "<g><title>" : "", d->out);
    return d->painter->has_tooltips;
}

void drawing_end_tooltip(const struct drawing *d)
{
    fputs("</title>", d->out);
}

void drawing_end_group(const struct drawing *d)
{
    fputs(d->painter->has_tooltips ? "</g>\n" : "", d->out);
}

/* ---- The axis -------------------------------------------------------------------------------- */

/* The time between marks at round instants. There are at most `marks`. */
static sim_ns tick_of(sim_ns span, int marks)
{
    sim_ns tick = 1;
    for (int i = 0; span / tick > marks; i++) /* 1, 2, 5, 10, … */
        tick = i % 3 == 1 ? tick / 2 * 5 : tick * 2;
    return tick;
}

/* A time without zeros at the end. All times of a window have the same unit, so that they are easy
 * to compare: milliseconds if it ends within the first second. */
static struct phrase tick_text(const struct drawing *d, sim_ns at)
{
    const bool in_seconds = d->t->to >= SECOND;
    const sim_ns unit = in_seconds ? SECOND : MILLISECOND;
    char fraction[24];
    (void) snprintf(fraction, sizeof fraction, ".%09" PRId64, at % unit * (SECOND / unit));
    size_t length = 10;
    while (length > 1 && fraction[length - 1] == '0')
        length--;
    fraction[length == 1 ? 0 : length] = '\0';
    return phrase_format("%" PRId64 "%s %s", at / unit, fraction, in_seconds ? "s" : "ms");
}

/* The marks of a part that has one scale. None is nearer than `room` to the part's ends. */
static void draw_ticks(const struct drawing *d, sim_ns from, sim_ns to, int64_t room,
                       struct name_lines *line)
{
    const int bottom = d->top + (int) d->lanes * LANE;
    const int64_t left = drawing_x(d, from), right = drawing_x(d, to);
    const int marks = room > 0          ? (int) ((right - left) / 1100) + 1
                      : d->width < 1000 ? d->width / 110
                                        : 8;
    const sim_ns tick = tick_of(to - from, marks);
    for (sim_ns at = (from + tick - 1) / tick * tick; at <= to; at += tick) {
        if (drawing_x(d, at) - left < room || right - drawing_x(d, at) < room)
            continue;
        const struct phrase label = tick_text(d, at);
        const char *text = label.text;
        const double begin = (double) drawing_x(d, at) - line->letter * (double) strlen(text) / 2;
        struct name_lines with = *line;
        const struct name_place place = name_lines_place(&with, begin, strlen(text));
        if (place.line < 0 || place.from < begin)
            continue;
        *line = with;
        drawing_put_box(d, drawing_x(d, at) - 5, d->top, 10, bottom - d->top,
                        (struct ink){.fill = "#DDDDDD"});
        drawing_put_text(d, drawing_x(d, at), bottom + 16, text,
                         (struct lettering){.anchor = ANCHOR_MIDDLE});
    }
}

#define HALF_LABEL 300 /* tenths of a pixel */

void drawing_put_axis(const struct drawing *d)
{
    const struct timeline *t = d->t;
    struct name_lines line = drawing_lines(d, 1);
    if (d->zoom == 1) {
        draw_ticks(d, t->from, t->to, 0, &line);
        return;
    }
    const int64_t x = drawing_x(d, t->focus.min);
    drawing_put_box(d, x, d->top, drawing_x(d, t->focus.max) - x, (int) d->lanes * LANE,
                    (struct ink){.stroke = TEXT_COLOUR, .dashed = true});
    const struct phrase words = phrase_format(d->width < 600 ? "%s" : "these %s are magnified",
                                              phrase_time(t->focus.max - t->focus.min).text);
    drawing_put_text(d, x + 70, d->top + 16, words.text, (struct lettering){0});
    draw_ticks(d, t->from, t->focus.min, HALF_LABEL, &line);
    draw_ticks(d, t->focus.min, t->focus.max, HALF_LABEL, &line);
    draw_ticks(d, t->focus.max, t->to, HALF_LABEL, &line);
}
