/* Lays a chart out on a sheet: the title, the panels, the legend and the cautions, from the top
 * down. gnuplot would guess the widths of the texts, and let them collide in a small picture.
 * Lengths are those of sheet.h. */
#ifndef CONCLAVE_PLOT_FRAME_H
#define CONCLAVE_PLOT_FRAME_H

#include "analysis/plot/chart.h"
#include "analysis/plot/sheet.h"

/* ---- One panel: panel.c ---------------------------------------------------------------------- */

struct panel_box {
    double x, y, width;              /* of the whole panel */
    double left, right, top, bottom; /* its margins */
    double inner;                    /* the height between the margins */
    double name_room;                /* the width of which the names of rows may take a share */
    unsigned column;
};

/* The left margin that the panel needs. Reads `width` and `inner`. */
double panel_left(const struct sheet *s, const struct chart_panel *p, const struct panel_box *box);
/* Sets the other three margins. Reads `left`, too. */
void panel_margins(const struct sheet *s, const struct chart_panel *p, struct panel_box *box);

/* What the panel needs between its margins, so that no texts touch. */
double panel_least_width(const struct sheet *s, const struct chart_panel *p);
double panel_least_height(const struct sheet *s, const struct chart_panel *p, double width);

/* Writes gnuplot's commands for everything but the data. */
void panel_write(const struct sheet *s, const struct chart_panel *p, const struct panel_box *box);

/* Whether an error bar continues beyond the axes. panel_write() gives it an arrowhead. */
bool panel_clips_bars(const struct chart_panel *p);

/* ---- The whole chart ------------------------------------------------------------------------- */

struct frame {
    const struct chart *chart;
    struct sheet sheet;
    struct panel_box boxes[CHART_PANELS_MAX];
    double legend_top;
    double lacks_width, lacks_height; /* so much is missing for all texts to have room */
};

/* A sheet with the height 0 gets the height that suits the chart. */
struct frame frame_make(const struct chart *chart, struct sheet sheet);

/* Writes gnuplot's commands for the shades, the heading, the legend and the footer. */
void frame_write(const struct frame *frame);

#endif
