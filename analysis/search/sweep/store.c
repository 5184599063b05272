/* Stores the finished runs of a sweep. The runs wait in memory and are written together, so that
 * the database is locked only for short moments. If another program holds the database, the sweep
 * goes on, and tries again later. */

#include "analysis/base/interrupt.h"
#include "analysis/base/progress.h"
#include "analysis/search/sweep/sweep.h"
#include "sim/assert.h"

#define BATCH 500u               /* runs in a transaction */
#define BATCH_SECONDS 0.5        /* or fewer, if they take longer than this */
#define WAITING_MAX (20 * BATCH) /* then the sweep waits for the database */
#define SHORT_PATIENCE_MS 500
#define LONG_PATIENCE_MS 10000
#define RETRY_SECONDS 5.0

struct waiting_run {
    struct run_record record;
    int64_t id;
};

static bool write_waiting(struct sweep *s)
{
    bool written = store_begin(s->store, &s->failure);
    for (uint32_t i = 0; written && i < s->waiting_count; i++)
        written = store_write(s->store, &s->waiting[i].record, s->waiting[i].id, NULL, &s->failure);
    return written && store_commit(s->store, &s->failure);
}

void sweep_store_forget(struct sweep *s)
{
    for (uint32_t i = 0; i < s->waiting_count; i++)
        run_record_free(&s->waiting[i].record);
    s->waiting_count = 0;
}

/* Forgets a failure that ends by itself, and says so once. */
static bool can_wait_for(struct sweep *s, const struct store *store, const char *db)
{
    if (!store_is_locked(store))
        return false;
    failure_clear(&s->failure);
    if (!s->told_of_lock)
        (void) cli_say("%s: another program holds the database; finished runs wait until "
                       "the database is free",
                       db);
    s->told_of_lock = true;
    return true;
}

static bool can_wait(struct sweep *s)
{
    return can_wait_for(s, s->store, s->db);
}

bool sweep_store_replacement(struct sweep *s)
{
    while (!store_replace(s->old_store, &s->scope, s->store, &s->replacement, &s->failure))
        if (interrupt_came() || !can_wait_for(s, s->old_store, s->old_db))
            return false;
    return true;
}

bool sweep_store_plan(struct sweep *s)
{
    const struct plan *plan = s->plan;
    const struct sweep_plan stored
        = {plan->variant_count, plan->seed_first, plan->seed_count, plan->shard_count};
    store_set_patience(s->store, LONG_PATIENCE_MS);
    while (!store_plan(s->store, s->until == NULL ? &stored : NULL, &s->failure))
        if (interrupt_came() || !can_wait(s))
            return false;
    return true;
}

bool sweep_store_waiting(struct sweep *s)
{
    store_set_patience(s->store, LONG_PATIENCE_MS);
    while (s->waiting_count > 0 && !write_waiting(s)) {
        bool interrupted = interrupt_came(); /* asked first: the user still gets one long attempt */
        if (interrupted || !can_wait(s)) {
            sweep_store_forget(s);
            return false;
        }
    }
    sweep_store_forget(s);
    return true;
}

bool sweep_store_soon(struct sweep *s)
{
    if (s->waiting_count == 0)
        return true;
    store_set_patience(s->store, SHORT_PATIENCE_MS);
    bool written = write_waiting(s);
    if (written)
        sweep_store_forget(s);
    s->store_at = seconds_now() + (written ? BATCH_SECONDS : RETRY_SECONDS);
    return written || can_wait(s);
}

bool sweep_store(struct sweep *s, struct run_record *record, int64_t id)
{
    double now = seconds_now();
    if (s->waiting == NULL)
        s->waiting = arena_array(&s->arena, (size_t) WAITING_MAX, sizeof *s->waiting);
    if (s->waiting == NULL)
        return failure_set(&s->failure, "out of memory");
    sim_assert(s->waiting_count < WAITING_MAX);
    s->waiting[s->waiting_count++] = (struct waiting_run){*record, id};
    *record = (struct run_record){0}; /* the caller frees nothing */
    if (now < s->store_at && s->waiting_count % BATCH != 0)
        return true;
    return s->waiting_count == WAITING_MAX ? sweep_store_waiting(s) : sweep_store_soon(s);
}
