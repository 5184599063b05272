/* Tells whether a line of a log has the level warning, or a worse one. */
#ifndef CONCLAVE_LOGS_LEVEL_H
#define CONCLAVE_LOGS_LEVEL_H

#include "analysis/logs/read/patterns.h"

/* Where the last harmless line had its level. Most lines have the same bytes there, and need no
 * search. Begin with zeros. */
struct level_memory {
    size_t offset;
    char bytes[6];
};

/* The first word near the beginning that names a level decides. A NUL follows the line. */
bool level_warns(struct level_memory *memory, struct span line);
bool span_ends_with(const char *begin, const char *end, const char *ending);

#endif
