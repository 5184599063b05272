/* Which algorithms a shipped scenario uses. */
#ifndef CONCLAVE_REFERENCE_SHIPPED_RUNS_H
#define CONCLAVE_REFERENCE_SHIPPED_RUNS_H

/* Whether the scenario or one of its variants uses this algorithm. */
bool shipped_runs(const char *name, const char *algorithm);

#endif
