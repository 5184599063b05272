/* Tells the handler of arena_set_failure_handler() about allocations outside of arenas. There may
 * be no handler, so the caller still deals with the failure. */
#ifndef CONCLAVE_LANGUAGE_ARENA_FAILURE_H
#define CONCLAVE_LANGUAGE_ARENA_FAILURE_H

#include <stddef.h>

void arena_note_failure(void);

/* Passes on the result of an allocation, and notes a failure if it is NULL. */
static inline void *arena_noted(void *result)
{
    if (result == NULL)
        arena_note_failure();
    return result;
}

#endif
