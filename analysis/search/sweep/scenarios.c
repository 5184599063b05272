#include "analysis/search/sweep/scenarios.h"

#include <string.h>

#include "analysis/runner/warnings.h"
#include "scenarios/language/read/extends.h"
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

static enum exit_status add_file(const struct sweep_request *request, struct swept_files *files)
{
    const unsigned place = files->count++;
    struct swept_file *f = &files->all[place];
    struct plan *plan = &files->plan;
    f->request = request->plan;
    f->request.load.path = request->files.texts[place];
    if (request->files.count > 1) {
        f->request.label = label_of(&files->arena, &request->files, place);
        if (f->request.label == NULL)
            return EXIT_USAGE;
    }
    enum exit_status status = load_document(f->request.load.path, &f->loaded);
    if (status == EXIT_WELL)
        status = (place == 0 ? plan_make : plan_add_file)(&f->request, &f->loaded, plan);
    f->end = f->request.each_fault ? plan->undivided_count : plan->variant_count;
    return status;
}

enum exit_status swept_files_open(const struct sweep_request *request, struct swept_files *files)
{
    enum exit_status status = EXIT_WELL;
    *files = (struct swept_files){0};
    files->all = arena_array(&files->arena, request->files.count, sizeof *files->all);
    while (status == EXIT_WELL && files->count < request->files.count)
        status = add_file(request, files);
    return status;
}

void swept_files_close(struct swept_files *files)
{
    plan_free(&files->plan);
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

void swept_files_advise(const struct swept_files *files, bool quiet)
{
    unsigned begin = 0;
    for (const struct swept_file *f = files->all; f < files->all + files->count; f++) {
        struct scenario *const *all
            = f->request.each_fault ? files->plan.undivided : files->plan.scenarios;
        struct comparison_of_bases c = {all + begin, f->end - begin, .file = f->loaded.source.name};
        warnings_report(
            &f->request.load, &f->loaded, c.scenarios, c.count,
            (struct warnings_options){.quiet = quiet, .is_brief = true, .vary = f->request.vary});
        for (unsigned i = 0; !quiet && i < f->request.vary.count; i++)
            if (load_changes_key(f->request.vary.texts[i], "extends"))
                note_hidden_keys(&c, document_tree(f->loaded.document), "");
        arena_free(&c.arena);
        begin = f->end;
    }
}
