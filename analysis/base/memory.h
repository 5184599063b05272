/* Memory for the program. It has one reaction to a lack of memory, in any thread: it says so,
 * removes its unfinished files, ends its child processes, and exits with status 3. So nothing in
 * analysis/ checks an allocation, whether it comes from here or from an arena. */
#ifndef CONCLAVE_BASE_MEMORY_H
#define CONCLAVE_BASE_MEMORY_H

#include <stddef.h>

/* Gives arenas and the scenario language that reaction, too. main() calls it first. */
void memory_watch(void);

[[noreturn]] void memory_is_out(void);

/* The caller frees the results. They are valid addresses, even for a count of 0. */

/* Zeroed. */
void *memory_array(size_t count, size_t size) __attribute__((returns_nonnull));
/* Like realloc(): `old` can be NULL, and new elements are not zeroed. */
void *memory_resize(void *old, size_t count, size_t size) __attribute__((returns_nonnull));
/* A copy of the text. */
char *memory_text(const char *text) __attribute__((returns_nonnull));

/* Passes on the result of a library's function for which NULL means only a lack of memory. */
void *memory_needed(void *result) __attribute__((returns_nonnull));
/* Passes on an error number, unless it is ENOMEM. */
int memory_check_error(int error);

#endif
