/* Memory that can return to an earlier content. A world that takes all its memory from here can so
 * be copied, run on, and restored, without knowing of it. */
#ifndef CONCLAVE_RATE_CHECKPOINT_H
#define CONCLAVE_RATE_CHECKPOINT_H

#include "sim/memory.h"

/* All zero is valid, and has no blocks. */
struct checkpoint {
    struct checkpoint_block *blocks;
    size_t count;
    size_t saved_count; /* the first so many blocks stay until checkpoint_restore() */
    size_t bytes;       /* of all blocks */
    unsigned char *copy;
    size_t copy_size;
};

/* It refuses to grow beyond MEMORY_MAX_DEFAULT. */
struct sim_memory checkpoint_memory(struct checkpoint *c);
/* The calls alternate. Restoring frees the blocks that were taken since, and brings the others back
 * to their addresses and contents. */
void checkpoint_save(struct checkpoint *c);
void checkpoint_restore(struct checkpoint *c);
/* Frees all blocks. */
void checkpoint_close(struct checkpoint *c);

#endif
