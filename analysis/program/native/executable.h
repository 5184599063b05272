/* Tells whether and how the simulated kernel can run a file. Conclave and the kernel share this
 * code. The file may be damaged. */
#ifndef CONCLAVE_NATIVE_EXECUTABLE_H
#define CONCLAVE_NATIVE_EXECUTABLE_H

#include <stddef.h>
#include <stdint.h>

/* The releases 1.N of Go whose runtime go/goroutines.c knows. */
#define GO_RELEASE_FIRST 18
#define GO_RELEASE_LAST 27

enum executable_kind {
    EXECUTABLE_DYNAMIC, /* for x86-64, with the GNU C library */
    EXECUTABLE_STATIC,  /* or with another loader, such as musl's */
    EXECUTABLE_SCRIPT,
    EXECUTABLE_UNKNOWN,
    EXECUTABLE_FOREIGN
};

struct executable {
    enum executable_kind kind;
    bool is_go;
    bool is_known_go; /* one of the releases above */
};

struct executable_section {
    uint64_t address; /* 0: the file has no such section */
    uint64_t offset, size;
};

struct executable executable_read(const char *file, size_t length);
/* Finds the section whose name ends with this text. */
struct executable_section executable_section(const char *file, size_t length, const char *ending);
/* Continues the name of a file that cannot run; NULL for one that can. */
const char *executable_obstacle(enum executable_kind kind);
/* Continues the name of a Go program whose runtime the kernel does not know. */
extern const char executable_unknown_go[];

#endif
