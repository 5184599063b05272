#include "analysis/program/native/core/memory.h"

#include <string.h>

#include "analysis/program/native/core/gaps.h"
#include "analysis/program/native/core/machine.h"

/* It precedes the memory of the caller. The size of a whole block is a power of two. */
struct block {
    long logarithm;
    struct block *next;
};

static void *take_as_it_is(long size)
{
    struct heap *heap = &machine->heap;
    if (size > MACHINE_BYTES)
        gap_end_run("the simulated kernel has no more memory");
    const int logarithm = 64 - __builtin_clzl(size + sizeof(struct block) + 15);
    struct block *block = heap->unused[logarithm];
    if (block != NULL) {
        heap->unused[logarithm] = block->next;
        return block + 1;
    }
    block = (struct block *) ((char *) (machine + 1) + heap->used);
    heap->used += 1L << logarithm;
    if (heap->used > MACHINE_BYTES - (long) sizeof *machine)
        gap_end_run(
            "the simulated kernel has no more memory; a program may not read what it receives");
    block->logarithm = logarithm;
    return block + 1;
}

void *memory_take(long size)
{
    return memset(take_as_it_is(size), 0, size);
}

void memory_give(void *memory)
{
    if (memory == NULL)
        return;
    struct block *block = (struct block *) memory - 1;
    block->next = machine->heap.unused[block->logarithm];
    machine->heap.unused[block->logarithm] = block;
}

/* Linux reads the set before it refuses the command. */
bool memory_is_readable(const long *word)
{
    return word != NULL && real(rt_sigprocmask, -1, word, NULL, sizeof *word) != -EFAULT;
}

char *buffer_room(struct buffer *b, long more)
{
    if (b->memory == NULL || b->at - b->memory + b->length + more >= b->size) {
        b->size = 2 * (b->length + more) + 200;
        char *larger = take_as_it_is(b->size);
        if (b->memory != NULL)
            memcpy(larger, b->at, b->length);
        memory_give(b->memory);
        b->memory = b->at = larger;
    }
    return b->at + b->length;
}

void buffer_add(struct buffer *b, const void *bytes, long length)
{
    if (length > 0)
        memcpy(buffer_room(b, length), bytes, length);
    b->length += length;
}

void buffer_add_text(struct buffer *b, const char *text)
{
    buffer_add(b, text, strlen(text));
}

void buffer_add_number(struct buffer *b, const char *before, long number)
{
    char digits[20], *first = digits + sizeof digits;
    do
        *--first = '0' + number % 10;
    while ((number /= 10) > 0);
    buffer_add_text(b, before);
    buffer_add(b, first, digits + sizeof digits - first);
}

void buffer_drop(struct buffer *b, long length)
{
    b->length -= length;
    b->at = b->length > 0 ? b->at + length : b->memory;
}

void buffer_free(struct buffer *b)
{
    memory_give(b->memory);
    *b = (struct buffer){0};
}
