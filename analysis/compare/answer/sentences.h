/* Puts the outcome of winner/choice.h into words. */
#ifndef CONCLAVE_COMPARE_ANSWER_SENTENCES_H
#define CONCLAVE_COMPARE_ANSWER_SENTENCES_H

#include "analysis/compare/answer/verdict.h"

/* Sets `sentence`, `details` and `suggests_fencing` of a verdict that has its outcome. `table` has
 * the deciding metric. The texts live in the arena. */
void sentences_answer(struct arena *arena, const struct run_groups *groups,
                      const struct contenders *all, const struct table *table,
                      struct verdict *verdict);

/* See verdict_title(). */
struct verdict_title sentences_title(struct arena *arena, const struct run_groups *groups,
                                     const struct contenders *all, const struct table *table,
                                     const struct verdict *verdict, const struct naming *naming);

#endif
