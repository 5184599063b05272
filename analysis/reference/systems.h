/* Systems such as etcd, for `list systems` and `describe`. */
#ifndef CONCLAVE_REFERENCE_SYSTEMS_H
#define CONCLAVE_REFERENCE_SYSTEMS_H

struct algorithm;
struct field;

/* Calls the visitor for every system that the program contains. */
void systems_visit(void (*visit)(void *context, const char *name, const char *about),
                   void *context);
/* Whether there is a system of this name, and it runs the algorithm. */
bool system_runs(const char *name, const char *algorithm);
/* The algorithm that the system of this name runs; NULL if there is no such system. */
const struct algorithm *system_algorithm(const char *name);
/* Explains SYSTEM.SETTING, or SYSTEM.OPTION with the system's value. False: it is neither. */
bool system_describe_key(const char *path, bool json);
/* Prints a line for each system that runs the algorithm, with its value of the option. */
void systems_print_values(const struct algorithm *algorithm, const struct field *option);
/* The short page of a system that has the name of its algorithm. False: there is none. */
bool system_overview(const char *name);
/* Explains a system. Returns false if the program contains no system of this name. */
bool system_describe(const char *name, bool json);

#endif
