/* Stores the runs of a long command as they finish. The runs wait in memory and are written
 * together, so that the database is locked only for short moments. If another program holds the
 * database, the command goes on, and tries again later. */
#ifndef CONCLAVE_STORE_QUEUE_H
#define CONCLAVE_STORE_QUEUE_H

#include "analysis/store/writer.h"

/* Set the first three fields, which are borrowed, and zero the others. */
struct store_queue {
    struct store *store;
    const char *path;
    struct failure *failure; /* says why a function has returned false */
    uint64_t stored;         /* runs that are committed */
    struct waiting_run *waiting;
    uint32_t waiting_count;
    double store_at;
    bool told_of_lock;
};

/* Stores a run now or later, and takes the record over. `id` is as for store_write(). */
[[nodiscard]] bool store_queue_add(struct store_queue *q, struct run_record *record, int64_t id);
/* Stores the runs that wait, unless another program holds the database. */
[[nodiscard]] bool store_queue_try(struct store_queue *q);
/* Stores the runs that wait. Waits for the database until interrupt_came(). */
[[nodiscard]] bool store_queue_flush(struct store_queue *q);
/* Whether `store` failed only because of a lock. Then it clears the failure, and says so once. */
[[nodiscard]] bool store_queue_can_wait(struct store_queue *q, const struct store *store,
                                        const char *path);
/* Drops the runs that wait. The store stays open. */
void store_queue_close(struct store_queue *q);

#endif
