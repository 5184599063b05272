/* `run --runs auto`: when the runs of a scenario are enough. */
#ifndef CONCLAVE_RUN_SEQUENCE_H
#define CONCLAVE_RUN_SEQUENCE_H

#include "analysis/run/sums.h"
#include "analysis/store/writer.h"

/* Whether the runs so far should be doubled. Names a limit that forbids it. */
bool sequence_doubles(struct run_sums *sums);
/* Notes `auto` in a database that has no sweep. False with *failure. */
bool sequence_record(bool is_auto, struct store *store, struct failure *failure);

#endif
