/* Chooses the numbers along an axis, for the length that the axis has in a picture. */
#ifndef CONCLAVE_PLOT_TICKS_H
#define CONCLAVE_PLOT_TICKS_H

#include "analysis/base/phrase.h"
#include "analysis/plot/chart.h"

#define TICKS_MAX 200u

struct ticks {
    struct tick {
        double at;
        struct phrase label; /* "": a small tick */
    } all[TICKS_MAX];
    unsigned count;
    double widest; /* label, in em */
};

/* For an axis without names. `length` is in em. No two labels touch. */
void ticks_choose(struct ticks *ticks, const struct chart_axis *axis, double length, bool upright);

/* Writes the list for gnuplot's `set xtics`, with its brackets. */
void ticks_write(FILE *out, const struct ticks *ticks);

/* The place of a value: 0 at `from`, and 1 at `to`. */
double ticks_place(const struct chart_axis *axis, double value);
double ticks_value(const struct chart_axis *axis, double place);

#endif
