/* Without `workload.guard`, each algorithm has the guard of its design. So the guard can decide a
 * comparison although no line of the scenario names it. */
#ifndef CONCLAVE_VARIANTS_GUARDS_H
#define CONCLAVE_VARIANTS_GUARDS_H

#include "analysis/variants/contenders.h"

/* "quorum for raft; none for bully". NULL if the guards are equal, or if the names of the variants
 * show them. */
const char *guards_differences(const struct contenders *contenders, const struct run_groups *groups,
                               struct arena *arena);
/* Whether a variant had what a guard decides: split brain, stale writes or lost writes. */
bool guards_matter(const struct contenders *contenders);
/* For pictures: guards_differences() with names in words, if guards_matter(); else NULL. */
const char *guards_words(const struct contenders *contenders, const struct run_groups *groups,
                         struct arena *arena);

/* Whether an algorithm may lack split brain only because there is no workload: a paused leader
 * without a guard makes a late write, even if it then steps down at once. */
bool guards_hide_late_writes(const struct contenders *contenders, const struct run_groups *groups);
#define LATE_WRITES_NOTE "Without a workload, late writes of a paused leader are not measured"

#endif
