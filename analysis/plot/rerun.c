#include "analysis/plot/rerun.h"

#include <inttypes.h>

#include "analysis/base/text.h"
#include "analysis/runner/stored_repeat.h"
#include "analysis/runner/stored_text.h"

bool plot_repeat_run(const char *path, int64_t id, struct plot_repeat repeat, bool *is_same,
                     struct failure *failure)
{
    *is_same = false;
    if (path == NULL)
        return true;
    const struct stored_repeat how = {.observer = repeat.observer};
    struct loaded_run stored;
    struct run_record record;
    const enum exit_status status = stored_repeat_try(path, id, how, &stored, &record);
    *is_same = status == EXIT_WELL && !stored.comparison.differs;
    if (stored.comparison.differs && status == EXIT_WELL && !repeat.quiet)
        fprintf(text_err(), STORED_TEXT_DIFFERS "\n", id, stored.comparison.reason);
    if (*is_same && repeat.on_result != NULL)
        repeat.on_result(repeat.context, &record.result);
    run_record_free(&record);
    load_stored_free(&stored);
    return status != EXIT_MACHINE
           || failure_set(failure, "%s: run %" PRId64 " could not be repeated", path, id);
}
