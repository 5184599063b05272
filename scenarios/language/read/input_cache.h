/* Keeps input files, and what was read from them, until the process ends. A search makes thousands
 * of scenarios on several threads, and all must see one version of a file, even if it grows. */
#ifndef CONCLAVE_LANGUAGE_INPUT_CACHE_H
#define CONCLAVE_LANGUAGE_INPUT_CACHE_H

#include "scenarios/language/text/arena.h"

/* The cache is off by default, because a program that embeds this library can outlive an edit. Call
 * this before the first scenario is read. */
void input_cache_enable(void);

/* NULL: the cache has no such value. */
const void *input_cache_find(const char *key);

/* Makes a value in the arena; NULL if that fails. */
typedef const void *input_maker(struct arena *arena, void *context);

/* The value of the key, which `make` makes the first time. If the cache is off, it does so each
 * time, in `arena`. NULL if `make` fails, or if there is no memory, which `arena` then records. */
const void *input_cache_get(struct arena *arena, const char *key, input_maker *make, void *context);

#endif
