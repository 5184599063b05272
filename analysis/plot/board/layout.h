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
    unsigned first, count; /* the facets that stand side by side, with this one */
    struct area area;      /* between the axes, with the band for "no leader" */
    struct ruler y;
    bool names_y;      /* that axis has its numbers, and the strip its names */
    bool names_curves; /* else a key does */
};

struct spot {
    double x, y;
};

/* The place of a point on the sheet. False: it is not drawn. */
bool facet_point(const struct facet *f, unsigned series, unsigned x, struct spot *spot);
/* The room that the texts right of the curves need. */
double facet_end_width(const struct facet *f);
double facet_least_height(const struct facet *f);
/* Writes the values below an x axis from `left` to `right`. Returns their height. */
double facet_write_x(const struct board *b, const struct sheet *s, double left, double right,
                     double top);
void facet_write(const struct facet *whole);
/* rings.c: marks the chosen points. */
void rings_write(const struct facet *f);

/* ---- The strip below the curves of the first panel: strip.c ---------------------------------- */

/* Makes room on the x axis for the cells at its ends. */
void strip_widen_axis(struct board *b);
/* The room that the names left of the rows need. */
double strip_name_width(const struct facet *f);
/* Begins at the top of the column, which the headings can fill. Leaves out the rows of zeros.
 * Returns the bottom. */
double strip_write(const struct facet *f, struct area column);

#endif
