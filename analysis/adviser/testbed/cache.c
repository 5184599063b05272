#include "analysis/adviser/testbed/cache.h"

#include <string.h>

#include "sim/assert.h"

struct cache_entry {
    const char *changes, *question;
    void *answer;
    size_t size;
    struct cache_entry *next;
};

void *cache_entry(struct cache *cache, const struct scenario *scenario, const char *question,
                  size_t size)
{
    if (cache == NULL)
        return NULL;
    for (const struct cache_entry *p = cache->first; p != NULL; p = p->next)
        if (strcmp(p->question, question) == 0 && strcmp(p->changes, scenario->parameters) == 0) {
            sim_assert(p->size == size);
            return p->answer;
        }
    struct arena *arena = cache->arena;
    struct cache_entry *kept = arena_take(arena, sizeof *kept);
    *kept = (struct cache_entry){arena_format(arena, "%s", scenario->parameters),
                                 arena_format(arena, "%s", question), arena_take(arena, size), size,
                                 cache->first};
    cache->first = kept;
    return kept->answer;
}
