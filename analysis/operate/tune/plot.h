/* The rows of a search as a picture: what they tolerate against what a crash costs. */
#ifndef CONCLAVE_TUNE_PLOT_H
#define CONCLAVE_TUNE_PLOT_H

#include <stdio.h>

#include "analysis/operate/tune/search.h"

/* Draws into `file`, in the format of `path`, which plot_format_find() must know. False: *failure
 * says why. */
bool tune_draw(const struct tune *t, const char *path, FILE *file, struct failure *failure);

#endif
