#include "analysis/search/sweep/scenarios.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/runner/warnings.h"
#include "scenarios/language/read/extends.h"
#include "scenarios/language/read/objectives.h"
#include "scenarios/language/read/sections.h"
#include "scenarios/language/read/variants.h"
#include "scenarios/language/text/yaml_path.h"

const char *swept_file_stem(struct arena *arena, const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash == NULL ? path : slash + 1;
    const char *dot = strrchr(name, '.');
    return arena_text(arena, name, dot == NULL ? strlen(name) : (size_t) (dot - name));
}

/* The stem, or the whole path if another file has the same stem. NULL after a message. */
static const char *label_of(struct arena *arena, const struct text_list *paths, unsigned own)
{
    const char *path = paths->texts[own], *stem = swept_file_stem(arena, path);
    bool is_distinct = *stem != '\0';
    for (unsigned i = 0; i < paths->count; i++) {
        if (i != own && strcmp(paths->texts[i], path) == 0) {
            (void) cli_say("%s is named twice; name each file once", path);
            return NULL;
        }
        is_distinct &= i == own || strcmp(swept_file_stem(arena, paths->texts[i]), stem) != 0;
    }
    return is_distinct ? stem : path;
}

static enum exit_status load_file(const struct sweep_request *request, struct swept_files *files)
{
    const unsigned place = files->count++;
    struct swept_file *f = &files->all[place];
    f->request = request->plan;
    f->request.load.path = request->files.texts[place];
    if (request->files.count > 1) {
        f->request.label = label_of(&files->arena, &request->files, place);
        if (f->request.label == NULL)
            return EXIT_USAGE;
    }
    return load_document(f->request.load.path, &f->loaded);
}

/* ---- What --variant selects of several files ---- */

struct name_list {
    const char **all;
    unsigned count;
};

static bool name_list_has(const struct name_list *names, const char *name)
{
    for (unsigned i = 0; i < names->count; i++)
        if (strcmp(names->all[i], name) == 0)
            return true;
    return false;
}

static void name_list_add(struct arena *arena, struct name_list *names, const char *name)
{
    ARRAY_APPEND(arena, names->all, names->count, name);
}

static struct text_list list_of(struct arena *arena, struct name_list names)
{
    if (names.count == 0)
        return (struct text_list){0};
    name_list_add(arena, &names, NULL);
    return (struct text_list){names.all, names.count - 1};
}

static const char *full_name(struct arena *arena, const struct swept_file *f, const char *variant)
{
    return arena_format(arena, "%s, %s", f->request.label, variant);
}

static bool declares(const struct swept_file *f, const char *variant)
{
    for (unsigned i = 0; i < document_variant_count(f->loaded.document); i++)
        if (strcmp(document_variant_name(f->loaded.document, i), variant) == 0)
            return true;
    return false;
}

static unsigned declaring_count(const struct swept_files *files, const char *variant)
{
    unsigned count = 0;
    for (unsigned i = 0; i < files->count; i++)
        count += declares(&files->all[i], variant);
    return count;
}

struct variant_choice {
    struct swept_files *files;
    struct name_list known;  /* each label and each full name */
    struct name_list wanted; /* of those */
};

/* Adds the known names that one --variant stands for. A variant of all files comes first. */
static enum exit_status want(struct variant_choice *s, const char *name)
{
    struct swept_files *files = s->files;
    if (declaring_count(files, name) == files->count) {
        for (unsigned i = 0; i < files->count; i++)
            name_list_add(&files->arena, &s->wanted,
                          full_name(&files->arena, &files->all[i], name));
        return EXIT_WELL;
    }
    if (name_list_has(&s->known, name)) {
        name_list_add(&files->arena, &s->wanted, name);
        return EXIT_WELL;
    }
    for (const struct swept_file *f = files->all; f < files->all + files->count; f++) {
        if (declares(f, name))
            return cli_fail(EXIT_USAGE, "not all files have the variant `%s`; did you mean `%s`?",
                            name, full_name(&files->arena, f, name));
        if (strcmp(f->request.load.path, name) == 0)
            return cli_fail(EXIT_USAGE, "unknown variant `%s`; did you mean `%s`?", name,
                            f->request.label);
    }
    const char *nearest = nearest_name(name, strlen(name), s->known.all, s->known.count);
    if (nearest != NULL)
        return cli_fail(EXIT_USAGE, "unknown variant `%s`; did you mean `%s`?", name, nearest);
    return cli_fail(EXIT_USAGE, "unknown variant `%s`; each file is a variant, such as `%s`", name,
                    files->all[0].request.label);
}

/* Those KEY=VALUE that name no option of an algorithm or a system. */
static struct text_list without_options(struct arena *arena, struct text_list changes)
{
    struct name_list kept = {0};
    for (unsigned i = 0; i < changes.count; i++) {
        const char *change = changes.texts[i];
        if (!section_is_known(arena_text(arena, change, strcspn(change, ".="))))
            name_list_add(arena, &kept, change);
    }
    return list_of(arena, kept);
}

/* The file is planned only for its titles and texts, by which its stored runs are known. Options
 * and --each-fault change neither, and need to suit only the files that run. */
static void leave_out(struct arena *arena, struct swept_file *f)
{
    f->is_left_out = true;
    f->request.each_fault = false;
    f->request.load.set = without_options(arena, f->request.load.set);
    f->request.vary = without_options(arena, f->request.vary);
}

/* Gives the file the wanted ones of its own variants, in the order of the command line. */
static void select_in_file(const struct variant_choice *s, struct swept_file *f,
                           struct name_list *whole)
{
    struct arena *arena = &s->files->arena;
    struct name_list own = {0};
    f->request.variants = (struct text_list){0};
    if (name_list_has(&s->wanted, f->request.label)) {
        name_list_add(arena, whole, f->request.label);
        return;
    }
    const char *prefix = full_name(arena, f, "");
    for (unsigned i = 0; i < s->wanted.count; i++) {
        const char *name = s->wanted.all[i];
        if (strncmp(name, prefix, strlen(prefix)) == 0 && declares(f, name + strlen(prefix)))
            name_list_add(arena, &own, name + strlen(prefix));
    }
    f->request.variants = list_of(arena, own);
    if (own.count == 0)
        leave_out(arena, f);
}

static enum exit_status select_variants(struct swept_files *files)
{
    struct arena *arena = &files->arena;
    struct variant_choice s = {.files = files};
    struct name_list labels = {0}, declared = {0}, whole = {0};
    for (const struct swept_file *f = files->all; f < files->all + files->count; f++) {
        name_list_add(arena, &labels, f->request.label);
        name_list_add(arena, &s.known, f->request.label);
        for (unsigned i = 0; i < document_variant_count(f->loaded.document); i++) {
            const char *name = full_name(arena, f, document_variant_name(f->loaded.document, i));
            name_list_add(arena, &declared, name);
            name_list_add(arena, &s.known, name);
        }
    }
    for (unsigned i = 0; i < files->variants.count; i++) {
        const enum exit_status status = want(&s, files->variants.texts[i]);
        if (status != EXIT_WELL)
            return status;
    }
    for (unsigned i = 0; i < files->count; i++)
        select_in_file(&s, &files->all[i], &whole);
    files->variants = list_of(arena, s.wanted);
    files->selection = (struct sweep_files){.labels = list_of(arena, labels),
                                            .declared = list_of(arena, declared),
                                            .whole = list_of(arena, whole)};
    return EXIT_WELL;
}

/* ---- The plan ---- */

static enum exit_status plan_file(struct swept_files *files, struct swept_file *f)
{
    struct plan *plan = f->is_left_out ? &files->left_out : &files->plan;
    const enum exit_status status
        = (plan->variant_count == 0 ? plan_make : plan_add_file)(&f->request, &f->loaded, plan);
    const struct plan *runs = &files->plan; /* only --each-fault makes undivided scenarios */
    f->end = runs->undivided_count > 0 ? runs->undivided_count : runs->variant_count;
    return status;
}

static enum exit_status plan_files(struct swept_files *files, bool may_lack_store)
{
    enum exit_status status = EXIT_WELL;
    plan_free(&files->plan);
    plan_free(&files->left_out);
    for (unsigned i = 0; status == EXIT_WELL && i < files->count; i++) {
        files->all[i].request.load.may_lack_store = may_lack_store;
        status = plan_file(files, &files->all[i]);
    }
    return status;
}

/* One file with a store is enough for the faults of all. Without one, they get their errors. */
static enum exit_status plan_compared_files(struct swept_files *files)
{
    const enum exit_status status = plan_files(files, true);
    if (status != EXIT_WELL
        || !(plan_needs_ignore_store(&files->plan) || plan_needs_ignore_store(&files->left_out)))
        return status;
    if (plan_has_store(&files->plan) || plan_has_store(&files->left_out))
        for (unsigned i = 0; i < files->count; i++)
            plan_request_ignore_store(&files->arena, &files->all[i].request);
    return plan_files(files, false);
}

enum exit_status swept_files_open(const struct sweep_request *request, struct swept_files *files)
{
    enum exit_status status = EXIT_WELL;
    *files = (struct swept_files){.variants = request->plan.variants};
    files->all = arena_array(&files->arena, request->files.count, sizeof *files->all);
    while (status == EXIT_WELL && files->count < request->files.count)
        status = load_file(request, files);
    if (status == EXIT_WELL && files->count > 1 && files->variants.count > 0)
        status = select_variants(files);
    if (status == EXIT_WELL)
        status = files->count > 1 ? plan_compared_files(files) : plan_files(files, false);
    files->selection.left_out = files->left_out.scenarios;
    files->selection.left_out_count = files->left_out.variant_count;
    return status;
}

void swept_files_close(struct swept_files *files)
{
    plan_free(&files->plan);
    plan_free(&files->left_out);
    for (unsigned i = 0; i < files->count; i++)
        load_free(&files->all[i].loaded);
    arena_free(&files->arena);
}

/* ---- Differences of bases that the file overrides ---- */

static bool is_same_value(const struct yaml *a, const struct yaml *b)
{
    if (a == NULL || b == NULL)
        return a == b;
    if (a->kind != b->kind)
        return false;
    if (a->kind == YAML_SCALAR)
        return strcmp(a->text, b->text) == 0;
    bool is_same = a->count == b->count;
    for (uint32_t i = 0; is_same && i < a->count; i++) {
        const struct yaml *other = a->kind == YAML_MAP ? yaml_find(b, a->entries[i].key->text, NULL)
                                                       : b->entries[i].value;
        is_same = is_same_value(a->entries[i].value, other);
    }
    return is_same;
}

/* NULL if no base has the key. */
static const struct yaml *value_in_bases(const struct scenario *scenario, const char *path)
{
    const struct bases bases = scenario_bases(scenario);
    const struct yaml *value = NULL;
    for (uint32_t i = bases.count; value == NULL && i-- > 0;)
        value = bases.all[i].root == NULL ? NULL : yaml_at_path(bases.all[i].root, path);
    return value;
}

struct comparison_of_bases {
    struct scenario *const *scenarios;
    unsigned count;
    const char *file;
    struct arena arena;
};

static void note_if_hidden(const struct comparison_of_bases *c, const char *path)
{
    const struct yaml *first = value_in_bases(c->scenarios[0], path);
    for (unsigned i = 1; i < c->count; i++)
        if (!is_same_value(first, value_in_bases(c->scenarios[i], path))) {
            (void) cli_say(
                "note: the bases differ in `%s`, but %s overrides it in all variants; to "
                "compare whole files, write `conclave sweep A.yaml B.yaml`",
                path, c->file);
            return;
        }
}

/* Mappings are merged key by key. The title and the description change no run. */
static void note_hidden_keys(struct comparison_of_bases *c, const struct yaml *map,
                             const char *prefix)
{
    for (uint32_t i = 0; i < map->count; i++) {
        const char *path = arena_format(&c->arena, "%s%s", prefix, map->entries[i].key->text);
        const bool is_setting = strcmp(path, "extends") != 0 && strcmp(path, "scenario") != 0
                                && strcmp(path, "description") != 0;
        if (map->entries[i].value->kind == YAML_MAP)
            note_hidden_keys(c, map->entries[i].value, arena_format(&c->arena, "%s.", path));
        else if (is_setting)
            note_if_hidden(c, path);
    }
}

/* A variant without `set` stands for the base. */
static bool leaves_base_untested(const struct swept_file *f, const struct scenario *first)
{
    const struct document *document = f->loaded.document;
    const struct yaml *variants = yaml_find(document_tree(document), "variants", NULL);
    if (variants == NULL || f->request.variants.count > 0 || document_needs_variant(document))
        return false;
    for (uint32_t i = 0; i < variants->count; i++)
        if (yaml_find(variants->entries[i].value, "set", NULL) == NULL)
            return false;
    return variants->count > 0 && scenario_has_goals(first);
}

const char *swept_files_advise(struct swept_files *files, bool quiet)
{
    struct builder b;
    FILE *copy = builder_open(&b, &files->arena);
    unsigned begin = 0;
    for (const struct swept_file *f = files->all; f < files->all + files->count; f++) {
        if (f->is_left_out)
            continue;
        struct scenario *const *all
            = f->request.each_fault ? files->plan.undivided : files->plan.scenarios;
        struct comparison_of_bases c = {all + begin, f->end - begin, .file = f->loaded.source.name};
        warnings_report(
            &f->request.load, &f->loaded, c.scenarios, c.count,
            (struct warnings_options){
                .quiet = quiet, .is_brief = true, .vary = f->request.vary, .copy = copy});
        if (!quiet && leaves_base_untested(f, c.scenarios[0]))
            (void) cli_say("note: a sweep tests only the variants of %s; `conclave run` also tests "
                           "its base",
                           c.file);
        for (unsigned i = 0; !quiet && i < f->request.vary.count; i++)
            if (load_changes_key(f->request.vary.texts[i], "extends"))
                note_hidden_keys(&c, document_tree(f->loaded.document), "");
        arena_free(&c.arena);
        begin = f->end;
    }
    return builder_close(&b);
}
