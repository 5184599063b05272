/* Asks whether the best variant may owe its place to its times: to a shorter timeout, or to a bound
 * of the latency that does not hold. */
#ifndef CONCLAVE_COMPARE_TIME_BIAS_H
#define CONCLAVE_COMPARE_TIME_BIAS_H

#include "analysis/compare/winner/judgement.h"

/* For a judgement with its standings. Sets `bias`, `rival` and `step` for the best rival that has a
 * bias. If a bias alone may separate two algorithms, that rival comes first, and the decision
 * becomes DECISION_UNEQUAL. */
void time_bias_find(const struct judgement_request *request, struct judgement *judgement);

#endif
