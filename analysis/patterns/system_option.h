/* The option --system, which chooses the files of a system. */
#ifndef CONCLAVE_PATTERNS_SYSTEM_OPTION_H
#define CONCLAVE_PATTERNS_SYSTEM_OPTION_H

#include "scenarios/language/text/yaml.h"

/* The value of --system as a scalar, so that a diagnostic can point at it. NULL: out of memory. */
const struct yaml *system_option(struct arena *arena, const char *text);

#endif
