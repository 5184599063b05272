/* The names of a Go program's functions. From Go 1.18 on, even a stripped program has them in this
 * form. */
#ifndef CONCLAVE_NATIVE_FUNCTIONS_H
#define CONCLAVE_NATIVE_FUNCTIONS_H

#include "analysis/program/native/calls/exec.h"

struct go_function {
    char *begin, *end; /* NULL: there is none of that name */
};

/* Finds the table of the present program, which begins at `entry`. Without one, the other functions
 * find nothing. */
void go_functions_find(struct program_file file, long entry);
struct go_function go_function_named(const char *name);
/* NULL: the address is in no function of Go. */
const char *go_function_at(long address);

#endif
