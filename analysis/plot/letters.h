/* Measures and breaks text for pictures. Widths are in em, the size of the font. */
#ifndef CONCLAVE_PLOT_LETTERS_H
#define CONCLAVE_PLOT_LETTERS_H

#include <stdbool.h>
#include <stddef.h>

#define LETTERS_CELL 0.6 /* the width of a character in a terminal */
#define LINES_MAX 24u

/* The width in DejaVu Sans, which is wider than the fonts that stand in for it; or, with `cells`,
 * in a terminal. */
double letters_width(const char *text, size_t length, bool cells);

struct lines {
    struct line {
        const char *text; /* borrowed */
        size_t length;
    } all[LINES_MAX];
    unsigned count; /* 0 for an empty text */
    bool cut;       /* the text goes on; an ellipsis belongs after the last line */
    double width;   /* of the widest line */
};

/* Breaks the text into at most `most` <= LINES_MAX lines: at spaces if it can, and never inside a
 * character. NULL is an empty text. */
struct lines letters_wrap(const char *text, double width, unsigned most, bool cells);

#endif
