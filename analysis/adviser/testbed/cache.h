/* Caches the results of experiments, because the searches of one command repeat the same
 * measurements for the same settings. Not thread-safe. */
#ifndef CONCLAVE_ADVISER_TESTBED_CACHE_H
#define CONCLAVE_ADVISER_TESTBED_CACHE_H

#include "scenarios/language/text/arena.h"
#include "sim/scenario.h"

struct cache {
    struct arena *arena; /* borrowed; it owns the entries */
    struct cache_entry *first;
};

/* Returns the `size` bytes of the entry for this scenario and question, zeroed on first use. All
 * scenarios of a cache must derive from the same one, and `question` must name every other input.
 * NULL: `cache` is NULL. */
void *cache_entry(struct cache *cache, const struct scenario *scenario, const char *question,
                  size_t size);

#endif
