#include "analysis/run/suite.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/output.h"
#include "analysis/base/progress.h"
#include "analysis/base/text.h"
#include "analysis/compare/objectives/checks.h"
#include "analysis/compare/objectives/objective_runs.h"
#include "analysis/compare/variants/gaps.h"
#include "analysis/explain/changes/goals.h"
#include "analysis/problems/untested.h"
#include "analysis/run/seed_lines.h"
#include "analysis/run/sequence.h"
#include "analysis/run/suite_files.h"
#include "analysis/run/suite_report.h"
#include "analysis/runner/advise.h"
#include "analysis/runner/load_stored.h"
#include "analysis/runner/pool.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/heading.h"
#include "analysis/runner/summary/summary.h"
#include "analysis/runner/summary/tally.h"
#include "analysis/store/queue.h"
#include "scenarios/language/read/variants.h"
#include "sim/steps/step.h"

#define STRICT_REASON "--strict: not everything was tested"

struct suite {
    const struct run_request *run; /* one of these two is NULL */
    const struct check_request *check;
    uint64_t seed_count;
    const char *junit;
    bool json, quiet, strict;
    bool is_one_file; /* with --runs or --seeds */

    struct arena arena;
    struct failure failure; /* it ends the whole suite */
    uint64_t stored;        /* runs that --db has got */
    bool db_has_failed;     /* the suite goes on, because its result needs no database */
    struct suite_report report;
};

static FILE *report_stream(const struct suite *s)
{
    return s->quiet ? text_err() : text_out();
}

/* ---- Scenarios that cannot run --------------------------------------------------------------- */

/* An algorithm without a store also lacks the node `s1`. So one reason to skip a scenario excuses
 * its other diagnostics. */
static void refuse(struct suite *s, const struct diagnostics *wrong, struct suite_case *c)
{
    if (wrong->unfit > 0) {
        c->outcome = SUITE_SKIPPED;
        c->detail = builder_format(&s->arena, "%s", wrong->items[wrong->unfit - 1].message);
        return;
    }
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    diagnostics_print(wrong, out);
    if (!diagnostics_any(wrong))
        fputs("standard error has the reason", out);
    c->outcome = SUITE_WRONG;
    c->detail = builder_close(&b);
}

/* Also a scenario that cannot run has a title. */
static void take_names(struct suite *s, const struct loaded *loaded, struct suite_case *c)
{
    const char *title = document_title(loaded->document);
    c->file = builder_format(&s->arena, "%s", loaded->source.name);
    c->title = builder_format(&s->arena, "%s", title);
}

/* ---- `run` ----------------------------------------------------------------------------------- */

static void note_failure(struct suite *s, const struct run_record *record, struct suite_case *c)
{
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    summary_print_failures(record, out);
    if (!run_record_failed(record))
        summary_print_strict(record, UNTESTED_NEVER_LED | UNTESTED_OPEN | UNTESTED_CLIENT,
                             &s->arena, out);
    c->outcome = SUITE_FAILED;
    c->detail = builder_close(&b);
    c->reason = run_record_failed(record) ? summary_failure(&s->arena, record) : STRICT_REASON;
    c->command = run_repeat_command(&s->arena, s->run, record);
}

/* The report shows the first run that breaks the rule, or else the first that could not set up. */
static void count_failure(struct suite *s, const struct run_record *record, struct suite_case *c)
{
    const bool is_setup = steps_failed_in_setup(record->scenario, &record->result)
                          && run_record_broken(record) == 0;
    if (is_setup ? c->failed_runs == 0 : c->failed_runs == c->setup_failures)
        note_failure(s, record, c);
    c->failed_runs++;
    c->setup_failures += is_setup;
}

static void note_tests(struct suite *s, const struct run_record *record,
                       const struct untested *untested, bool strict, struct suite_case *c)
{
    struct arena arena = {0};
    const char *command = run_repeat_command(&arena, s->run, record);
    const struct junit tests = summary_junit(record, untested, command, strict, &arena);
    c->tests.arena = &s->arena;
    junit_merge(&c->tests, &tests);
    s->arena.failed |= arena.failed;
    arena_free(&arena);
}

/* The runs of one scenario so far. */
struct sums {
    struct untested untested;
    struct problems problems;
    struct problem_sums summary;
    struct tally *tallies; /* by expectation */
    uint32_t tally_count;
    struct objective_runs objectives;
    uint64_t events;
};

static void add_to_summary(const struct run_record *record, struct sums *sums)
{
    const struct problems problems = problems_of(record, 0);
    const struct problem_sums summary = problem_sums_of(record, &problems);
    problems_add(&sums->problems, &problems);
    problem_sums_add(&sums->summary, &summary);
    objective_runs_add(&sums->objectives, record);
    for (uint32_t i = 0; i < record->scenario->expectation_count && i < sums->tally_count; i++)
        tally_add_expectation(&sums->tallies[i], record, i);
}

static const char *repeat_all(struct suite *s, const struct scenario *scenario)
{
    const uint64_t first = load_seed(&s->run->load, scenario);
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    repeat_write(out, &(struct repeat){.scenario = scenario});
    fprintf(out, " --seeds %" PRIu64 "..%" PRIu64 "%s", first, first + s->seed_count - 1,
            s->strict ? " --strict" : "");
    return builder_close(&b);
}

/* No single run is to blame, so the command repeats all of them. */
static void fail_together(struct suite *s, const struct scenario *scenario, const char *detail,
                          struct suite_case *c)
{
    if (c->outcome == SUITE_FAILED)
        return;
    c->outcome = SUITE_FAILED;
    c->detail = detail;
    c->reason = STRICT_REASON;
    c->command = repeat_all(s, scenario);
}

/* `why` explains one run, so this names the worst one. */
static const char *unmet_words(struct suite *s, const struct scenario *scenario,
                               const struct sums *sums, const struct suite_case *c)
{
    uint64_t seed;
    if (!objectives_worst_seed(&sums->objectives, &c->objectives, &seed))
        return "An objective is not met.\n";
    return builder_format(&s->arena, "An objective is not met.\nExplain its worst run: %s\n",
                          repeat_why(&s->arena, scenario, seed));
}

static void judge_objectives(struct suite *s, const struct scenario *scenario,
                             const struct sums *sums, struct suite_case *c)
{
    struct builder b;
    c->objectives = objectives_judge(&s->arena, &sums->objectives);
    objectives_print(builder_open(&b, &s->arena), palette_for(report_stream(s)), &s->arena,
                     &c->objectives, s->report.is_single ? OBJECTIVE_PASS : OBJECTIVE_TOO_FEW_RUNS);
    c->objective_lines = builder_close(&b);
    c->tests.strict = s->strict;
    if (c->tests.count > 0)
        objectives_add_cases(&c->tests, &c->objectives, c->tests.cases[0].classname,
                             repeat_all(s, scenario));
    const enum objective_result worst = objectives_worst(&c->objectives);
    if (!objective_fails(worst, s->strict) || c->outcome == SUITE_FAILED)
        return;
    fail_together(s, scenario,
                  worst == OBJECTIVE_FAIL ? unmet_words(s, scenario, sums, c)
                                          : "--strict: an objective is undecided.\n",
                  c);
    c->reason = checks_objective_failure(&s->arena, &c->objectives, 1, s->strict);
}

static void sum_up(struct suite *s, const struct scenario *scenario, const struct sums *sums,
                   struct suite_case *c)
{
    const uint64_t seed = load_seed(&s->run->load, scenario);
    struct builder b;
    heading_print(builder_open(&b, &s->arena), scenario, c->runs, seed, seed + c->runs - 1);
    c->heading = builder_close(&b);
    c->summary = problem_table_of(&s->arena, &scenario->wording, &sums->problems, &sums->summary);
    c->expectations = seeds_expectation_lines(&s->arena, palette_for(report_stream(s)),
                                              s->report.is_single, scenario, sums->tallies);
    c->untested = seeds_untested_lines(&s->arena, scenario, &sums->untested, sums->tallies);
    judge_objectives(s, scenario, sums, c);
    c->has_goals = suite_has_checks(scenario) || c->objectives.count > 0;
    if (c->outcome == SUITE_PASSED)
        c->detail = c->untested;
}

/* What counts against the newest run. Only the last one shows that a fault hit in no run. */
static const struct untested *gaps_of_run(const struct untested *one, const struct untested *all,
                                          bool is_last)
{
    static const struct untested none = {0};
    if (is_last && untested_never_hit(all))
        return all;
    return one->incomplete > 0 ? one : &none;
}

/* With `--runs auto`, `seed_count` is that of the present step. This doubles it if necessary. */
static void plan_next_step(struct suite *s, const struct run_record *record, struct sums *sums,
                           const struct suite_case *c)
{
    sums->events += record->result.events;
    if (s->run->is_sequential && c->runs == s->seed_count)
        s->seed_count *= sequence_goes_on(&sums->objectives, record->scenario, sums->events,
                                          c->failed_runs > 0)
                             ? 2
                             : 1;
}

/* With `--runs auto`, only all runs together show whether a gap is too frequent. */
static void judge_gaps_together(struct suite *s, const struct scenario *scenario, struct sums *sums,
                                struct suite_case *c)
{
    gaps_excuse(&sums->untested, &sums->problems);
    if (s->strict && sums->untested.incomplete > 0)
        fail_together(s, scenario,
                      builder_format(&s->arena, "--strict: %s\n",
                                     untested_words(&s->arena, &sums->untested, UNTESTED_ALL)),
                      c);
}

static bool take_run(struct suite *s, const struct scenario *scenario,
                     const struct run_record *record, struct sums *sums, struct suite_case *c)
{
    if (record->result.status == WORLD_OUT_OF_MEMORY)
        return failure_set(&s->failure, "%s: the run needs more memory than --max-memory allows",
                           c->file);
    struct untested untested = untested_of(record);
    untested_add(&sums->untested, &untested);
    c->runs++;
    add_to_summary(record, sums);
    plan_next_step(s, record, sums, c);
    const bool is_last = c->runs == s->seed_count;
    if (s->run->is_sequential)
        untested.incomplete = 0;
    if (s->run->is_sequential && is_last)
        judge_gaps_together(s, scenario, sums, c);
    const bool skips = is_last && seeds_skip_expectation(scenario, sums->tallies);
    const struct untested *gaps = s->run->is_sequential && is_last
                                      ? &sums->untested
                                      : gaps_of_run(&untested, &sums->untested, is_last);
    const bool strict = s->strict && (untested_any(gaps) || skips);
    if (s->junit != NULL)
        note_tests(s, record, gaps, strict, c);
    const bool is_own_gap = untested.incomplete > 0 || s->seed_count == 1;
    if (!summary_passes(record, strict && is_own_gap))
        count_failure(s, record, c);
    else if (strict && !is_own_gap)
        fail_together(s, scenario,
                      seeds_strict_lines(&s->arena, record, &sums->untested, sums->tallies), c);
    return true;
}

/* The seeds of one scenario on their way through the pool. */
struct seed_work {
    struct suite *suite;
    const struct scenario *scenario;
    struct suite_case *result;
    uint64_t first_seed;
    struct pool_options options;
    struct progress progress;
    struct sums sums;
    struct store_queue queue;
    struct failure db_failure;
};

static bool is_storing(const struct suite *s)
{
    return s->run->db != NULL && !s->db_has_failed;
}

/* False: the database was refused, which ends the suite. */
static bool go_on_without_db(struct seed_work *w)
{
    struct suite *s = w->suite;
    s->db_has_failed = true;
    if (w->db_failure.user)
        return failure_set_user(&s->failure, "%s", failure_text(&w->db_failure));
    progress_end(&w->progress);
    (void) cli_say("%s; stored %s, and continuing without --db", failure_text(&w->db_failure),
                   phrase_counted(s->stored + w->queue.stored, "run").text);
    return true;
}

static bool run_seed(void *context, uint64_t number, struct pool_job *job)
{
    const struct seed_work *w = context;
    return pool_job_run(job, w->scenario, w->first_seed + number, &w->options);
}

static bool consume(void *context, uint64_t number, struct run_record *record)
{
    struct seed_work *w = context;
    struct suite *s = w->suite;
    if (record == NULL)
        return !is_storing(s) || store_queue_try(&w->queue) || go_on_without_db(w);
    if (!take_run(s, w->scenario, record, &w->sums, w->result))
        return false;
    progress_count_runs(&w->progress, number + 1, s->seed_count, w->result->failed_runs);
    const bool is_kept
        = !is_storing(s) || store_queue_add(&w->queue, record, 0) || go_on_without_db(w);
    return is_kept && (!s->run->is_sequential || number + 1 < s->seed_count);
}

static void run_seeds(struct seed_work *w)
{
    struct suite *s = w->suite;
    const bool has_objectives = scenario_objectives(&s->arena, w->scenario).count > 0;
    const bool shows_prognosis = s->json || !s->quiet;
    const uint64_t most = s->run->is_sequential ? SEQUENCE_RUNS_MAX : s->seed_count;
    const bool is_one_run = most == 1;
    const unsigned jobs = most < s->run->jobs ? (unsigned) most : s->run->jobs;
    w->options = (struct pool_options){
        .events_max = s->run->events_max,
        .memory_max = s->run->memory_max,
        .with_candidacies = s->run->db != NULL,
        .finds_prognoses = shows_prognosis || has_objectives || s->run->db != NULL,
        .progress = is_one_run && !w->progress.hidden ? &w->progress : NULL};
    const struct pool_work work = {run_seed,
                                   consume,
                                   w,
                                   .end = most,
                                   .threads = is_one_run ? 0 : jobs,
                                   .tells_of_pauses = true};
    (void) pool_work(&work, &s->failure);
    progress_end(&w->progress);
    if (is_storing(s)
        && !(store_queue_flush(&w->queue)
             && sequence_record(s->run, w->queue.store, &w->db_failure)))
        (void) go_on_without_db(w);
}

static void tell_interrupted(const struct seed_work *w)
{
    const struct suite *s = w->suite;
    const uint64_t stored = w->queue.stored;
    fprintf(text_err(), "interrupted: %" PRIu64 " of %" PRIu64 " runs are stored in %s", stored,
            s->seed_count, s->run->db);
    if (!s->is_one_file)
        fprintf(text_err(), " for %s, and %" PRIu64 " for earlier scenarios", w->result->file,
                s->stored - stored);
    else if (stored < s->seed_count)
        fprintf(text_err(), "; --seeds %" PRIu64 "..%" PRIu64 " adds the others",
                w->first_seed + stored, w->first_seed + s->seed_count - 1);
    fputc('\n', text_err());
}

static bool fits_in_memory(struct suite *s, const struct scenario *scenario, const char *file)
{
    struct worker *worker = worker_create(scenario, s->run->memory_max, NULL, 0);
    if (worker == NULL)
        return failure_set(&s->failure,
                           "%s: the cluster needs more memory than --max-memory allows", file);
    worker_free(worker);
    return true;
}

/* A store remembers its scenarios, so it must not outlive one. */
static bool run_and_store(struct suite *s, const struct scenario *scenario, struct suite_case *c)
{
    struct seed_work w = {s, scenario, c, load_seed(&s->run->load, scenario),
                          .progress = progress_begin(s->quiet)};
    w.queue = (struct store_queue){.path = s->run->db, .failure = &w.db_failure};
    w.sums.objectives.objectives = scenario_objectives(&s->arena, scenario);
    w.sums.objectives.is_sequential = s->run->is_sequential;
    s->seed_count = s->run->is_sequential ? 1 : s->seed_count;
    w.sums.tally_count = scenario->expectation_count;
    w.sums.tallies = arena_array(&s->arena, w.sums.tally_count + 1, sizeof *w.sums.tallies);
    if (!arena_check(&s->arena, &s->failure) || !fits_in_memory(s, scenario, c->file))
        return false;
    if (is_storing(s)) {
        w.queue.store = store_open(s->run->db, s->stored == 0 ? &s->failure : &w.db_failure);
        interrupt_catch();
    }
    if (!s->failure.set && (!w.db_failure.set || go_on_without_db(&w)))
        run_seeds(&w);
    s->stored += w.queue.stored;
    store_queue_close(&w.queue);
    store_close(w.queue.store);
    failure_clear(&w.db_failure);
    const bool is_interrupted = interrupt_came() && s->run->db != NULL;
    if (is_interrupted) {
        failure_clear(&s->failure);
        tell_interrupted(&w);
    } else if (!s->failure.set) {
        sum_up(s, scenario, &w.sums, c);
    }
    objective_runs_free(&w.sums.objectives);
    return !is_interrupted && !s->failure.set;
}

static void note_variants(struct suite *s, const struct scenario *scenario, unsigned count,
                          struct suite_case *c)
{
    if (s->is_one_file || count == 0 || *scenario->variant != '\0')
        return;
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    fprintf(out,
            "Only the base scenario ran. To run its %s: ", phrase_counted(count, "variant").text);
    repeat_write(out, &(struct repeat){scenario, .command = "sweep"});
    fprintf(out, "%s%s", *c->detail == '\0' ? "" : "\n", c->detail);
    c->detail = builder_close(&b);
}

static enum exit_status run_file(struct suite *s, const struct loaded *loaded,
                                 struct diagnostics *wrong, struct suite_case *c)
{
    const struct load_request *load = &s->run->load;
    enum exit_status status;
    struct scenario *scenario
        = load_scenario_into(load, loaded, load->variant, NULL, 0, wrong, &status);
    if (scenario == NULL)
        return status;
    advise(load, loaded, &scenario, 1,
           (struct advise_options){s->quiet, .is_single_run = s->seed_count == 1,
                                   .names_variants = s->is_one_file});
    status = run_and_store(s, scenario, c) ? EXIT_WELL : EXIT_MACHINE;
    note_variants(s, scenario, document_variant_count(loaded->document), c);
    scenario_free(scenario);
    return status;
}

static enum exit_status run_stored(struct suite *s, struct suite_case *c)
{
    struct loaded_run stored;
    enum exit_status status = load_stored_asked(&s->run->load, &stored);
    if (status == EXIT_WELL) {
        const struct loaded file = load_stored_file(&stored);
        c->title = builder_format(&s->arena, "%s", stored.scenario->title);
        advise(&s->run->load, &file, &stored.scenario, 1,
               (struct advise_options){.quiet = s->quiet, .is_single_run = s->seed_count == 1});
        status = run_and_store(s, stored.scenario, c) ? EXIT_WELL : EXIT_MACHINE;
    }
    load_stored_free(&stored);
    return status == EXIT_FAILED ? EXIT_USAGE : status; /* its scenario has errors */
}

/* ---- `check` --------------------------------------------------------------------------------- */

static enum exit_status check_file(struct suite *s, const struct loaded *loaded,
                                   struct check_diagnostics *found, struct suite_case *c)
{
    unsigned warnings;
    const enum exit_status status = check_loaded(s->check, loaded, found, &warnings);
    if (warnings > 0)
        c->detail = builder_format(&s->arena, "%s", phrase_counted(warnings, "warning").text);
    if (warnings > 0 && s->strict) {
        c->outcome = SUITE_FAILED;
        c->reason = "--strict: it has warnings";
    }
    return status;
}

/* ---- All files ------------------------------------------------------------------------------- */

/* False: the machine has failed. s->failure says how, unless standard error has it already. */
static bool take_file(struct suite *s, const char *path)
{
    struct suite_case c = {.file = path, .title = path, .detail = "", .command = ""};
    struct check_diagnostics found = {0};
    struct diagnostics *wrong = &found.errors;
    struct loaded loaded = {0};
    const bool is_stored = s->run != NULL && s->run->load.run != NULL;
    text_distrust(path);
    enum exit_status status
        = is_stored ? run_stored(s, &c) : load_document_into(path, &loaded, wrong);
    if (status == EXIT_WELL && !is_stored) {
        take_names(s, &loaded, &c);
        status = s->run != NULL ? run_file(s, &loaded, wrong, &c)
                                : check_file(s, &loaded, &found, &c);
    }
    if (status == EXIT_USAGE)
        refuse(s, wrong, &c);
    const bool is_only_error = s->is_one_file && c.outcome == SUITE_WRONG;
    if (is_only_error)
        diagnostics_print(wrong, text_err());
    if (s->junit != NULL && !s->is_one_file)
        c.path = suite_relative_path(c.file);
    s->arena.failed |= wrong->out_of_memory;
    load_free(&loaded);
    suite_add_case(&s->report, &s->arena, c, &found);
    if (!arena_check(&s->arena, &s->failure) || status == EXIT_MACHINE)
        return false;
    s->report.counts[c.outcome]++;
    const bool is_failure = c.outcome != SUITE_PASSED && (c.outcome != SUITE_SKIPPED || s->strict);
    if (!s->json && !is_only_error && (!s->quiet || is_failure)) {
        suite_print_case(&s->report, report_stream(s));
        (void) fflush(text_out());
    }
    return true;
}

static bool write_junit(struct suite *s)
{
    struct output junit = {0};
    if (!output_open(&junit, s->junit, &s->failure))
        return false;
    suite_print_junit(&s->report, &s->arena, s->strict, junit.file);
    const bool good = arena_check(&s->arena, &s->failure);
    return output_close(&junit, good, &s->failure) && good;
}

static enum exit_status conclude(struct suite *s)
{
    const size_t *counts = s->report.counts;
    const bool is_only_error = s->is_one_file && counts[SUITE_WRONG] > 0;
    if (s->json)
        suite_print_json(&s->report, stdout);
    else if (!s->quiet && !is_only_error)
        suite_print_total(&s->report, text_out());
    if (!s->json && !s->quiet && counts[SUITE_WRONG] == 0)
        suite_print_reason(&s->report, &s->arena, text_out());
    (void) fflush(text_out());
    if (counts[SUITE_WRONG] > 0)
        return EXIT_USAGE;
    if (counts[SUITE_FAILED] > 0)
        return EXIT_FAILED;
    if (counts[SUITE_PASSED] == 0)
        return cli_fail(EXIT_FAILED, "all scenarios were skipped, so nothing was tested");
    if (counts[SUITE_SKIPPED] > 0 && s->strict)
        return cli_fail(EXIT_FAILED, "--strict: the suite fails, because it skipped a scenario");
    return EXIT_WELL;
}

static enum exit_status take_all(struct suite *s, struct text_list arguments)
{
    struct suite_files files;
    bool good = suite_find_files(&s->arena, arguments, &files, &s->failure);
    for (size_t i = 0; good && i < files.count; i++)
        good = take_file(s, files.paths[i]);
    enum exit_status status = EXIT_MACHINE;
    if (good && s->junit != NULL)
        (void) write_junit(s);
    if (good)
        status = conclude(s);
    if (s->db_has_failed)
        status = EXIT_MACHINE;
    if (s->failure.set)
        status = cli_fail_with(&s->failure);
    suite_report_clear(&s->report);
    arena_free(&s->arena);
    return status;
}

enum exit_status suite_run(const struct run_request *request, struct text_list arguments,
                           uint64_t seed_count)
{
    const bool is_one_file = !suite_is_meant(arguments);
    struct suite s = {.run = request,
                      .is_one_file = is_one_file,
                      .seed_count = seed_count,
                      .report.is_single = is_one_file && !request->quiet,
                      .junit = request->junit,
                      .json = request->json,
                      .quiet = request->quiet,
                      .strict = request->strict};
    return take_all(&s, arguments);
}

enum exit_status suite_check(const struct check_request *request, struct text_list arguments,
                             const char *junit)
{
    struct suite s = {.check = request,
                      .report.has_diagnostics = request->json,
                      .junit = junit,
                      .json = request->json,
                      .quiet = request->quiet,
                      .strict = request->strict};
    return take_all(&s, arguments);
}
