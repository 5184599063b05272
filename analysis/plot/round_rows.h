/* The rows below the axis of a space-time diagram: split brain, failed rounds and storms. */
#ifndef CONCLAVE_PLOT_ROUND_ROWS_H
#define CONCLAVE_PLOT_ROUND_ROWS_H

#include "analysis/plot/drawing.h"

/* Whether the window has a failed round. */
bool round_rows_have_failures(const struct drawing *d);
bool round_rows_have_split_brain(const struct drawing *d);
/* In pixels; 0: the window has neither a storm nor a failed round. */
int round_rows_height(const struct drawing *d);
void round_rows_draw(const struct drawing *d, int top);

#endif
