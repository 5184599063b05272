/* The size of a picture and of its letters, in each format. */
#ifndef CONCLAVE_PLOT_CANVAS_H
#define CONCLAVE_PLOT_CANVAS_H

#include "analysis/plot/frame.h"

enum canvas_medium { MEDIUM_SVG, MEDIUM_PNG, MEDIUM_PDF, MEDIUM_TERMINAL };

/* All zero is the usual size: as wide as the chart needs, with letters of 7 pt. */
struct canvas_size {
    double width, height; /* height 0: what the chart needs */
    bool in_points;       /* 72 to the inch; otherwise pixels */
    double font;          /* 0: what suits the width. Otherwise the picture may grow, too. */
};

/* Reads "800x600", "8.5cmx6cm", "3.3inx2in", or only a width. False: *failure says why. */
bool canvas_size_read(const char *text, struct canvas_size *size, struct failure *failure);

struct canvas {
    enum canvas_medium medium;
    struct frame frame;
    double font;   /* in the medium's unit: points in a PDF, else pixels */
    double shrunk; /* below 1: the letters have only this share of their size, or nothing fits */
};

struct canvas canvas_make(const struct chart *chart, enum canvas_medium medium,
                          struct canvas_size size);

/* Writes `set terminal`, and three variables: `dot`, the point size that suits the letters;
 * `bold`, the name of the bold font; and `font_size`, in gnuplot's unit. */
void canvas_write(const struct canvas *canvas, FILE *out);

#endif
