/* The faults and the setup of a plot, in the words of `conclave check`: in short below the title,
 * and in full in the caption. Both state only what all runs have in common. */
#ifndef CONCLAVE_PLOT_SETUP_H
#define CONCLAVE_PLOT_SETUP_H

#include "analysis/plot/chart.h"
#include "analysis/plot/runs.h"

/* Sets chart->setups and chart->experiment. `shown` are the runs in the picture, at least one. With
 * `counts_runs`, it also says how many runs each variant has. `run` is NULL, or names the run of a
 * plot over time, which shows its faults itself. False: *failure says why. */
bool setup_describe(struct database *database, const struct plot_runs *shown, bool counts_runs,
                    const char *run, struct chart *chart, struct failure *failure);

/* Gives varied keys such as `faults.0.for` the caption "Pause length", if that names one fault in
 * all variants. False: *failure says why. */
bool setup_name_faults(struct database *database, struct plot_runs *runs, struct failure *failure);

/* "1..5 ms" becomes "1–5 ms". */
const char *setup_with_dashes(struct arena *arena, const char *text);

/* For words on faults. The name of a node, a region or a fault keeps its case. */
const char *setup_capitalised(struct arena *arena, const char *clause);

struct setup {
    const char *faults, *facts; /* sentences; `facts` can be NULL */
};

/* The same for one run of this scenario. The sentences live in the arena. */
struct setup setup_of_scenario(struct arena *arena, const struct scenario *scenario);

#endif
