/* Tells whether the simulated kernel can run a file. Conclave and the kernel share this code. */
#ifndef CONCLAVE_NATIVE_EXECUTABLE_H
#define CONCLAVE_NATIVE_EXECUTABLE_H

#include <stddef.h>

#define EXECUTABLE_HEAD 4096 /* bytes at the start of a file that tell its kind */

enum executable_kind {
    EXECUTABLE_DYNAMIC, /* for x86-64, with the GNU C library */
    EXECUTABLE_SCRIPT,
    EXECUTABLE_UNKNOWN,
    EXECUTABLE_STATIC,
    EXECUTABLE_FOREIGN,
    EXECUTABLE_GO
};

enum executable_kind executable_kind_of(const char *head, size_t length);
/* Continues the name of a file that cannot run; NULL for the first two kinds. */
const char *executable_obstacle(enum executable_kind kind);

#endif
