/* Repeats a stored run for what the database does not have. */
#ifndef CONCLAVE_PLOT_RERUN_H
#define CONCLAVE_PLOT_RERUN_H

#include "analysis/base/failure.h"
#include "sim/observer.h"
#include "sim/result.h"

struct plot_repeat {
    const struct observer *observer; /* or NULL */
    /* Is called only if the run is the same; or NULL. */
    void (*on_result)(void *context, const struct run_result *result);
    void *context;
    bool quiet; /* no warning if the run differs */
};

/* *is_same is false if `path` is NULL, or if this program cannot repeat the run, or gets another
 * one. Then discard what the observer saw. False: *failure says why. */
bool plot_repeat_run(const char *path, int64_t id, struct plot_repeat repeat, bool *is_same,
                     struct failure *failure);

#endif
