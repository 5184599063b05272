/* Pictures that the page draws itself: a row for each variant, with its name, a few words, and a
 * strip of bars over time. The words are text of the page, so they keep their size on a narrow
 * screen. There is no limit to the number of rows. */
#ifndef CONCLAVE_REPORT_LANES_H
#define CONCLAVE_REPORT_LANES_H

#include <stdbool.h>
#include <stdio.h>

#include "scenarios/language/text/wording.h"

/* The time axis that all strips of a picture share. */
struct lane_axis {
    double from, to; /* in s; from < to */
};

void lanes_begin(FILE *out);
/* Begins a row. `words` say in text what the strip shows. `axis` NULL: the rows have no common
 * axis, and a strip reaches from the start to the end of its runs. */
void lane_begin(FILE *out, const struct lane_axis *axis, const char *name, const char *words);
/* Begins bars of one colour. page.css has a colour for each kind. */
void lane_bars(FILE *out, const char *kind);
/* Draws a bar between two places. `height` is a share of the strip's height. */
void lane_bar(FILE *out, double from, double to, double height);
void lane_bars_end(FILE *out);
void lane_end(FILE *out);
/* Writes the numbers below the last strip, or none if `axis` is NULL. `label` says what they mean.
 */
void lanes_end(FILE *out, const struct lane_axis *axis, const char *label);

/* Explains the colours. `entries` are pairs of a kind and its text, and end with NULL. */
void lanes_legend(FILE *out, const struct wording *wording, const char *const *entries);

#endif
