/* Joins texts to a list in a sentence: "a, b and c". */
#ifndef CONCLAVE_BASE_JOIN_H
#define CONCLAVE_BASE_JOIN_H

#include <stddef.h>

#include "scenarios/language/text/arena.h"

/* What precedes the item `index` of `count`: nothing before the first, `last` (such as " and ")
 * before the last, and ", " before the others. */
const char *join_separator(size_t index, size_t count, const char *last);
/* The whole list; "" if `count` is 0. */
const char *join_list(struct arena *arena, const char *const *texts, size_t count,
                      const char *last);
/* A copy of the text with a space for each newline. */
char *join_lines(struct arena *arena, const char *text);

#endif
