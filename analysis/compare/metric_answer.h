/* The answer of `compare --metric`: which variant has the best figure. */
#ifndef CONCLAVE_COMPARE_METRIC_ANSWER_H
#define CONCLAVE_COMPARE_METRIC_ANSWER_H

#include "analysis/compare/curves.h"

/* One or two sentences, in the arena. `table` has a row for each group. With curves, the answer
 * compares them at each value. */
const char *metric_answer(struct arena *arena, const struct table *table,
                          const struct run_groups *groups, const struct curves *curves);

#endif
