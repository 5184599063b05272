#include "analysis/rate/checkpoint.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/runner/run_one.h"

struct checkpoint_block {
    void *address;
    size_t size;
};

static void free_block(struct checkpoint *c, size_t index)
{
    c->bytes -= c->blocks[index].size;
    free(c->blocks[index].address);
    c->blocks[index] = c->blocks[--c->count];
}

static void release(struct checkpoint *c, const void *address)
{
    for (size_t i = c->count; i-- > c->saved_count;) {
        if (c->blocks[i].address == address) {
            free_block(c, i);
            return;
        }
    }
}

static void *resize(void *context, void *old, size_t old_size, size_t size)
{
    struct checkpoint *c = context;
    void *address = NULL;
    if (size > 0) {
        if (c->bytes + size > MEMORY_MAX_DEFAULT)
            return NULL;
        address = memory_resize(NULL, size, 1);
        if (old != NULL)
            memcpy(address, old, old_size < size ? old_size : size);
        ARRAY_APPEND(NULL, c->blocks, c->count, (struct checkpoint_block){address, size});
        c->bytes += size;
    }
    if (old != NULL)
        release(c, old);
    return address;
}

struct sim_memory checkpoint_memory(struct checkpoint *c)
{
    return (struct sim_memory){c, resize};
}

void checkpoint_save(struct checkpoint *c)
{
    sim_assert(c->saved_count == 0);
    if (c->bytes > c->copy_size) {
        c->copy = memory_resize(c->copy, c->bytes, 1);
        c->copy_size = c->bytes;
    }
    unsigned char *to = c->copy;
    for (size_t i = 0; i < c->count; to += c->blocks[i++].size)
        memcpy(to, c->blocks[i].address, c->blocks[i].size);
    c->saved_count = c->count;
}

void checkpoint_restore(struct checkpoint *c)
{
    sim_assert(c->saved_count > 0);
    while (c->count > c->saved_count)
        free_block(c, c->count - 1);
    const unsigned char *from = c->copy;
    for (size_t i = 0; i < c->count; from += c->blocks[i++].size)
        memcpy(c->blocks[i].address, from, c->blocks[i].size);
    c->saved_count = 0;
}

void checkpoint_close(struct checkpoint *c)
{
    while (c->count > 0)
        free_block(c, c->count - 1);
    free(c->blocks);
    free(c->copy);
    *c = (struct checkpoint){};
}
