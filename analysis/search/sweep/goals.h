/* What a sweep says about its goals besides counts: why they fail, or what their pass means. */
#ifndef CONCLAVE_SEARCH_SWEEP_GOALS_H
#define CONCLAVE_SEARCH_SWEEP_GOALS_H

#include "analysis/run/caveats.h"
#include "analysis/search/sweep/figures.h"

/* Whether the figures could excuse a run, or show a caveat. */
bool sweep_goals_need_figures(const struct sweep *s);
/* Excuses the runs that ended during an ordinary outage, and then explains the failed goals. Call
 * it after sweep_add_up(), and after figures_read() if that is needed. False with *failure. */
bool sweep_goals_judge(struct sweep *s, const struct figures *figures, struct failure *failure);

struct caveats sweep_caveats(struct sweep *s, const struct figures *figures, unsigned variant);
/* The fewest runs of a variant that passed an expectation. 0: one did not pass, or there is none
 * that each run must pass. */
uint64_t sweep_bounding_runs(const struct sweep *s);

void sweep_print_causes(const struct sweep *s);
/* Prints the caveats of a sweep that passes, and its bound. */
void sweep_print_pass(struct sweep *s, const struct figures *figures);

#endif
