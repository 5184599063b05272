/* Finds the launcher of unchanged programs, and checks that this machine lets it work. See
 * native/README.md. */
#ifndef CONCLAVE_PROGRAM_LAUNCHER_H
#define CONCLAVE_PROGRAM_LAUNCHER_H

#include "analysis/base/builder.h"

/* A shell command that runs these words. NULL ends them. */
const char *launcher_script_for(struct arena *arena, const char *const *words);
/* The shell command that starts a node. NULL: *missing says why there is none. */
const char *launcher_script(struct arena *arena, bool is_go, const char **missing);

#endif
