#include "analysis/store/queue.h"

#include <stdlib.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/base/progress.h"
#include "analysis/base/status.h"
#include "sim/assert.h"

#define BATCH 500u               /* runs in a transaction */
#define BATCH_SECONDS 0.5        /* or fewer, if they take longer than this */
#define WAITING_MAX (20 * BATCH) /* then the command waits for the database */
#define SHORT_BUSY_TIMEOUT_MS 500
#define LONG_BUSY_TIMEOUT_MS 10000
#define RETRY_SECONDS 5.0

struct waiting_run {
    struct run_record record;
    int64_t id;
};

static void forget(struct store_queue *q)
{
    for (uint32_t i = 0; i < q->waiting_count; i++)
        run_record_free(&q->waiting[i].record);
    q->waiting_count = 0;
}

static bool write_waiting(struct store_queue *q, int busy_timeout_ms)
{
    store_set_busy_timeout(q->store, busy_timeout_ms);
    bool written = store_begin(q->store, q->failure);
    for (uint32_t i = 0; written && i < q->waiting_count; i++)
        written = store_write(q->store, &q->waiting[i].record, q->waiting[i].id, NULL, q->failure);
    if (!written || !store_commit(q->store, q->failure))
        return false;
    q->stored += q->waiting_count;
    forget(q);
    return true;
}

bool store_queue_can_wait(struct store_queue *q, const struct store *store, const char *path)
{
    if (!store_is_locked(store))
        return false;
    failure_clear(q->failure);
    if (!q->told_of_lock)
        (void) cli_say("%s: another program holds the database; finished runs wait until "
                       "the database is free",
                       path);
    q->told_of_lock = true;
    return true;
}

bool store_queue_flush(struct store_queue *q)
{
    /* After a signal, the user still gets one long attempt. */
    while (q->waiting_count > 0 && !write_waiting(q, LONG_BUSY_TIMEOUT_MS))
        if (interrupt_came() || !store_queue_can_wait(q, q->store, q->path))
            return false;
    return true;
}

bool store_queue_try(struct store_queue *q)
{
    if (q->waiting_count == 0)
        return true;
    const bool written = write_waiting(q, SHORT_BUSY_TIMEOUT_MS);
    q->store_at = seconds_now() + (written ? BATCH_SECONDS : RETRY_SECONDS);
    return written || store_queue_can_wait(q, q->store, q->path);
}

bool store_queue_add(struct store_queue *q, struct run_record *record, int64_t id)
{
    if (q->waiting == NULL) /* memory_array() may clear megabytes that are seldom used */
        q->waiting = memory_resize(NULL, (size_t) WAITING_MAX, sizeof *q->waiting);
    sim_assert(q->waiting_count < WAITING_MAX);
    q->waiting[q->waiting_count++] = (struct waiting_run){*record, id};
    *record = (struct run_record){0}; /* the caller frees nothing */
    if (seconds_now() < q->store_at && q->waiting_count % BATCH != 0)
        return true;
    return q->waiting_count == WAITING_MAX ? store_queue_flush(q) : store_queue_try(q);
}

void store_queue_close(struct store_queue *q)
{
    forget(q);
    free(q->waiting);
    q->waiting = NULL;
}
