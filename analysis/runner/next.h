/* The commands that a screen offers. They name a shipped scenario by its name. */
#ifndef CONCLAVE_RUNNER_NEXT_H
#define CONCLAVE_RUNNER_NEXT_H

#include "analysis/runner/repeat.h"

/* The name that finds this file, if it is a shipped scenario; otherwise the path. */
const char *next_name(struct arena *arena, const char *path);
/* "conclave why quickstart --seed 1", followed by `options` unless that is "". `seed` can be NULL.
 * Returns NULL for standard input, which cannot be read again. */
const char *next_command(struct arena *arena, const char *command, const struct scenario *scenario,
                         const uint64_t *seed, const char *options);
/* For a single run without a problem. */
const char *next_more_seeds(struct arena *arena, const struct scenario *scenario);
/* `conclave why`, with this expression for --for. */
const char *next_why_for(struct arena *arena, const struct scenario *scenario, uint64_t seed,
                         const char *expression);

#endif
