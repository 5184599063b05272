/* Lays out one panel of a chart: its axes with their numbers, names and labels, its heading and its
 * tags. Lengths are those of sheet.h. */
#ifndef CONCLAVE_PLOT_PANEL_H
#define CONCLAVE_PLOT_PANEL_H

#include "analysis/plot/chart.h"
#include "analysis/plot/sheet.h"

struct panel_box {
    double x, y, width;              /* of the whole panel */
    double left, right, top, bottom; /* its margins */
    double inner;                    /* the height between the margins */
    double name_room;                /* the width of which the names of rows may take a share */
    unsigned column;
    bool hides_left, hides_right; /* a neighbour shows the names on this side */
};

/* The left margin that the panel needs. Reads `width` and `inner`. */
double panel_left(const struct sheet *s, const struct chart_panel *p, const struct panel_box *box);
/* Sets the other three margins. Reads `left`, too. */
void panel_margins(const struct sheet *s, const struct chart_panel *p, struct panel_box *box);

/* What the panel needs between its margins, so that no texts touch. */
double panel_least_width(const struct chart_panel *p);
double panel_least_height(const struct sheet *s, const struct chart_panel *p, double width);

/* Writes gnuplot's commands for everything but the data. */
void panel_write(const struct sheet *s, const struct chart_panel *p, const struct panel_box *box);

/* Whether an error bar continues beyond the axes. panel_write() gives it an arrowhead. */
bool panel_clips_bars(const struct chart_panel *p);

#endif
