/* Lays a chart out on a sheet: the title, the panels, the legend and the notes, from the top down.
 * gnuplot would guess the widths of the texts, and let them collide in a small picture. Lengths are
 * those of sheet.h. */
#ifndef CONCLAVE_PLOT_FRAME_H
#define CONCLAVE_PLOT_FRAME_H

#include "analysis/plot/panel.h"

struct frame {
    const struct chart *chart;
    struct sheet sheet;
    struct panel_box boxes[CHART_PANELS_MAX];
    double legend_top;
    double lacks_width, lacks_height; /* so much is missing for all texts to have room */
};

/* A sheet with the height 0 gets the height that suits the chart. */
struct frame frame_make(const struct chart *chart, struct sheet sheet);

/* The first sentences of the notes that fit on one line. Only these are drawn. */
struct line frame_notes(const struct sheet *sheet, const struct chart *chart);

/* Writes gnuplot's commands for the title, the legend and the notes. */
void frame_write(const struct frame *frame);

#endif
