/* Finds the files that repeat another file, such as a second download of a log. */
#ifndef CONCLAVE_LOGS_COPIES_H
#define CONCLAVE_LOGS_COPIES_H

#include "scenarios/language/text/arena.h"

/* Returns, for each path, whether it is a copy. A copy has the same text as another file, with or
 * without gzip, or it is the beginning of that file and has at least 4 kB. Of equal files, the one
 * with the shortest path is read. Pipes and unreadable files are no copies. */
const bool *copies_find(const char *const *paths, unsigned count, struct arena *arena);

#endif
