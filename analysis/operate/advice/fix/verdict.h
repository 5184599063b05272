/* Decides what the results of a search mean. It runs nothing, and writes no text. */
#ifndef CONCLAVE_ADVICE_FIX_VERDICT_H
#define CONCLAVE_ADVICE_FIX_VERDICT_H

#include "analysis/operate/advice/fix/search.h"

/* Sets `is_normal` and `verdict`. Call it after each change of the evidence. */
void fix_search_decide(struct fix_search *search);
/* The verdict by the candidates that were tried, ignoring the uncertainty. */
enum fix_verdict verdict_by_candidates(const struct fix_search *search);

#endif
