/* Finds the launcher of unchanged programs, and checks that this machine lets it work. See
 * native/README.md. */
#ifndef CONCLAVE_PROGRAM_LAUNCHER_H
#define CONCLAVE_PROGRAM_LAUNCHER_H

#include "analysis/base/builder.h"

/* The words that start a node, with NULL at their end. NULL: *missing says why there are none. Call
 * it only at the start of the program. */
char *const *launcher_find(struct arena *arena, bool is_go, const char **missing);

#endif
