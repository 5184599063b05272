/* Builds a Raft lab of MIT's course 6.824 or 6.5840: --program FOLDER. The work and the cache are
 * in analysis/program/go/gobuild/lab.go. */
#ifndef CONCLAVE_PROGRAM_LAB_BUILD_H
#define CONCLAVE_PROGRAM_LAB_BUILD_H

#include "analysis/base/builder.h"

struct lab {
    const char *program; /* the path of what was built */
    const char *digest;  /* of its sources, of our Go module, and of the release of Go */
};

/* Whether it is a folder, and not also a command on the PATH. */
bool lab_is_named_by(const char *command);
/* Whether a command that has failed looks like the wrong path of a lab. */
bool lab_is_meant_by(const char *command);

/* `module` is the folder of the Go module. The texts of *lab are in the arena. The compiler's
 * messages go to standard error. */
bool lab_build(struct lab *lab, struct arena *arena, const char *folder, const char *module,
               struct failure *failure);

#endif
