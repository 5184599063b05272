#include "analysis/suite/run.h"

#include <inttypes.h>
#include <sys/stat.h>

#include "analysis/base/builder.h"
#include "analysis/base/output.h"
#include "analysis/base/progress.h"
#include "analysis/base/text.h"
#include "analysis/runner/fault_loop.h"
#include "analysis/runner/stored_repeat.h"
#include "analysis/runner/summary/summary.h"
#include "analysis/runner/summary/trace_text.h"
#include "analysis/runner/warnings.h"
#include "analysis/store/changed_inputs.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/writer.h"
#include "analysis/suite/case.h"
#include "analysis/suite/screen.h"
#include "analysis/suite/seeds.h"
#include "analysis/suite/suite.h"
#include "scenarios/language/read/runs.h"
#include "scenarios/language/text/limits.h"

#define DROPPED_RUNS                                                                               \
    "--trace makes one run, so the scenario's other `runs` were not tested; choose that run with " \
    "--seed, or leave out --trace"

/* A finished run with its verdict. */
struct judged_run {
    struct run_record *record;
    const struct endings *endings;
    struct arena *arena;
    const struct loaded *file;
    struct plan *plan;
    struct loaded_run *stored; /* that it repeats; or NULL */
    struct series series;      /* of this run, and those of the variants */
    struct suite_case variants;
};

/* Refuses a wrong file before a long run. A missing or empty file is not touched yet. */
static bool can_store(const char *path, struct failure *failure)
{
    struct stat file;
    if (stat(path, &file) == 0 && file.st_size > 0)
        store_close(store_open(path, failure));
    if (!failure->user) /* the summary is still worth the run */
        failure_clear(failure);
    return !failure->set;
}

static bool store_one(const char *path, const struct run_record *record, int64_t *id,
                      struct failure *failure)
{
    struct store *store = store_open(path, failure);
    bool stored = store != NULL && store_begin(store, failure)
                  && store_write(store, record, 0, id, failure) && store_commit(store, failure);
    store_close(store);
    return stored;
}

void run_note_mixed_runs(const char *db)
{
    struct failure ignored = {0}; /* the runs are stored, so a missing note must not fail them */
    struct database *database = database_open(db, &ignored);
    int64_t runs = 0;
    if (database != NULL && select_other_texts(database, &runs, &ignored) && runs > 0)
        (void) cli_say("note: %s also has %s of another text of this scenario, under the same "
                       "variant. `compare` tells them apart as `text 1`, `text 2`; in SQL, group "
                       "by `run.scenario_text`",
                       db, phrase_counted((uint64_t) runs, "run").text);
    struct arena arena = {};
    const char *changed;
    if (database != NULL && changed_input_of(database, NULL, &arena, &changed, &ignored)
        && changed != NULL)
        (void) cli_say("note: the runs in %s have read different versions of `%s`, so `compare` "
                       "makes no choice between them; give --db another file for that",
                       db, changed);
    arena_free(&arena);
    database_close(database);
    failure_clear(&ignored);
}

static bool drops_runs(const struct run_request *request, const struct scenario *scenario)
{
    const struct wanted_runs runs = scenario_runs(scenario);
    return request->leaves_seeds_open && (runs.is_auto || runs.count > 1);
}

static bool leaves_goals_untested(const struct run_request *request, const struct scenario *s)
{
    return drops_runs(request, s) && scenario_has_goals(s);
}

static bool passes(const struct judged_run *run)
{
    return run->series.checks.failure == NULL;
}

/* Opens the file and writes it. The file appears when the caller closes it. */
static bool write_junit(const struct run_request *request, const struct judged_run *run,
                        struct output *out, struct failure *failure)
{
    struct junit tests = {.arena = run->arena};
    series_add_cases(&run->series, &tests);
    if (drops_runs(request, run->record->scenario))
        junit_add(&tests,
                  (struct junit_case){tests.cases[0].classname, "all runs were made",
                                      .skipped = DROPPED_RUNS,
                                      .is_undecided = scenario_has_goals(run->record->scenario)});
    if (!output_open(out, request->junit, OUTPUT_JUNIT, failure))
        return false;
    junit_write(&tests, run->record->scenario->title, out->file);
    return output_flush(out, failure);
}

static void print_json(const struct run_request *request, const struct judged_run *run)
{
    struct json j = {.out = stdout};
    json_begin(&j, NULL, '{');
    summary_put_json(&j, run->record, run->endings, passes(run));
    json_bool(&j, "undecided", run->series.checks.is_undecided);
    if (run->series.objectives->count > 0)
        objectives_put(&j, run->series.objectives);
    suite_put_variants(&j, &run->variants);
    if (drops_runs(request, run->record->scenario))
        json_bool(&j, "runs_dropped", true);
    stored_repeat_put_json(&j, run->record->scenario);
    json_end(&j, '}');
}

static void add_notes(const struct run_request *request, const struct judged_run *run, int64_t id,
                      struct check_list *list)
{
    if (leaves_goals_untested(request, run->record->scenario))
        check_list_add_text(list, MARK_FAIL, UNTESTED_REASON);
    if (request->quiet)
        return;
    if (run->stored == NULL)
        seeds_note_variants(run->plan, run->file, list);
    if (id != 0)
        check_list_add_text(
            list, MARK_NOTE,
            arena_format(run->arena, "Stored as run %" PRId64 " in %s", id, request->db));
}

static void print_text(const struct run_request *request, const struct judged_run *run, int64_t id,
                       enum exit_status status)
{
    const struct run_record *record = run->record;
    const struct run_sums *sums = run->series.sums;
    /* Without --quiet, the warnings before the run have the other caveats. */
    const struct caveats caveats
        = request->quiet ? run_sums_caveats(sums) : caveats_of_bases(run->arena, record->scenario);
    const struct verdict_input input = {sums, caveats.notes, request->quiet, .record = record};
    struct run_verdict verdict = run_verdict_of(run->arena, &input);
    case_add_variants(&run->variants, &verdict);
    add_notes(request, run, id, &verdict.list);
    if (request->quiet) {
        const bool has_news = verdict.has_incidents || verdict.has_variant_news
                              || verdict.is_undecided || caveats_exist(caveats);
        if (has_news || !passes(run))
            check_list_print(text_err(), &verdict.list, 0);
        return;
    }
    screen_print(text_out(), run->arena,
                 &(struct run_screen){record, run->endings, &sums->table, &verdict,
                                      request->metrics, status});
    if (request->all) {
        summary_print(record, run->endings, text_out());
        run_verdict_print_objectives(text_out(), run->arena, run->series.objectives);
    }
}

static void tell(const struct run_request *request, const struct judged_run *run, int64_t id,
                 enum exit_status status)
{
    if (request->json)
        print_json(request, run);
    else
        print_text(request, run, id, status);
    (void) fflush(text_out());
    (void) fflush(stdout);
    if (request->json && run->series.sums->checks.is_untested && !run_record_failed(run->record))
        summary_print_untested(run->record, UNTESTED_ALL, run->arena, text_err());
    if (drops_runs(request, run->record->scenario))
        (void) cli_say("note: " DROPPED_RUNS);
}

/* The database is written last, because all other steps can fail and must leave nothing behind. */
static bool write_all(const struct run_request *request, const struct judged_run *run,
                      struct output *trace, int64_t *id, struct failure *failure)
{
    struct output junit = {0};
    bool written = output_flush(trace, failure)
                   && (request->junit == NULL || write_junit(request, run, &junit, failure))
                   && (request->db == NULL || store_one(request->db, run->record, id, failure));
    return output_close(&junit, written, failure) && written;
}

/* Adds the runs of the variants. Only their lines and JUnit show the causes of failed goals. */
static bool judge(const struct run_request *request, struct judged_run *run)
{
    struct series *series = &run->series;
    const bool has_variants = run->plan->variant_count > 1;
    series->sums->first_seed = run->record->result.seed;
    series->sums->wanted = 1; /* also if --trace drops the others */
    series->sums->is_decided = true;
    series->sums->objectives.is_sequential = false;
    run_sums_add(series->sums, run->record);
    if (seeds_run(series, request) != POOL_DONE)
        return false;
    if ((request->junit != NULL || has_variants)
        && !series_explain(series, run->record, series->failure))
        return false;
    if (passes(run) && leaves_goals_untested(request, run->record->scenario))
        series->checks.failure = DROPPED_RUNS;
    case_describe_variants(series, request, &run->variants);
    return true;
}

/* The tail can take as long as the run. A quiet run without goals or outputs has no use for it. */
static bool needs_tail(const struct run_request *request, const struct judged_run *run)
{
    const struct scenario *s = run->record->scenario;
    const bool shows_problems
        = request->json || request->db != NULL || request->junit != NULL || !request->quiet;
    return shows_problems || scenario_has_goals(s);
}

static enum exit_status finish(const struct run_request *request, struct judged_run *run,
                               struct output *trace)
{
    struct run_record *record = run->record;
    struct failure *failure = run->series.failure;
    int64_t id = 0;
    if (!fault_loop_check(record, failure))
        return cli_fail_with(failure);
    if (record->result.status == WORLD_OUT_OF_MEMORY)
        return cli_fail(
            EXIT_MACHINE,
            "at %.3f s of simulated time, the run needs more memory than --max-memory allows or "
            "the machine has, or it has more than %" PRIu64
            " messages in flight; nothing was stored",
            (double) record->result.ended_at / 1e9, limit_infos[LIMIT_MESSAGES].most);
    const enum exit_status confirmed
        = run->stored != NULL ? stored_repeat_confirm(run->stored, record) : EXIT_WELL;
    if (confirmed != EXIT_WELL)
        return confirmed;
    if ((needs_tail(request, run) && !run_find_tail(record, failure)) || !judge(request, run))
        return cli_fail_with(failure);
    if (!write_all(request, run, trace, &id, failure)) {
        if (!failure->user)
            tell(request, run, 0, EXIT_MACHINE);
        return cli_fail_with(failure);
    }
    if (id != 0)
        run_note_mixed_runs(request->db);
    const enum exit_status status = passes(run) ? EXIT_WELL : EXIT_FAILED;
    tell(request, run, id, status);
    return status;
}

/* Shows the progress if standard error is a terminal. */
static bool run_watched(const struct run_request *request, struct worker *worker, uint64_t seed,
                        struct run_record *record)
{
    struct progress progress = progress_begin(request->quiet);
    if (!progress.hidden)
        worker_watch(worker, progress_show, &progress);
    worker_lend(worker);
    bool ran = worker_run(worker, seed, request->events_max, record);
    progress_end(&progress);
    return ran;
}

static enum exit_status simulate(const struct run_request *request, struct judged_run run)
{
    const struct scenario *scenario = run.plan->scenarios[0];
    const struct loaded_run *stored = run.stored;
    struct failure failure = {0};
    struct output trace_file = {0};
    struct trace_text trace = {.scenario = scenario};
    struct endings endings = {.scenario = scenario};
    struct observer observers[] = {endings_observer(&endings), trace_text_observer(&trace)};
    bool traced = request->trace != NULL;
    if (traced && !output_open(&trace_file, request->trace, OUTPUT_TRACE, &failure))
        return cli_fail_with(&failure);
    trace.out = trace_file.file;
    if (trace.out == stdout && request->db == NULL && request->junit == NULL)
        output_end_with_reader();
    uint64_t seed = load_seed(&request->load, scenario);
    const struct worker_options options
        = {request->memory_max, observers, traced ? 2 : 1, .with_candidacies = request->db != NULL};
    struct worker *worker = worker_create_with(scenario, &options);
    struct run_record record = {0};
    struct arena arena = {0};
    run.record = &record;
    run.endings = &endings;
    run.arena = &arena;
    run.series.arena = &arena;
    run.series.failure = &failure;
    seeds_open(&run.series, request, run.plan);
    enum exit_status status = EXIT_MACHINE;
    if (worker == NULL || !run_watched(request, worker, seed, &record))
        cli_fail(EXIT_MACHINE, "%s",
                 worker == NULL ? "the cluster needs more memory than --max-memory allows"
                                : "out of memory");
    else
        status = finish(request, &run, &trace_file);
    series_close(&run.series);
    const bool has_run = status <= EXIT_FAILED && (stored == NULL || !stored->comparison.differs);
    if (traced && !output_close(&trace_file, has_run, &failure))
        status = cli_fail_with(&failure);
    arena_free(&arena);
    run_record_free(&record);
    worker_free(worker);
    return status;
}

static enum exit_status run_loaded(const struct run_request *request, const struct loaded *file,
                                   struct plan *plan, struct loaded_run *stored)
{
    struct failure failure = {0};
    if (request->db != NULL && !can_store(request->db, &failure))
        return cli_fail_with(&failure);
    struct arena arena = {0};
    struct builder b;
    warnings_report(&request->load, file, plan->scenarios, plan->variant_count,
                    (struct warnings_options){.quiet = request->quiet,
                                              .is_single_run = true,
                                              .copy = builder_open(&b, &arena)});
    const struct judged_run run
        = {.file = file, .plan = plan, .stored = stored, .series.warnings = builder_close(&b)};
    const enum exit_status status = simulate(request, run);
    arena_free(&arena);
    return status;
}

/* The run needs its own observers and limits, so this simulates it in place of stored_repeat(). */
static enum exit_status run_stored(struct run_request request)
{
    struct loaded_run stored;
    enum exit_status status = load_stored_asked(&request.load, &stored);
    if (status == EXIT_WELL)
        status = stored_repeat_admit(&request.load);
    if (status == EXIT_WELL) {
        const struct loaded file = load_stored_file(&stored);
        if (request.events_max == EVENTS_MAX_DEFAULT)
            request.events_max = load_stored_events_max(&stored);
        stored.is_changed |= request.events_max != load_stored_events_max(&stored);
        request.load.seed = &stored.seed;
        status = run_loaded(&request, &file, &(struct plan){&stored.scenario, .variant_count = 1},
                            &stored);
    }
    load_stored_free(&stored);
    return status;
}

/* Only a single run has a trace, or all details. */
static bool needs_suite(const struct run_request *request, const struct scenario *scenario)
{
    if (request->trace != NULL)
        return false;
    return seeds_follow_runs(request, scenario) && (!request->all || drops_runs(request, scenario));
}

enum exit_status run_scenario(const struct run_request *request)
{
    if (request->load.run != NULL)
        return run_stored(*request);
    struct loaded loaded;
    struct plan plan = {0};
    struct diagnostics wrong = {0};
    enum exit_status status = load_document(request->load.path, &loaded);
    if (status == EXIT_WELL)
        status = seeds_plan(request, &loaded, &plan, &wrong);
    if (status != EXIT_WELL)
        diagnostics_print(&wrong, text_err());
    else if (needs_suite(request, plan.scenarios[0]))
        status = suite_run_loaded(request, &loaded, &plan);
    else
        status = run_loaded(request, &loaded, &plan, NULL);
    diagnostics_clear(&wrong);
    plan_free(&plan);
    load_free(&loaded);
    return status;
}
