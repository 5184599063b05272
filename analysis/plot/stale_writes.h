/* Finds the times of a stored run's stale writes. The database holds only their number, so this
 * code repeats the run. */
#ifndef CONCLAVE_PLOT_STALE_WRITES_H
#define CONCLAVE_PLOT_STALE_WRITES_H

#include <stddef.h>
#include <stdint.h>

#include "analysis/plot/plot.h"
#include "sim/observer.h"

/* Repeats a stored run for an observer. *is_same is false if this program cannot repeat the run, or
 * gets other numbers of events or messages. False: *failure says why. */
bool plot_repeat_run(const char *path, int64_t id, struct observer observer, bool *is_same,
                     struct failure *failure);

struct stale_writes {
    struct plot_mark *marks; /* owned */
    unsigned count;
    bool out_of_memory;
};

/* Fills *stale with the stale writes of run `id`; with none if this version cannot repeat the run.
 * False after *failure. Free *stale with stale_writes_free(). */
bool stale_writes_read(const char *path, struct database *database, int64_t id,
                       struct stale_writes *stale, struct failure *failure);
void stale_writes_free(struct stale_writes *stale);

#endif
