#include "analysis/search/against/partners.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "analysis/base/array.h"
#include "analysis/runner/bases.h"
#include "analysis/runner/load.h"
#include "analysis/runner/not_scenario.h"
#include "analysis/variants/conditions.h"
#include "scenarios/language/read/merge.h"
#include "scenarios/language/read/variants.h"

/* Sums of setting_hash(); 0 if there is no such key. */
struct digests {
    uint64_t all, faults, hiccups;
    uint64_t fault_keys; /* without their values */
};

/* What is compared of a file. */
struct profile {
    struct partner_file *file;
    struct arena *arena;
    bool is_scenario;
    struct digests own;   /* also known if a base cannot be read */
    struct digests whole; /* with its bases */
    struct bases bases;   /* only their `identity` */
    uint64_t *settings;   /* a hash for each */
    size_t setting_count;
};

/* From the weakest to the strongest. */
enum likeness {
    LIKE_NOTHING,
    LIKE_NO_FAULTS, /* neither has any, and the hiccups are equal */
    LIKE_FAULT_KINDS, /* their times or targets differ */
    LIKE_FILE_NAME,
    LIKE_FAULTS,
    LIKE_PATH,
    LIKE_CONTENT, /* the same faults, and the same other keys in the file itself */
    LIKE_FAULTS_AND_PATH
};

struct match {
    const struct profile *old, *new;
    enum likeness likeness;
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
    static const char *const faults[] = {"faults", ADD_FAULTS_KEY, "chaos", "steps"};
    struct digests *digests = context;
    digests->all += setting_hash(key, value);
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
        if (key_lies_in(key, faults[i])) {
            digests->faults += setting_hash(key, value);
            digests->fault_keys += setting_hash(key, "");
        }
    if (key_lies_in(key, "hiccups"))
        digests->hiccups += setting_hash(key, value);
}

static void add_setting(void *context, const char *key, const char *value)
{
    struct profile *p = context;
    ARRAY_APPEND(p->arena, p->settings, p->setting_count, setting_hash(key, value));
}

static void read_document(struct profile *p, const struct document *document)
{
    static const char *const unvisited[] = {"expect", "objectives", "variants", "duration"};
    const struct yaml *tree = document_tree(document);
    settings_visit(tree, add_to_digests, &p->whole);
    settings_visit(tree, add_setting, p);
    for (size_t i = 0; i < sizeof unvisited / sizeof *unvisited; i++) {
        const struct yaml *part = yaml_find(tree, unvisited[i], NULL);
        if (part != NULL)
            settings_visit(part, add_setting, p);
    }
    const struct bases bases = document_bases(document);
    for (uint32_t i = 0; i < bases.count; i++) {
        const struct base base = {.identity = arena_format(p->arena, "%s", bases.all[i].identity)};
        ARRAY_APPEND(p->arena, p->bases.all, p->bases.count, base);
    }
}

static struct profile profile_of(struct arena *arena, struct partner_file *file)
{
    struct profile p = {file, .arena = arena};
    struct diagnostics wrong = {0};
    struct loaded loaded = {0};
    p.is_scenario = partners_can_read(file->path)
                    && load_document_into(file->path, &loaded, &wrong) == EXIT_WELL
                    && not_scenario_seems_scenario(&loaded.source);
    if (p.is_scenario) {
        const struct document *whole
            = load_with_bases(&(struct load_request){0}, &loaded, NULL, 0, &wrong);
        settings_visit(document_tree(loaded.document), add_to_digests, &p.own);
        read_document(&p, whole != NULL ? whole : loaded.document);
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

static size_t distance_of(const struct profile *old, const struct profile *new)
{
    size_t shared = 0;
    for (size_t i = 0; i < old->setting_count; i++) {
        size_t k = 0;
        while (k < new->setting_count && new->settings[k] != old->settings[i])
            k++;
        shared += k < new->setting_count;
    }
    const size_t most
        = old->setting_count > new->setting_count ? old->setting_count : new->setting_count;
    return most - shared;
}

static bool have_same_faults(struct digests old, struct digests new)
{
    return old.faults != 0 && old.faults == new.faults;
}

static enum likeness likeness_of(const struct profile *old, const struct profile *new)
{
    const bool has_path = old->file->name != NULL && strcmp(old->file->name, new->file->name) == 0;
    const bool has_same_faults
        = have_same_faults(old->own, new->own) || have_same_faults(old->whole, new->whole);
    if (has_path)
        return has_same_faults ? LIKE_FAULTS_AND_PATH : LIKE_PATH;
    if (has_same_faults)
        return old->own.all == new->own.all ? LIKE_CONTENT : LIKE_FAULTS;
    if (!old->is_scenario || !new->is_scenario)
        return LIKE_NOTHING;
    if (count_shared_names(old->file->path, new->file->path) > 0)
        return LIKE_FILE_NAME;
    const bool has_faults = old->whole.faults != 0 || new->whole.faults != 0;
    if (has_faults)
        return old->whole.fault_keys == new->whole.fault_keys ? LIKE_FAULT_KINDS : LIKE_NOTHING;
    return old->whole.hiccups == new->whole.hiccups ? LIKE_NO_FAULTS : LIKE_NOTHING;
}

static bool is_base(const struct profile *p, const struct profile *all, size_t count)
{
    for (const struct profile *other = all; other < all + count; other++)
        for (uint32_t i = 0; i < other->bases.count; i++)
            if (bases_cover(other->bases.all[i].identity, p->file->path))
                return true;
    return false;
}

static int best_first(const void *left, const void *right)
{
    const struct match *a = left, *b = right;
    if (a->likeness != b->likeness)
        return a->likeness > b->likeness ? -1 : 1;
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

void partners_match(struct partner_files old, struct partner_files new)
{
    struct arena arena = {0};
    struct match *matches = NULL;
    size_t count = 0;
    const struct profile *before = profiles_of(&arena, old), *now = profiles_of(&arena, new);
    /* Most tests keep their path and faults, and need no place in the list. */
    for (const struct profile *o = before; o < before + old.count; o++)
        for (const struct profile *n = now; n < now + new.count; n++)
            if (likeness_of(o, n) == LIKE_FAULTS_AND_PATH)
                join(o->file, n->file, LIKE_FAULTS_AND_PATH);
    for (const struct profile *o = before; o < before + old.count; o++)
        for (const struct profile *n = now; o->file->partner == NULL && n < now + new.count; n++) {
            const enum likeness likeness
                = n->file->partner == NULL ? likeness_of(o, n) : LIKE_NOTHING;
            /* A base resembles its tests, but is no earlier version of them. */
            if (likeness == LIKE_NOTHING
                || (likeness <= LIKE_FAULT_KINDS && is_base(o, before, old.count)))
                continue;
            const size_t shared_names = count_shared_names(o->file->path, n->file->path);
            ARRAY_APPEND(NULL, matches, count,
                         (struct match){o, n, likeness, shared_names, distance_of(o, n)});
        }
    if (count > 0)
        qsort(matches, count, sizeof *matches, best_first);
    for (size_t i = 0; i < count; i++)
        join(matches[i].old->file, matches[i].new->file, matches[i].likeness);
    free(matches);
    arena_free(&arena);
}
