/* Changes a finished chart as the user wishes: the points of an overlay, and the ranges of the
 * axes. Then extends each axis by its band, which must hold no values. */
#ifndef CONCLAVE_PLOT_WISHES_H
#define CONCLAVE_PLOT_WISHES_H

#include "analysis/plot/plot.h"

/* False: a value does not fit its axis, and *failure says why. */
bool wishes_apply(struct chart *chart, const struct plot_request *request, struct failure *failure);

/* Sets the axis `name` to the range A..B. False: *failure says why. */
bool wishes_set_range(struct chart *chart, struct chart_axis *axis, char name, const char *text,
                      struct failure *failure);

#endif
