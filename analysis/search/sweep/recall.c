/* Continues a sweep: reads the runs that its database already holds. */
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/search/sweep/sweep.h"
#include "analysis/store/changed_inputs.h"
#include "analysis/store/identity.h"
#include "analysis/store/read/metrics.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_untested.h"

struct recall {
    struct sweep_plan stored;
    uint64_t count;          /* of the part's runs so far */
    uint64_t *earlier_seeds; /* for each variant: its runs before the part so far */
    struct stored_untested untested;
    struct identity_reader identities;
    struct variant_identity *planned; /* for each variant */
};

#define SUGGESTION "nothing was written (use --replace, or give --db another file)"

/* Whether the sweep names later seeds of the stored variants, but not the seed of this run. */
static bool omits_first_seeds(const struct sweep *s, const struct named_run *row,
                              const struct sweep_plan *stored)
{
    const struct plan *plan = s->plan;
    const bool is_unsharded = stored->shard_count == 1 && plan->shard_count == 1;
    const bool has_same_variants
        = stored->variant_count == plan->variant_count && strcmp(row->variant, plan->names[0]) == 0;
    const bool ends_later
        = plan->seed_first + plan->seed_count > stored->seed_first + stored->seed_count;
    const bool can_grow = is_unsharded && has_same_variants && stored->seeds == SEEDS_FIXED;
    return can_grow && ends_later && (uint64_t) row->seed < plan->seed_first;
}

/* The last stored seed, if the sweep differs from the stored one by ending before it; or 0. */
static uint64_t omitted_last_seed(struct sweep *s, const struct recall *r)
{
    const struct plan *plan = s->plan;
    const bool is_alike = r->stored.variant_count == plan->variant_count
                          && r->stored.shard_count == 1 && plan->shard_count == 1;
    if (!is_alike || r->stored.seeds != SEEDS_FIXED)
        return 0;
    uint64_t first = UINT64_MAX, last = 0;
    struct listed_run run;
    struct selection runs = select_runs(r->identities.database, &run, &s->failure);
    while (selection_next(&runs)) {
        first = (uint64_t) run.seed < first ? (uint64_t) run.seed : first;
        last = (uint64_t) run.seed > last ? (uint64_t) run.seed : last;
    }
    const bool ends_earlier = first == plan->seed_first && last - first >= plan->seed_count;
    return selection_close(&runs) && ends_earlier ? last : 0;
}

static const char *seeds_option(struct arena *arena, uint64_t first, uint64_t last)
{
    return first == 1 ? arena_format(arena, "--runs %" PRIu64, last)
                      : arena_format(arena, "--seeds %" PRIu64 "..%" PRIu64, first, last);
}

static const char *reason_to_refuse(struct sweep *s, const struct named_run *row,
                                    const struct recall *r)
{
    const struct sweep_plan *stored = &r->stored;
    const bool is_earlier = row->id <= s->offset;
    if (!is_earlier && !sweep_plan_has(stored, row->id - s->offset, row->seed))
        return "if `run --db` added it, delete its row from the table `run` first";
    /* Without --replace, the earlier runs have only seeds before those of the stored plan. */
    if (is_earlier && stored->variant_count > 0 && (uint64_t) row->seed >= stored->seed_first)
        return "`--replace --variant` kept it from an earlier sweep, and --resume continues only "
               "the variants that were replaced";
    const uint64_t omitted = omitted_last_seed(s, r);
    if (omitted > 0)
        return arena_format(&s->arena, "name all stored seeds, at least %s",
                            seeds_option(&s->arena, s->plan->seed_first, omitted));
    if (!omits_first_seeds(s, row, stored))
        return "--resume needs the same variants, first seed and --shard, and all stored seeds. "
               "With several variants, it adds seeds only without --shard";
    const uint64_t last = s->plan->seed_first + s->plan->seed_count - 1;
    return arena_format(&s->arena, "to add seeds, name the stored ones, too: %s --resume",
                        seeds_option(&s->arena, (uint64_t) row->seed, last));
}

static bool refuse(struct sweep *s, const struct named_run *row, const struct recall *r)
{
    const char *variant = row->variant;
    const char *reason = reason_to_refuse(s, row, r);
    return failure_set_user(
        &s->failure,
        "%s: run %" PRId64 " (%s%sseed %" PRId64 ") does not belong to this sweep; %s; " SUGGESTION,
        s->db, row->id, variant, *variant == '\0' ? "" : ", ", row->seed, reason);
}

/* A stored scenario lacks the settings without a model, so it does not show such a change. */
static bool check_configuration(struct sweep *s, int64_t run,
                                const struct configuration_note *before,
                                const struct scenario *scenario)
{
    const struct configuration_note now = configuration_note_of(scenario);
    if (configuration_note_exists(before) == configuration_note_exists(&now))
        return true;
    return failure_set_user(&s->failure,
                            "%s: the extended configuration has changed since run %" PRId64
                            ", and --resume needs the same; " SUGGESTION,
                            s->db, run);
}

static bool check_identity(struct sweep *s, struct recall *r, int64_t run, unsigned variant)
{
    struct variant_identity stored;
    if (!identity_of_run(&r->identities, run, &stored))
        return false;
    const char *difference = identity_difference(&s->arena, &stored, &r->planned[variant]);
    return difference == NULL
           || failure_set_user(&s->failure,
                               "%s: run %" PRId64
                               " has %s; --resume needs the same --set; " SUGGESTION,
                               s->db, run, difference);
}

static bool count_run(struct sweep *s, const struct named_run *row, struct recall *r,
                      unsigned variant)
{
    s->before++;
    s->limited_runs += row->limited;
    const struct untested untested = stored_untested_next(&r->untested, row->id);
    if (!check_configuration(s, row->id, &untested.configuration, s->plan->scenarios[variant]))
        return false;
    untested_add(&s->series.ledgers[variant].untested, &untested);
    return check_identity(s, r, row->id, variant);
}

static uint64_t seeds_before_part(const struct sweep *s)
{
    return s->part.seed_first - s->plan->seed_first;
}

/* A run up to the offset is of a variant that --replace has kept, or of a seed before the part. */
static bool recall_earlier_run(struct sweep *s, const struct named_run *row, struct recall *r)
{
    unsigned v = 0;
    while (v < s->plan->variant_count && strcmp(row->variant, s->plan->names[v]) != 0)
        v++;
    if (v == s->plan->variant_count) {
        s->kept++;
        return true;
    }
    const uint64_t place = r->earlier_seeds[v]++;
    if (place >= seeds_before_part(s) || (uint64_t) row->seed != s->plan->seed_first + place)
        return refuse(s, row, r);
    const struct earlier_run run = {row->id, v * s->plan->seed_count + place};
    ARRAY_APPEND(&s->arena, s->earlier, s->earlier_count, run);
    return count_run(s, row, r, v);
}

/* Runs are stored in the order of their numbers, without gaps. */
static bool recall_run(struct sweep *s, const struct named_run *row, struct recall *r)
{
    if (row->id <= s->offset)
        return recall_earlier_run(s, row, r);
    const struct plan *part = &s->part;
    uint64_t index = plan_mine(part, r->count++);
    /* With `--runs auto`, a variant can end after any seed. */
    const uint64_t own = (uint64_t) (row->id - s->offset - 1);
    if (s->request->is_sequential)
        index = own % part->seed_count == 0 ? own : s->recalled + 1;
    s->recalled = index;
    if (index >= plan_run_count(part) || own != index)
        return refuse(s, row, r);
    const unsigned variant = plan_variant(part, index);
    if (strcmp(row->variant, part->names[variant]) != 0
        || row->seed != (int64_t) plan_seed(part, index))
        return refuse(s, row, r);
    return count_run(s, row, r, variant);
}

static bool recall_runs(struct sweep *s, struct database *d, const struct sweep_plan *stored)
{
    struct recall r
        = {.stored = *stored,
           .earlier_seeds = arena_array(&s->arena, s->plan->variant_count, sizeof *r.earlier_seeds),
           .planned = arena_array(&s->arena, s->plan->variant_count, sizeof *r.planned)};
    identity_open(&r.identities, d, &s->failure);
    bool good = stored_untested_open(&r.untested, d, &s->failure);
    for (unsigned v = 0; good && v < s->plan->variant_count; v++)
        good = identity_of_scenario(&r.identities, s->plan->scenarios[v], &s->arena, &r.planned[v]);
    struct named_run run;
    struct selection runs = select_named_runs(d, &run, &s->failure);
    while (good && selection_next(&runs))
        good = recall_run(s, &run, &r);
    good = selection_close(&runs) && good;
    good = identity_close(&r.identities) && good;
    return stored_untested_close(&r.untested, &s->failure) && good;
}

static bool check_seed_choice(struct sweep *s, const struct sweep_plan *before)
{
    if (before->variant_count == 0 || sweep_plan_is_auto(before) == s->request->is_sequential)
        return true;
    return failure_set_user(
        &s->failure, "%s: its sweep ran %s --runs auto, and --resume needs the same; " SUGGESTION,
        s->db, s->request->is_sequential ? "without" : "with");
}

/* Without the variants that have not begun, the database would look complete. */
static bool check_variant_count(struct sweep *s, const struct sweep_plan *before)
{
    return before->variant_count <= s->plan->variant_count
           || failure_set_user(&s->failure,
                               "%s: its sweep has %" PRIu64
                               " variants, and this one has %u; --resume needs the same --vary and "
                               "--variant; " SUGGESTION,
                               s->db, before->variant_count, s->plan->variant_count);
}

/* The stored plan becomes the part, as far as the sweep has its seeds. With fewer seeds, the runs
 * of the first variant keep their numbers, so an interrupted part can still end. A single variant
 * needs no parts, because more seeds do not change its numbers. A replacement is always one
 * part. */
static void choose_part(struct sweep *s, const struct sweep_plan *stored)
{
    const struct plan *plan = s->plan;
    const bool has_fixed_seeds = stored->seeds == SEEDS_FIXED && !s->request->is_sequential;
    const bool is_unsharded = stored->shard_count == 1 && plan->shard_count == 1;
    const bool replaces = s->request->replace || s->old_store != NULL;
    const bool has_same_variants = stored->variant_count == plan->variant_count;
    const bool reaches_it = stored->seed_first >= plan->seed_first
                            && stored->seed_first - plan->seed_first <= plan->seed_count;
    if (replaces || plan->variant_count == 1 || !has_same_variants)
        return;
    if (has_fixed_seeds && is_unsharded && reaches_it) {
        const uint64_t left = plan->seed_count - (stored->seed_first - plan->seed_first);
        s->part.seed_first = stored->seed_first;
        s->part.seed_count = stored->seed_count < left ? stored->seed_count : left;
    }
}

static bool check_earlier_count(struct sweep *s)
{
    return s->earlier_count == seeds_before_part(s) * s->plan->variant_count
           || failure_set_user(&s->failure,
                               "%s: lacks runs before seed %" PRIu64
                               ", and --resume adds only later seeds; " SUGGESTION,
                               s->db, s->part.seed_first);
}

static int compare_ids(const void *id, const void *run)
{
    const int64_t a = *(const int64_t *) id, b = ((const struct earlier_run *) run)->id;
    return (a > b) - (a < b);
}

/* Finds the index of a stored run in the whole plan. False: the run is not of this sweep. */
static bool find_index(const struct sweep *s, int64_t run, uint64_t *index)
{
    if (run > s->offset) {
        const uint64_t own = (uint64_t) (run - s->offset - 1);
        *index = plan_variant(&s->part, own) * s->plan->seed_count + seeds_before_part(s)
                 + own % s->part.seed_count;
        return own <= s->recalled;
    }
    const struct earlier_run *found
        = s->earlier_count == 0
              ? NULL
              : bsearch(&run, s->earlier, s->earlier_count, sizeof *s->earlier, compare_ids);
    *index = found != NULL ? found->index : 0;
    return found != NULL;
}

static bool check_inputs(struct sweep *s, struct database *d)
{
    const char *changed;
    return changed_input_of(d, &s->scope, &s->arena, &changed, &s->failure)
           && (changed == NULL
               || failure_set_user(&s->failure,
                                   "%s: `%s` has changed since its runs; --resume needs the same "
                                   "samples and plug-ins; " SUGGESTION,
                                   s->db, changed));
}

/* Most limits are numbers, and need no metrics. */
static double margin_in(struct sweep *s, struct database *d, const struct expression *e,
                        const struct stored_expectation *row)
{
    struct metric_value *metrics = memory_array(metric_count(), sizeof *metrics);
    double margin;
    bool is_known = expression_margin_at(e, row->value, metrics, &margin);
    if (!is_known) {
        struct stored_metric metric;
        struct selection rows = select_metrics(d, row->run, &metric, &s->failure);
        while (selection_next(&rows)) {
            const uint32_t i = metric_find(metric.name, strlen(metric.name));
            if (i < metric_count())
                metrics[i] = (struct metric_value){true, .lo = metric.value, .hi = metric.value};
        }
        is_known = selection_close(&rows) && expression_margin_at(e, row->value, metrics, &margin);
    }
    free(metrics);
    return is_known ? margin : (double) INFINITY;
}

/* See ledger_add_row(). A seed can draw its expectations. */
static double margin_of(struct sweep *s, struct database *d, const struct scenario *sc,
                        uint32_t place, const struct stored_expectation *row)
{
    double margin = (double) INFINITY;
    if (row->passed || row->sometimes || !row->has_value)
        return margin;
    struct diagnostics ignored = {0};
    struct scenario *drawn
        = scenario_draws(sc) ? scenario_of_seed(sc, (uint64_t) row->seed, &ignored) : NULL;
    const struct scenario *own = drawn != NULL ? drawn : sc;
    if (place < own->expectation_count && own->expectations[place].step == 0)
        margin = margin_in(s, d, own->expectations[place].expression, row);
    scenario_free(drawn);
    diagnostics_clear(&ignored);
    return margin;
}

static bool recall_outcomes(struct sweep *s, struct database *d)
{
    uint64_t index;
    struct stored_ending ending;
    struct selection rows = select_endings(d, &ending, &s->failure);
    while (selection_next(&rows))
        if (find_index(s, ending.run, &index)) {
            (void) ledger_add_ending(&s->series.ledgers[plan_variant(s->plan, index)], &ending);
            s->broken_runs += ending.broken;
        }
    if (!selection_close(&rows))
        return false;
    struct stored_expectation row;
    rows = select_expectations(d, &row, &s->failure);
    uint32_t place = 0;
    for (int64_t last = 0; selection_next(&rows); last = row.run) {
        place = row.run == last ? place + 1 : 0;
        if (!find_index(s, row.run, &index))
            continue;
        const unsigned v = plan_variant(s->plan, index);
        ledger_add_row(&s->series.ledgers[v], &row,
                       margin_of(s, d, s->plan->scenarios[v], place, &row));
    }
    return selection_close(&rows) && !s->failure.set;
}

bool sweep_recall(struct sweep *s)
{
    struct database *d = database_open(s->db, &s->failure);
    if (d == NULL)
        return false;
    struct sweep_plan plan;
    bool good = sweep_plan_of(d, &plan, &s->failure) && check_seed_choice(s, &plan);
    choose_part(s, &plan);
    good = good && recall_runs(s, d, &plan) && check_variant_count(s, &plan)
           && check_earlier_count(s);
    good = good && check_inputs(s, d) && recall_outcomes(s, d);
    database_close(d);
    return good;
}

void sweep_recall_forget(struct sweep *s)
{
    s->offset = 0;
    s->part = *s->plan;
    s->earlier = NULL;
    s->earlier_count = 0;
    s->recalled = 0;
    s->before = s->kept = s->limited_runs = s->broken_runs = 0;
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        ledger_close(&s->series.ledgers[v]);
        s->series.ledgers[v] = (struct ledger){.arena = &s->arena};
    }
}

struct repetition {
    struct sweep *sweep;
    const int64_t *earlier_ids; /* by variant, then by seed */
};

static bool add_causes(void *context, uint64_t index, struct run_record *record)
{
    const struct repetition *r = context;
    struct sweep *s = r->sweep;
    const unsigned v = plan_variant(s->plan, index);
    const uint64_t place = index % s->plan->seed_count, before = seeds_before_part(s);
    const int64_t id = place < before
                           ? r->earlier_ids[v * before + place]
                           : s->offset + (int64_t) (v * s->part.seed_count + place - before) + 1;
    cause_tally_add(&s->causes[v], record);
    return store_causes(s->store, record, id, &s->failure);
}

static const int64_t *earlier_ids_of(struct sweep *s)
{
    int64_t *ids = arena_array(&s->arena, s->earlier_count + 1, sizeof *ids);
    for (size_t i = 0; i < s->earlier_count; i++) {
        const uint64_t index = s->earlier[i].index, place = index % s->plan->seed_count;
        ids[plan_variant(s->plan, index) * seeds_before_part(s) + place] = s->earlier[i].id;
    }
    return ids;
}

/* Without shards, the stored runs are the first seeds of each variant. */
static enum pool_end repeat_stored_runs(struct sweep *s, const struct pool_options *options)
{
    struct repetition r = {s, earlier_ids_of(s)};
    struct pool_options again = *options;
    again.first = 0;
    again.tells_of_pauses = false;
    again.end = options->first;
    if (s->plan->shard_count > 1)
        return pool_run(s->plan, &again, add_causes, &r, &s->run_failure);
    enum pool_end end = POOL_DONE;
    for (unsigned v = 0; end == POOL_DONE && v < s->plan->variant_count; v++) {
        again.first = v * s->plan->seed_count;
        again.end = again.first + s->series.ledgers[v].runs;
        end = again.first < again.end ? pool_run(s->plan, &again, add_causes, &r, &s->run_failure)
                                      : POOL_DONE;
    }
    return end;
}

enum pool_end sweep_recall_causes(struct sweep *s, const struct pool_options *options)
{
    if (s->causes == NULL || s->before == 0)
        return POOL_DONE;
    if (!s->request->quiet)
        fprintf(stderr, "repeating %" PRIu64 " stored runs to find their root causes\n", s->before);
    if (!store_begin(s->store, &s->failure))
        return POOL_STOPPED;
    const enum pool_end end = repeat_stored_runs(s, options);
    return !s->failure.set && store_commit(s->store, &s->failure) ? end : POOL_STOPPED;
}
