/* The rows below a space-time diagram that show its election storms and its failed rounds. */
#ifndef CONCLAVE_PLOT_ROUND_ROWS_H
#define CONCLAVE_PLOT_ROUND_ROWS_H

#include "analysis/plot/drawing.h"

#define FAILED_ROUND_COLOUR "#555555"

/* Whether the window has a failed round. */
bool round_rows_have_failures(const struct drawing *d);
/* In pixels; 0: the window has neither a storm nor a failed round. */
int round_rows_height(const struct drawing *d);
void round_rows_draw(const struct drawing *d, int top);

#endif
