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

/* One process for many pictures, because a start of gnuplot costs more than most pictures. It
 * starts with the first picture. */
struct gnuplot;
struct gnuplot *gnuplot_create(void);
/* Like gnuplot_draw() with MEDIUM_SVG. No program sees the settings of an earlier one. */
bool gnuplot_draw_svg(struct gnuplot *x, const char *program, FILE *picture,
                      struct failure *failure);
/* Ends the process. False: *failure says why. gnuplot can report the error of a program only now,
 * so discard all its pictures then. */
[[nodiscard]] bool gnuplot_destroy(struct gnuplot *x, struct failure *failure);

#endif
