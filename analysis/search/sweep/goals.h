/* What a sweep says about its goals besides counts: why they fail, or what their pass means. */
#ifndef CONCLAVE_SEARCH_SWEEP_GOALS_H
#define CONCLAVE_SEARCH_SWEEP_GOALS_H

#include "analysis/run/caveats.h"
#include "analysis/search/sweep/evaluation.h"

/* Whether the evaluation could show a caveat. */
bool sweep_goals_need_evaluation(const struct sweep *s);
/* Sets s->checks. Call it after the last run, and after evaluation_read() if that is needed. */
void sweep_judge(struct sweep *s, const struct evaluation *evaluation);
/* Then finds the causes of the failed goals. False with *failure. */
bool sweep_goals_explain(struct sweep *s, struct failure *failure);

struct caveats sweep_caveats(struct sweep *s, const struct evaluation *evaluation,
                             unsigned variant);
void sweep_print_causes(const struct sweep *s);
/* Prints the caveats of a sweep that passes, and its bound. */
void sweep_print_pass(struct sweep *s, const struct evaluation *evaluation);

#endif
