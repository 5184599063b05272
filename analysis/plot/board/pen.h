/* The texts and shapes of a board, at places of its sheet. A sheet that only measures gets none of
 * them, and a terminal no rules or areas. Colours are "#RRGGBB". */
#ifndef CONCLAVE_PLOT_BOARD_PEN_H
#define CONCLAVE_PLOT_BOARD_PEN_H

#include "analysis/plot/board/ruler.h"
#include "analysis/plot/colours.h"

#define PEN_TINT "#f7f3ee"
#define PEN_PALE 0.84 /* for colour_mix() */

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
/* Writes a bold title, and the remark beside or below it. Each can be "". Returns their height. */
double pen_title(const struct sheet *s, double x, double top, double room, const char *title,
                 const char *remark);
/* The same for a panel, with its gloss. */
double pen_heading(const struct sheet *s, double x, double top, double room,
                   const struct board_panel *p, const char *remark);
/* A height that holds no text; in a terminal, it has whole lines. */
double pen_space(const struct sheet *s, double height);

/* A line from the top left to the bottom right; `style` is in gnuplot's words. */
void pen_line(const struct sheet *s, struct area ends, const char *style);
void pen_rule(const struct sheet *s, struct area ends, const char *colour);
void pen_box(const struct sheet *s, struct area box, const char *colour);
/* A box that is darker for a larger share of the runs, from 0 to 1. Its text shrinks to fit; a
 * narrow box has only its shade. */
void pen_share(const struct sheet *s, struct area box, const char *text, double share,
               const char *colour);
void pen_point(const struct sheet *s, double x, double y, const char *style);
/* The symbol of a series; 1 is the usual size. */
void pen_marker(const struct sheet *s, double x, double y, const struct board_series *series,
                double size, const char *colour);

/* Begins gnuplot's `plot` command for data within an area. Each layer begins with a comma. */
void pen_begin_plot(const struct sheet *s, struct area area, const struct ruler *x,
                    const struct ruler *y);
void pen_end_plot(const struct sheet *s);

#endif
