#include "scenarios/language/read/input_cache.h"

#include <stdatomic.h>
#include <string.h>

/* An entry lies in the arena of its value, and never changes once it is in the list. */
struct entry {
    const char *key;
    const void *value;
    struct arena arena;
    const struct entry *next;
};

static bool is_enabled;
static _Atomic(const struct entry *) entries;

void input_cache_enable(void)
{
    is_enabled = true;
}

static const void *find_from(const struct entry *e, const char *key)
{
    while (e != NULL && strcmp(e->key, key) != 0)
        e = e->next;
    return e != NULL ? e->value : NULL;
}

const void *input_cache_find(const char *key)
{
    return find_from(atomic_load(&entries), key);
}

/* Returns the value that counts: that of another thread, if it was faster. */
static const void *add(struct entry *added)
{
    added->next = atomic_load(&entries);
    do {
        const void *earlier = find_from(added->next, added->key);
        if (earlier != NULL)
            return earlier;
    } while (!atomic_compare_exchange_weak(&entries, &added->next, added));
    return added->value;
}

const void *input_cache_get(struct arena *arena, const char *key, input_maker *make, void *context)
{
    if (!is_enabled)
        return make(arena, context);
    const void *known = input_cache_find(key);
    if (known != NULL)
        return known;
    struct arena own = {0};
    const void *value = make(&own, context);
    const char *copy = arena_text(&own, key, strlen(key));
    struct entry *added = arena_take(&own, sizeof *added);
    if (value != NULL && !own.failed) {
        *added = (struct entry){copy, value, own, NULL};
        known = add(added);
    }
    arena->failed |= own.failed;
    if (known == NULL || known != value)
        arena_free(&own);
    return known;
}
