#include "analysis/search/against/old_version.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/runner/batch.h"
#include "analysis/runner/sequence.h"
#include "analysis/search/against/fault_keys.h"
#include "analysis/search/against/partners.h"
#include "analysis/suite/seeds.h"
#include "analysis/variants/conditions.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/systems/system.h"

#define LOST "cannot compare it with its old version"

struct examination {
    struct suite_outcomes *suite;
    struct pair *pair;
    struct test_outcome *outcome;
    const struct plan *new;
    struct loaded old;
    struct partner_variants variants[SIDE_COUNT];
    struct diagnostics wrong;
    struct failure *failure;
};

/* Of one variant. */
struct differences {
    const char **fault_keys; /* that differ, each once */
    unsigned fault_key_count;
    bool in_settings, in_goals;
    bool has_lost_faults;
};

/* ---- One variant ----------------------------------------------------------------------------- */

static void add_fault_key(struct arena *arena, struct differences *d, const char *name)
{
    for (unsigned i = 0; i < d->fault_key_count; i++)
        if (strcmp(d->fault_keys[i], name) == 0)
            return;
    ARRAY_APPEND(arena, d->fault_keys, d->fault_key_count, name);
}

/* NULL if it is invalid. */
static struct scenario *load_old(const struct examination *x, const struct pair_variant *variant,
                                 struct diagnostics *wrong)
{
    enum exit_status status;
    struct load_request load = x->pair->sides[SIDE_OLD].request.plan.load;
    load.set = variant->set;
    return load_scenario_into(&load, &x->old, variant->names[SIDE_OLD], NULL, 0, wrong, &status);
}

static struct differences differences_of(struct arena *arena, const struct scenario *old,
                                         const struct scenario *new)
{
    const struct regression_data data = regression_compare_data(old, new);
    struct differences d = {.in_settings = data.in_settings};
    if (data.in_faults)
        add_fault_key(arena, &d, "faults");
    struct regression_variant v = {0};
    regression_list_changes(arena, old, new, &v);
    for (unsigned i = 0; i < v.change_count; i++) {
        const char *key = v.changes[i].key;
        const struct fault_key *fault
            = fault_key_of(key + (key_lies_in(key, "draw.*") ? strlen("draw.") : 0));
        if (fault != NULL)
            add_fault_key(arena, &d, fault->name);
        else if (key_lies_in(key, "expect") || key_lies_in(key, "objectives"))
            d.in_goals = true;
        else
            d.in_settings = true;
    }
    return d;
}

struct counted_faults {
    const struct scenario *scenario;
    sim_ns end; /* from then on, only the first occurrence of an entry counts */
    uint64_t count;
};

static bool is_first_occurrence(const struct run_result *r, const struct fault_row *row)
{
    const struct fault_row *first = r->faults;
    while (first->spec != row->spec)
        first++;
    return first == row;
}

static bool add_faults(void *context, const struct run_record *record)
{
    struct counted_faults *c = context;
    const struct run_result *r = &record->result;
    for (const struct fault_row *f = r->faults; f < r->faults + r->fault_count; f++)
        c->count += f->begin < c->end
                    || (scenario_hiccup(c->scenario, f->spec) == NULL && is_first_occurrence(r, f));
    return true;
}

/* Only runs can count the faults: an entry can recur, or wait for a trigger. These are the runs
 * with which a comparison begins. A shorter run alone loses no fault. */
static bool loses_faults(const struct examination *x, const struct scenario *old,
                         const struct scenario *new, struct differences d)
{
    if (d.fault_key_count == 0
        || (d.fault_key_count == 1 && key_lies_in(d.fault_keys[0], "duration")))
        return false;
    const struct sweep_request *request = &x->pair->sides[SIDE_NEW].request;
    const bool has_few = !request->is_sequential && x->new->seed_count < SEQUENCE_FIRST_LOOK;
    const struct seeds seeds
        = {x->new->seed_first, has_few ? x->new->seed_count : SEQUENCE_FIRST_LOOK};
    double faults[SIDE_COUNT] = {0};
    for (unsigned side = 0; side < SIDE_COUNT; side++) {
        struct counted_faults counted = {side == SIDE_OLD ? old : new, .end = new->duration};
        struct batch batch = {counted.scenario,
                              seeds,
                              .jobs = request->pool.jobs > 0 ? request->pool.jobs : 1,
                              .events_max = request->pool.events_max,
                              .memory_max = request->pool.memory_max,
                              .budget = sequence_events_max(new),
                              .without_hash = true};
        if (x->failure->set || !batch_run(&batch, add_faults, &counted, x->failure))
            return false;
        faults[side] = (double) counted.count / (double) batch.runs;
    }
    return regression_has_lost_faults(faults);
}

/* A harder test is no regression, but one that has lost a fault guards less. */
static enum old_version version_of(struct differences d)
{
    if (d.fault_key_count > 0 && !d.in_settings && !d.has_lost_faults)
        return OLD_OTHER_FAULTS;
    return d.fault_key_count > 0 || d.in_settings || d.in_goals ? OLD_DIFFERS : OLD_UNCHANGED;
}

/* ---- New faults with new settings ------------------------------------------------------------ */

/* KEY=VALUE for each key of faults that differs, as --set takes them. */
static struct text_list faults_of(struct arena *arena, const struct scenario *scenario,
                                  struct differences d)
{
    const char **texts = arena_array(arena, d.fault_key_count + 1, sizeof *texts);
    for (unsigned i = 0; i < d.fault_key_count; i++) {
        const char *key = d.fault_keys[i];
        const struct yaml *value = yaml_find(scenario_written_tree(scenario), key, NULL);
        struct builder text;
        FILE *out = builder_open(&text, arena);
        fprintf(out, "%s=", key);
        if (value != NULL)
            yaml_write(out, value);
        else
            fputs("null", out);
        texts[i] = builder_close(&text);
    }
    return (struct text_list){texts, d.fault_key_count};
}

/* With --set, such a key would get the value of one seed for all. */
static bool draws_faults(const struct scenario *scenario, struct differences d)
{
    const struct yaml *draw = yaml_find(scenario_written_tree(scenario), "draw", NULL);
    for (uint32_t i = 0; draw != NULL && i < draw->count; i++)
        for (unsigned k = 0; k < d.fault_key_count; k++)
            if (key_lies_in(draw->entries[i].key->text, d.fault_keys[k]))
                return true;
    return false;
}

/* Only the settings are compared, so the old ones get the new faults, if these fit. They do not if
 * they name a new node or read new data, for example. Then each side keeps its own. */
static void share_faults(struct examination *x, struct pair_variant *variant,
                         const struct scenario *new, struct differences d)
{
    struct diagnostics ignored = {0};
    variant->set = faults_of(&x->pair->arena, new, d);
    struct scenario *old = load_old(x, variant, &ignored);
    diagnostics_clear(&ignored);
    if (old != NULL && !draws_faults(new, d)
        && differences_of(&x->pair->arena, old, new).fault_key_count == 0) {
        x->outcome->has_new_faults = true;
    } else {
        x->outcome->has_own_faults = true;
        variant->set = (struct text_list){0};
    }
    scenario_free(old);
}

/* ---- All variants ---------------------------------------------------------------------------- */

/* The base counts as a variant, if it can run. The names outlive the document. */
static struct partner_variants variants_of(struct pair *pair, enum regression_side side,
                                           const struct loaded *loaded)
{
    const struct load_request *load = &pair->sides[side].request.plan.load;
    struct diagnostics ignored = {0};
    const struct document *whole = load_with_bases(load, loaded, NULL, 0, &ignored);
    diagnostics_clear(&ignored);
    struct partner_variants v = {.document = whole != NULL ? whole : loaded->document};
    const unsigned count = document_variant_count(loaded->document);
    v.all = arena_array(&pair->arena, (size_t) count + 1, sizeof *v.all);
    v.count = seeds_need_variant(load, loaded) ? 0 : 1;
    for (unsigned i = 0; i < count; i++)
        v.all[v.count++].name
            = arena_format(&pair->arena, "%s", document_variant_name(loaded->document, i));
    return v;
}

/* The old version of a variant of the new plan; or NULL. */
static const struct partner_variant *partner_of(const struct examination *x, unsigned variant)
{
    const struct partner_variants *new = &x->variants[SIDE_NEW];
    for (const struct partner_variant *v = new->all; v < new->all + new->count; v++)
        if (strcmp(v->name != NULL ? v->name : "", x->new->names[variant]) == 0)
            return v->partner;
    return NULL;
}

static const char *label_of(const struct examination *x, const char *variant)
{
    const char *test = x->outcome->versions.name;
    return variant != NULL ? arena_format(x->suite->arena, "%s [%s]", test, variant) : test;
}

/* "`a`, `b`"; NULL if all variants of that side have partners. */
static const char *list_unmatched(const struct examination *x, enum regression_side side)
{
    const struct partner_variants *own = &x->variants[side];
    struct builder text;
    FILE *out = builder_open(&text, &x->pair->arena);
    unsigned count = 0;
    for (const struct partner_variant *v = own->all; v < own->all + own->count; v++) {
        if (v->partner != NULL)
            continue;
        fputs(count++ > 0 ? ", " : "", out);
        if (v->name != NULL) {
            text_distrust(v->name);
            fprintf(out, "`%s`", v->name);
        } else {
            fputs("the file's own settings", out);
        }
    }
    const char *list = builder_close(&text);
    return count > 0 ? list : NULL;
}

/* An error if a variant that is to run may be a renamed one; or NULL. */
static const char *find_ambiguity(const struct examination *x)
{
    const char *removed = list_unmatched(x, SIDE_OLD);
    for (unsigned v = 0; removed != NULL && v < x->new->variant_count; v++)
        if (partner_of(x, v) == NULL)
            return arena_format(x->suite->arena,
                                LOST ": it is unclear which variant was renamed (removed: %s; "
                                     "added: %s); keep the old names, or add the new variants in a "
                                     "later change",
                                removed, list_unmatched(x, SIDE_NEW));
    return NULL;
}

static void note_old_variants(const struct examination *x)
{
    struct arena *arena = x->suite->arena;
    struct earlier_suite *earlier = &x->suite->earlier;
    struct test_outcome *outcome = x->outcome;
    const struct partner_variants *old = &x->variants[SIDE_OLD];
    for (const struct partner_variant *v = old->all; v < old->all + old->count; v++) {
        const char *before = label_of(x, v->name);
        const char *now = v->partner != NULL ? label_of(x, v->partner->name) : NULL;
        if (now == NULL && v->name != NULL)
            ARRAY_APPEND(arena, earlier->removed, earlier->removed_count, before);
        if (now != NULL && strcmp(now, before) != 0)
            ARRAY_APPEND(arena, outcome->renamed_variants, outcome->renamed_variant_count,
                         arena_format(arena, "%s was %s", now, before));
    }
}

static enum old_version examine_variant(struct examination *x, struct pair_variant *variant,
                                        const struct scenario *new)
{
    struct scenario *old = load_old(x, variant, &x->wrong);
    if (old == NULL)
        return OLD_INVALID;
    struct differences d = differences_of(&x->pair->arena, old, new);
    d.has_lost_faults = loses_faults(x, old, new, d);
    scenario_free(old);
    const enum old_version version = version_of(d);
    if (version == OLD_DIFFERS && d.fault_key_count > 0 && !d.has_lost_faults)
        share_faults(x, variant, new, d);
    return version;
}

/* Selects the base and the variants that can be compared. Each counts by itself, so that the repair
 * of one excuses no other. */
static enum old_version select_variants(struct examination *x)
{
    struct pair *p = x->pair;
    enum old_version version = OLD_MISSING;
    for (unsigned v = 0; v < x->new->variant_count; v++) {
        const struct partner_variant *old = partner_of(x, v);
        if (old == NULL)
            continue;
        struct pair_variant variant
            = {.names = {[SIDE_OLD] = old->name, [SIDE_NEW] = old->partner->name}};
        const enum old_version own = examine_variant(x, &variant, x->new->scenarios[v]);
        version = own < version ? own : version;
        if (own == OLD_DIFFERS || own == OLD_UNCHANGED)
            ARRAY_APPEND(&p->arena, p->old_variants, p->old_variant_count, variant);
    }
    const bool has_all = p->old_variant_count == x->new->variant_count;
    return version == OLD_UNCHANGED && !has_all ? OLD_DIFFERS : version;
}

/* Returns the error of find_ambiguity(). */
static const char *examine_variants(struct examination *x)
{
    x->variants[SIDE_OLD] = variants_of(x->pair, SIDE_OLD, &x->old);
    x->variants[SIDE_NEW] = variants_of(x->pair, SIDE_NEW, &x->pair->sides[SIDE_NEW].loaded);
    partners_match_variants(x->variants[SIDE_OLD], x->variants[SIDE_NEW]);
    const char *ambiguity = find_ambiguity(x);
    if (ambiguity == NULL)
        note_old_variants(x);
    x->outcome->old = select_variants(x);
    return ambiguity;
}

/* ---- Errors ---------------------------------------------------------------------------------- */

static const char *first_error(const struct examination *x)
{
    if (x->wrong.count == 0)
        return "it cannot be read";
    struct arena *arena = x->suite->arena;
    const struct diagnostic *d = &x->wrong.items[0];
    const char *line = d->line > 0 ? arena_format(arena, ":%u", d->line) : "";
    char *text = arena_format(arena, "%s%s: %s", d->file, line, d->message);
    old_files_shorten_paths(&x->suite->earlier.files, text);
    return text;
}

static const char *find_missing(const struct examination *x)
{
    for (unsigned v = 0; v < x->new->variant_count; v++) {
        struct arena *arena = x->suite->arena;
        const char *missing
            = old_files_find_missing(&x->suite->earlier.files, x->new->scenarios[v], arena);
        if (missing != NULL && x->wrong.count == 0)
            return arena_format(arena, LOST ": %s", missing);
        if (missing != NULL)
            return arena_format(arena, LOST ": %s (%s)", missing, first_error(x));
    }
    return NULL;
}

const char *old_version_examine(struct suite_outcomes *suite, struct pair *pair,
                                struct test_outcome *outcome, struct failure *failure)
{
    const struct test_versions *versions = &outcome->versions;
    if (versions->missing != NULL)
        return arena_format(suite->arena, LOST ": %s", versions->missing);
    outcome->old = OLD_MISSING;
    if (versions->files[SIDE_OLD] == NULL)
        return NULL;
    struct examination x
        = {suite, pair, outcome, .new = &pair->sides[SIDE_NEW].plan, .failure = failure};
    old_files_forget_misses(&suite->earlier.files);
    outcome->old = OLD_INVALID;
    const bool is_open
        = load_document_into(versions->files[SIDE_OLD], &x.old, &x.wrong) == EXIT_WELL;
    const char *ambiguity = is_open ? examine_variants(&x) : NULL;
    const bool is_invalid = outcome->old == OLD_INVALID || x.wrong.count > 0;
    if (!is_invalid) /* share_faults() can miss a file that only the new faults read */
        old_files_forget_misses(&suite->earlier.files);
    const char *missing = find_missing(&x);
    if (is_invalid && missing == NULL)
        outcome->old_error = first_error(&x);
    diagnostics_clear(&x.wrong);
    load_free(&x.old);
    return missing != NULL ? missing : ambiguity;
}
