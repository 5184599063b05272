#include "analysis/plot/sheet.h"

#include <math.h>
#include <string.h>

#include "analysis/plot/chart.h"
#include "analysis/plot/colours.h"
#include "scenarios/language/text/ascii.h"
#include "scenarios/language/text/characters.h"
#include "sim/assert.h"

#define ITEM_BYTES 14u
#define BOLD_WIDTH 1.13 /* of bold letters, relative to regular ones */

static bool continues_character(char byte)
{
    return ((unsigned char) byte & 0xc0) == 0x80;
}

static bool is_wide(const char *text)
{
    return utf8_width(text, utf8_length((const unsigned char *) text, strnlen(text, 4))) > 1;
}

/* The width of the character that begins at text[0]; or 0. */
static double width_of(const char *text, bool cells)
{
    const char byte = *text;
    static const struct {
        const char *letters;
        double width;
    } widths[] = {
        {"ijl'", 0.28},  {" .,I", 0.32},  {"f:;/|-\\", 0.36},  {"rt()[]!", 0.41},
        {"_*s?z", 0.53}, {"ckvxy", 0.59}, {"w=+<>#&~^", 0.84}, {"mMW%@", 0.99},
    };
    if (continues_character(byte))
        return 0;
    if (cells)
        return is_wide(text) ? 2 * LETTERS_CELL : LETTERS_CELL;
    if ((unsigned char) byte >= 0x80) /* characters of three or four bytes are often square */
        return (unsigned char) byte >= 0xe0 ? 1 : 0.7;
    for (size_t i = 0; i < sizeof widths / sizeof *widths; i++)
        if (strchr(widths[i].letters, byte) != NULL)
            return widths[i].width;
    return byte >= 'A' && byte <= 'Z' ? 0.74 : 0.635;
}

double letters_width(const char *text, size_t length, bool cells)
{
    double width = 0;
    for (size_t i = 0; i < length; i++)
        width += width_of(text + i, cells);
    return width;
}

/* Whether the space at this place stands between a number and its seconds. */
static bool precedes_unit(const char *text, size_t at)
{
    const bool follows_digit = at > 0 && is_digit(text[at - 1]);
    const char *unit = text + at + 1 + (text[at + 1] == 'm');
    return follows_digit && *unit == 's' && strchr(" ,;.", unit[1]) != NULL;
}

/* The length of the first line, which has at least one character. */
static size_t line_length(const char *text, double width, bool cells)
{
    size_t length = 0, at_space = 0, at_sign = 0;
    for (; text[length] != '\0'; length++) {
        /* A short item of a list, such as "p99 5 ms", stays on one line. */
        const bool is_in_item = at_space > ITEM_BYTES && text[at_space - 1] == ','
                                && strchr(",;.", text[length - 1]) == NULL
                                && length < at_space + ITEM_BYTES;
        if (text[length] == ' ' && !is_in_item && !precedes_unit(text, length))
            at_space = length;
        width -= width_of(text + length, cells);
        if (width < 0 && length > 0 && !continues_character(text[length]))
            return at_space > 0 ? at_space : at_sign > 0 ? at_sign : length;
        if (strchr("_=,", text[length]) != NULL)
            at_sign = length + 1;
    }
    return length;
}

struct lines letters_wrap(const char *text, double width, unsigned most, bool cells)
{
    struct lines lines = {.count = 0};
    sim_assert(most <= LINES_MAX);
    while (text != NULL && *text != '\0' && lines.count < most) {
        size_t length = line_length(text, width, cells);
        lines.cut = lines.count + 1 == most && text[length] != '\0';
        if (lines.cut)
            length = line_length(text, width - 1, cells);
        lines.all[lines.count++] = (struct line){text, length};
        lines.width = fmax(lines.width, letters_width(text, length, cells) + lines.cut);
        text += length + strspn(text + length, " ");
    }
    return lines;
}

double sheet_gap(const struct sheet *s)
{
    return s->cells ? 0 : 0.4;
}

struct phrase sheet_place(const struct sheet *s, double x, double y)
{
    return phrase_format("screen %.4f, screen %.4f", x / s->width, 1 - y / s->height);
}

void sheet_quote(const struct sheet *s, struct line line)
{
    size_t begin = 0;
    for (size_t at = 0; s->cells && at < line.length; at++) {
        if (!is_wide(line.text + at))
            continue;
        const size_t end
            = at + utf8_length((const unsigned char *) line.text + at, line.length - at);
        chart_quote(s->out, line.text + begin, end - begin);
        fputs(".\"" SHEET_FILLER "\".", s->out);
        begin = end;
    }
    chart_quote(s->out, line.text + begin, line.length - begin);
}

void sheet_put_line(const struct sheet *s, struct line line, bool cut, double x, double y,
                    const char *how)
{
    if (s->out == NULL)
        return;
    fputs("set label ", s->out);
    sheet_quote(s, line);
    fprintf(s->out, "%s at %s %s front\n", cut ? ".\"…\"" : "", sheet_place(s, x, y).text, how);
}

double sheet_put_lines(const struct sheet *s, const struct lines *lines, double x, double top,
                       const char *how)
{
    for (unsigned i = 0; i < lines->count; i++)
        sheet_put_line(s, lines->all[i], lines->cut && i + 1 == lines->count, x,
                       top + (i + 0.5) * SHEET_LINE, how);
    return lines->count * SHEET_LINE;
}

/* ---- Types ----------------------------------------------------------------------------------- */

/* A terminal has only one type. */
static double size_of(const struct sheet *s, struct type type)
{
    return s->cells || type.size == 0 ? 1 : type.size;
}

static double stretch_of(const struct sheet *s, struct type type)
{
    return size_of(s, type) * (type.is_bold && !s->cells ? BOLD_WIDTH : 1);
}

/* canvas_write() defines `bold` and `font_size`. */
struct phrase sheet_type_words(const struct sheet *s, struct type type, const char *align)
{
    if (s->cells)
        return phrase_format("%s", align);
    return phrase_format("%s font %ssprintf(',%%.1f', %.2f * font_size) tc rgb '%s'", align,
                         type.is_bold ? "bold." : "", size_of(s, type),
                         type.colour != NULL ? type.colour : COLOUR_INK);
}

double sheet_text_width(const struct sheet *s, const char *text, struct type type)
{
    return letters_width(text, strlen(text), s->cells) * stretch_of(s, type);
}

void sheet_put_text(const struct sheet *s, const char *text, struct type type, double x, double y,
                    const char *align)
{
    sheet_put_line(s, (struct line){text, strlen(text)}, false, x, y,
                   sheet_type_words(s, type, align).text);
}

double sheet_put_paragraph(const struct sheet *s, const char *text, struct type type, double x,
                           double top, double width)
{
    const struct lines lines = letters_wrap(text, width / stretch_of(s, type), LINES_MAX, s->cells);
    const double step = SHEET_LINE * size_of(s, type);
    for (unsigned i = 0; i < lines.count; i++)
        sheet_put_line(s, lines.all[i], lines.cut && i + 1 == lines.count, x,
                       top + (i + 0.5) * step, sheet_type_words(s, type, "left").text);
    return lines.count * step;
}
