#include "analysis/runner/load_stored.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/runner/load.h"
#include "analysis/runner/run_one.h"
#include "analysis/store/inputs.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_recordings.h"
#include "scenarios/language/read/catalog.h"

/* Builds the scenario of a stored run with its stored changes, and then with `changes`. Returns
 * NULL after a message. If the machine failed, *status says so. */
static struct scenario *rebuild(const struct stored_run *run, const struct document *document,
                                const struct override *changes, unsigned count,
                                enum exit_status *status)
{
    struct diagnostics d = {0};
    unsigned own = run->override_count;
    struct override *all = calloc((size_t) own + count + 1, sizeof *all);
    if (all == NULL) {
        *status = cli_fail(EXIT_MACHINE, "out of memory");
        return NULL;
    }
    for (unsigned i = 0; i < own + count; i++)
        all[i] = i < own ? run->overrides[i] : changes[i - own];
    struct scenario *s = document_scenario(document, NULL, all, own + count, &run->seed, &d);
    load_name_changes("--twin", changes, count, &d);
    if (s != NULL)
        s->wording = run->wording; /* the system's file may have changed since */
    else
        diagnostics_print(&d, text_err());
    if (d.out_of_memory)
        *status = EXIT_MACHINE;
    diagnostics_clear(&d);
    free(all);
    return s;
}

static struct document *read_document(const struct stored_run *run, const char *name,
                                      enum exit_status *status)
{
    struct diagnostics d = {0};
    struct source source
        = {.name = name, .text = run->scenario_text, .length = strlen(run->scenario_text)};
    struct document *document = document_open(&source, &d);
    if (document == NULL)
        diagnostics_print(&d, text_err());
    if (d.out_of_memory)
        *status = EXIT_MACHINE;
    diagnostics_clear(&d);
    return document;
}

struct scenario *load_stored_changed(const struct loaded_run *loaded,
                                     const struct override *changes, unsigned count)
{
    enum exit_status ignored;
    if (!load_keeps_seeds("--twin", changes, count))
        return NULL;
    return rebuild(&loaded->run, loaded->document, changes, count, &ignored);
}

/* A newer file of a system can have other defaults or other formulas. */
static bool say_changes(struct database *d, int64_t id, const char *now, const char *system,
                        struct failure *failure)
{
    const char *changes = "";
    struct selection row = select_changed_settings(d, id, now, &changes, failure);
    if (selection_next(&row) && *changes != '\0')
        cli_say("the system `%s` has changed since this run, so its repetition can differ: %s",
                system, changes);
    return selection_close(&row);
}

enum exit_status load_stored_compare(const char *path, int64_t id, const struct loaded_run *loaded)
{
    struct failure failure = {0};
    if (*loaded->scenario->system == '\0')
        return EXIT_WELL;
    struct arena arena = {0};
    const char *now = settings_text(&arena, loaded->scenario);
    struct database *d = arena_check(&arena, &failure) ? database_open(path, &failure) : NULL;
    const bool good = d != NULL && say_changes(d, id, now, loaded->scenario->system, &failure);
    database_close(d);
    arena_free(&arena);
    return good ? EXIT_WELL : cli_fail_with(&failure);
}

enum exit_status load_stored_asked(const struct load_request *request, struct loaded_run *loaded)
{
    *loaded = (struct loaded_run){0};
    if (request->seed != NULL || request->set.count > 0 || request->variant != NULL)
        return cli_fail(EXIT_USAGE,
                        "--run uses the seed and the settings of the stored run; remove "
                        "--seed, --set and --variant");
    const int64_t id = (int64_t) *request->run;
    enum exit_status status = load_stored(request->path, id, loaded);
    return status != EXIT_WELL ? status : load_stored_compare(request->path, id, loaded);
}

enum exit_status load_stored(const char *path, int64_t id, struct loaded_run *loaded)
{
    struct failure failure = {0};
    *loaded = (struct loaded_run){0};
    struct database *d = database_open(path, &failure);
    bool read = d != NULL && stored_run_read(d, id, &loaded->run, &failure);
    enum exit_status status = EXIT_WELL;
    if (read)
        loaded->document = read_document(&loaded->run, path, &status);
    if (loaded->document != NULL)
        read = stored_recordings_read(d, id, loaded->document, &failure);
    database_close(d);
    if (!read)
        return cli_fail_with(&failure);
    if (loaded->run.algorithm != NULL && catalog_find(loaded->run.algorithm) == NULL)
        return cli_fail(EXIT_USAGE,
                        "run %" PRId64
                        " needs the algorithm `%s`, which this program does not have; load "
                        "the plug-in with --plugin FILE.so, start your code with --program "
                        "COMMAND, or use a program that was built with the algorithm",
                        id, loaded->run.algorithm);
    if (loaded->document != NULL)
        loaded->scenario = rebuild(&loaded->run, loaded->document, NULL, 0, &status);
    return loaded->scenario != NULL || status != EXIT_WELL
               ? status
               : cli_fail(EXIT_FAILED,
                          "run %" PRId64 " cannot be repeated because of the errors above", id);
}

uint64_t load_stored_events_max(const struct loaded_run *loaded)
{
    bool limited = loaded->run.outcome != NULL
                   && strcmp(loaded->run.outcome, world_status_names[WORLD_EVENT_LIMIT]) == 0;
    return limited ? (uint64_t) loaded->run.events : EVENTS_MAX_DEFAULT;
}

void load_stored_free(struct loaded_run *loaded)
{
    scenario_free(loaded->scenario);
    if (loaded->document != NULL)
        document_free(loaded->document);
    stored_run_free(&loaded->run);
}
