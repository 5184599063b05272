/* A table as a panel of a chart. Each cell is a tile, whose colour shows its worst problem. Lengths
 * are those of sheet.h. */
#ifndef CONCLAVE_PLOT_TILES_H
#define CONCLAVE_PLOT_TILES_H

#include "analysis/plot/colours.h"
#include "analysis/plot/sheet.h"

#define TILE_TEXTS_MAX 8u

struct tile {
    struct tile_text {
        const char *text;
        bool is_bold;
    } texts[TILE_TEXTS_MAX]; /* each begins a line */
    unsigned count;
    const struct colour *colour; /* NULL: the tile has no background */
};

struct tiles {
    struct tile heading;
    struct tile *all; /* row by row. The first row and the first column have the names. */
    unsigned rows, columns;
};

/* In a narrower table, words would break. */
double tiles_least_width(const struct tiles *tiles);
/* Writes gnuplot's commands, unless the sheet only measures. Returns the height, which is at least
 * `height`. */
double tiles_write(const struct sheet *s, const struct tiles *tiles, double top, double height);

#endif
