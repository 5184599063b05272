/* Says what, other than their designs, can explain the differences between a plot's variants. */
#ifndef CONCLAVE_PLOT_FAIRNESS_H
#define CONCLAVE_PLOT_FAIRNESS_H

#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"

/* The runs must have their contenders. */

/* Sets each run's `timeout`, and what the table of `compare` says about its lost writes. False:
 * *failure says why. */
bool fairness_read(struct database *database, struct plot_runs *runs, struct failure *failure);

/* For a finished chart of all runs: warns of what makes the comparison unfair. */
void fairness_note(struct chart *chart, const struct plot_runs *runs);
/* Names the timeouts of the algorithms or systems, unless they are equal. */
void fairness_note_timeouts(struct chart *chart, const struct plot_runs *runs);
/* Names the guards if they can explain a difference in safety. */
void fairness_note_guards(struct chart *chart, const struct plot_runs *runs);

#endif
