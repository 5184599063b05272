/* `algorithm: libraft`: the C Raft library of dqlite (Debian's libraft-dev), unmodified. */
#ifndef CONCLAVE_FOREIGN_LIBRAFT_H
#define CONCLAVE_FOREIGN_LIBRAFT_H

#include "sim/algorithm.h"

extern const struct algorithm libraft_algorithm;

/* Makes the library take its memory from its servers' heaps. Call it once, before the first thread
 * starts. */

void libraft_use_heaps(void);

#endif
