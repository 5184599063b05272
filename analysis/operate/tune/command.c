#include "analysis/operate/tune/command.h"

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/shell.h"
#include "analysis/base/text.h"
#include "analysis/operate/tune/files.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/repeat.h"
#include "analysis/store/writer.h"

static void print_command(const struct tune *t, const struct fix_changes *changes,
                          const struct tune_command_request *request)
{
    fputs("\nTry them: ", stdout);
    repeat_write(stdout,
                 &(struct repeat){t->request.scenario, request->load.path, .changes = changes->list,
                                  .change_count = changes->count});
    putchar('\n');
}

static void print(const struct tune *t, const struct tune_answer *answer,
                  const struct tune_command_request *request, uint64_t stored)
{
    tune_print(t, answer, text_out());
    if (t->verdict == FIX_CHOOSE || t->verdict == FIX_TRADE_OFF)
        print_command(t, &(t->verdict == FIX_CHOOSE ? t->best : t->other)->fix->changes, request);
    if (stored == 0)
        return;
    printf("\n%llu runs with the settings of the table are in the database: conclave compare",
           (unsigned long long) stored);
    shell_put_word(stdout, request->db);
    putchar('\n');
}

static enum exit_status search(struct tune *t, const struct tune_command_request *request,
                               const struct loaded *loaded)
{
    const char *db = request->db, *path = request->output;
    struct failure failure = {0};
    struct tune_answer answer = {0};
    uint64_t stored = 0;
    struct store *store = db != NULL ? store_open(db, &failure) : NULL;
    const bool good = !failure.set && tune_fits(&t->request, &failure)
                      && findings_find(t->request.findings, &failure)
                      && findings_fix(t->request.findings, &failure) && tune_search(t, &failure)
                      && tune_answer_make(t, &answer, &failure);
    const bool is_stored
        = good && (store == NULL || tune_store(t, &answer, store, &stored, &failure));
    store_close(store);
    progress_end(t->request.progress);
    enum exit_status status = is_stored ? EXIT_WELL : cli_fail_with(&failure);
    if (!good)
        return status;
    const enum exit_status written
        = path == NULL ? EXIT_WELL : tune_write_file(t, request, loaded, path);
    if (status == EXIT_WELL)
        status = written;
    const bool is_complete = !t->request.arena->failed && !t->search->arena.failed;
    if (is_complete && request->json)
        tune_print_json(t, &answer, stdout);
    else if (is_complete && !request->quiet)
        print(t, &answer, request, is_stored ? stored : 0);
    if (status == EXIT_WELL
        && !(arena_check(t->request.arena, &failure) && arena_check(&t->search->arena, &failure)))
        return cli_fail_with(&failure);
    return status == EXIT_WELL && t->best == NULL ? EXIT_FAILED : status;
}

static enum exit_status load_and_search(struct tune *t, const struct tune_command_request *request)
{
    struct loaded loaded;
    enum exit_status status;
    struct scenario *s = load_asked(&request->load, &loaded, &status);
    if (s != NULL) {
        if (!request->quiet)
            advise_on_answer(&s, 1, true);
        interrupt_catch();
        struct tune_request *r = &t->request;
        r->scenario = s;
        findings_open(r->findings, &(struct findings_request){
                                       s, .runs_scenario = true, .budget = r->budget,
                                       .jobs = r->jobs, .progress = r->progress, .arena = r->arena,
                                       .failures = r->failures, .min_tolerance = r->min_tolerance,
                                       .limits = r->limits, .limit_count = r->limit_count});
        status = search(t, request, &loaded);
        tune_close(t);
        findings_close(r->findings);
    }
    scenario_free(s);
    load_free(&loaded);
    return status;
}

enum exit_status tune_scenario(const struct tune_command_request *request)
{
    struct arena arena = {0};
    struct progress progress = progress_begin(request->quiet);
    struct requirements required = {0};
    struct tune *t = arena_take(&arena, sizeof *t);
    struct findings *findings = arena_take(&arena, sizeof *findings);
    enum exit_status status = t == NULL || findings == NULL
                                  ? cli_fail(EXIT_MACHINE, "out of memory")
                                  : requirements_read(&required, &request->require, &arena);
    if (status == EXIT_WELL && request->output != NULL)
        status = tune_check_file(request);
    if (status == EXIT_WELL) {
        t->request = request->search;
        t->request.findings = findings;
        t->request.required = required;
        t->request.progress = &progress;
        t->request.arena = &arena;
        status = load_and_search(t, request);
    }
    requirements_close(&required);
    arena_free(&arena);
    return status;
}
