/* The surface of a picture, and text on it. Lengths are in em, the size of the font. Places count
 * from the top left corner. */
#ifndef CONCLAVE_PLOT_SHEET_H
#define CONCLAVE_PLOT_SHEET_H

#include <stddef.h>
#include <stdio.h>

#include "analysis/base/phrase.h"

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

#define SHEET_LINE 1.25 /* from one line of text to the next */
#define SHEET_EDGE 0.6  /* stays empty at the left and the right */

struct sheet {
    FILE *out; /* takes gnuplot's commands; NULL: only measure */
    double width, height;
    bool cells;     /* it is a terminal, where all heights are whole lines */
    bool is_narrow; /* at most 8.5 cm, or below 600 pixels: panels stand below each other */
};

/* The look of a text. All zero is the usual one. */
struct type {
    double size;        /* relative to the sheet's font; 0: 1 */
    const char *colour; /* "#RRGGBB"; NULL: COLOUR_INK */
    bool is_bold;
};

/* gnuplot's words for a label in this type. */
struct phrase sheet_type_words(const struct sheet *s, struct type type, const char *align);
/* The width of a text in this type. */
double sheet_text_width(const struct sheet *s, const char *text, struct type type);
/* Writes one line. `y` is its middle; `align` is "left", "center" or "right". */
void sheet_put_text(const struct sheet *s, const char *text, struct type type, double x, double y,
                    const char *align);
/* Writes a text flush left, in as many lines of `width` as it needs. Returns their height. NULL is
 * an empty text. */
double sheet_put_paragraph(const struct sheet *s, const char *text, struct type type, double x,
                           double top, double width);

/* gnuplot gives each character one cell of a terminal. So a wide character is followed by this one,
 * which must not be printed. */
#define SHEET_FILLER "\u200b"
/* Writes the line as a string for gnuplot. */
void sheet_quote(const struct sheet *s, struct line line);

/* A little room between two parts. */
double sheet_gap(const struct sheet *s);
/* "screen X, screen Y" */
struct phrase sheet_place(const struct sheet *s, double x, double y);
/* Writes a label, with an ellipsis if the line is `cut`. `y` is the middle of the line. `how` are
 * gnuplot's words, such as "left". */
void sheet_put_line(const struct sheet *s, struct line line, bool cut, double x, double y,
                    const char *how);
/* Writes lines below each other, and returns their height. */
double sheet_put_lines(const struct sheet *s, const struct lines *lines, double x, double top,
                       const char *how);

#endif
