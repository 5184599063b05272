#include "analysis/suite/seeds.h"

#include <inttypes.h>

#include "analysis/base/array.h"
#include "analysis/base/interrupt.h"
#include "analysis/store/queue.h"
#include "analysis/suite/case.h"
#include "scenarios/language/read/runs.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/text/yaml.h"

/* ---- Variants -------------------------------------------------------------------------------- */

static bool is_valid_as_written(const struct loaded *loaded, const char *variant)
{
    struct scenario *s = load_if_right(&(struct load_request){0}, loaded, variant);
    const bool is_valid = s != NULL;
    scenario_free(s);
    return is_valid;
}

/* --set is meant for the base of an experiment, and need not suit the variants that do not run. */
static bool is_fault_of_file(const struct load_request *load, const struct loaded *loaded,
                             const char *invalid)
{
    return load->set.count == 0
           || (!is_valid_as_written(loaded, invalid) && is_valid_as_written(loaded, NULL));
}

/* They matter if the base or one of them has goals, or if one makes the file invalid. */
static bool variants_matter(const struct load_request *load, const struct loaded *loaded,
                            const struct scenario *base)
{
    bool matter = base != NULL && scenario_has_goals(base);
    for (unsigned i = 0; !matter && i < document_variant_count(loaded->document); i++) {
        const char *name = document_variant_name(loaded->document, i);
        struct scenario *s = load_if_right(load, loaded, name);
        matter = s != NULL ? scenario_has_goals(s) : is_fault_of_file(load, loaded, name);
        scenario_free(s);
    }
    return matter;
}

/* A base or --set can have the key that the file leaves to its variants. */
bool seeds_need_variant(const struct load_request *load, const struct loaded *loaded)
{
    if (!document_needs_variant(loaded->document))
        return false;
    struct diagnostics ignored = {0};
    const struct document *whole = load_with_bases(load, loaded, NULL, 0, &ignored);
    struct scenario *base = load_if_right(load, loaded, NULL);
    const bool needs = base == NULL && whole != NULL && document_needs_variant(whole);
    scenario_free(base);
    diagnostics_clear(&ignored);
    return needs;
}

static enum exit_status add_scenario(const struct load_request *load, const struct loaded *loaded,
                                     const char *variant, struct plan *plan,
                                     struct diagnostics *wrong)
{
    enum exit_status status;
    struct scenario *s = load_scenario_into(load, loaded, variant, NULL, 0, wrong, &status);
    if (s == NULL)
        return status;
    ARRAY_APPEND(&plan->arena, plan->scenarios, plan->variant_count, s);
    return EXIT_WELL;
}

enum exit_status seeds_plan(const struct run_request *request, const struct loaded *loaded,
                            struct plan *plan, struct diagnostics *wrong)
{
    const struct load_request *load = &request->load;
    const struct document *document = loaded->document;
    const bool selects = load->variant != NULL;
    const bool lacks_base
        = !selects && seeds_need_variant(load, loaded) && variants_matter(load, loaded, NULL);
    enum exit_status status
        = lacks_base ? EXIT_WELL : add_scenario(load, loaded, load->variant, plan, wrong);
    if (status != EXIT_WELL || selects)
        return status;
    if (!lacks_base && !variants_matter(load, loaded, plan->scenarios[0]))
        return EXIT_WELL;
    for (unsigned i = 0; status == EXIT_WELL && i < document_variant_count(document); i++)
        status = add_scenario(load, loaded, document_variant_name(document, i), plan, wrong);
    if (plan->variant_count > 0)
        wrong->unfit = 0; /* to skip the file would hide the scenarios that can run */
    return status;
}

void seeds_note_variants(const struct plan *plan, const struct loaded *loaded,
                         struct check_list *list)
{
    const unsigned count = document_variant_count(loaded->document);
    if (count > 0 && plan->variant_count == 1 && *plan->scenarios[0]->variant == '\0')
        check_list_add_text(
            list, MARK_NOTE,
            arena_format(list->arena,
                         "only the base ran; for its %s, use --variant or `conclave sweep`",
                         phrase_counted(count, "variant").text));
}

/* ---- Seeds ----------------------------------------------------------------------------------- */

bool seeds_follow_runs(const struct run_request *request, const struct scenario *scenario)
{
    return request->leaves_seeds_open && runs_are_wanted(scenario_runs(scenario));
}

static struct wanted_runs seeds_of(const struct run_request *request,
                                   const struct scenario *scenario)
{
    if (seeds_follow_runs(request, scenario))
        return scenario_runs(scenario);
    if (request->is_sequential)
        return (struct wanted_runs){1, .is_auto = true};
    return (struct wanted_runs){load_seed(&request->load, scenario), request->seed_count, false};
}

void seeds_open(struct series *series, const struct run_request *request, struct plan *plan)
{
    series->plan = plan;
    series->keeps_details = true;
    series->options = (struct pool_options){.jobs = request->jobs,
                                            .events_max = request->events_max,
                                            .memory_max = request->memory_max,
                                            .with_candidacies = request->db != NULL,
                                            .finds_tails = true,
                                            .tells_of_pauses = true};
    series->progress = progress_begin(request->quiet);
    series_open(series);
    plan->shard_count = 1;
    for (struct run_sums *own = series->sums; own < series->sums + plan->variant_count; own++) {
        const struct wanted_runs runs = seeds_of(request, own->scenario);
        const uint64_t most = runs.is_auto ? SEQUENCE_RUNS_MAX : runs.count;
        plan->seed_count = most > plan->seed_count ? most : plan->seed_count;
        series->wanted += runs.count;
        own->first_seed = runs.first_seed;
        own->wanted = runs.count;
        own->is_decided = !runs.is_auto;
        own->objectives.objectives = scenario_objectives(series->arena, own->scenario);
        own->objectives.is_sequential = runs.is_auto;
        own->objectives.selects_seed = request->selects_seed;
    }
    if (plan->seed_count == 1) { /* the progress then shows how far each run is */
        series->options.jobs = 0;
        series->options.progress = series->progress.hidden ? NULL : &series->progress;
    }
}

static bool look(struct series *series, enum sequence_need *need)
{
    for (struct run_sums *own = series->sums; own < series->sums + series->plan->variant_count;
         own++) {
        if (own->is_decided)
            continue;
        struct arena arena = {0};
        const struct objective_verdicts objectives = objectives_judge(&arena, &own->objectives);
        const struct checks checks
            = checks_judge(&arena, own->ledger, &objectives, 1, (struct check_rules){0});
        const enum sequence_need its = sequence_need_of((struct sequence_state){
            .runs = own->wanted,
            .has_failed = checks.variants->has_failed,
            .is_undecided = objectives_need_runs(&objectives),
            /* Without any goal, the runs look for a violated invariant. */
            .has_expectations = checks.expectation_count > 0 || objectives.count == 0});
        arena_free(&arena);
        own->is_decided = its == SEQUENCE_NEEDS_NOTHING;
        *need = its > *need ? its : *need;
    }
    return true;
}

/* A selected seed repeats one run, and judges no objective. */
static bool estimate_rates(struct series *series, const struct run_request *request)
{
    const struct rate_work work = {request->jobs, .is_quiet = series->progress.hidden};
    for (unsigned v = 0; v < series->plan->variant_count && !request->selects_seed; v++)
        if (!objective_runs_estimate(&series->sums[v].objectives, series->sums[v].scenario,
                                     RATE_DECIDE, work, series->arena, series->failure))
            return false;
    return true;
}

enum pool_end seeds_run(struct series *series, const struct run_request *request)
{
    const unsigned count = series->plan->variant_count;
    bool is_auto = false;
    for (unsigned v = 0; v < count; v++)
        is_auto |= !series->sums[v].is_decided;
    if (!estimate_rates(series, request))
        return interrupt_came() ? POOL_INTERRUPTED : POOL_FAILED;
    /* The variants must not cost the base any runs, so each adds to the limit. */
    const enum pool_end end = is_auto
                                  ? series_run_auto(series, count * series_events_max(series), look)
                                  : series_extend(series, 0);
    progress_end(&series->progress);
    if (end == POOL_INTERRUPTED)
        (void) failure_set(series->failure, "interrupted");
    if (end != POOL_DONE)
        return end;
    for (unsigned v = 0; v < count; v++) {
        series->objectives[v] = objectives_judge(series->arena, &series->sums[v].objectives);
        distributions_compute(&series->sums[v].distributions);
    }
    const struct scenario *first = series->plan->scenarios[0];
    const bool has_variants
        = *first->variant != '\0' || yaml_find(scenario_tree(first), "variants", NULL) != NULL;
    series_judge(series, (struct check_rules){.lacks_variants = has_variants && count == 1,
                                              .is_warned = load_is_warned(&request->load),
                                              .selects_seed = request->selects_seed});
    return POOL_DONE;
}

/* ---- The database ---------------------------------------------------------------------------- */

/* The runs of one file on their way to the database. */
struct seed_work {
    struct suite *suite;
    const char *file;
    struct series series;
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
    progress_end(&w->series.progress);
    (void) cli_say("%s; stored %s, and continuing without --db", failure_text(&w->db_failure),
                   phrase_counted(s->stored + w->queue.stored, "run").text);
    return true;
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

static bool keep(void *context, uint64_t, struct run_record *record)
{
    struct seed_work *w = context;
    struct suite *s = w->suite;
    if (record == NULL)
        return !is_storing(s) || store_queue_try(&w->queue) || go_on_without_db(w);
    if (record->result.status == WORLD_OUT_OF_MEMORY)
        return failure_set(&s->failure, "%s: the run needs more memory than --max-memory allows",
                           w->file);
    return !is_storing(s) || store_queue_add(&w->queue, record, 0) || go_on_without_db(w);
}

static void tell_interrupted(const struct seed_work *w)
{
    const struct suite *s = w->suite;
    const struct series *series = &w->series;
    const uint64_t stored = w->queue.stored, first = series->sums->first_seed;
    uint64_t planned = 0;
    for (unsigned v = 0; v < series->plan->variant_count; v++)
        planned += series->sums[v].wanted;
    fprintf(text_err(), "interrupted: %" PRIu64 " of %" PRIu64 " runs are stored in %s", stored,
            planned, s->run->db);
    if (!s->is_one_file)
        fprintf(text_err(), " for %s, and %" PRIu64 " for earlier scenarios", w->file,
                s->stored - stored);
    else if (stored < planned && series->plan->variant_count == 1)
        fprintf(text_err(), "; --seeds %" PRIu64 "..%" PRIu64 " adds the others", first + stored,
                first + planned - 1);
    fputc('\n', text_err());
}

/* A store remembers its scenarios, so it must not outlive one. */
bool suite_run_seeds(struct suite *s, struct plan *plan, const char *warnings, struct suite_case *c)
{
    struct seed_work w = {s, c->file, .series = {&s->arena, .failure = &s->failure, .keep = keep}};
    w.series.context = &w;
    w.series.warnings = warnings;
    w.queue = (struct store_queue){.path = s->run->db, .failure = &w.db_failure};
    seeds_open(&w.series, s->run, plan);
    for (unsigned v = 0; (s->report.is_single || s->json) && v < plan->variant_count; v++)
        w.series.sums[v].distributions = distributions_open(&s->arena, s->run, plan->scenarios[v]);
    if (is_storing(s)) {
        w.queue.store = store_open(s->run->db, s->stored == 0 ? &s->failure : &w.db_failure);
        interrupt_catch();
    }
    if (!s->failure.set && (!w.db_failure.set || go_on_without_db(&w))) {
        const bool is_auto = w.series.sums->objectives.is_sequential;
        (void) seeds_run(&w.series, s->run);
        if (is_storing(s)
            && !(store_queue_flush(&w.queue) && record_auto(is_auto, w.queue.store, &w.db_failure)))
            (void) go_on_without_db(&w);
    }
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
            run_note_mixed_runs(s->run->db);
        if (series_explain(&w.series, NULL, &s->failure))
            case_describe(&w.series, s->run, !s->report.is_single, c);
    }
    series_close(&w.series);
    return !is_interrupted && !s->failure.set;
}
