/* Builds texts in an arena.
 *
 *     struct builder b;
 *     FILE *out = builder_open(&b, arena);
 *     fprintf(out, …);
 *     const char *text = builder_close(&b);
 */
#ifndef CONCLAVE_BASE_BUILDER_H
#define CONCLAVE_BASE_BUILDER_H

#include <stdio.h>

#include "analysis/base/failure.h"
#include "scenarios/language/text/arena.h"

/* It must not move while it is open. */
struct builder {
    struct arena *arena;
    FILE *out;
    char *bytes;
    size_t size; /* after builder_close(): the length of the text */
};

/* Returns the stream that takes the text. Only builder_close() may close it. */
FILE *builder_open(struct builder *b, struct arena *arena);
const char *builder_close(struct builder *b);

#endif
