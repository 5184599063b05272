/* The table with a row for each variant that `sweep` and `compare` print below their answer. Its
 * figures grow with the trouble, and are those of the sentences. */
#ifndef CONCLAVE_COMPARE_OVERVIEW_H
#define CONCLAVE_COMPARE_OVERVIEW_H

#include "analysis/base/grid.h"
#include "analysis/compare/verdict.h"
#include "analysis/harm/harms.h"

#define CURVE_GRIDS_MAX (CURVE_VALUES_MAX / (GRID_COLUMNS_MAX - 1) + 1)

/* All have a row for each variant. */
struct overview {
    const struct harms *harms;
    const struct table *lost_time, *availability; /* the first one names the variants */
    const struct table *startup, *lost_writes, *moves;
    const uint64_t *missed; /* runs in which a fault missed */
};

/* Writes nothing if the arena fails. */
void overview_print(FILE *out, struct arena *arena, const struct overview *overview, bool markdown);

/* The table that stands for curves: a row for each curve, and a column for each value. `table` and
 * `harms` have a place for each group. */
struct curve_table {
    const char *title;                  /* with a colon */
    struct grid grids[CURVE_GRIDS_MAX]; /* a grid has only so many columns */
    unsigned grid_count;
    struct sentences notes;
};
void overview_of_curves(struct curve_table *made, struct arena *arena, const struct curves *curves,
                        const struct table *table, const struct harms *harms);
/* Prints that table, and what the verdict's opening leaves out; nothing if the arena fails. */
void overview_print_curves(FILE *out, struct arena *arena, const struct verdict *verdict,
                           const struct table *table, bool markdown);

/* The longest time from the begin of an outage to the end of a run that it lasted to; or 0. */
double overview_remaining(const struct harms *harms);

#endif
