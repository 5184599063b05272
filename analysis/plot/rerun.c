#include "analysis/plot/rerun.h"

#include <inttypes.h>

#include "analysis/base/text.h"
#include "analysis/runner/stored_repeat.h"

bool plot_repeat_run(const char *path, int64_t id, struct plot_repeat repeat, bool *is_same,
                     struct failure *failure)
{
    *is_same = false;
    if (path == NULL)
        return true;
    const uint64_t run = (uint64_t) id;
    const struct stored_repeat how = {repeat.observer, .takes_any_end = true};
    struct loaded_run stored;
    struct run_record record;
    const enum exit_status status
        = stored_repeat(&(struct load_request){path, .run = &run}, how, &stored, &record);
    if (status == EXIT_WELL) {
        *is_same = stored.comparison.counts_agree;
        if (repeat.differs != NULL)
            *repeat.differs = stored.comparison.differs || !*is_same;
        if (!repeat.quiet)
            stored_repeat_warn(text_err(), &stored,
                               repeat.differs != NULL ? STORED_REPEAT_LABEL : "");
    }
    if (*is_same && repeat.on_result != NULL)
        repeat.on_result(repeat.context, &record.result);
    run_record_free(&record);
    load_stored_free(&stored);
    return status != EXIT_MACHINE
           || failure_set(failure, "%s: run %" PRId64 " could not be repeated", path, id);
}
