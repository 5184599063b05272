#include "analysis/runner/load_stored.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "algorithms/shared/facts.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/runner/run_one.h"
#include "analysis/store/stored_untested.h"
#include "scenarios/language/read/catalog.h"
#include "scenarios/language/read/inputs.h"

static struct loaded_run *loaded_runs; /* only the main thread loads runs */

/* The scenario with the `changes` of `option`. Returns NULL after a message. */
static struct scenario *with_changes(const struct loaded_run *loaded, const char *option,
                                     const struct override *changes, unsigned count)
{
    struct diagnostics d = {0};
    for (unsigned i = 0; i < count; i++)
        if (strcmp(changes[i].key, "extends") == 0) {
            (void) cli_say("%s cannot replace the base of a stored run, whose scenario is merged "
                           "with it; run the scenario's file",
                           option);
            return NULL;
        }
    struct scenario *s = scenario_changed(loaded->scenario, changes, count, &d);
    load_name_changes(option, changes, count, &d);
    if (s == NULL)
        diagnostics_print(&d, text_err());
    else
        stored_scenario_name(&loaded->original, s);
    diagnostics_clear(&d);
    return s;
}

struct scenario *load_stored_changed(const struct loaded_run *loaded,
                                     const struct override *changes, unsigned count)
{
    if (!load_keeps_seeds("--twin", changes, count))
        return NULL;
    return with_changes(loaded, "--twin", changes, count);
}

/* Conclave's own algorithm cannot stand in for a plug-in of the same name. */
bool load_stored_lacks_algorithm(const struct stored_run *run)
{
    if (run->algorithm == NULL)
        return false;
    const struct algorithm *found = catalog_find(run->algorithm);
    return found == NULL
           || (facts_of(found)->yields_name && strstr(run->inputs, "\"plug-in ") != NULL);
}

/* A report loads several runs of an algorithm, and one message is enough. */
static enum exit_status fail_without_algorithm(int64_t id, const char *name)
{
    static struct phrase said;
    if (strcmp(said.text, name) == 0)
        return EXIT_USAGE;
    said = phrase_format("%s", name);
    return cli_fail(EXIT_USAGE,
                    "run %" PRId64
                    " needs the algorithm `%s`, which this program does not have; load "
                    "the plug-in with --plugin FILE.so, start your code with --program "
                    "COMMAND, or use a program that was built with the algorithm",
                    id, name);
}

/* `seed` is NULL for that of the run. */
static enum exit_status load(const char *path, int64_t id, const uint64_t *seed,
                             struct loaded_run *loaded)
{
    struct failure failure = {0};
    *loaded = (struct loaded_run){.path = path, .id = id, .next = loaded_runs};
    loaded_runs = loaded;
    struct database *d = database_open(path, &failure);
    const struct rebuilding how = {.seed = seed};
    bool read = d != NULL && stored_scenario_rebuild(d, id, how, &loaded->original, &failure);
    if (read && loaded->original.document != NULL)
        read = stored_untested_read_note(d, id, loaded->original.document, &failure);
    database_close(d);
    if (!read)
        return cli_fail_with(&failure);
    if (load_stored_lacks_algorithm(&loaded->original.run))
        return fail_without_algorithm(id, loaded->original.run.algorithm);
    loaded->seed = seed != NULL ? *seed : loaded->original.run.seed;
    loaded->is_changed = loaded->seed != loaded->original.run.seed;
    loaded->scenario = loaded->original.scenario;
    if (loaded->scenario != NULL)
        return EXIT_WELL;
    diagnostics_print(&loaded->original.wrong, text_err());
    const bool lacks_files = strchr(loaded->original.run.inputs, ':') != NULL
                             && !document_has_inputs(loaded->original.document);
    return cli_fail(
        EXIT_FAILED, "run %" PRId64 " cannot be repeated because of the errors above%s", id,
        lacks_files ? ". A run before 0.12.0 needs its input files beside the database" : "");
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
    struct scenario *changed = with_changes(loaded, "--set", changes, count);
    if (changed == NULL)
        return EXIT_USAGE;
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
    const char *text = loaded->original.run.scenario_text;
    return (struct loaded){{loaded->path, text, strlen(text)},
                           .document = loaded->original.document};
}

uint64_t load_stored_event_limit(const struct stored_run *run)
{
    const bool limited
        = run->outcome != NULL && strcmp(run->outcome, world_status_names[WORLD_EVENT_LIMIT]) == 0;
    return limited ? (uint64_t) run->events : EVENTS_MAX_DEFAULT;
}

uint64_t load_stored_events_max(const struct loaded_run *loaded)
{
    return loaded->is_changed ? EVENTS_MAX_DEFAULT : load_stored_event_limit(&loaded->original.run);
}

void load_stored_free(struct loaded_run *loaded)
{
    struct loaded_run **link = &loaded_runs;
    while (*link != NULL && *link != loaded)
        link = &(*link)->next;
    if (*link != NULL)
        *link = loaded->next;
    if (loaded->scenario != loaded->original.scenario)
        scenario_free(loaded->scenario);
    stored_scenario_free(&loaded->original);
}
