#define _XOPEN_SOURCE 700 /* realpath() */

#include "analysis/search/against/pair.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/interrupt.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/text.h"
#include "analysis/checks/checks.h"
#include "analysis/runner/sequence.h"
#include "analysis/runner/warnings.h"
#include "analysis/search/against/earlier.h"
#include "analysis/suite/caveats.h"
#include "analysis/suite/seeds.h"
#include "scenarios/language/read/variants.h"

/* A comparison announces more seeds once it has used about this part of a limit. */
#define LONG_PART_OF_LIMIT 16u

const char *pair_make_folder(struct arena *arena, struct failure *failure)
{
    char real[PATH_MAX];
    const char *root = getenv("TMPDIR");
    root = root == NULL || *root == '\0' ? "/tmp" : root;
    int error = realpath(root, real) == NULL ? errno : 0;
    char *folder = arena_format(arena, "%s/conclave-XXXXXX", error == 0 ? real : root);
    interrupt_catch();
    if (error == 0)
        error = leftovers_make_folder(folder);
    if (error == 0)
        return folder;
    failure_set(failure, "%s: cannot make a folder for the runs: %s; set TMPDIR", root,
                strerror(error));
    return NULL;
}

void pair_open(struct pair *p, const struct sweep_request *sweep,
               const struct regression_request *request, const char *folder)
{
    static const char *const names[] = {[SIDE_OLD] = "old", [SIDE_NEW] = "new"};
    *p = (struct pair){.request = *request};
    p->request.set = sweep->plan.load.set;
    for (unsigned i = 0; i < SIDE_COUNT; i++) {
        struct sweep_request *own = &p->sides[i].request;
        *own = *sweep;
        own->db = p->request.paths[i] = arena_format(&p->arena, "%s/%s.db", folder, names[i]);
        own->plan.load.path = request->files[i];
        own->plan.shard_count = 1; /* also in an array job */
    }
    p->sides[SIDE_OLD].request.plan.load.set = (struct text_list){0};
    if (sweep->plan.load.strict_warnings != NULL)
        p->sides[SIDE_NEW].request.plan.load.strict_warnings = &p->warnings;
}

static void select_base_and_variants(struct arena *arena, struct pair_side *own)
{
    struct plan_request *request = &own->request.plan;
    const unsigned count = document_variant_count(own->loaded.document);
    if (request->variants.count > 0 || seeds_need_variant(&request->load, &own->loaded))
        return;
    const char **names = arena_array(arena, (size_t) count + 2, sizeof *names);
    for (unsigned i = 0; i < count; i++)
        names[i + 1] = document_variant_name(own->loaded.document, i);
    request->variants = (struct text_list){names, count + 1};
}

static enum exit_status plan_old_variants(struct pair *p)
{
    struct pair_side *old = &p->sides[SIDE_OLD];
    struct plan *plan = &old->plan;
    struct plan_request request = old->request.plan;
    *plan = (struct plan){.seed_first = request.seed_first, .seed_count = request.seed_count};
    enum exit_status status = plan_choose_shard(&request, plan);
    for (size_t i = 0; status == EXIT_WELL && i < p->old_variant_count; i++) {
        const char *const *names = p->old_variants[i].names;
        request.variants = (struct text_list){&names[SIDE_OLD], 1};
        request.load.set = p->old_variants[i].set;
        status = plan_add_file(&request, &old->loaded, plan);
        if (status == EXIT_WELL)
            plan->scenarios[i]->variant = plan->names[i]
                = arena_format(&plan->arena, "%s", names[SIDE_NEW] != NULL ? names[SIDE_NEW] : "");
    }
    if (status != EXIT_WELL)
        plan_free(plan);
    return status;
}

enum exit_status pair_load(struct pair *p, enum regression_side side)
{
    struct pair_side *own = &p->sides[side];
    enum exit_status status = load_document(own->request.plan.load.path, &own->loaded);
    if (status == EXIT_WELL && side == SIDE_NEW && p->tests_base)
        select_base_and_variants(&p->arena, own);
    if (status == EXIT_WELL)
        status = side == SIDE_OLD && p->old_variant_count > 0
                     ? plan_old_variants(p)
                     : plan_make(&own->request.plan, &own->loaded, &own->plan);
    own->has_plan = status == EXIT_WELL;
    return status;
}

void pair_close(struct pair *p)
{
    regression_close(&p->regression);
    for (struct pair_side *side = p->sides; side < p->sides + SIDE_COUNT; side++) {
        if (side->has_sweep)
            sweep_end(&side->sweep, false);
        if (side->has_plan)
            plan_free(&side->plan);
        load_free(&side->loaded);
    }
    arena_free(&p->arena);
}

/* ---- The runs -------------------------------------------------------------------------------- */

static enum exit_status begin(struct pair_side *side)
{
    struct sweep *s = &side->sweep;
    side->has_sweep = true;
    const bool is_ready
        = sweep_begin(s, &side->request, &side->plan, side->request.db)
          && sweep_store_plan(s, side->request.is_sequential ? SEEDS_CHOSEN : SEEDS_FIXED);
    s->series.progress = progress_begin(false); /* once, because it counts the runs of all steps */
    return is_ready ? EXIT_WELL : cli_fail_with(&s->failure);
}

static enum exit_status status_after(struct sweep *s, enum pool_end end)
{
    progress_end(&s->series.progress);
    if (s->failure.set)
        return cli_fail_with(&s->failure);
    if (end == POOL_INTERRUPTED)
        return cli_fail(EXIT_FAILED, "interrupted");
    return end == POOL_DONE ? EXIT_WELL : cli_fail_with(&s->run_failure);
}

static enum exit_status extend(struct sweep *s, uint64_t seeds)
{
    return status_after(s, series_extend(&s->series, seeds));
}

/* A failure ends the comparison of the metrics. The objectives of a variant get runs until they are
 * decided, or until that variant fails a check, as in a sweep. */
static enum sequence_need need_of(struct pair *p, uint64_t seeds)
{
    struct regression *r = &p->regression;
    const struct checks checks
        = regression_checks(r, (struct check_rules){.is_shard = true}, &r->arena);
    const bool has_failed = r->shifts[SHIFT_WORSE] > 0 || checks.variants_with[CHECK_FAILED] > 0;
    /* "No regression" is an expectation, too: that no rare failure is new. */
    enum sequence_need need
        = sequence_need_of((struct sequence_state){.runs = seeds,
                                                   .has_failed = has_failed,
                                                   .is_undecided = r->shifts[SHIFT_UNCLEAR] > 0,
                                                   .has_expectations = true});
    for (uint32_t i = 0; i < r->variant_count; i++) {
        const enum sequence_need own = checks_need(&checks, i, r->variants[i].runs[SIDE_NEW].count);
        if (own > need && (own == SEQUENCE_NEEDS_DECISION || !has_failed))
            need = own;
    }
    /* The test's own runs replace the search for rare failures. */
    return p->own_runs > 0 && need != SEQUENCE_NEEDS_DECISION ? SEQUENCE_NEEDS_NOTHING : need;
}

/* Each file may have as many events as in a sweep of its own. */
static enum sequence_limit limit_of(const struct sweep *old, const struct sweep *new,
                                    uint64_t seeds, uint64_t events_max)
{
    const uint64_t of_old = series_next_events(&old->series, seeds),
                   of_new = series_next_events(&new->series, seeds);
    return sequence_limit_of(seeds, of_old > of_new ? of_old : of_new, events_max);
}

/* Such a step can take minutes, and the log of a job shows no other progress. */
static void announce_doubling(const struct pair *p, uint64_t seeds, uint64_t events_max)
{
    const struct sweep *old = &p->sides[SIDE_OLD].sweep, *new = &p->sides[SIDE_NEW].sweep;
    if (seeds >= SEQUENCE_RUNS_MAX / LONG_PART_OF_LIMIT
        || limit_of(old, new, seeds, events_max / LONG_PART_OF_LIMIT) != SEQUENCE_GOES_ON)
        (void) cli_say("note: %s: undecided after %s; running %s, of at most %s",
                       p->request.files[SIDE_NEW], phrase_counted(seeds, "seed").text,
                       phrase_count(2 * seeds).text, phrase_count(SEQUENCE_RUNS_MAX).text);
}

/* Reading the databases costs about as much as the runs, so it begins only when all runs are there
 * that a pass needs in any case. The last reading stays as the result. */
static enum exit_status run_both(struct pair *p)
{
    struct sweep *old = &p->sides[SIDE_OLD].sweep, *new = &p->sides[SIDE_NEW].sweep;
    const bool is_sequential = new->request->is_sequential;
    const uint64_t most = series_events_max(&new->series);
    uint64_t first = 1; /* each step commits and opens both databases */
    while (2 * first <= p->own_runs)
        first *= 2;
    p->request.rate_work = (struct rate_work){new->request->pool.jobs, .is_quiet = true};
    for (uint64_t seeds = is_sequential ? first : new->plan->seed_count;;) {
        enum exit_status status = extend(old, seeds);
        if (status == EXIT_WELL)
            status = extend(new, seeds);
        if (status != EXIT_WELL)
            return status;
        const enum sequence_limit limit
            = is_sequential ? limit_of(old, new, seeds, most) : SEQUENCE_GOES_ON;
        p->request.is_at_limit = limit != SEQUENCE_GOES_ON;
        const bool is_early = seeds < SEQUENCE_FIRST_LOOK && !p->request.is_at_limit;
        if (is_sequential && (is_early || seeds < p->own_runs)) {
            /* The limits are those of `--runs auto`, and must not cut the test's own runs. */
            seeds = p->request.is_at_limit ? p->own_runs : 2 * seeds;
            continue;
        }
        if (!regression_read(&p->regression, &p->request, &new->failure))
            return cli_fail_with(&new->failure);
        const enum sequence_need need = is_sequential ? need_of(p, seeds) : SEQUENCE_NEEDS_NOTHING;
        if (!sequence_goes_on(need, limit, seeds, most))
            return EXIT_WELL;
        if (need == SEQUENCE_NEEDS_DECISION)
            announce_doubling(p, seeds, most);
        regression_close(&p->regression);
        seeds *= 2;
    }
}

/* Runs cannot show a change in a part of the configuration that is not simulated. */
static void print_notes_of_bases(const struct plan *plan)
{
    struct arena arena = {0};
    const char *notes = "";
    for (unsigned v = 0; v < plan->variant_count; v++)
        notes
            = caveats_join_notes(&arena, notes, caveats_of_bases(&arena, plan->scenarios[v]).notes);
    fputs(notes, text_err());
    arena_free(&arena);
}

void pair_warn(struct pair *p)
{
    struct pair_side *new = &p->sides[SIDE_NEW];
    warnings_report(&new->request.plan.load, &new->loaded, new->plan.scenarios,
                    new->plan.variant_count, (struct warnings_options){0});
    print_notes_of_bases(&new->plan);
    p->request.is_warned = load_is_warned(&new->request.plan.load);
}

enum exit_status pair_run(struct pair *p)
{
    enum exit_status status = EXIT_WELL;
    pair_warn(p);
    for (unsigned i = SIDE_OLD; status == EXIT_WELL && i < SIDE_COUNT; i++) {
        p->sides[i].request.pool.watches_safety = true;
        status = begin(&p->sides[i]);
    }
    return status == EXIT_WELL ? run_both(p) : status;
}

static enum exit_status compare_pair(struct pair *p, const struct against_outputs *to)
{
    enum exit_status status = pair_load(p, SIDE_OLD);
    if (status == EXIT_WELL)
        status = pair_load(p, SIDE_NEW);
    if (status == EXIT_WELL)
        status = pair_run(p);
    return status == EXIT_WELL ? against_answer(&p->regression, to, NULL) : status;
}

enum exit_status against_file(const struct sweep_request *sweep,
                              const struct regression_request *request,
                              const struct against_outputs *to)
{
    struct arena arena = {0};
    struct failure failure = {0};
    struct pair p;
    const char *folder = pair_make_folder(&arena, &failure);
    if (folder == NULL) {
        arena_free(&arena);
        return cli_fail_with(&failure);
    }
    earlier_allow_bases(&arena, request->files[SIDE_NEW], request->files[SIDE_OLD]);
    pair_open(&p, sweep, request, folder);
    const enum exit_status status = compare_pair(&p, to);
    pair_close(&p);
    leftovers_remove_folder(folder);
    arena_free(&arena);
    return status;
}
