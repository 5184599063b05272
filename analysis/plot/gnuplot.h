/* Draws pictures with gnuplot. */
#ifndef CONCLAVE_PLOT_GNUPLOT_H
#define CONCLAVE_PLOT_GNUPLOT_H

#include <stdio.h>

#include "analysis/base/failure.h"
#include "analysis/plot/canvas.h"

/* Runs `program`, of `size` bytes, in gnuplot, and writes its picture to `picture`. `medium` is
 * that of the program's terminal. False: *failure says why, for example that gnuplot is not
 * installed, or that its picture is incomplete. Nothing of such a picture is written. */
bool gnuplot_draw(const char *program, size_t size, enum canvas_medium medium, FILE *picture,
                  struct failure *failure);

#endif
