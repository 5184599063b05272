/* The colour of each meaning and each algorithm, for gnuplot, web pages and space-time diagrams.
 * Meanings that appear side by side differ in lightness, so that a picture can be read in grey. */
#ifndef CONCLAVE_PLOT_COLOURS_H
#define CONCLAVE_PLOT_COLOURS_H

#include <stdio.h>

/* Of texts and rules, on white paper. */
#define COLOUR_INK "#1B1F24"
#define COLOUR_QUIET "#59636E" /* subtitles, footers and the numbers of axes */
#define COLOUR_FAINT "#8B949E"
#define COLOUR_GRID "#E3E6EA"

#define DASHES_UNSAFE "(1.5,3.5)" /* only the curve of an unsafe variant is dotted */

enum colour_meaning {
    /* the cluster */
    COLOUR_AVAILABLE, /* it has one usable leader */
    COLOUR_OUTAGE,
    COLOUR_SPLIT_BRAIN,
    COLOUR_STALE_LEADER,
    COLOUR_STORM,
    COLOUR_FAULT, /* a shade behind the data */
    /* elections */
    COLOUR_WON,
    COLOUR_FAILED,
    COLOUR_SPURIOUS,
    /* a node */
    COLOUR_LEADER,
    COLOUR_CANDIDATE,
    COLOUR_PRE_CANDIDATE,
    COLOUR_FOLLOWER,
    COLOUR_MANY_STATES, /* too short to draw each */
    COLOUR_TARGET,      /* a node with a fault */
    COLOUR_EXPIRED,     /* the lease in a store */
    /* lines */
    COLOUR_OBJECTIVE,
    COLOUR_VIOLATION,
    COLOUR_COUNT
};

struct colour {
    const char *name;
    const char *fill, *text;           /* "#RRGGBB" on white paper, and for a label on that fill */
    const char *dark_fill, *dark_text; /* the same on a dark page */
};
extern const struct colour colours[COLOUR_COUNT];

/* Series have looks, counted from 0. Look k is gnuplot's `linetype k + 1`: its colour repeats after
 * COLOUR_SERIES looks, and its points tell it from the others in grey. */
#define COLOUR_SERIES 8u
const char *colour_of_look(unsigned look);
struct shade {
    char text[8]; /* "#RRGGBB" */
};
/* The colour of a look for variant `index` of the `count` that share it: from light to dark. */
struct shade colour_shade(unsigned look, unsigned index, unsigned count);
/* A colour "#RRGGBB" with a share of white (up to 1), or of black (down to -1). */
struct shade colour_mix(const char *colour, double share);
/* Of a kind of message, in a timeline. */
const char *colour_of_message(unsigned kind);
/* The look that a built-in algorithm has in every plot. -1: it is not built in. */
int colour_look_of_algorithm(const char *name);

/* Defines NAME_colour as a string, NAME_rgb and NAME_text_rgb as numbers, and the
 * array `colours` of the series. */
void colours_write_gnuplot(FILE *out);
/* Defines the properties --NAME and --on-NAME, for light and dark pages. */
void colours_write_css(FILE *out);

#endif
