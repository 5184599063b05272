/* The caveats of an answer that concern the whole comparison, and the decision which of them a
 * reader needs. */
#ifndef CONCLAVE_COMPARE_ANSWER_NOTES_H
#define CONCLAVE_COMPARE_ANSWER_NOTES_H

#include "analysis/compare/answer/answer.h"

/* For an answer that has its sentences. Sets `caveats`, `is_minor`, `untested`, `unfairness` and
 * `text`. `is_of_metric`: the user has named the deciding metric. */
void notes_add(struct arena *arena, const struct run_groups *groups, const struct contenders *all,
               bool is_of_metric, struct answer *answer);

#endif
