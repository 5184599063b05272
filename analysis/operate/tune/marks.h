/* A check of the search against the scenario as written. The search takes each ordinary failover as
 * normal, follows only the worst problem, and stays within the sensible range. So this module names
 * what the summary of `run` still marks, and asks the table of changes of `why` for a fix. */
#ifndef CONCLAVE_TUNE_MARKS_H
#define CONCLAVE_TUNE_MARKS_H

#include "analysis/operate/tune/search.h"

/* Fills in t->marks, t->storm and t->table as far as the verdict needs them. False: *failure says
 * why. */
bool tune_find_marks(struct tune *t, struct failure *failure);
/* If nothing else speaks against the present settings, but `why` calls a change a fix, that becomes
 * t->best. False: *failure says why. */
bool tune_take_fix_of_why(struct tune *t, struct failure *failure);
/* The sentences of the decision, after those about the marks. */
const char *tune_with_marks(const struct tune *t, const char *decision);
/* Sentences about t->storm and its fix, between `before` and `after`; or nothing. */
void tune_write_storm(const struct tune *t, FILE *out, const char *before, const char *after);

/* The row of the table that halves the problem for which the search has no fix; or NULL. */
const struct change_row *tune_row_for_finding(const struct tune *t);
/* "None of 9 changes helps", if the table agrees with the search. Else a weaker claim. */
const char *tune_lack_of_fix(const struct tune *t);
/* The same in sentences, with what the table shows. */
void tune_write_lack_of_fix(const struct tune *t, FILE *out);

#endif
