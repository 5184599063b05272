#include "analysis/plot/input.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/leftovers.h"
#include "analysis/plot/source.h"
#include "analysis/runner/run_one.h"
#include "analysis/store/writer.h"

bool plot_input_is_scenario(const char *path)
{
    struct stat status;
    if (stat(path, &status) == 0) /* reading a pipe here would lose its text */
        return !S_ISREG(status.st_mode) || (status.st_size > 0 && !load_is_database(path));
    /* `-`, a shipped scenario, or a missing file, whose name only selects the error message. */
    const char *dot = strrchr(path, '.');
    return dot == NULL || strcmp(dot, ".db") != 0;
}

static bool make_folder(struct plot_input *input, struct failure *failure)
{
    const char *root = getenv("TMPDIR");
    root = root == NULL || *root == '\0' ? "/tmp" : root;
    char *folder = arena_format(&input->arena, "%s/conclave-XXXXXX", root);
    const int error = leftovers_make_folder(folder);
    if (error != 0)
        return failure_set(failure, "%s: cannot make a folder for the run: %s; set TMPDIR", root,
                           strerror(error));
    interrupt_defer();
    input->folder = folder;
    input->db = arena_format(&input->arena, "%s/run.db", folder);
    return true;
}

static bool store_run(struct plot_input *input, const struct run_record *record,
                      struct failure *failure)
{
    if (input->folder == NULL && !make_folder(input, failure))
        return false;
    struct store *store = store_open(input->db, failure);
    const bool stored = store != NULL && store_begin(store, failure)
                        && store_write(store, record, 0, NULL, failure)
                        && store_commit(store, failure);
    store_close(store);
    return stored;
}

static enum exit_status run_variant(struct plot_input *input, const struct load_request *request,
                                    const struct loaded *loaded, const char *variant)
{
    struct failure failure = {0};
    struct run_record record = {0};
    enum exit_status status;
    struct scenario *scenario = load_scenario(request, loaded, variant, NULL, 0, &status);
    if (scenario != NULL) {
        const uint64_t seed = load_seed(request, scenario);
        const bool good = run_once(scenario, seed, EVENTS_MAX_DEFAULT, NULL, &record, &failure)
                          && run_find_tail(&record, &failure)
                          && store_run(input, &record, &failure);
        status = good ? EXIT_WELL : cli_fail_with(&failure);
    }
    run_record_free(&record);
    scenario_free(scenario);
    return status;
}

enum exit_status plot_input_run(struct plot_input *input, struct load_request request,
                                struct text_list variants)
{
    struct loaded loaded; /* only once, because a pipe cannot be read again */
    enum exit_status status = load_document(request.path, &loaded);
    if (status == EXIT_WELL && variants.count == 0)
        status = run_variant(input, &request, &loaded, request.variant);
    for (unsigned i = 0; status == EXIT_WELL && !interrupt_came() && i < variants.count; i++)
        status = run_variant(input, &request, &loaded, variants.texts[i]);
    load_free(&loaded);
    return status;
}

void plot_input_free(struct plot_input *input)
{
    if (input->folder != NULL) {
        leftovers_remove_folder(input->folder);
        interrupt_allow();
    }
    arena_free(&input->arena);
}

static bool has_storm(const struct plot_runs *runs, const uint64_t *seed)
{
    for (unsigned i = 0; i < runs->count; i++)
        if (seed == NULL || (uint64_t) runs->runs[i].seed == *seed)
            return runs->runs[i].storms;
    return false;
}

const char *plot_kind_over_time(const char *db, const uint64_t *seed)
{
    struct failure ignored = {0}; /* the plot meets it again, and reports it */
    struct database *database = database_open_any(db, &ignored);
    struct run_groups groups = {0};
    struct plot_source source = {0};
    const char *kind = NULL;
    const bool has_run = database != NULL && (seed != NULL || database_has_one_run(database));
    if (has_run && groups_read(database, NULL, &groups, &ignored)) {
        if (groups.count > 1)
            kind = "lanes";
        else if (plot_source_read(database, &groups, false, &source, &ignored))
            kind = has_storm(&source.runs, seed) ? "storm" : "leadership";
    }
    plot_source_free(&source);
    groups_free(&groups);
    database_close(database);
    return kind;
}
