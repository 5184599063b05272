#include "analysis/run/seeds.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/progress.h"
#include "analysis/base/text.h"
#include "analysis/compare/objectives/checks.h"
#include "analysis/compare/objectives/objective_runs.h"
#include "analysis/compare/variants/gaps.h"
#include "analysis/explain/changes/goals.h"
#include "analysis/problems/untested.h"
#include "analysis/run/seed_lines.h"
#include "analysis/run/sequence.h"
#include "analysis/runner/pool.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/heading.h"
#include "analysis/runner/summary/summary.h"
#include "analysis/runner/summary/tally.h"
#include "analysis/store/queue.h"
#include "sim/steps/step.h"

#define STRICT_REASON "--strict: not everything was tested"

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

static const char *repeat_all(struct suite *s, const struct scenario *scenario,
                              const struct suite_case *c)
{
    const uint64_t first = c->seeds.first;
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    repeat_write(out, &(struct repeat){.scenario = scenario});
    fprintf(out, " --seeds %" PRIu64 "..%" PRIu64 "%s", first, first + c->seeds.count - 1,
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
    c->command = repeat_all(s, scenario, c);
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
    objectives_print(builder_open(&b, &s->arena), palette_for(suite_stream(s)), &s->arena,
                     &c->objectives, s->report.is_single ? OBJECTIVE_PASS : OBJECTIVE_TOO_FEW_RUNS);
    c->objective_lines = builder_close(&b);
    c->tests.strict = s->strict;
    if (c->tests.count > 0)
        objectives_add_cases(&c->tests, &c->objectives, c->tests.cases[0].classname,
                             repeat_all(s, scenario, c));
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
    const uint64_t seed = c->seeds.first;
    struct builder b;
    heading_print(builder_open(&b, &s->arena), scenario, c->runs, seed, seed + c->runs - 1);
    c->heading = builder_close(&b);
    c->summary = problem_table_of(&s->arena, &scenario->wording, &sums->problems, &sums->summary);
    c->expectations = seeds_expectation_lines(&s->arena, palette_for(suite_stream(s)),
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

/* With `--runs auto`, `seeds.count` is that of the present step. This doubles it if necessary. */
static void plan_next_step(const struct run_record *record, struct sums *sums, struct suite_case *c)
{
    sums->events += record->result.events;
    if (c->seeds.is_auto && c->runs == c->seeds.count)
        c->seeds.count *= sequence_goes_on(&sums->objectives, record->scenario, sums->events,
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
    plan_next_step(record, sums, c);
    const bool is_last = c->runs == c->seeds.count;
    if (c->seeds.is_auto)
        untested.incomplete = 0;
    if (c->seeds.is_auto && is_last)
        judge_gaps_together(s, scenario, sums, c);
    const bool skips = is_last && seeds_skip_expectation(scenario, sums->tallies);
    const struct untested *gaps = c->seeds.is_auto && is_last
                                      ? &sums->untested
                                      : gaps_of_run(&untested, &sums->untested, is_last);
    const bool strict = s->strict && (untested_any(gaps) || skips);
    if (s->junit != NULL)
        note_tests(s, record, gaps, strict, c);
    const bool is_own_gap = untested.incomplete > 0 || c->seeds.count == 1;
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
    progress_count_runs(&w->progress, number + 1, w->result->seeds.count, w->result->failed_runs);
    const bool is_kept
        = !is_storing(s) || store_queue_add(&w->queue, record, 0) || go_on_without_db(w);
    return is_kept && (!w->result->seeds.is_auto || number + 1 < w->result->seeds.count);
}

static void run_seeds(struct seed_work *w)
{
    struct suite *s = w->suite;
    const bool has_objectives = scenario_objectives(&s->arena, w->scenario).count > 0;
    const bool shows_prognosis = s->json || !s->quiet;
    const uint64_t most = w->result->seeds.is_auto ? SEQUENCE_RUNS_MAX : w->result->seeds.count;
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
             && sequence_record(w->result->seeds.is_auto, w->queue.store, &w->db_failure)))
        (void) go_on_without_db(w);
}

static void tell_interrupted(const struct seed_work *w)
{
    const struct suite *s = w->suite;
    const uint64_t stored = w->queue.stored;
    fprintf(text_err(), "interrupted: %" PRIu64 " of %" PRIu64 " runs are stored in %s", stored,
            w->result->seeds.count, s->run->db);
    if (!s->is_one_file)
        fprintf(text_err(), " for %s, and %" PRIu64 " for earlier scenarios", w->result->file,
                s->stored - stored);
    else if (stored < w->result->seeds.count)
        fprintf(text_err(), "; --seeds %" PRIu64 "..%" PRIu64 " adds the others",
                w->first_seed + stored, w->first_seed + w->result->seeds.count - 1);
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
bool suite_run_seeds(struct suite *s, const struct scenario *scenario, struct seed_range seeds,
                     struct suite_case *c)
{
    c->seeds = seeds;
    struct seed_work w = {s, scenario, c, seeds.first, .progress = progress_begin(s->quiet)};
    w.queue = (struct store_queue){.path = s->run->db, .failure = &w.db_failure};
    w.sums.objectives.objectives = scenario_objectives(&s->arena, scenario);
    w.sums.objectives.is_sequential = seeds.is_auto;
    c->seeds.count = seeds.is_auto ? 1 : seeds.count;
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
