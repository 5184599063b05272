/* The memory of one instance of a foreign library. It is one block, so freeing that block frees
 * everything that the library holds. Sizes are rounded up to powers of two, so that nothing depends
 * on addresses. */
#ifndef CONCLAVE_FOREIGN_HEAP_H
#define CONCLAVE_FOREIGN_HEAP_H

#include <stddef.h>

#define HEAP_CLASSES 28

struct heap {
    unsigned char *begin;
    size_t size, used;        /* `used` bytes were handed out at least once */
    size_t refused;           /* number of requests that did not fit */
    size_t taken, taken_most; /* bytes in use: now, and the maximum so far */
    void *free[HEAP_CLASSES]; /* lists of returned pieces, by size */
};

void heap_init(struct heap *h, void *block, size_t size);
/* Memory that is aligned to 16 bytes and not zeroed. NULL: the heap is full. */
void *heap_take(struct heap *h, size_t size);
void *heap_resize(struct heap *h, void *old, size_t size);
void heap_give(struct heap *h, void *block); /* `block` can be NULL */

#endif
