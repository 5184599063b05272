/* Memory that all processes of a node see at the same address. The program's malloc is of no use:
 * its memory is private, and it may be in the middle of a call. */
#ifndef CONCLAVE_NATIVE_MEMORY_H
#define CONCLAVE_NATIVE_MEMORY_H

#include <stddef.h>

#define MIN(a, b) ((a) < (b) ? (a) : (b))
#define MAX(a, b) ((a) > (b) ? (a) : (b))
#define COUNT_OF(array) ((long) (sizeof(array) / sizeof *(array)))

/* A list is a pointer to its first item, and each item has a member `next`. */
#define FOR_EACH(item, list) for (__auto_type item = (list); item != NULL; item = item->next)
/* The same, but the loop may free the item. */
#define FOR_EACH_SAFELY(item, list)                                                                \
    for (typeof(list) item = (list), item##_after; item != NULL && (item##_after = item->next, 1); \
         item = item##_after)
#define LIST_APPEND(list, item)                                                                    \
    do {                                                                                           \
        __auto_type link = &(list);                                                                \
        while (*link != NULL)                                                                      \
            link = &(*link)->next;                                                                 \
        *link = (item);                                                                            \
    } while (0)
/* The item must be in the list. It keeps its `next`, so a loop can go on. */
#define LIST_REMOVE(list, item)                                                                    \
    do {                                                                                           \
        __auto_type link = &(list);                                                                \
        while (*link != (item))                                                                    \
            link = &(*link)->next;                                                                 \
        *link = (item)->next;                                                                      \
    } while (0)

struct heap {
    long used;
    void *unused[64]; /* lists of blocks, by the logarithm of their size */
};

/* Returns zeroed memory, or ends the run. */
void *memory_take(long size);
/* NULL is fine. */
void memory_give(void *memory);
/* Takes any address of the process, and never faults. */
bool memory_is_readable(const long *word);

/* A queue of bytes. Zeroed memory is empty. */
struct buffer {
    char *memory, *at;
    long length, size;
};

/* Returns the place after the last byte, with room for `more` bytes and a zero. */
char *buffer_room(struct buffer *b, long more);
void buffer_add(struct buffer *b, const void *bytes, long length);
void buffer_add_text(struct buffer *b, const char *text);
/* Adds `before` and the number, which is not negative. */
void buffer_add_number(struct buffer *b, const char *before, long number);
/* Removes bytes from the front. */
void buffer_drop(struct buffer *b, long length);
void buffer_free(struct buffer *b);

#endif
