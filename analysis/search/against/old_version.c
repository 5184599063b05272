#include "analysis/search/against/old_version.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/run/seeds.h"
#include "analysis/variants/conditions.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/systems/system.h"

#define LOST "cannot compare it with its old version"

/* What happens to the cluster, and for how long. `hiccups`, like the network, describe its
 * machines, so a change of them can be a regression. */
static const char *const keys_of_faults[]
    = {"faults", "chaos", "steps", "heal", "settle", "duration"};
#define FAULT_KEY_COUNT (sizeof keys_of_faults / sizeof *keys_of_faults)

struct examination {
    struct suite_outcomes *suite;
    struct pair *pair;
    struct test_outcome *outcome;
    const struct plan *new;
    struct loaded old;
    struct diagnostics wrong;
};

/* Of one variant. */
struct differences {
    bool is_valid;      /* the old one; otherwise the rest is false */
    unsigned in_faults; /* a bit for each of keys_of_faults */
    bool in_settings, in_goals;
    bool has_lost_faults;
};

/* ---- One variant ----------------------------------------------------------------------------- */

/* 0 for any other key. */
static unsigned bit_of_faults(const char *key)
{
    key += key_lies_in(key, "draw.*") ? strlen("draw.") : 0;
    for (size_t i = 0; i < FAULT_KEY_COUNT; i++)
        if (key_lies_in(key, keys_of_faults[i]))
            return 1u << i;
    return 0;
}

static const char *variant_name(const struct plan *plan, unsigned variant)
{
    return *plan->names[variant] != '\0' ? plan->names[variant] : NULL;
}

static struct differences differences_of(struct examination *x, const struct load_request *load,
                                         unsigned variant, struct diagnostics *wrong)
{
    enum exit_status status;
    const struct scenario *new = x->new->scenarios[variant];
    struct scenario *old
        = load_scenario_into(load, &x->old, variant_name(x->new, variant), NULL, 0, wrong, &status);
    if (old == NULL)
        return (struct differences){.is_valid = false};
    struct differences d = {
        .is_valid = true,
        .in_settings = strcmp(old->inputs, new->inputs) != 0,
        .has_lost_faults
        = new->fault_count < old->fault_count || new->chaos.faults < old->chaos.faults,
    };
    struct regression_variant v = {0};
    regression_list_changes(&x->pair->arena, old, new, &v);
    for (unsigned i = 0; i < v.change_count; i++) {
        const char *key = v.changes[i].key;
        if (bit_of_faults(key) != 0)
            d.in_faults |= bit_of_faults(key);
        else if (key_lies_in(key, "expect") || key_lies_in(key, "objectives"))
            d.in_goals = true;
        else
            d.in_settings = true;
    }
    scenario_free(old);
    return d;
}

/* A harder test is no regression, but one that has lost a fault guards less. */
static enum old_version version_of(struct differences d)
{
    if (!d.is_valid)
        return OLD_INVALID;
    if (d.in_faults != 0 && !d.in_settings && !d.has_lost_faults)
        return OLD_OTHER_FAULTS;
    return d.in_faults != 0 || d.in_settings || d.in_goals ? OLD_DIFFERS : OLD_UNCHANGED;
}

/* ---- New faults with new settings ------------------------------------------------------------ */

/* KEY=VALUE for each key with such a bit, as --set takes them. */
static struct text_list faults_of(struct arena *arena, const struct scenario *scenario,
                                  unsigned keys)
{
    unsigned count = 0;
    const char **texts = arena_array(arena, FAULT_KEY_COUNT + 1, sizeof *texts);
    for (size_t i = 0; i < FAULT_KEY_COUNT; i++) {
        if ((keys & 1u << i) == 0)
            continue;
        const char *key = keys_of_faults[i];
        const struct yaml *value = yaml_find(scenario_written_tree(scenario), key, NULL);
        struct builder text;
        FILE *out = builder_open(&text, arena);
        fprintf(out, "%s=", key);
        if (value != NULL)
            yaml_write(out, value);
        else
            fputs("null", out);
        texts[count++] = builder_close(&text);
    }
    return (struct text_list){texts, count};
}

/* Only the settings are compared, so the old ones get the new faults, if these fit all variants.
 * They do not if they name a new node, for example. Then each side keeps its own. */
static void share_faults(struct examination *x, unsigned keys, const unsigned *variants,
                         unsigned count)
{
    struct load_request *wanted = &x->pair->sides[SIDE_OLD].request.plan.load, load = *wanted;
    struct diagnostics ignored = {0};
    bool fits = true;
    load.set = faults_of(&x->pair->arena, x->new->scenarios[variants[0]], keys);
    for (unsigned i = 0; fits && i < count; i++) {
        const struct differences d = differences_of(x, &load, variants[i], &ignored);
        fits = d.is_valid && d.in_faults == 0;
    }
    diagnostics_clear(&ignored);
    x->outcome->has_new_faults = fits;
    if (fits)
        *wanted = load;
}

/* ---- All variants ---------------------------------------------------------------------------- */

static bool has_variant(const struct document *document, const char *name)
{
    for (unsigned i = 0; i < document_variant_count(document); i++)
        if (strcmp(document_variant_name(document, i), name) == 0)
            return true;
    return false;
}

static void note_removed_variants(const struct examination *x)
{
    struct arena *arena = x->suite->arena;
    struct earlier_suite *earlier = &x->suite->earlier;
    for (unsigned i = 0; i < document_variant_count(x->old.document); i++) {
        const char *name = document_variant_name(x->old.document, i);
        if (!has_variant(x->pair->sides[SIDE_NEW].loaded.document, name))
            ARRAY_APPEND(arena, earlier->removed, earlier->removed_count,
                         arena_format(arena, "%s [%s]", x->outcome->versions.name, name));
    }
}

/* Selects the base and the variants that can be compared. Each counts by itself, so that the repair
 * of one excuses no other. */
static enum old_version select_variants(struct examination *x)
{
    struct arena *arena = &x->pair->arena;
    struct plan_request *wanted = &x->pair->sides[SIDE_OLD].request.plan;
    const char **names = arena_array(arena, x->new->variant_count + 1, sizeof *names);
    unsigned *variants = arena_array(arena, x->new->variant_count + 1, sizeof *variants), count = 0;
    enum old_version version = OLD_MISSING;
    unsigned changed_keys = 0;
    bool has_lost_faults = false;
    for (unsigned v = 0; v < x->new->variant_count; v++) {
        const char *name = variant_name(x->new, v);
        if (name != NULL ? !has_variant(x->old.document, name)
                         : seeds_need_variant(&wanted->load, &x->old))
            continue;
        const struct differences d = differences_of(x, &wanted->load, v, &x->wrong);
        const enum old_version own = version_of(d);
        version = own < version ? own : version;
        if (own != OLD_DIFFERS && own != OLD_UNCHANGED)
            continue;
        changed_keys |= d.in_faults;
        has_lost_faults |= d.has_lost_faults;
        names[count] = name;
        variants[count++] = v;
    }
    wanted->variants = (struct text_list){names, count};
    if (changed_keys != 0 && !has_lost_faults)
        share_faults(x, changed_keys, variants, count);
    return version == OLD_UNCHANGED && count < x->new->variant_count ? OLD_DIFFERS : version;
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
                                struct test_outcome *outcome)
{
    const struct test_versions *versions = &outcome->versions;
    if (versions->missing != NULL)
        return arena_format(suite->arena, LOST ": %s", versions->missing);
    outcome->old = OLD_MISSING;
    if (versions->files[SIDE_OLD] == NULL)
        return NULL;
    struct examination x = {suite, pair, outcome, .new = &pair->sides[SIDE_NEW].plan};
    old_files_forget_misses(&suite->earlier.files);
    outcome->old = OLD_INVALID;
    if (load_document_into(versions->files[SIDE_OLD], &x.old, &x.wrong) == EXIT_WELL) {
        note_removed_variants(&x);
        outcome->old = select_variants(&x);
    }
    const bool is_invalid = outcome->old == OLD_INVALID || x.wrong.count > 0;
    if (!is_invalid) /* share_faults() can miss a file that only the new faults read */
        old_files_forget_misses(&suite->earlier.files);
    const char *missing = find_missing(&x);
    if (is_invalid && missing == NULL)
        outcome->old_error = first_error(&x);
    diagnostics_clear(&x.wrong);
    load_free(&x.old);
    return missing;
}
