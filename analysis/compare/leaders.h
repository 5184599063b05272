/* The part of a verdict that finds the best variant under each condition of a grid. */
#ifndef CONCLAVE_COMPARE_LEADERS_H
#define CONCLAVE_COMPARE_LEADERS_H

#include "analysis/compare/verdict.h"

/* With the verdict's `curves`, each of their values is a condition. With a `metric`, that decides
 * alone. Marks the winners in the verdict. */
struct answer leaders_answer(struct arena *arena, const struct contenders *grid,
                             const struct table *metric, struct verdict *v);

/* A grid with a single curve has nothing to rank. */
struct answer leaders_of_one_curve(struct arena *arena, const struct verdict *v);

/* Whether more runs could still make this contender the winner. */
bool may_yet_win(const struct judgement *j, size_t contender);

#endif
