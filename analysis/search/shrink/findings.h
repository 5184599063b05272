/* Compares the small scenario with the original run: the worst problem as `run` names it, and the
 * cause of the goal's condition as `why` would rank it. */
#ifndef CONCLAVE_SEARCH_SHRINK_FINDINGS_H
#define CONCLAVE_SEARCH_SHRINK_FINDINGS_H

#include "analysis/search/shrink/shrink.h"
#include "analysis/search/shrink/trial.h"

/* Writes some sentences, each on its own line. The search has a result, and `original` has its
 * prognosis. False: *failure says why. */
bool findings_tell(FILE *out, const struct shrinker *s, const struct run_record *original,
                   struct failure *failure);
/* Names the fix for the original scenario, but only if the runs of `file` confirm it. If the file
 * is a regression test, it must pass. */
bool findings_tell_fix(FILE *out, struct shrink_trial file, const struct run_record *original,
                       struct failure *failure);

#endif
