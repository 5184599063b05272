/* Memory for a document or a scenario. All of it is freed at once. */
#ifndef CONCLAVE_LANGUAGE_ARENA_H
#define CONCLAVE_LANGUAGE_ARENA_H

#include <stdarg.h>
#include <stddef.h>

struct arena_block;

/* All zero is an empty arena. After an allocation has failed, `failed` stays true. */
struct arena {
    struct arena_block *blocks;
    bool failed;
};

/* Returns zeroed memory that is aligned for every type. Without memory it returns NULL and sets
 * `failed`. For a size of 0 it returns a valid address. */
void *arena_take(struct arena *arena, size_t size);
/* The same for `count` elements. It fails if count * size overflows. */
void *arena_array(struct arena *arena, size_t count, size_t size);
/* A copy of `length` bytes, with a NUL after them. */
char *arena_text(struct arena *arena, const char *text, size_t length);
/* Like sprintf(), but into new memory of the arena. */
char *arena_format(struct arena *arena, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
char *arena_format_list(struct arena *arena, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));
void arena_free(struct arena *arena);

/* From now on, this library calls `handler` when an allocation fails, in any arena and thread. If
 * the handler returns, or is NULL as by default, the function reports the failure as usual. Set it
 * before other threads start. */
void arena_set_failure_handler(void (*handler)(void));

#endif
