/* Paints lines, areas and texts in one format of pictures. Places are in pixels from the top left
 * corner. */
#ifndef CONCLAVE_PLOT_PAINTER_H
#define CONCLAVE_PLOT_PAINTER_H

#include <stdio.h>

struct pixel {
    double x, y;
};

struct ink {
    const char *fill, *stroke; /* "#RRGGBB"; NULL: none */
    double width;              /* of the stroke; 0: one pixel */
    double transparency;       /* of the fill, from 0 to 1 */
    bool dashed;
};

enum anchor { ANCHOR_START, ANCHOR_MIDDLE, ANCHOR_END };

struct lettering {
    const char *colour;
    int size;
    enum anchor anchor;
    bool bold;
};

struct painter {
    void (*begin)(FILE *out, int width, int height);
    void (*line)(FILE *out, struct pixel from, struct pixel to, const struct ink *ink);
    void (*area)(FILE *out, const struct pixel *corners, unsigned count, const struct ink *ink);
    void (*circle)(FILE *out, struct pixel centre, double radius, const struct ink *ink);
    /* `at` lies on the base line. The text can be any bytes. */
    void (*text)(FILE *out, struct pixel at, const char *text, const struct lettering *lettering);
    void (*end)(FILE *out);
    bool has_tooltips; /* those of SVG */
};

extern const struct painter svg_painter;
/* These write a gnuplot program that draws the picture. */
extern const struct painter png_painter, pdf_painter;

#endif
