#include "analysis/plot/strips.h"

#include "analysis/runner/load_stored.h"
#include "analysis/runner/run_one.h"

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
