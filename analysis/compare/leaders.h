/* The part of a verdict that finds the best variant under each condition of a grid. */
#ifndef CONCLAVE_COMPARE_LEADERS_H
#define CONCLAVE_COMPARE_LEADERS_H

#include "analysis/compare/verdict.h"

/* With a `metric`, that decides alone. Marks the winners in the verdict. */
struct answer leaders_answer(struct arena *arena, const struct contenders *grid,
                             const struct table *metric, struct verdict *v);

/* Whether algorithms are compared only at equal values of this setting, as at equal timeouts. */
bool leaders_match_key(const char *key);
/* Whether the verdict's grid compares algorithms, and varies such a setting. */
bool leaders_match_settings(const struct verdict *v, const struct contenders *grid);

/* A grid of failures with a single setup has nothing to rank. */
struct answer leaders_of_one_curve(struct arena *arena, const struct verdict *v);

/* Whether more runs could still make this contender the winner. */
bool may_yet_win(const struct judgement *j, size_t contender);

#endif
