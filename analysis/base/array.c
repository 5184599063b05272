#include "analysis/base/array.h"

#include <string.h>

#include "analysis/base/memory.h"

#define FIRST_ROOM 8u

/* The room is a power of two, and at least FIRST_ROOM. */
static bool is_full(size_t count)
{
    return count >= FIRST_ROOM && (count & (count - 1)) == 0;
}

void array_make_room(struct arena *arena, void *items, size_t count, size_t size)
{
    void *old, *grown;
    memcpy(&old, items, sizeof old);
    if (old != NULL && !is_full(count))
        return;
    const size_t room = count == 0 ? FIRST_ROOM : 2 * count;
    if (arena != NULL)
        grown = arena_array(arena, room, size);
    else
        grown = memory_resize(old, room, size);
    if (arena != NULL && old != NULL)
        memcpy(grown, old, count * size);
    memcpy(items, &grown, sizeof grown);
}
