#include "analysis/runner/load_stored.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/runner/run_one.h"
#include "analysis/store/stored_recordings.h"
#include "analysis/store/stored_untested.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/variants.h"

static struct loaded_run *loaded_runs; /* only the main thread loads runs */

/* Builds the scenario of a stored run; or, if it has one, that scenario with the `changes` of
 * `option`. Returns NULL after a message. */
static struct scenario *rebuild(const struct loaded_run *loaded, const char *option,
                                const struct override *changes, unsigned count)
{
    const struct stored_run *run = &loaded->run;
    struct diagnostics d = {0};
    for (unsigned i = 0; i < count; i++)
        if (strcmp(changes[i].key, "extends") == 0) {
            (void) cli_say("%s cannot replace the base of a stored run, whose scenario is merged "
                           "with it; run the scenario's file",
                           option);
            return NULL;
        }
    struct scenario *s = loaded->scenario == NULL
                             ? document_scenario(loaded->document, NULL, run->overrides,
                                                 run->override_count, &loaded->seed, &d)
                             : scenario_changed(loaded->scenario, changes, count, &d);
    load_name_changes(option, changes, count, &d);
    if (s == NULL) {
        diagnostics_print(&d, text_err());
    } else {
        s->variant = run->variant;
        if (strcmp(s->title, document_title(loaded->document)) == 0)
            s->title = run->title; /* the default is the name of the original file */
        if (loaded->scenario == NULL || strcmp(s->system, loaded->scenario->system) == 0)
            s->wording = run->wording; /* the system's file may have changed since */
    }
    diagnostics_clear(&d);
    return s;
}

static struct document *read_document(const struct stored_run *run, const char *name)
{
    struct diagnostics d = {0};
    struct source source
        = {.name = name, .text = run->scenario_text, .length = strlen(run->scenario_text)};
    struct document *document = document_open(&source, &d);
    if (document == NULL)
        diagnostics_print(&d, text_err());
    diagnostics_clear(&d);
    return document;
}

struct scenario *load_stored_changed(const struct loaded_run *loaded,
                                     const struct override *changes, unsigned count)
{
    if (!load_keeps_seeds("--twin", changes, count))
        return NULL;
    return rebuild(loaded, "--twin", changes, count);
}

/* `seed` is NULL for that of the run. */
static enum exit_status load(const char *path, int64_t id, const uint64_t *seed,
                             struct loaded_run *loaded)
{
    struct failure failure = {0};
    *loaded = (struct loaded_run){.path = path, .id = id, .next = loaded_runs};
    loaded_runs = loaded;
    struct database *d = database_open(path, &failure);
    bool read = d != NULL && stored_run_read(d, id, &loaded->run, &failure);
    if (read)
        loaded->document = read_document(&loaded->run, path);
    if (loaded->document != NULL)
        read = stored_recordings_read(d, id, loaded->document, &failure)
               && stored_untested_read_note(d, id, loaded->document, &failure);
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
    loaded->seed = seed != NULL ? *seed : loaded->run.seed;
    loaded->is_changed = loaded->seed != loaded->run.seed;
    if (loaded->document != NULL)
        loaded->scenario = rebuild(loaded, "--set", NULL, 0);
    return loaded->scenario != NULL
               ? EXIT_WELL
               : cli_fail(EXIT_FAILED,
                          "run %" PRId64 " cannot be repeated because of the errors above", id);
}

enum exit_status load_stored(const char *path, int64_t id, struct loaded_run *loaded)
{
    return load(path, id, NULL, loaded);
}

static enum exit_status apply(struct loaded_run *loaded, const struct override *changes,
                              unsigned count)
{
    for (unsigned i = 0; i < count; i++)
        if (strcmp(changes[i].key, "seed") == 0)
            return cli_fail(EXIT_USAGE, "--set cannot change the seed of a stored run; use --seed");
    struct scenario *changed = rebuild(loaded, "--set", changes, count);
    if (changed == NULL)
        return EXIT_USAGE;
    scenario_free(loaded->scenario);
    loaded->scenario = changed;
    loaded->is_changed = true;
    return EXIT_WELL;
}

enum exit_status load_stored_asked(const struct load_request *request, struct loaded_run *loaded)
{
    *loaded = (struct loaded_run){0};
    if (request->variant != NULL)
        return cli_fail(EXIT_USAGE, "a stored run has its own variant; remove --variant");
    struct override *changes;
    unsigned count;
    enum exit_status status = load_changes("--set", &request->set, &changes, &count);
    if (status == EXIT_WELL)
        status = load(request->path, (int64_t) *request->run, request->seed, loaded);
    if (status == EXIT_WELL && count > 0)
        status = apply(loaded, changes, count);
    load_changes_free(changes, count);
    return status;
}

/* All scenarios of a document share its text. */
const struct loaded_run *load_stored_of(const struct scenario *scenario)
{
    const struct loaded_run *l = loaded_runs;
    while (l != NULL && (l->scenario == NULL || l->scenario->text != scenario->text))
        l = l->next;
    return l;
}

struct loaded load_stored_file(const struct loaded_run *loaded)
{
    const char *text = loaded->run.scenario_text;
    return (struct loaded){{loaded->path, text, strlen(text)}, .document = loaded->document};
}

uint64_t load_stored_events_max(const struct loaded_run *loaded)
{
    bool limited = !loaded->is_changed && loaded->run.outcome != NULL
                   && strcmp(loaded->run.outcome, world_status_names[WORLD_EVENT_LIMIT]) == 0;
    return limited ? (uint64_t) loaded->run.events : EVENTS_MAX_DEFAULT;
}

void load_stored_free(struct loaded_run *loaded)
{
    struct loaded_run **link = &loaded_runs;
    while (*link != NULL && *link != loaded)
        link = &(*link)->next;
    if (*link != NULL)
        *link = loaded->next;
    scenario_free(loaded->scenario);
    if (loaded->document != NULL)
        document_free(loaded->document);
    stored_run_free(&loaded->run);
}
