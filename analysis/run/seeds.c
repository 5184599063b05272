#include "analysis/run/seeds.h"

#include <inttypes.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/progress.h"
#include "analysis/run/case.h"
#include "analysis/run/distributions.h"
#include "analysis/run/sums.h"
#include "analysis/runner/pool.h"
#include "analysis/runner/sequence.h"
#include "analysis/store/queue.h"
#include "analysis/store/writer.h"

/* The seeds of one scenario on their way through the pool. */
struct seed_work {
    struct suite *suite;
    const struct scenario *scenario;
    struct suite_case *result;
    uint64_t first_seed;
    struct pool_options options;
    struct progress progress;
    uint64_t planned; /* with `auto`, the runs of the present step */
    struct run_sums sums;
    struct distributions distributions;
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

/* `--runs auto`: whether the runs so far should be doubled. Names a limit that forbids it. */
static bool needs_more_runs(struct run_sums *sums)
{
    const uint64_t runs = sums->ledger->runs, most = sequence_events_max(sums->scenario);
    const enum sequence_limit limit = sequence_limit_of(runs, 2 * sums->events, most);
    if (runs < SEQUENCE_FIRST_LOOK && limit == SEQUENCE_GOES_ON)
        return true;
    struct arena arena = {0};
    const struct checks checks = run_sums_judge(sums, &arena);
    const struct sequence_state state
        = {.runs = runs,
           .has_failed = checks.variants->has_failed,
           .is_undecided = objectives_need_runs(checks.objectives),
           /* Without any goal, the runs look for a violated invariant. */
           .has_expectations = checks.expectation_count > 0 || !checks.has_objectives};
    arena_free(&arena);
    return sequence_goes_on(sequence_need_of(state), limit, runs, most);
}

/* Notes `auto` in a database that has no sweep. False with *failure. */
static bool record_auto(bool is_auto, struct store *store, struct failure *failure)
{
    struct sweep_plan plan;
    if (!is_auto)
        return true;
    if (!store_read_plan(store, &plan, failure))
        return false;
    const struct sweep_plan own = {1, 1, 0, 1, SEEDS_CHOSEN};
    return plan.variant_count > 0 || store_plan(store, &own, NULL, failure);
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
    if (record->result.status == WORLD_OUT_OF_MEMORY)
        return failure_set(&s->failure, "%s: the run needs more memory than --max-memory allows",
                           w->result->file);
    run_sums_add(&w->sums, record);
    distributions_add(&w->distributions, record);
    w->result->runs = number + 1;
    if (w->sums.is_auto && w->result->runs == w->planned) {
        progress_end(&w->progress); /* a note may follow */
        w->planned *= needs_more_runs(&w->sums) ? 2 : 1;
    }
    progress_count_runs(&w->progress, w->result->runs, w->planned, w->sums.failed.count);
    const bool is_kept
        = !is_storing(s) || store_queue_add(&w->queue, record, 0) || go_on_without_db(w);
    return is_kept && (!w->sums.is_auto || w->result->runs < w->planned);
}

static void run_seeds(struct seed_work *w)
{
    struct suite *s = w->suite;
    const uint64_t most = w->result->seeds.count;
    const bool is_one_run = most == 1;
    const unsigned jobs = most < s->run->jobs ? (unsigned) most : s->run->jobs;
    w->options = (struct pool_options){.events_max = s->run->events_max,
                                       .memory_max = s->run->memory_max,
                                       .with_candidacies = s->run->db != NULL,
                                       .finds_tails = true,
                                       .progress
                                       = is_one_run && !w->progress.hidden ? &w->progress : NULL};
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
             && record_auto(w->sums.is_auto, w->queue.store, &w->db_failure)))
        (void) go_on_without_db(w);
}

static void tell_interrupted(const struct seed_work *w)
{
    const struct suite *s = w->suite;
    const uint64_t stored = w->queue.stored;
    fprintf(text_err(), "interrupted: %" PRIu64 " of %" PRIu64 " runs are stored in %s", stored,
            w->planned, s->run->db);
    if (!s->is_one_file)
        fprintf(text_err(), " for %s, and %" PRIu64 " for earlier scenarios", w->result->file,
                s->stored - stored);
    else if (stored < w->planned)
        fprintf(text_err(), "; --seeds %" PRIu64 "..%" PRIu64 " adds the others",
                w->first_seed + stored, w->first_seed + w->planned - 1);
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
    w.planned = seeds.is_auto ? 1 : seeds.count;
    w.sums = (struct run_sums){&s->arena, s->run, scenario, seeds.is_auto,
                               .is_single_run = seeds.count == 1};
    run_sums_open(&w.sums);
    if (s->report.is_single || s->json)
        w.distributions = distributions_open(&s->arena, s->run, scenario);
    if (!fits_in_memory(s, scenario, c->file))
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
        if (is_storing(s))
            run_note_other_texts(s->run->db);
        distributions_compute(&w.distributions);
        c->distributions = w.distributions;
        (void) case_describe(&w.sums, !s->report.is_single, c, &s->failure);
    }
    distributions_close(&w.distributions);
    run_sums_close(&w.sums);
    return !is_interrupted && !s->failure.set;
}
