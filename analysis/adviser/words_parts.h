/* What the files behind words.h share. */
#ifndef CONCLAVE_ADVISER_WORDS_PARTS_H
#define CONCLAVE_ADVISER_WORDS_PARTS_H

#include "analysis/adviser/rule_parts.h"
#include "analysis/adviser/words.h"

/* Adds a clause to a list, unless it is empty or there already. */
const char *words_join(struct advice_search *search, const char *list, const char *between,
                       const char *clause);

/* Whether an earlier one of the findings has the same symptom, or is a part of this rate. */
bool words_repeat(const struct advice_search *search, uint64_t findings, unsigned index);

/* "4 false failovers a day". */
const char *words_of_rate(struct advice_search *search, const struct candidate *candidate);
/* The same, and that it is above the limit. */
const char *words_of_high_rate(struct advice_search *search, const struct candidate *candidate);

/* "election storm with faults 1.5 times as severe, in 5 of 40 runs". */
const char *words_of_relapse(struct advice_search *search, const struct candidate *candidate,
                             unsigned trial, unsigned symptom);

/* Whether the candidate has this failure of its margin clearly more often than `before`. */
static inline bool margin_is_lost(const struct advice_search *search,
                                  const struct candidate *candidate, const struct candidate *before,
                                  const struct finding *f)
{
    const struct count is = rule_count(search, candidate, f->trial, f->symptom);
    const struct count was = rule_count(search, before, f->trial, f->symptom);
    return is.runs > 0 && was.runs > 0 && is_clearly_more(is.failing, is, was.failing, was);
}

#endif
