#include "analysis/store/stored_run.h"

#include <inttypes.h>

#include "analysis/base/array.h"
#include "analysis/store/earlier_metrics.h"
#include "analysis/store/stored_wording.h"

static const char *copy(struct stored_run *run, const struct database_row *row, int column)
{
    const char *text = row_text(row, column);
    return arena_format(&run->arena, "%s", text == NULL ? "" : text);
}

static bool take_run(void *context, const struct database_row *row)
{
    struct stored_run *run = context;
    run->scenario_text = copy(run, row, 0);
    run->variant = copy(run, row, 1);
    run->version = copy(run, row, 2);
    run->trace_hash = copy(run, row, 3);
    run->seed = (uint64_t) row_number(row, 4);
    run->events = row_number(row, 5);
    run->messages = row_number(row, 6);
    run->outcome = copy(run, row, 7);
    run->algorithm = copy(run, row, 8);
    run->build = copy(run, row, 9);
    run->inputs = copy(run, row, 10);
    run->title = copy(run, row, 11);
    return false;
}

static bool take_override(void *context, const struct database_row *row)
{
    struct stored_run *run = context;
    const struct override override = {copy(run, row, 0), copy(run, row, 1)};
    ARRAY_APPEND(&run->arena, run->overrides, run->override_count, override);
    return true;
}

bool stored_run_read(struct database *d, int64_t id, struct stored_run *run,
                     struct failure *failure)
{
    *run = (struct stored_run){0};
    static const char of_run[] = "SELECT " WITH_PRESENT_NAMES(
        "scenario_text") ", variant, version, trace_hash, seed,"
                         " events, messages, outcome, algorithm, (SELECT build FROM origin WHERE "
                         "run_id = ?9),"
                         " (SELECT inputs FROM origin WHERE run_id = ?9), scenario FROM run WHERE "
                         "id = ?9";
    static const char of_overrides[] = "SELECT key, " WITH_PRESENT_NAMES(
        "json_each.value") " FROM run, json_each(parameters)"
                           " WHERE run.id = ?9 ORDER BY json_each.id";
    bool read = database_each(d, of_run, id, take_run, run, failure)
                && database_each(d, of_overrides, id, take_override, run, failure);
    read = read && stored_wording_read(d, id, &run->wording, failure);
    if (read && run->version == NULL)
        read = failure_set_user(failure, "the database has no run %" PRId64, id);
    if (!read)
        stored_run_free(run);
    return read;
}

void stored_run_free(struct stored_run *run)
{
    arena_free(&run->arena);
    *run = (struct stored_run){0};
}
