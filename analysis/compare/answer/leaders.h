/* The stars and the headline of a grid. A star marks the clearly best number among the rivals under
 * one condition, unless its cell has a problem that a rival lacks. Cells with split brain do not
 * compete. */
#ifndef CONCLAVE_COMPARE_ANSWER_LEADERS_H
#define CONCLAVE_COMPARE_ANSWER_LEADERS_H

#include "analysis/compare/answer/verdict.h"

/* Sets the rivals, the stars and the headlines of the verdict. `t` is the first table. */
struct answer leaders_answer(struct arena *arena, const struct table *t, struct verdict *v);
/* For each group, whether it has a star in this table. Without rivals, none has. */
bool *leaders_stars(struct arena *arena, const struct verdict *v, const struct table *t);
/* "lowest" or "highest". */
const char *leaders_superlative(const struct metric_info *metric);

/* Whether algorithms are compared only at equal values of this setting, as at equal timeouts. */
bool leaders_match_key(const char *key);
/* Whether the verdict's grid compares algorithms, and varies such a setting. */
bool leaders_match_settings(const struct verdict *v, const struct contenders *grid);

#endif
