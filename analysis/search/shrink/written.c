/* The X/Open part of POSIX declares realpath(). */
#define _XOPEN_SOURCE 700
#include "analysis/search/shrink/written.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "analysis/base/builder.h"
#include "analysis/base/output.h"
#include "analysis/runner/bases.h"
#include "scenarios/language/read/inputs.h"

struct written written_open(const struct scenario *original, const char *path, const char *text)
{
    struct diagnostics wrong = {0};
    const struct source source = {path, text, strlen(text)};
    struct written w = {.document = document_open(&source, &wrong)};
    document_borrow_inputs(w.document, original);
    const struct document *whole
        = w.document == NULL ? NULL : document_extended(w.document, NULL, bases_read, &wrong);
    if (whole != NULL)
        w.scenario = document_scenario(whole, NULL, NULL, 0, NULL, &wrong);
    w.out_of_memory = wrong.out_of_memory;
    diagnostics_clear(&wrong);
    return w;
}

void written_close(struct written *w)
{
    scenario_free(w->scenario);
    document_free(w->document);
}

bool written_has_folder(const char *path)
{
    struct stat status;
    const bool is_special = stat(path, &status) == 0 && !S_ISREG(status.st_mode);
    return strcmp(path, "-") != 0 && strncmp(path, "/dev/", strlen("/dev/")) != 0 && !is_special;
}

/* The path of `name` in the folder of `path`. */
static char *beside(struct arena *arena, const char *path, const char *name)
{
    const char *slash = strrchr(path, '/');
    return arena_format(arena, "%.*s%s", slash == NULL ? 0 : (int) (slash + 1 - path), path, name);
}

/* ---- Measurements ---------------------------------------------------------------------------- */

static bool has_text(const char *path, const struct input_place *place)
{
    struct stat status;
    if (stat(path, &status) != 0 || !S_ISREG(status.st_mode))
        return false;
    FILE *file = fopen(path, "rb");
    if (file == NULL)
        return false;
    size_t same = 0;
    while (same < place->length && fgetc(file) == (unsigned char) place->text[same])
        same++;
    const bool is_equal = same == place->length && fgetc(file) == EOF;
    (void) fclose(file);
    return is_equal;
}

/* A scenario is untrusted, so it must not make files such as those of .git. */
static bool is_hidden(const char *path)
{
    return (path[0] == '.' && path[1] != '/') || strstr(path, "/.") != NULL;
}

bool written_check_files(const struct scenario *original, const char *path, struct failure *failure)
{
    struct arena arena = {0};
    const struct input_place *p = written_has_folder(path) ? scenario_inputs(original) : NULL;
    for (; p != NULL && !failure->set; p = p->next) {
        const char *copy = beside(&arena, path, p->path);
        if (!arena_check(&arena, failure) || has_text(copy, p))
            continue;
        if (output_exists(copy) || is_hidden(p->path))
            failure_set_user(failure,
                             "%s needs a copy of `%s`, but %s is %s; write it to the folder of %s",
                             path, p->path, copy,
                             output_exists(copy) ? "another file" : "a hidden file", p->owner);
    }
    arena_free(&arena);
    return !failure->set;
}

/* The folders in the last `own` characters of the path are made, too. */
static bool copy_file(char *path, size_t own, const struct input_place *place,
                      struct failure *failure)
{
    for (char *slash = path + strlen(path) - own; (slash = strchr(slash, '/')) != NULL; slash++) {
        *slash = '\0';
        (void) mkdir(path, 0777); /* if it fails, so does the file */
        *slash = '/';
    }
    struct output out = {0};
    if (!output_open_new(&out, path, failure))
        return false;
    (void) fwrite(place->text, 1, place->length, out.file);
    return output_close(&out, true, failure);
}

bool written_copy_files(FILE *out, const struct scenario *original, const char *path,
                        const char *text, struct failure *failure)
{
    struct arena arena = {0};
    for (const struct input_place *p = scenario_inputs(original); p != NULL; p = p->next) {
        char *copy = beside(&arena, path, p->path);
        const bool may_be_escaped = strpbrk(p->path, "\"'\\") != NULL;
        if (failure->set || !arena_check(&arena, failure))
            break;
        if (!may_be_escaped && strstr(text, p->path) == NULL)
            continue;
        if (!written_has_folder(path))
            fprintf(out, "It needs the file %s in its folder.\n", p->path);
        else if (!has_text(copy, p) && copy_file(copy, strlen(p->path), p, failure))
            fprintf(out, "It needs %s, a copy of the file beside %s.\n", copy, p->owner);
    }
    arena_free(&arena);
    return !failure->set;
}

/* ---- Bases ----------------------------------------------------------------------------------- */

/* The path of `file` from the folder of `from`; NULL if one of them does not exist. */
static const char *relative_path(struct arena *arena, const char *from, const char *file)
{
    const char *here = beside(arena, from, "."), *there = beside(arena, file, ".");
    if (here == NULL || there == NULL)
        return NULL;
    /* The file's own name stays, because it may be a link that the user moves. */
    char *real_here = realpath(here, NULL), *real_there = realpath(there, NULL);
    const char *result = NULL, *name = file + strlen(there) - strlen(".");
    if (real_here != NULL && real_there != NULL) {
        const char *a = builder_format(arena, "%s/", real_here);
        const char *b = builder_format(arena, "%s/%s", real_there, name);
        size_t shared = 0;
        for (size_t i = 0; a[i] != '\0' && a[i] == b[i]; i++)
            shared = a[i] == '/' ? i + 1 : shared;
        result = b + shared;
        for (const char *c = a + shared; *c != '\0'; c++)
            result = *c == '/' ? builder_format(arena, "../%s", result) : result;
    }
    free(real_here);
    free(real_there);
    return result;
}

static bool comes_from(const struct yaml *value, const struct base *base)
{
    return value != NULL && value->source->text == base->root->source->text;
}

/* Names the base in `out`, and removes its settings from the sketch. */
static void inherit(FILE *out, struct sketch *s, const struct base *base, const char *path)
{
    const char *name = relative_path(&s->arena, path, base->name);
    yaml_write_text(out, name != NULL ? name : base->name);
    for (uint32_t i = 0; i < s->setting_count; i++)
        if (comes_from(s->settings[i].written, base))
            s->settings[i].kept = false;
    const struct yaml *cluster = yaml_find(scenario_tree(s->scenario), "cluster", NULL);
    s->omits_nodes |= cluster != NULL && comes_from(yaml_find(cluster, "nodes", NULL), base);
}

/* NULL: there is no such base, or the bases would change the scenario. */
static const char *try_bases(struct sketch *s, const char *path, bool only_configurations)
{
    const struct bases bases = scenario_bases(s->scenario);
    struct sketch_copy whole;
    struct builder b;
    unsigned count = 0;
    if (!sketch_remember(s, &whole))
        return NULL;
    FILE *out = builder_open(&b, &s->arena);
    for (uint32_t i = 0; i < bases.count; i++) {
        const struct base *base = &bases.all[i];
        if (only_configurations && !base->is_configuration)
            continue;
        fputs(count++ == 0 ? "extends: [" : ", ", out);
        inherit(out, s, base, path);
    }
    fputs("]\n", out);
    sketch_write(out, s);
    const char *text = builder_close(&b);
    sketch_restore(s, &whole);
    s->omits_nodes = false;
    if (count == 0)
        return NULL;
    struct written w = written_open(s->scenario, path, text);
    const bool is_same = w.scenario != NULL && sketch_describes(s, w.scenario);
    s->arena.failed |= w.out_of_memory;
    written_close(&w);
    return is_same ? text : NULL;
}

const char *written_with_bases(FILE *out, struct sketch *s, const char *path)
{
    const struct bases bases = scenario_bases(s->scenario);
    const bool may_link = bases.count > 0 && written_has_folder(path);
    const char *text = may_link ? try_bases(s, path, false) : NULL;
    if (text != NULL)
        return text;
    text = may_link ? try_bases(s, path, true) : NULL;
    for (uint32_t i = 0; i < bases.count; i++)
        if (text == NULL || !bases.all[i].is_configuration)
            fprintf(out, "It has a copy of the settings of %s, so edits there do not change it.\n",
                    bases.all[i].name);
    return text != NULL ? text : sketch_text(s);
}
