/* How people apply a fix to a real cluster, as the system's file in scenarios/systems says. */
#ifndef CONCLAVE_OPERATE_ADVICE_ROLLOUT_H
#define CONCLAVE_OPERATE_ADVICE_ROLLOUT_H

#include <stdio.h>

#include "analysis/adviser/search.h"

/* The format of the sentence for a step's `meanwhile`. */
#define ROLLOUT_MEANWHILE "During the rollout, %s."

struct rollout_step {
    const char *where;     /* "on any member"; without `lines`, a clause that says what to do */
    const char *lines;     /* in the system's own syntax, ready to paste; or NULL */
    const char *meanwhile; /* what happens while the members differ; or NULL */
};

/* A step for each fix that has its own instructions, and then one for the other settings. A
 * plain algorithm has no steps. */
struct rollout {
    struct rollout_step steps[ADJUSTMENTS_MAX + 1];
    unsigned count;
};

/* For the candidate's adjustments from `first` on. The search's arena owns the texts. */
struct rollout rollout_of(struct advice_search *search, const struct candidate *candidate,
                          unsigned first);

/* What follows the edit, from `change` in the system's file: "restart one server at a time. Before
 * each restart, wait until …"; or "". */
const char *rollout_restarts(const struct scenario *scenario, struct arena *arena);

/* What happens while the members differ in the settings with these names, from `change` in the
 * system's file; or NULL. */
const char *rollout_meanwhile(const struct yaml *change, const char *const *names, unsigned count);

/* The sentence before the lines: "Make the change on any member:", or "To make the change, …." */
void rollout_write_step(FILE *out, const struct rollout_step *step);

#endif
