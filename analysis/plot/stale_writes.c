#include "analysis/plot/stale_writes.h"

#include <stdlib.h>

#include "analysis/base/array.h"
#include "analysis/runner/load_stored.h"
#include "analysis/runner/run_one.h"
#include "analysis/store/read/figures.h"

#define MARKS_MAX 2000u /* more marks would hide each other in any picture */

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct stale_writes *stale = context;
    (void) w;
    if (r->detail != OPERATION_ACCEPTED || r->flags == 0 || stale->count == MARKS_MAX)
        return;
    const struct plot_mark mark = {.at = (double) r->at / 1e9, .node = r->node + 1};
    stale->out_of_memory |= !ARRAY_APPEND(NULL, stale->marks, stale->count, mark);
}

bool plot_repeat_run(const char *path, int64_t id, struct observer observer, bool *is_same,
                     struct failure *failure)
{
    struct loaded_run stored = {0};
    struct run_record record = {0};
    const enum exit_status loaded = path != NULL ? load_stored(path, id, &stored) : EXIT_FAILED;
    struct worker *worker = loaded == EXIT_WELL
                                ? worker_create(stored.scenario, MEMORY_MAX_DEFAULT, &observer, 1)
                                : NULL;
    const bool ran
        = worker != NULL
          && worker_run(worker, stored.run.seed, load_stored_events_max(&stored), &record);
    *is_same = ran && (int64_t) record.result.events == stored.run.events
               && (int64_t) record.result.messages == stored.run.messages;
    run_record_free(&record);
    worker_free(worker);
    load_stored_free(&stored);
    return (loaded == EXIT_WELL ? ran : loaded != EXIT_MACHINE)
           || failure_set(failure, "out of memory");
}

bool stale_writes_read(const char *path, struct database *database, int64_t id,
                       struct stale_writes *stale, struct failure *failure)
{
    const struct observer observer = {stale, INTEREST(OPERATION), on_record, NULL};
    double count = 0;
    bool is_same = false;
    *stale = (struct stale_writes){0};
    if (!select_stale_writes(database, id, &count, failure)
        || (count > 0 && !plot_repeat_run(path, id, observer, &is_same, failure)))
        return false;
    stale->count = is_same ? stale->count : 0;
    return !stale->out_of_memory || failure_set(failure, "out of memory");
}

void stale_writes_free(struct stale_writes *stale)
{
    free(stale->marks);
    *stale = (struct stale_writes){0};
}
