/* Compares the small scenario with the original run: the worst problem as `run` names it, and the
 * cause of the goal's condition as `why` would rank it. */
#ifndef CONCLAVE_SEARCH_SHRINK_FINDINGS_H
#define CONCLAVE_SEARCH_SHRINK_FINDINGS_H

#include "analysis/problems/problem_table.h"
#include "analysis/search/shrink/job.h"

/* Writes some sentences, each on its own line. The search has a result, and `original` has its
 * prognosis. False: *failure says why. */
bool findings_tell(FILE *out, const struct shrinker *s, const struct run_record *original,
                   struct failure *failure);
/* Names the fix for the original scenario in the job's notes, but only if the runs of the job's
 * text confirm it. If that is a regression test, it must pass. The job gets any failure. */
void findings_tell_fix(struct shrink_job *job);
/* Writes the worst problem as the check that `run` prints; without one, a note. */
void findings_tell_worst(FILE *out, const struct wording *wording,
                         const struct problem_table *table);

#endif
