/* Detects whether a log line has the level warning or above. */
#ifndef CONCLAVE_LOGS_LEVEL_H
#define CONCLAVE_LOGS_LEVEL_H

#include "analysis/patterns/patterns.h"

/* Caches where the last line below the level warning had its level. Most lines have the same bytes
 * there, which saves the search. Begin with zeros. */
struct level_memory {
    size_t offset;
    char bytes[6];
};

/* The first word near the beginning that names a level decides. A NUL follows the line. */
bool level_warns(struct level_memory *memory, struct span line);
bool span_ends_with(const char *begin, const char *end, const char *ending);

#endif
