/* Before 0.17.0, the seed drew no phase for the workload, for TCP's keep-alive, or for the timers
 * of most algorithms. Runs that were stored then keep that meaning, so that they still repeat. */
#ifndef CONCLAVE_STORE_STORED_PHASES_H
#define CONCLAVE_STORE_STORED_PHASES_H

#include "scenarios/language/language.h"

/* Takes over the scenario of a run that `version` of Conclave stored, and returns it with an
 * override of `phases` if it needs one. Returns NULL after a diagnostic, or if there is no memory.
 */
struct scenario *scenario_with_stored_phases(struct scenario *scenario, const char *version,
                                             struct diagnostics *diagnostics);

#endif
