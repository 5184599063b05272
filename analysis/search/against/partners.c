#include "analysis/search/against/partners.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "analysis/base/array.h"
#include "analysis/base/interrupt.h"
#include "analysis/runner/load.h"
#include "analysis/runner/not_scenario.h"
#include "analysis/search/against/fault_keys.h"
#include "analysis/variants/conditions.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/text/yaml.h"

/* Sums of setting_hash(); 0 if there is no such key. */
struct digests {
    uint64_t all, faults;
};

struct hashes {
    struct arena *arena;
    uint64_t *all;
    size_t count;
};

/* What is compared of a file. */
struct profile {
    struct partner_file *file;
    struct digests own;   /* also known if a base cannot be read */
    struct digests whole; /* with its bases */
    struct hashes settings;
};

/* From the weakest to the strongest. */
enum likeness {
    LIKE_NOTHING,
    LIKE_FILE_NAME,
    LIKE_FAULTS,
    LIKE_PATH,
    LIKE_CONTENT, /* the same faults or none, and the same other settings in the file itself */
    LIKE_FAULTS_AND_PATH
};

struct match {
    const struct profile *old, *new;
    size_t shared_names; /* at the end of their paths */
    size_t distance;     /* the settings that only one of them has */
};

/* ---- Profiles -------------------------------------------------------------------------------- */

bool partners_can_read(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

static void add_to_digests(void *context, const char *key, const char *value)
{
    struct digests *digests = context;
    const struct fault_key *fault = fault_key_of(key);
    /* A test that has moved reaches its bases by another path. */
    const char *file_name = key_lies_in(key, "extends") ? strrchr(value, '/') : NULL;
    digests->all += setting_hash(key, file_name != NULL ? file_name + 1 : value);
    if (fault != NULL && fault->injects)
        digests->faults += setting_hash(key, value);
}

/* The version of a system is no other subject. */
static void add_to_subject(void *context, const char *key, const char *value)
{
    struct partner_file *file = context;
    char name[64];
    (void) snprintf(name, sizeof name, "%.*s", (int) strcspn(value, " "), value);
    if (strcmp(key, "algorithm") == 0 || strcmp(key, "system") == 0)
        file->subject += setting_hash(key, name);
}

static void add_setting(void *context, const char *key, const char *value)
{
    struct hashes *h = context;
    ARRAY_APPEND(h->arena, h->all, h->count, setting_hash(key, value));
}

/* Also visits the goals and the duration, which are no settings of the cluster. */
static void visit_all(const struct yaml *tree, setting_visitor *visitor, void *context)
{
    static const char *const unvisited[] = {"expect", "objectives", "variants", "duration"};
    settings_visit(tree, visitor, context);
    for (size_t i = 0; i < sizeof unvisited / sizeof *unvisited; i++) {
        const struct yaml *part = yaml_find(tree, unvisited[i], NULL);
        if (part != NULL)
            settings_visit(part, visitor, context);
    }
}

static struct profile profile_of(struct arena *arena, struct partner_file *file)
{
    struct profile p = {file, .settings.arena = arena};
    struct diagnostics wrong = {0};
    struct loaded loaded = {0};
    file->is_scenario = !interrupt_came() && partners_can_read(file->path)
                        && load_document_into(file->path, &loaded, &wrong) == EXIT_WELL
                        && not_scenario_seems_scenario(&loaded.source);
    if (file->is_scenario) {
        const struct document *whole
            = load_with_bases(&(struct load_request){0}, &loaded, NULL, 0, &wrong);
        settings_visit(document_tree(loaded.document), add_to_digests, &p.own);
        const struct yaml *tree = document_tree(whole != NULL ? whole : loaded.document);
        settings_visit(tree, add_to_digests, &p.whole);
        visit_all(tree, add_setting, &p.settings);
        file->subject = 0;
        settings_visit(tree, add_to_subject, file);
    }
    diagnostics_clear(&wrong);
    load_free(&loaded);
    return p;
}

static struct profile *profiles_of(struct arena *arena, struct partner_files files)
{
    struct profile *all = arena_array(arena, files.count + 1, sizeof *all);
    for (size_t i = 0; i < files.count; i++)
        all[i] = profile_of(arena, &files.all[i]);
    return all;
}

/* ---- Matches --------------------------------------------------------------------------------- */

static size_t count_shared_names(const char *a, const char *b)
{
    size_t count = 0, i = strlen(a), k = strlen(b);
    for (; i > 0 && k > 0 && a[i - 1] == b[k - 1]; i--, k--)
        count += a[i - 1] == '/';
    const bool end_names = (i == 0 || a[i - 1] == '/') && (k == 0 || b[k - 1] == '/');
    return count + end_names;
}

static size_t count_shared(struct hashes old, struct hashes new)
{
    size_t shared = 0;
    for (size_t i = 0; i < old.count; i++) {
        size_t k = 0;
        while (k < new.count && new.all[k] != old.all[i])
            k++;
        shared += k < new.count;
    }
    return shared;
}

static size_t distance_of(struct hashes old, struct hashes new)
{
    return (old.count > new.count ? old.count : new.count) - count_shared(old, new);
}

static bool have_same_faults(struct digests old, struct digests new)
{
    return old.faults != 0 && old.faults == new.faults;
}

static enum likeness likeness_of(const struct profile *old, const struct profile *new)
{
    const bool has_path = old->file->name != NULL && strcmp(old->file->name, new->file->name) == 0;
    const bool are_scenarios = old->file->is_scenario && new->file->is_scenario;
    const bool lack_faults = are_scenarios && old->whole.faults == 0 && new->whole.faults == 0;
    const bool has_same_faults
        = have_same_faults(old->own, new->own) || have_same_faults(old->whole, new->whole);
    if (has_path)
        return has_same_faults || lack_faults ? LIKE_FAULTS_AND_PATH : LIKE_PATH;
    if (old->own.all == new->own.all && (has_same_faults || lack_faults))
        return LIKE_CONTENT;
    const bool has_file_name = count_shared_names(old->file->path, new->file->path) > 0;
    if (has_same_faults && (has_file_name || !old->file->is_outsider))
        return LIKE_FAULTS;
    return are_scenarios && has_file_name ? LIKE_FILE_NAME : LIKE_NOTHING;
}

static int best_first(const void *left, const void *right)
{
    const struct match *a = left, *b = right;
    if (a->shared_names != b->shared_names)
        return a->shared_names > b->shared_names ? -1 : 1;
    if (a->distance != b->distance)
        return a->distance < b->distance ? -1 : 1;
    if (a->new != b->new)
        return a->new < b->new ? -1 : 1;
    return (a->old > b->old) - (a->old < b->old);
}

/* A test that keeps its path stays compared, even if the suite also has a copy of its old text. */
static void join(struct partner_file *old, struct partner_file *new, enum likeness likeness)
{
    if (new->partner == NULL && (old->partner == NULL || likeness == LIKE_PATH)) {
        old->partner = new;
        new->partner = old;
    }
}

struct profiles {
    const struct profile *all;
    size_t count;
};

static void join_alike(struct profiles old, struct profiles new, enum likeness likeness)
{
    struct match *matches = NULL;
    size_t count = 0;
    for (const struct profile *n = new.all; n < new.all + new.count && !interrupt_came(); n++)
        for (const struct profile *o = old.all; n->file->partner == NULL && o < old.all + old.count;
             o++) {
            const bool is_taken = o->file->partner != NULL && likeness != LIKE_PATH;
            if (is_taken || likeness_of(o, n) != likeness)
                continue;
            const size_t shared_names = count_shared_names(o->file->path, n->file->path);
            const size_t distance = distance_of(o->settings, n->settings);
            ARRAY_APPEND(NULL, matches, count, (struct match){o, n, shared_names, distance});
        }
    if (count > 0)
        qsort(matches, count, sizeof *matches, best_first);
    for (size_t i = 0; i < count; i++)
        join(matches[i].old->file, matches[i].new->file, likeness);
    free(matches);
}

void partners_match(struct partner_files old, struct partner_files new)
{
    struct arena arena = {0};
    const struct profiles before = {profiles_of(&arena, old), old.count};
    const struct profiles now = {profiles_of(&arena, new), new.count};
    for (enum likeness likeness = LIKE_FAULTS_AND_PATH; likeness != LIKE_NOTHING; likeness--)
        join_alike(before, now, likeness);
    arena_free(&arena);
}

/* ---- Variants -------------------------------------------------------------------------------- */

/* A variant whose name only one side has. */
struct leftover {
    struct partner_variant *variant;
    struct hashes settings; /* that it sets itself, with and without their values */
};

struct leftovers {
    struct leftover *all;
    size_t count;
};

static void add_key_and_setting(void *context, const char *key, const char *value)
{
    add_setting(context, key, "");
    add_setting(context, key, value);
}

/* NULL for a variant that sets nothing. */
static const struct yaml *settings_of(const struct document *document, const char *name)
{
    const struct yaml *tree = document_tree(document);
    if (name == NULL)
        return tree;
    unsigned i = 0;
    while (strcmp(document_variant_name(document, i), name) != 0)
        i++;
    return yaml_find(yaml_find(tree, "variants", NULL)->entries[i].value, "set", NULL);
}

static struct leftovers leftovers_of(struct arena *arena, struct partner_variants variants)
{
    struct leftovers left = {.all = arena_array(arena, variants.count + 1, sizeof *left.all)};
    for (struct partner_variant *v = variants.all; v < variants.all + variants.count; v++) {
        if (v->partner != NULL)
            continue;
        const struct yaml *settings = settings_of(variants.document, v->name);
        struct leftover *own = &left.all[left.count++];
        *own = (struct leftover){v, .settings.arena = arena};
        if (settings != NULL)
            visit_all(settings, add_key_and_setting, &own->settings);
    }
    return left;
}

/* A variant equals a file's own settings if it only repeats some of them. */
static bool are_equal(const struct leftover *a, const struct leftover *b)
{
    const bool lies_in_b = count_shared(a->settings, b->settings) == a->settings.count;
    const bool lies_in_a = count_shared(b->settings, a->settings) == b->settings.count;
    return (lies_in_b || a->variant->name == NULL) && (lies_in_a || b->variant->name == NULL);
}

/* The one without a partner that shares most with `own`. NULL if there are none or several. What
 * they do not share must not decide: a regression would then pass as the added variant. */
static const struct leftover *most_similar(const struct leftover *own, struct leftovers others)
{
    const struct leftover *best = NULL;
    size_t needed = 0; /* to be better than all earlier ones */
    for (const struct leftover *other = others.all; other < others.all + others.count; other++) {
        if (other->variant->partner != NULL)
            continue;
        const size_t shared = count_shared(own->settings, other->settings);
        if (shared >= needed) {
            best = other;
            needed = shared + 1;
        } else if (shared + 1 == needed) {
            best = NULL;
        }
    }
    return best;
}

static void join_variants(struct partner_variant *old, struct partner_variant *new)
{
    if (old->partner == NULL && new->partner == NULL) {
        old->partner = new;
        new->partner = old;
    }
}

/* Returns whether it has joined any. Each pair takes a candidate from the others. */
static bool join_most_similar(struct leftovers old, struct leftovers new)
{
    bool has_joined = false;
    for (const struct leftover *o = old.all; o < old.all + old.count; o++) {
        const struct leftover *n = o->variant->partner == NULL ? most_similar(o, new) : NULL;
        if (n != NULL && most_similar(n, old) == o) {
            join_variants(o->variant, n->variant);
            has_joined = true;
        }
    }
    return has_joined;
}

static bool have_same_name(const struct partner_variant *a, const struct partner_variant *b)
{
    return a->name == NULL || b->name == NULL ? a->name == b->name : strcmp(a->name, b->name) == 0;
}

void partners_match_variants(struct partner_variants old, struct partner_variants new)
{
    struct arena arena = {0};
    for (struct partner_variant *o = old.all; o < old.all + old.count; o++)
        for (struct partner_variant *n = new.all; n < new.all + new.count; n++)
            if (have_same_name(o, n))
                join_variants(o, n);
    const struct leftovers before = leftovers_of(&arena, old), now = leftovers_of(&arena, new);
    for (const struct leftover *o = before.all; o < before.all + before.count; o++)
        for (const struct leftover *n = now.all; n < now.all + now.count; n++)
            if (are_equal(o, n))
                join_variants(o->variant, n->variant);
    for (bool goes_on = true; goes_on;)
        goes_on = join_most_similar(before, now);
    arena_free(&arena);
}
