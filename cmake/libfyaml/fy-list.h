/* Conclave's list for libfyaml. It takes the place of the header of this name, which is under the
 * GPL up to libfyaml 0.9. It has only the names that the library's other files use.
 *
 * A list is a ring of links. One link, the anchor, belongs to no item. */
#pragma once

#include <stdbool.h>
#include <stddef.h>

struct list_head {
    struct list_head *next, *prev;
};

/* The structure that has `part` as this member. */
#define container_of(part, type, member)                                                           \
    ((type *) (void *) ((char *) (part) - offsetof(type, member)))

/* The item of a link, and the items at the ends of a list that is not empty. */
#define list_entry container_of
#define list_first_entry(anchor, type, member) container_of((anchor)->next, type, member)
#define list_last_entry(anchor, type, member) container_of((anchor)->prev, type, member)

static inline void ring_join(struct list_head *left, struct list_head *right)
{
    left->next = right;
    right->prev = left;
}

/* Puts the chain of links from `first` to `last` behind `place`. */
static inline void ring_insert(struct list_head *place, struct list_head *first,
                               struct list_head *last)
{
    ring_join(last, place->next);
    ring_join(place, first);
}

static inline void INIT_LIST_HEAD(struct list_head *anchor)
{
    ring_join(anchor, anchor);
}

static inline bool list_empty(const struct list_head *anchor)
{
    return anchor->next == anchor;
}

/* Does the list have exactly one item? */
static inline bool list_is_singular(const struct list_head *anchor)
{
    return anchor->next != anchor && anchor->next->next == anchor;
}

/* Puts `link` behind `place`. */
static inline void list_add(struct list_head *link, struct list_head *place)
{
    ring_insert(place, link, link);
}

/* Puts `link` before `place`. */
static inline void list_add_tail(struct list_head *link, struct list_head *place)
{
    ring_insert(place->prev, link, link);
}

static inline void list_del(struct list_head *link)
{
    ring_join(link->prev, link->next);
}

/* Moves all items of a list behind `place`. The anchor is then invalid. */
static inline void list_splice(const struct list_head *anchor, struct list_head *place)
{
    if (!list_empty(anchor))
        ring_insert(place, anchor->next, anchor->prev);
}
