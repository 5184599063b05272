#include "analysis/plot/board/pen.h"

#include <math.h>
#include <string.h>

#define LEAST_TYPE 0.75 /* of the text of a share */
#define PALEST 0.68     /* the white in the shade of the least share, which must still show */

static struct type type_of(const char *colour, unsigned flags)
{
    return (struct type){.colour = colour, .is_bold = (flags & TYPE_BOLD) != 0};
}

static const char *side_of(unsigned flags)
{
    static const char *const sides[] = {"left", "center", "right"};
    return sides[flags & (TYPE_CENTRE | TYPE_RIGHT)];
}

double pen_width(const struct sheet *s, const char *text, unsigned flags)
{
    return sheet_text_width(s, text, type_of(NULL, flags));
}

void pen_text(const struct sheet *s, double x, double y, const char *text, const char *colour,
              unsigned flags)
{
    if (s->out != NULL && *text != '\0')
        sheet_put_text(s, text, type_of(colour, flags), x, y, side_of(flags));
}

double pen_paragraph(const struct sheet *s, double x, double top, double room, const char *text,
                     const char *colour, unsigned flags)
{
    if (text == NULL || *text == '\0')
        return 0;
    if (pen_width(s, text, flags) <= room + 0.01) {
        pen_text(s, x, top + SHEET_LINE / 2, text, colour, flags);
        return SHEET_LINE;
    }
    const double left = (flags & TYPE_CENTRE) != 0 ? x - room / 2 : x;
    return sheet_put_paragraph(s, text, type_of(colour, flags), left, top, room);
}

static double remark_indent(const struct sheet *s, const char *title)
{
    return pen_width(s, title, TYPE_BOLD) + 0.7;
}

double pen_title(const struct sheet *s, double x, double top, double room, const char *title,
                 const char *remark)
{
    const double indent = remark_indent(s, title);
    const double height = pen_paragraph(s, x, top, room, title, COLOUR_INK, TYPE_BOLD);
    if (height == 0 || indent + pen_width(s, remark, TYPE_LEFT) > room)
        return height + pen_paragraph(s, x, top + height, room, remark, COLOUR_QUIET, TYPE_LEFT);
    pen_text(s, x + indent, top + SHEET_LINE / 2, remark, COLOUR_QUIET, TYPE_LEFT);
    return height;
}

double pen_heading(const struct sheet *s, double x, double top, double room,
                   const struct board_panel *p, const char *remark)
{
    const struct type small = {sheet_small(s), .colour = COLOUR_QUIET};
    const bool is_beside = remark_indent(s, p->title) + pen_width(s, remark, TYPE_LEFT) <= room;
    double y = top + pen_title(s, x, top, room, p->title, is_beside ? remark : "");
    if (!s->is_short || p->metric == NULL) /* a problem's gloss also says what its share is of */
        y += sheet_put_paragraph(s, p->gloss, small, x, y, room);
    return y + sheet_put_paragraph(s, is_beside ? "" : remark, small, x, y, room) - top;
}

double pen_space(const struct sheet *s, double height)
{
    return s->cells ? round(height / SHEET_LINE) * SHEET_LINE : height;
}

static bool draws_shapes(const struct sheet *s)
{
    return s->out != NULL && !s->cells;
}

void pen_line(const struct sheet *s, struct area ends, const char *style)
{
    if (s->out == NULL)
        return;
    fprintf(s->out, "set arrow from %s to %s nohead back %s\n",
            sheet_place(s, ends.left, ends.top).text, sheet_place(s, ends.right, ends.bottom).text,
            style);
    /* In an SVG, gnuplot joins successive lines of one colour, and loses their dashes. */
    if (!s->cells && strstr(style, "dashtype") != NULL)
        fputs("set arrow from screen 0, 0 to screen 0.001, 0 nohead back linecolor 'white'\n",
              s->out);
}

void pen_rule(const struct sheet *s, struct area ends, const char *colour)
{
    if (draws_shapes(s))
        pen_line(s, ends, phrase_format("linewidth 0.8 linecolor rgb '%s'", colour).text);
}

void pen_box(const struct sheet *s, struct area box, const char *colour)
{
    if (draws_shapes(s))
        fprintf(s->out,
                "set object rectangle from %s to %s behind noclip fillstyle solid noborder "
                "fillcolor rgb '%s'\n",
                sheet_place(s, box.left, box.top).text, sheet_place(s, box.right, box.bottom).text,
                colour);
}

void pen_share(const struct sheet *s, struct area box, const char *text, double share,
               const char *colour)
{
    const struct shade shade = colour_mix(colour, PALEST * (1 - share));
    const double fit = (box.right - box.left) / (pen_width(s, text, TYPE_LEFT) + 0.1);
    const bool has_room = fit >= (s->cells ? 1 : LEAST_TYPE);
    const struct type type
        = {fmin(fit, 1), .colour = share > 0 ? colour_of_text_on(shade.text) : COLOUR_QUIET};
    pen_box(s, box, share > 0 ? shade.text : COLOUR_NO_PROBLEM);
    if (has_room || (s->cells && share > 0))
        sheet_put_text(s, has_room ? text : "#", type, (box.left + box.right) / 2,
                       (box.top + box.bottom) / 2, "center");
}

void pen_point(const struct sheet *s, double x, double y, const char *style)
{
    if (s->out != NULL)
        fprintf(s->out, "set label \"\" at %s point %s front\n", sheet_place(s, x, y).text, style);
}

void pen_marker(const struct sheet *s, double x, double y, const struct board_series *series,
                double size, const char *colour)
{
    static const struct {
        unsigned type;
        double size; /* so that all look equally large */
    } shapes[BOARD_SHAPES] = {{7, 1}, {5, 0.88}, {9, 1.2}, {13, 1.2}, {11, 1.2}, {15, 1.1}};
    const size_t i = series->shape;
    const unsigned type = s->cells ? series->letter + 1 : shapes[i].type;
    pen_point(s, x, y,
              phrase_format("pointtype %u pointsize %.2f * dot linecolor rgb '%s'", type,
                            size * shapes[i].size, colour)
                  .text);
}

static void write_range(FILE *out, char name, const struct ruler *r)
{
    fprintf(out, "set %crange [%.12g:%.12g]\n", name, r->from, r->to);
    if (r->is_logarithmic)
        fprintf(out, "set logscale %c\n", name);
}

void pen_begin_plot(const struct sheet *s, struct area area, const struct ruler *x,
                    const struct ruler *y)
{
    fprintf(s->out, "set lmargin at screen %.4f; set rmargin at screen %.4f\n",
            area.left / s->width, area.right / s->width);
    fprintf(s->out, "set tmargin at screen %.4f; set bmargin at screen %.4f\nunset logscale\n",
            1 - area.top / s->height, 1 - area.bottom / s->height);
    write_range(s->out, 'x', x);
    write_range(s->out, 'y', y);
    fputs("plot NaN", s->out);
}

void pen_end_plot(const struct sheet *s)
{
    fputs("\nunset label; unset arrow; unset object\n\n", s->out);
}
