#include "analysis/plot/tiles.h"

#include <math.h>
#include <string.h>

#define BOLD 1.14   /* so much wider are bold letters */
#define PADDING 0.4 /* between the edge of a tile and its text */
#define JOINT 0.15  /* between two tiles */
#define TEXT_LINES 8u
#define WORD_MAX 12.0   /* a longer word is broken */
#define NAME_SHARE 0.32 /* of the width; longer names of rows wrap */

static double scale_of(const struct tile_text *t)
{
    return t->is_bold ? BOLD : 1;
}

/* The width of the widest text in a column, or else of its widest word. */
static double column_width(const struct tiles *t, unsigned column, bool of_word)
{
    double widest = 0;
    for (unsigned row = 0; row < t->rows; row++) {
        const struct tile *tile = &t->all[row * t->columns + column];
        for (const struct tile_text *own = tile->texts; own < tile->texts + tile->count; own++)
            for (const char *at = own->text; *at != '\0'; at += strspn(at, " ")) {
                const size_t length = strcspn(at, of_word ? " " : "");
                widest = fmax(widest, letters_width(at, length, false) * scale_of(own));
                at += length;
            }
    }
    return (of_word ? fmin(widest, WORD_MAX) : widest) + 2 * PADDING + JOINT + 0.01;
}

/* All columns of values have the same width. */
static double least_value_width(const struct tiles *t)
{
    double widest = 0;
    for (unsigned column = 1; column < t->columns; column++)
        widest = fmax(widest, column_width(t, column, true));
    return widest;
}

double tiles_least_width(const struct tiles *t)
{
    return column_width(t, 0, true) + (t->columns - 1) * least_value_width(t);
}

static double names_width(const struct tiles *t, double width)
{
    const double spare = width - (t->columns - 1) * least_value_width(t);
    const double wanted = fmin(column_width(t, 0, false), NAME_SHARE * width);
    return fmax(fmin(wanted, spare), column_width(t, 0, true));
}

struct area {
    double x, y, width, height;
};

/* Writes the texts from the top of the area on, and returns their height. */
static double write_texts(const struct sheet *s, const struct tile *tile, struct area a,
                          bool is_name)
{
    double height = 0;
    for (const struct tile_text *own = tile->texts; own < tile->texts + tile->count; own++) {
        const struct lines lines = letters_wrap(
            own->text, (a.width - 2 * PADDING - JOINT) / scale_of(own), TEXT_LINES, false);
        const struct phrase how
            = phrase_format("%s%s textcolor rgb '%s'", is_name ? "left" : "center",
                            own->is_bold ? " font bold" : "",
                            tile->colour != NULL ? tile->colour->text : "#000000");
        height += sheet_put_lines(s, &lines, a.x + (is_name ? PADDING : a.width / 2), a.y + height,
                                  how.text);
    }
    return height;
}

static double height_of(const struct tile *tile, double width)
{
    const struct sheet measure = {.width = 1, .height = 1};
    return write_texts(&measure, tile, (struct area){.width = width}, false);
}

static void write_tile(const struct sheet *s, const struct tile *tile, struct area a, bool is_name)
{
    if (s->out != NULL && tile->colour != NULL)
        fprintf(s->out,
                "set object rectangle from %s to %s noclip back fillcolor rgb '%s' fillstyle solid "
                "1 noborder\n",
                sheet_place(s, a.x + JOINT / 2, a.y + JOINT / 2).text,
                sheet_place(s, a.x + a.width - JOINT / 2, a.y + a.height - JOINT / 2).text,
                tile->colour->fill);
    a.y += (a.height - height_of(tile, a.width)) / 2;
    (void) write_texts(s, tile, a, is_name);
}

/* Each row is `extra` higher than its texts need. Returns the height. */
static double write_all(const struct sheet *s, const struct tiles *t, double top, double extra)
{
    const double width = s->width - 2 * SHEET_EDGE, names = names_width(t, width);
    const double each = (width - names) / (t->columns - 1);
    double y = top + write_texts(s, &t->heading, (struct area){SHEET_EDGE, top, width, 0}, false);
    for (const struct tile *row = t->all; row < t->all + (size_t) t->rows * t->columns;
         row += t->columns) {
        double height = 0;
        for (unsigned k = 0; k < t->columns; k++)
            height = fmax(height, height_of(&row[k], k == 0 ? names : each));
        height += 2 * PADDING + JOINT + extra;
        write_tile(s, row, (struct area){SHEET_EDGE, y, names, height}, true);
        for (unsigned k = 1; k < t->columns; k++)
            write_tile(s, &row[k],
                       (struct area){SHEET_EDGE + names + (k - 1) * each, y, each, height}, false);
        y += height;
    }
    return y - top;
}

double tiles_write(const struct sheet *s, const struct tiles *t, double top, double height)
{
    const struct sheet measure = {.width = s->width, .height = s->height, .cells = s->cells};
    const double least = write_all(&measure, t, 0, 0);
    return write_all(s, t, top, fmax(height - least, 0) / t->rows);
}
