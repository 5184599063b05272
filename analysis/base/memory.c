#include "analysis/base/memory.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/leftovers.h"
#include "scenarios/language/text/arena.h"

void memory_watch(void)
{
    arena_set_failure_handler(memory_is_out);
}

void memory_is_out(void)
{
    leftovers_exit("conclave: out of memory\n");
}

void *memory_needed(void *result)
{
    if (result == NULL)
        memory_is_out();
    return result;
}

int memory_check_error(int error)
{
    if (error == ENOMEM)
        memory_is_out();
    return error;
}

static size_t size_of(size_t count, size_t size)
{
    size_t total;
    if (__builtin_mul_overflow(count, size, &total))
        memory_is_out();
    return total > 0 ? total : 1;
}

void *memory_array(size_t count, size_t size)
{
    return memory_needed(calloc(1, size_of(count, size)));
}

void *memory_resize(void *old, size_t count, size_t size)
{
    return memory_needed(realloc(old, size_of(count, size)));
}

char *memory_text(const char *text)
{
    return memory_needed(strdup(text));
}
