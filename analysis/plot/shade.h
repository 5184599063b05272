/* The times of a run with active faults, which plots shade. */
#ifndef CONCLAVE_PLOT_SHADE_H
#define CONCLAVE_PLOT_SHADE_H

#include "analysis/plot/chart.h"
#include "analysis/store/query.h"

/* Simulated time in the unit that suits a run: seconds, minutes or hours. */
struct time_scale {
    double seconds; /* of one unit */
    const char *unit;
};
struct time_scale time_scale(double duration);
/* The axis for a run of `duration` s. */
struct chart_axis time_axis(struct chart *chart, double duration, struct time_scale scale);

/* The sample of a legend's entry, in a colour of style.gp. */
#define BOX(colour) "fillcolor rgb " colour " fillstyle solid 1 noborder"

/* Writes a row into the open block: two times in s, in the unit of `scale`. */
void shade_write_period(struct chart *chart, double begin, double end, struct time_scale scale);

/* Writes rows into the open block: begin and end of each time with at least one active fault, in
 * the unit of `scale`. A fault without duration gets a small width, so that it is visible. Without
 * any fault, there is one row outside the picture. False: *failure says why. */
bool shade_write(struct database *database, int64_t run, double duration, struct time_scale scale,
                 struct chart *chart, struct failure *failure);

#endif
