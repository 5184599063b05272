/* Arrays that grow. An array is a pointer and a count, both zero at first. Its room follows from
 * the count, so all its memory must come from ARRAY_APPEND. The count may be lowered. */
#ifndef CONCLAVE_BASE_ARRAY_H
#define CONCLAVE_BASE_ARRAY_H

#include <stddef.h>

#include "scenarios/language/text/arena.h"

/* Appends the last argument to `items`, and raises `count`. The items can move.
 *
 * With an arena, the array lives there. With NULL the
 * caller frees `items`; this suits large arrays, because an arena keeps the outgrown copies. */
#define ARRAY_APPEND(arena, items, count, ...)                                                     \
    (array_make_room(arena, &(items), count, sizeof(items)[0]), (items)[count] = (__VA_ARGS__),    \
     (void) ++(count))

/* For the macro. `items` is the address of the array's pointer. */
void array_make_room(struct arena *arena, void *items, size_t count, size_t size);

#endif
