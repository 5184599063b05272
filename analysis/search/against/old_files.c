#include "analysis/search/against/old_files.h"

#include <pthread.h>
#include <string.h>

#include "analysis/base/text.h"
#include "analysis/runner/bases.h"
#include "scenarios/language/read/input_supply.h"
#include "scenarios/language/read/inputs.h"

/* With `draw`, the threads of the runs read scenarios, too. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static const char *supply(void *context, const char *owner, const char *path)
{
    struct revision_copy *copy = &((struct old_files *) context)->copy;
    if (copy->repository == NULL || copy_path_below(copy, owner) == NULL)
        return path;
    (void) pthread_mutex_lock(&lock);
    path = copy_translate(copy, path);
    const char *below = copy_path_below(copy, path);
    if (below != NULL)
        copy_fetch(copy, below);
    (void) pthread_mutex_unlock(&lock);
    return path;
}

static void miss(void *context)
{
    struct old_files *files = context;
    files->has_missed = true;
}

void old_files_open(struct old_files *files)
{
    input_supply_with((struct input_supplier){supply, miss, files});
}

void old_files_close(struct old_files *files)
{
    input_supply_with((struct input_supplier){0});
    arena_free(&files->arena);
    files->copy = (struct revision_copy){0};
}

void old_files_forget_misses(struct old_files *files)
{
    files->has_missed = false;
    files->copy.lacking_submodule = NULL;
}

/* ---- Missing files --------------------------------------------------------------------------- */

const char *old_files_lacking_submodule(const struct old_files *files, struct arena *arena)
{
    const char *submodule = files->copy.lacking_submodule;
    if (submodule == NULL)
        return NULL;
    text_distrust(submodule);
    return arena_format(arena,
                        "this clone lacks the old commit of the submodule %s; fetch that submodule "
                        "with its history, as with `git submodule update --init` and `git -C %s "
                        "fetch --unshallow`",
                        submodule, submodule);
}

/* The first untracked file that gives a value below `node`. *last has been found tracked. */
static const char *find_untracked_source(struct old_files *files, const struct base *folder,
                                         const struct yaml *node, const struct source **last)
{
    const char *untracked = NULL;
    if (node->source != *last && node->source != folder->root->source) {
        *last = node->source;
        untracked = revision_find_untracked(&files->copy.git, &files->revision, (*last)->name);
    }
    for (uint32_t i = 0; untracked == NULL && i < node->count; i++)
        untracked = find_untracked_source(files, folder, node->entries[i].value, last);
    return untracked;
}

/* A base that is a folder can lack files without a miss, and even be valid without them. NULL: git
 * tracks all that counts. */
static const char *find_untracked(struct old_files *files, const struct scenario *new)
{
    struct git *g = &files->copy.git;
    const char *untracked = NULL;
    const struct source *last = NULL;
    const struct bases bases = scenario_bases(new);
    for (const struct base *b = bases.all; untracked == NULL && b < bases.all + bases.count; b++)
        if (files->has_missed)
            untracked = revision_find_untracked(g, &files->revision, b->name);
        else if (b->file == NULL && b->root != NULL)
            untracked = find_untracked_source(files, b, b->root, &last);
    for (const struct input_place *p = scenario_inputs(new);
         files->has_missed && untracked == NULL && p != NULL; p = p->next) {
        const char *folder = bases_folder_of(g->arena, p->owner);
        untracked = revision_find_untracked(g, &files->revision,
                                            arena_format(g->arena, "%s%s", folder, p->path));
    }
    return untracked;
}

/* If git tracks all files of the new test, the next commit has an old version. So this one has
 * added the file, or has corrected its name. A folder cannot tell that from an incomplete copy. */
const char *old_files_find_missing(struct old_files *files, const struct scenario *new,
                                   struct arena *arena)
{
    if (files->copy.top == NULL)
        return files->has_missed ? "the old folder needs its own bases and data files" : NULL;
    if (files->has_missed && files->copy.lacking_submodule != NULL)
        return old_files_lacking_submodule(files, arena);
    const char *untracked = find_untracked(files, new);
    if (untracked == NULL)
        return NULL;
    text_distrust(untracked);
    return arena_format(arena, "git does not track %s; commit that file", untracked);
}

void old_files_shorten_paths(const struct old_files *files, char *text)
{
    const char *top = files->copy.top;
    for (char *at = text; top != NULL && (at = strstr(at, top)) != NULL;) {
        const char *rest = copy_path_below(&files->copy, at);
        rest = rest != NULL ? rest : at + strlen(top);
        memmove(at, rest, strlen(rest) + 1);
    }
}
