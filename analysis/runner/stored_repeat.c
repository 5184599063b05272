#include "analysis/runner/stored_repeat.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/build.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/record/origins.h"
#include "analysis/runner/stored_text.h"

static bool compare(struct loaded_run *stored, const struct run_record *record, bool quiet,
                    struct failure *failure)
{
    struct database *d = database_open(stored->path, failure);
    const bool good
        = d != NULL
          && stored_text_compare(d, &stored->original, record, quiet, &stored->comparison, failure);
    database_close(d);
    return good;
}

static enum exit_status refuse(const struct loaded_run *stored)
{
    FILE *out = text_err();
    const struct stored_run *run = &stored->original.run;
    fprintf(out, STORED_TEXT_DIFFERS " For details: conclave replay", stored->id,
            stored->comparison.reason);
    shell_put_path(out, stored->path);
    fprintf(out, " %" PRId64, stored->id);
    plugin_put_options(out, stored->scenario);
    fputc('\n', out);
    if (strcmp(run->version, CONCLAVE_VERSION) != 0) {
        fputs("  If a default has changed, --set with the old value can bring the run back;\n"
              "  see analysis/manual/changes.md.\n",
              out);
        fprintf(out, STORED_REPEAT_USE_VERSION, run->version);
    }
    fprintf(out, "  For a new run, give the file of the scenario and --seed %" PRIu64 ".\n",
            run->seed);
    (void) fflush(out);
    return EXIT_FAILED;
}

enum exit_status stored_repeat_confirm(struct loaded_run *stored, const struct run_record *record)
{
    struct failure failure = {0};
    if (stored->is_changed)
        return EXIT_WELL;
    if (!compare(stored, record, true, &failure))
        return cli_fail_with(&failure);
    return stored->comparison.differs ? refuse(stored) : EXIT_WELL;
}

/* ---- New runs of a stored text --------------------------------------------------------------- */

/* Compares the loaded scenario with the stored run, even if --set has changed it. */
static enum exit_status try_loaded(struct loaded_run *stored)
{
    struct failure failure = {0};
    struct run_record record = {0};
    const bool good
        = stored_text_simulate(&stored->original.run, stored->scenario, NULL, &record, &failure)
          && compare(stored, &record, true, &failure);
    run_record_free(&record);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

/* --set can write down the defaults that the run had. */
static enum exit_status admit_restored(const struct load_request *request)
{
    struct load_request with_own_seed = *request;
    struct loaded_run changed;
    with_own_seed.seed = NULL;
    enum exit_status status = load_stored_asked(&with_own_seed, &changed);
    if (status == EXIT_WELL)
        status = try_loaded(&changed);
    if (status == EXIT_WELL && changed.comparison.differs)
        status = refuse(&changed);
    load_stored_free(&changed);
    return status;
}

enum exit_status stored_repeat_admit(const struct load_request *request)
{
    struct loaded_run original;
    enum exit_status status = load_stored(request->path, (int64_t) *request->run, &original);
    if (status == EXIT_WELL && !stored_text_is_of_this_build(&original.original.run))
        status = try_loaded(&original);
    if (status == EXIT_WELL && original.comparison.differs)
        status = request->set.count > 0 ? admit_restored(request) : refuse(&original);
    load_stored_free(&original);
    return status;
}

/* ---- Repeating ------------------------------------------------------------------------------- */

enum exit_status stored_repeat(const struct load_request *request, struct loaded_run *stored,
                               struct run_record *record)
{
    struct failure failure = {0};
    *record = (struct run_record){0};
    enum exit_status status = load_stored_asked(request, stored);
    if (status == EXIT_WELL && stored->is_changed)
        status = stored_repeat_admit(request);
    if (status != EXIT_WELL)
        return status;
    if (!run_once(stored->scenario, stored->seed, load_stored_events_max(stored), NULL, record,
                  &failure))
        return cli_fail_with(&failure);
    return stored_repeat_confirm(stored, record);
}

enum exit_status stored_repeat_try(const char *path, int64_t id, struct stored_repeat how,
                                   struct loaded_run *stored, struct run_record *record)
{
    struct failure failure = {0};
    *record = (struct run_record){0};
    const enum exit_status status = load_stored(path, id, stored);
    if (status != EXIT_WELL)
        return status;
    if (how.scenario != NULL)
        *how.scenario = stored->scenario;
    const bool good = stored_text_simulate(&stored->original.run, stored->scenario, how.observer,
                                           record, &failure)
                      && compare(stored, record, how.quiet, &failure);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

void stored_repeat_put_json(struct json *j, const struct scenario *scenario)
{
    const struct loaded_run *stored = load_stored_of(scenario);
    if (stored == NULL || !stored->comparison.is_known)
        return;
    json_begin(j, "stored_run", '{');
    json_number(j, "id", stored->id);
    json_text(j, "version", stored->original.run.version);
    json_end(j, '}');
}
