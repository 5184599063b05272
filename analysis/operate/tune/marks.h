/* The findings take each ordinary failover as normal, follow only the worst problem, and keep to
 * the sensible range. So what the summary of `run` still marks is a last goal, as for `why`. */
#ifndef CONCLAVE_TUNE_MARKS_H
#define CONCLAVE_TUNE_MARKS_H

#include "analysis/operate/tune/search.h"

/* Fills in t->marks as far as the verdict needs it. Its fix replaces settings that would be kept,
 * and its row for a problem without a fix becomes a trade-off. False: *failure says why. */
bool tune_find_marks(struct tune *t, struct failure *failure);
/* The marks that the answer names: all if it keeps the settings, and else only a storm. */
struct problem_table tune_marks_of(const struct tune *t);
/* Sentences about them and their fix, between `before` and `after`; or nothing. */
void tune_write_marks(const struct tune *t, FILE *out, const char *before, const char *after);
bool tune_keeps_settings(const struct tune *t);
/* "None of 9 changes helps", if the table agrees with the findings. Else a weaker claim. */
const char *tune_lack_of_fix(const struct tune *t);

#endif
