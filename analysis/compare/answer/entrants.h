/* Gathers what the rule of winner/choice.h needs to know about each group. */
#ifndef CONCLAVE_COMPARE_ANSWER_ENTRANTS_H
#define CONCLAVE_COMPARE_ANSWER_ENTRANTS_H

#include "analysis/compare/answer/answer.h"

/* Sets `entrants` and `timeout_key`. Needs the answer's facts and factors. `has_value` stays
 * false, since it depends on a table; rates.h adds the rulings. */
void entrants_gather(struct arena *arena, const struct run_groups *groups,
                     const struct contenders *all, struct answer *answer);

/* Whether a user chooses between the factor's values. Nobody chooses a loss rate, and clusters of
 * different sizes tolerate different failures. */
bool entrants_differ_by(const struct factor *factor);

#endif
