/* `run --runs auto`: when the runs of a scenario are enough. */
#ifndef CONCLAVE_RUN_SEQUENCE_H
#define CONCLAVE_RUN_SEQUENCE_H

#include "analysis/compare/objectives/objective_runs.h"
#include "analysis/store/writer.h"

/* Whether the runs so far, which took `events`, should be doubled. Names a limit that forbids it.
 */
bool sequence_goes_on(struct objective_runs *runs, const struct scenario *scenario, uint64_t events,
                      bool has_failed);
/* Notes `auto` in a database that has no sweep. False with *failure. */
bool sequence_record(bool is_auto, struct store *store, struct failure *failure);

#endif
