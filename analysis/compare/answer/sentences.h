/* Puts the outcome of winner/choice.h into words. */
#ifndef CONCLAVE_COMPARE_ANSWER_SENTENCES_H
#define CONCLAVE_COMPARE_ANSWER_SENTENCES_H

#include "analysis/compare/answer/answer.h"

/* Sets `sentence`, `details` and `suggests_fencing` of an answer that has its outcome. `table` has
 * the deciding metric. The texts live in the arena. */
void sentences_answer(struct arena *arena, const struct run_groups *groups,
                      const struct contenders *all, const struct table *table,
                      struct answer *answer);

/* See answer_title(). */
struct answer_title sentences_title(struct arena *arena, const struct run_groups *groups,
                                    const struct contenders *all, const struct table *table,
                                    const struct answer *answer, const struct naming *naming);

#endif
