/* The two forms of a board. `stretch` scales the room for the data: 1 is the usual one, and 0 the
 * least one. The functions that write return the bottom, and only measure if the sheet does. */
#ifndef CONCLAVE_PLOT_BOARD_LAYOUT_H
#define CONCLAVE_PLOT_BOARD_LAYOUT_H

#include "analysis/plot/board/pen.h"

double rows_usual_width(const struct board *b);
double rows_least_width(const struct board *b, const struct sheet *s);
double rows_write(const struct board *b, const struct sheet *s, double top, double stretch);

double curves_usual_width(const struct board *b);
double curves_least_width(const struct board *b, const struct sheet *s);
double curves_write(const struct board *b, const struct sheet *s, double top, double stretch);

/* ---- The curves of one panel and facet: facet.c ---------------------------------------------- */

struct facet {
    const struct board *board;
    const struct sheet *sheet;
    const struct board_panel *panel;
    unsigned index;
    struct area area; /* between the axes, with the band for "no leader" */
    struct ruler y;
    bool names_x, names_y; /* these axes have their numbers */
    bool names_curves;     /* at their ends */
};

struct spot {
    double x, y;
};

bool facet_has_x(const struct board *b, double at);
/* The place of a point on the sheet. False: it is not drawn. */
bool facet_point(const struct facet *f, unsigned series, unsigned x, struct spot *spot);
/* gnuplot's words for a height on the sheet, as a value of the y axis. */
struct phrase facet_height(const struct facet *f, double y);
double facet_least_height(const struct facet *f);
/* The height of the values below an x axis of this length. */
double facet_x_height(const struct board *b, const struct sheet *s, double length);
void facet_write(const struct facet *whole);

/* ---- The texts at the curves: labels.c ------------------------------------------------------- */

/* The name of a curve at its end. */
const char *labels_name(const struct facet *f, unsigned series);
/* The room that the names right of the curves need. */
double labels_width(const struct facet *f);
/* The height that they need. */
double labels_height(const struct facet *f);
/* Writes these names, the signs of the points, and the value of the choice. */
void labels_write(const struct facet *f);

#endif
