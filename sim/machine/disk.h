/* The disk of a node: when a write becomes durable, and what a crash loses. */
#ifndef CONCLAVE_SIM_DISK_H
#define CONCLAVE_SIM_DISK_H

#include "sim/engine/world_state.h"

struct disk_write { /* the durable bytes follow */
    uint32_t next;
    uint32_t node, incarnation;
    uint32_t lied, annex; /* annex: a copy in world.annexes, or 0 */
    uint64_t cause;
};

/* Whether each write is durable at once, and nothing needs to be drawn. */
static inline bool disk_is_instant(const struct distribution *sync, uint64_t lie)
{
    return lie == 0 && sync->kind == DISTRIBUTION_CONSTANT && sync->a == 0;
}

/* Begins a write of the node's durable state and of its annex, which are copied. */
void disk_persist(struct world *w, struct node *n, const void *durable);
/* After a crash: gives the node the annex that was last durable. False when memory is out. */
bool disk_restore_annex(struct world *w, struct node *n);
/* Forgets everything that is durable. */
void disk_wipe(struct world *w, struct node *n);
/* Whether a write of any node waits for a stalled disk. */
bool disk_any_write_is_stalled(const struct world *w);
/* Handles the event that a write is durable, or that the disk says so. */
void disk_synced(struct world *w, uint32_t slot);
/* Handles the event that everything is durable that was written before a message: sends the
 * message.
 */
void disk_release(struct world *w, uint32_t slot);

#endif
