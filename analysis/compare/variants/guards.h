/* Without `workload.guard`, each algorithm has the guard of its design. So the guard can decide a
 * comparison although no line of the scenario names it. */
#ifndef CONCLAVE_COMPARE_GUARDS_H
#define CONCLAVE_COMPARE_GUARDS_H

#include "analysis/compare/variants/contenders.h"

/* "quorum for raft; none for bully", if the guards differ and a variant had split brain; else NULL.
 * Also NULL if the names of the variants show the guards. */
const char *guards_words(const struct contenders *contenders, const struct run_groups *groups,
                         struct arena *arena);

#endif
