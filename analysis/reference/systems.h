/* Systems such as etcd, for `list systems` and `describe`. */
#ifndef CONCLAVE_REFERENCE_SYSTEMS_H
#define CONCLAVE_REFERENCE_SYSTEMS_H

#include <stdbool.h>

/* Calls the visitor for every system that the program contains. */
void systems_visit(void (*visit)(void *context, const char *name, const char *about),
                   void *context);
/* Whether there is a system of this name, and it runs the algorithm. */
bool system_runs(const char *name, const char *algorithm);
/* Prints the names of its settings; nothing if there is no such system. */
void system_print_settings(const char *name);
/* Explains a system. Returns false if the program contains no system of this name. */
bool system_describe(const char *name, bool json);

#endif
