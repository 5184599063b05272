/* Writes the command that repeats a run. A user can paste it into bash, zsh or fish. */
#ifndef CONCLAVE_RUNNER_REPEAT_H
#define CONCLAVE_RUNNER_REPEAT_H

#include <stdio.h>

#include "scenarios/language/language.h"
#include "scenarios/language/text/arena.h"

struct repeat {
    const struct scenario *scenario; /* gives the plug-in, the variant and the first --set */
    const char *path;                /* NULL: the scenario's own file, or its DB N */
    bool path_has_settings;          /* so the command needs no variant and no earlier --set */
    const uint64_t *seed;            /* NULL: no --seed */
    const struct override *changes;  /* more --set */
    unsigned change_count;
    const char *command; /* NULL: run */
};

/* Writes "conclave run …", without a line break. */
void repeat_write(FILE *out, const struct repeat *repeat);
/* Writes " --set KEY=VALUE" for each. */
void repeat_put_settings(FILE *out, const struct override *settings, unsigned count);
/* The command for a scenario as it is. */
const char *repeat_command(struct arena *arena, const struct scenario *scenario, uint64_t seed);
/* The same, but for `conclave why`. */
const char *repeat_why(struct arena *arena, const struct scenario *scenario, uint64_t seed);

#endif
