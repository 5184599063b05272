/* The texts and shapes of a board, at places of its sheet. A sheet that only measures gets none of
 * them, and a terminal no rules. Colours are "#RRGGBB". */
#ifndef CONCLAVE_PLOT_BOARD_PEN_H
#define CONCLAVE_PLOT_BOARD_PEN_H

#include "analysis/plot/board/ruler.h"
#include "analysis/plot/colours.h"

struct area {
    double left, top, right, bottom;
};

enum type_flags { TYPE_LEFT = 0, TYPE_CENTRE = 1, TYPE_RIGHT = 2, TYPE_BOLD = 4 };

double pen_width(const struct sheet *s, const char *text, unsigned flags);
/* `y` is the middle of the line. */
void pen_text(const struct sheet *s, double x, double y, const char *text, const char *colour,
              unsigned flags);
/* Breaks the text into lines. Returns their height. */
double pen_paragraph(const struct sheet *s, double x, double top, double room, const char *text,
                     const char *colour, unsigned flags);
/* The same at a place in gnuplot's words, so that the text follows the data. */
void pen_text_at(const struct sheet *s, struct phrase place, const char *text, const char *colour,
                 unsigned flags);
/* Writes the panel's title, and beside it as much of its gloss as has room. Returns the height. */
double pen_heading(const struct sheet *s, double x, double top, double room,
                   const struct board_panel *p);
/* A height that holds no text; in a terminal, it has whole lines. */
double pen_space(const struct sheet *s, double height);

/* A line from the top left to the bottom right; `style` is in gnuplot's words. */
void pen_line(const struct sheet *s, struct area ends, const char *style);
void pen_rule(const struct sheet *s, struct area ends, const char *colour);

/* gnuplot's words for a colour, and for the symbol and the line of a series. */
struct phrase pen_colour(const char *colour);
struct phrase pen_marker(const struct sheet *s, const struct board_series *series, double size);
struct phrase pen_stroke(const char *colour, bool is_unsafe);

/* Sets the place and the ranges of a panel. Whoever edits the script can change these ranges, so
 * it then sets gnuplot's variables `x_changed` and `y_changed`. */
void pen_begin_panel(const struct sheet *s, struct area area, const struct ruler *x,
                     const struct ruler *y);
/* The next command holds only under this condition, which is true for unchanged ranges. */
void pen_only_if(const struct sheet *s, struct phrase condition);

/* Sets the ticks of the axis `name`. Without `has_labels`, they have only their marks. */
void pen_ticks(const struct sheet *s, char name, const struct tick *ticks, unsigned count,
               bool has_labels);
/* For a changed range, gnuplot replaces these by about as many ticks of its own. `format` is one
 * of gnuplot's. */
void pen_free_ticks(const struct sheet *s, char name, unsigned count, bool is_logarithmic,
                    const char *format);
/* That format for the values of a panel. */
const char *pen_format(const struct board_panel *p);

/* Begins gnuplot's `plot` command for the data of the panel. Each layer begins with a comma. */
void pen_begin_plot(const struct sheet *s);
void pen_end_plot(const struct sheet *s);

#endif
