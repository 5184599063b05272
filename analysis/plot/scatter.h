/* Points with two values each, for the script trade-off.gp. */
#ifndef CONCLAVE_PLOT_SCATTER_H
#define CONCLAVE_PLOT_SCATTER_H

#include "analysis/plot/scale.h"

#define SCATTER_NAMES_MAX 40u

struct scatter_value { /* in the base unit */
    double estimate, low, high;
};

struct scatter_point {
    struct scatter_value x, y;
    const char *name; /* lives as long as the chart */
    unsigned look;    /* from 0 */
    bool is_chosen;
    bool is_tied;     /* on a line: for the first place */
    double size;      /* on a line: from 0 for its first point to 1 for its last one */
    const char *step; /* on a line: its value of the setting that changes along it */
    const char *low_rate; /* "<1/year" or "none found", which can lie beyond the axis; or NULL */
};

struct scatter {
    struct scatter_point *points;
    unsigned count;
    struct scale x, y;
    /* Lines join neighbours with the same look. Otherwise each point has a name of its own, and
     * there are at most SCATTER_NAMES_MAX. */
    bool joined;
    const char *choice; /* the legend's words for a chosen point */
    bool has_stars; /* there is no choice: a chosen point is only the best under its condition */
    double rate_limit;  /* of the axis that has rates; or 0 */
};

/* Whether the points on lines are labelled with their steps. Otherwise their sizes show these. */
bool scatter_has_steps(const struct scatter *scatter);

/* Writes a panel and its legend. Points have their names, or numbers if their looks do not tell
 * them apart. Up to SCATTER_NAMES_MAX points on lines have their steps, where there is room. */
void scatter_write(struct chart *chart, const struct scatter *scatter);

#endif
