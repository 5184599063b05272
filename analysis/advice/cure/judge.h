/* Decides what the results of a search mean. It runs nothing, and writes no text. */
#ifndef CONCLAVE_CURE_JUDGE_H
#define CONCLAVE_CURE_JUDGE_H

#include "analysis/advice/cure/cure.h"

/* Sets `is_normal` and `ruling`. Call it after each change of the evidence. */
void cures_judge(struct cures *cures);
/* The ruling by the candidates that were tried, whatever the doubt. */
enum cure_ruling cures_ruling_by_candidates(const struct cures *cures);

#endif
