/* Reads the points of --overlay: a table whose heading names the columns `x`, `y`, and perhaps
 * `label` and `metric`. Other columns, empty rows and lines above the heading are ignored. */
#ifndef CONCLAVE_PLOT_OVERLAY_H
#define CONCLAVE_PLOT_OVERLAY_H

#include "analysis/base/builder.h"

#define OVERLAY_POINTS_MAX 2000u

enum overlay_column { OVERLAY_X, OVERLAY_Y, OVERLAY_LABEL, OVERLAY_METRIC, OVERLAY_COLUMNS };

struct overlay_cell {
    const char *text; /* NULL: the file has no such column */
    unsigned line, column;
};

/* The values stay text, because only the axes of a chart say which units they need. */
struct overlay_point {
    struct overlay_cell cells[OVERLAY_COLUMNS];
};

struct overlay {
    const char *path;
    struct overlay_point *points;
    unsigned count;
};

/* The points live in the arena. `path` "-" is standard input. False: *failure says why. */
bool overlay_read(const char *path, struct arena *arena, struct overlay *overlay,
                  struct failure *failure);

#endif
