/* The steps of a scenario in a space-time diagram: a row for each, below the axis. */
#ifndef CONCLAVE_PLOT_STEP_ROWS_H
#define CONCLAVE_PLOT_STEP_ROWS_H

#include "analysis/plot/drawing.h"

/* The height of these rows in pixels; 0 if no step lies in the window. */
int step_rows_height(const struct drawing *d);
/* Draws them from `top` down. A step that failed also gets a line through all lanes. */
void step_rows_draw(const struct drawing *d, int top);

#endif
