/* What the files behind search.h share. */
#ifndef CONCLAVE_ADVISER_SEARCH_PARTS_H
#define CONCLAVE_ADVISER_SEARCH_PARTS_H

#include "analysis/adviser/rule.h"

/* Runs the present settings in the late trials, or in the others, and lists their findings. False:
 * *failure says why. */
bool present_measure(struct advice_search *search, bool late, struct failure *failure);
/* Whether a run of the present settings had more events than result_run_events(). */
bool present_is_too_busy(const struct advice_search *search, unsigned trial);
/* Whether the timeout is far from any sensible one, so that it must change in any case. */
bool present_is_absurd(const struct advice_search *search);

/* Makes the candidate the fix of each finding that it helps against, and that has no fix yet. */
void choice_note_fixes(struct advice_search *search, const struct candidate *candidate,
                       bool accepts_outlasting);

#endif
