/* The part of a verdict that finds the best variant under each condition of a grid. */
#ifndef CONCLAVE_COMPARE_LEADERS_H
#define CONCLAVE_COMPARE_LEADERS_H

#include "analysis/compare/verdict.h"

/* With a `metric`, that decides alone. Marks the winners in the verdict. */
struct answer leaders_answer(struct arena *arena, const struct contenders *grid,
                             const struct table *metric, struct verdict *v);

/* Whether each size of the cluster counts as a condition, as it does between algorithms. */
bool leaders_compare_sizes(const struct verdict *v, const struct contenders *grid);

/* A grid of failures with a single setup has nothing to rank. */
struct answer leaders_of_one_curve(struct arena *arena, const struct verdict *v);

/* Whether more runs could still make this contender the winner. */
bool may_yet_win(const struct judgement *j, size_t contender);

#endif
