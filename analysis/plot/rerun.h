/* For plots that show what a database does not store. */
#ifndef CONCLAVE_PLOT_RERUN_H
#define CONCLAVE_PLOT_RERUN_H

#include "analysis/base/failure.h"
#include "sim/observer.h"

/* Repeats a stored run for an observer. *is_same is false if this program cannot repeat the run, or
 * gets other numbers of events or messages. False: *failure says why. */
bool plot_repeat_run(const char *path, int64_t id, struct observer observer, bool *is_same,
                     struct failure *failure);

#endif
