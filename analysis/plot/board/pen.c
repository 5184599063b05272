#include "analysis/plot/board/pen.h"

#include <math.h>
#include <string.h>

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

void pen_text_at(const struct sheet *s, struct phrase place, const char *text, const char *colour,
                 unsigned flags)
{
    if (s->out == NULL || *text == '\0')
        return;
    fputs("set label ", s->out);
    sheet_quote(s, (struct line){text, strlen(text)});
    fprintf(s->out, " at %s %s front\n", place.text,
            sheet_type_words(s, type_of(colour, flags), side_of(flags)).text);
}

double pen_heading(const struct sheet *s, double x, double top, double room,
                   const struct board_panel *p)
{
    const double indent = pen_width(s, p->title, TYPE_BOLD) + 0.7;
    const double height = pen_paragraph(s, x, top, room, p->title, COLOUR_INK, TYPE_BOLD);
    const char *scale = p->is_logarithmic && p->kind == PANEL_METRIC ? "log scale" : "";
    const bool has_both = *p->gloss != '\0' && *scale != '\0';
    const struct phrase whole = phrase_format("%s%s%s", p->gloss, has_both ? ", " : "", scale);
    const char *gloss = indent + pen_width(s, whole.text, TYPE_LEFT) <= room ? whole.text : scale;
    if (indent + pen_width(s, gloss, TYPE_LEFT) > room)
        return height + pen_paragraph(s, x, top + height, room, gloss, COLOUR_QUIET, TYPE_LEFT);
    pen_text(s, x + indent, top + SHEET_LINE / 2, gloss, COLOUR_QUIET, TYPE_LEFT);
    return fmax(height, *gloss != '\0' ? SHEET_LINE : 0);
}

double pen_space(const struct sheet *s, double height)
{
    return s->cells ? round(height / SHEET_LINE) * SHEET_LINE : height;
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
    if (!s->cells)
        pen_line(s, ends, phrase_format("linewidth 0.8 linecolor rgb '%s'", colour).text);
}

/* By its name, so that the user can change it at the top of an exported script. */
struct phrase pen_colour(const char *colour)
{
    for (unsigned look = 0; look < COLOUR_SERIES; look++)
        if (strcmp(colour, colour_of_look(look)) == 0)
            return phrase_format("rgb colours[%u]", look + 1);
    for (const struct colour *c = colours; c < colours + COLOUR_COUNT; c++)
        if (strcmp(colour, c->fill) == 0)
            return phrase_format("rgb %s_colour", c->name);
    return phrase_format("rgb '%s'", colour);
}

struct phrase pen_marker(const struct sheet *s, const struct board_series *series, double size)
{
    static const struct {
        unsigned type;
        double size; /* so that all look equally large */
    } shapes[BOARD_SHAPES] = {{7, 1}, {5, 0.88}, {9, 1.2}, {13, 1.2}, {11, 1.2}, {15, 1.1}};
    return phrase_format("pointtype %u pointsize %.2f * dot",
                         s->cells ? series->letter + 1 : shapes[series->shape].type,
                         size * shapes[series->shape].size);
}

struct phrase pen_stroke(const char *colour, bool is_unsafe)
{
    return phrase_format("linetype 1 linewidth 1.8 dashtype %s linecolor %s",
                         is_unsafe ? DASHES_UNSAFE : "solid", pen_colour(colour).text);
}

/* gnuplot reads a label as a format, and breaks it at each newline. */
static void write_tick_label(const struct sheet *s, const char *text)
{
    fputs(*text == '\0' ? "\"\"" : "", s->out);
    for (const char *joint = ""; *text != '\0'; joint = ".") {
        const size_t length = strcspn(text, "%\n");
        fputs(joint, s->out);
        if (length > 0)
            sheet_quote(s, (struct line){text, length});
        else
            fputs(*text == '%' ? "\"%%\"" : "\"\\n\"", s->out);
        text += length > 0 ? length : 1;
    }
}

void pen_ticks(const struct sheet *s, char name, const struct tick *ticks, unsigned count,
               bool has_labels)
{
    if (count == 0) {
        fprintf(s->out, "unset %ctics\n", name);
        return;
    }
    fprintf(s->out, "set %ctics nomirror out scale %g textcolor rgb '" COLOUR_QUIET "' %s(", name,
            name == 'x' ? 0.4 : 0, name == 'x' && !s->cells ? "offset 0, 0.3 " : "");
    for (unsigned i = 0; i < count; i++) {
        write_tick_label(s, has_labels ? ticks[i].label.text : "");
        fprintf(s->out, " %.12g%s", ticks[i].at, i + 1 < count ? ", " : ")\n");
    }
}

void pen_free_ticks(const struct sheet *s, char name, unsigned count, bool is_logarithmic,
                    const char *format)
{
    if (s->cells || count == 0)
        return;
    const char upper = name == 'x' ? 'X' : 'Y';
    fprintf(s->out, "if (%c_changed) set %ctics format '%s' ", name, name, format);
    if (is_logarithmic)
        fprintf(s->out, "autofreq logscale\n");
    else
        fprintf(s->out, "round_step((GPVAL_%c_MAX - GPVAL_%c_MIN) / %u.0)\n", upper, upper,
                count > 3 ? count - 1 : 3);
}

const char *pen_format(const struct board_panel *p)
{
    return p->metric != NULL && p->metric->unit == UNIT_SECONDS ? "%g s" : "%g";
}

static void write_range(FILE *out, char name, const struct ruler *r)
{
    fprintf(out, "set %crange [%.12g:%.12g]\n", name, r->from, r->to);
    if (r->is_logarithmic)
        fprintf(out, "set logscale %c\n", name);
}

static void write_change(FILE *out, char name, char upper, const struct ruler *r)
{
    fprintf(out, "%c_changed = differs(GPVAL_%c_MIN, GPVAL_%c_MAX, %.12g, %.12g)\n", name, upper,
            upper, r->from, r->to);
}

void pen_begin_panel(const struct sheet *s, struct area area, const struct ruler *x,
                     const struct ruler *y)
{
    fprintf(s->out, "set lmargin at screen %.4f; set rmargin at screen %.4f\n",
            area.left / s->width, area.right / s->width);
    fprintf(s->out, "set tmargin at screen %.4f; set bmargin at screen %.4f\nunset logscale\n",
            1 - area.top / s->height, 1 - area.bottom / s->height);
    write_range(s->out, 'x', x);
    write_range(s->out, 'y', y);
    if (s->cells)
        return;
    fputs("unset border; unset tics; set key off; plot NaN # tells the ranges\n"
          "unset label; unset arrow; unset object; set border 1\n",
          s->out);
    write_change(s->out, 'x', 'X', x);
    write_change(s->out, 'y', 'Y', y);
}

void pen_only_if(const struct sheet *s, struct phrase condition)
{
    if (!s->cells)
        fprintf(s->out, "if (%s) \\\n", condition.text);
}

void pen_begin_plot(const struct sheet *s)
{
    fputs("plot NaN", s->out);
}

void pen_end_plot(const struct sheet *s)
{
    fputs("\nunset label; unset arrow; unset object\n\n", s->out);
}
