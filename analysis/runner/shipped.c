#define _XOPEN_SOURCE 700 /* realpath() */
#include "analysis/runner/shipped.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/file_names.h"
#include "analysis/base/memory.h"
#include "analysis/base/program_path.h"

#define INSIDE "shipped:"
#define ENDING ".yaml"
#define FOLDERS_MAX 4

/* Each name is followed by its text, and NULL ends the table. The build generates it. */
extern const char *const shipped_scenario_files[];

/* The places before the program itself. */
struct folders {
    const char *paths[FOLDERS_MAX];
    size_t count;
};

/* ---- Places ---------------------------------------------------------------------------------- */

static const char *given_folder(void)
{
    const char *folder = getenv("CONCLAVE_SCENARIOS");
    return folder == NULL || *folder == '\0' ? NULL : folder;
}

const char *shipped_wrong_folder(void)
{
    const char *folder = given_folder();
    return folder == NULL || file_name_is_folder(folder) ? NULL : folder;
}

/* The files of a checkout or a package come before the program's copy, so that messages name a
 * file that the user can open. */
static struct folders folders_of(struct arena *arena)
{
    struct folders f = {0};
    if (given_folder() != NULL)
        f.paths[f.count++] = given_folder();
    f.paths[f.count++] = "scenarios";
    char *own = program_folder();
    if (own != NULL) {
        f.paths[f.count++] = arena_format(arena, "%s/../scenarios", own);
        f.paths[f.count++] = arena_format(arena, "%s/../share/conclave/scenarios", own);
    }
    free(own);
    return f;
}

/* The rest of a path that is below the folder, or NULL. */
static const char *below(const char *folder, const char *path)
{
    const size_t length = strlen(folder);
    const bool is_below = length > 0 && strncmp(path, folder, length) == 0 && path[length] == '/';
    return is_below ? path + length + 1 : NULL;
}

/* The text of the file NAME.yaml inside the program. NULL if there is none, or `file` is NULL. */
static const char *text_inside(const char *file)
{
    for (const char *const *row = shipped_scenario_files; file != NULL && *row != NULL; row += 2)
        if (strncmp(file, *row, strlen(*row)) == 0 && strcmp(file + strlen(*row), ENDING) == 0)
            return row[1];
    return NULL;
}

const char *shipped_text(const char *path)
{
    return text_inside(below(INSIDE, path));
}

const char *shipped_member(const char *group, size_t n)
{
    size_t length = strlen(group);
    while (length > 0 && group[length - 1] == '/')
        length--;
    for (const char *const *row = shipped_scenario_files; *row != NULL; row += 2)
        if (strncmp(*row, group, length) == 0 && (*row)[length] == '/' && n-- == 0)
            return *row;
    return NULL;
}

const char *shipped_find(struct arena *arena, const char *name)
{
    if (shipped_wrong_folder() != NULL)
        return NULL;
    const struct folders folders = folders_of(arena);
    for (size_t i = 0; i < folders.count; i++) {
        const char *path = arena_format(arena, "%s/%s" ENDING, folders.paths[i], name);
        /* A user's file that cannot be read must give an error, and not the shipped scenario. */
        if (access(path, F_OK) == 0)
            return path;
    }
    const char *path = arena_format(arena, INSIDE "/%s" ENDING, name);
    return shipped_text(path) != NULL ? path : NULL;
}

const char *shipped_find_group(struct arena *arena, const char *name)
{
    if (shipped_wrong_folder() != NULL)
        return NULL;
    const struct folders folders = folders_of(arena);
    for (size_t i = 0; i < folders.count; i++) {
        const char *path = arena_format(arena, "%s/%s", folders.paths[i], name);
        if (access(arena_format(arena, "%s" ENDING, path), F_OK) == 0)
            return NULL;
        if (file_name_is_folder(path))
            return path;
    }
    if (text_inside(arena_format(arena, "%s" ENDING, name)) != NULL)
        return NULL;
    return shipped_member(name, 0) != NULL ? arena_format(arena, INSIDE "/%s", name) : NULL;
}

const char *shipped_relative_path(const char *path)
{
    struct arena arena = {0};
    const struct folders folders = folders_of(&arena);
    const char *rest = below(INSIDE, path);
    for (size_t i = 0; rest == NULL && i < folders.count; i++)
        rest = below(folders.paths[i], path);
    arena_free(&arena);
    return rest != NULL ? rest : path;
}

static bool resolve(const char *path, char real[PATH_MAX])
{
    if (realpath(path, real) != NULL)
        return true;
    (void) memory_check_error(errno);
    return false;
}

bool shipped_is_ours(const char *path)
{
    char file[PATH_MAX], folder[PATH_MAX];
    if (!resolve(path, file))
        return shipped_text(path) != NULL;
    struct arena arena = {0};
    const struct folders folders = folders_of(&arena);
    bool is_ours = false;
    for (size_t i = 0; !is_ours && i < folders.count; i++)
        is_ours = resolve(folders.paths[i], folder) && text_inside(below(folder, file)) != NULL;
    arena_free(&arena);
    return is_ours;
}

/* ---- Lists of names -------------------------------------------------------------------------- */

/* Adds the scenarios FOLDER/GROUP*.yaml. For the top folder (group ""), it also adds those of the
 * folders below, as GROUP/NAME. */
static void find_names(struct shipped *all, const char *folder, const char *group)
{
    DIR *directory = opendir(arena_format(&all->arena, "%s/%s", folder, group));
    if (directory == NULL) {
        (void) memory_check_error(errno);
        return;
    }
    for (struct dirent *e; (e = readdir(directory)) != NULL;) {
        const int stem = (int) strlen(e->d_name) - 5;
        if (stem > 0 && strcmp(e->d_name + stem, ENDING) == 0) {
            char *name = arena_format(&all->arena, "%s%.*s", group, stem, e->d_name);
            ARRAY_APPEND(&all->arena, all->names, all->count, name);
        } else if (*group == '\0' && strchr(e->d_name, '.') == NULL
                   && strcmp(e->d_name, "systems") != 0) {
            find_names(all, folder, arena_format(&all->arena, "%s/", e->d_name));
        }
    }
    (void) closedir(directory);
}

static void add_names_inside(struct shipped *all, const char *group)
{
    for (const char *const *row = shipped_scenario_files; *row != NULL; row += 2) {
        if (strncmp(*row, group, strlen(group)) != 0)
            continue;
        const char *rest = *row + strlen(group);
        const bool is_too_deep = strchr(rest, '/') != strrchr(rest, '/');
        if (!is_too_deep)
            ARRAY_APPEND(&all->arena, all->names, all->count,
                         arena_text(&all->arena, rest, strlen(rest)));
    }
}

static void sort_and_keep_one_of_each(struct shipped *all)
{
    size_t kept = 0;
    if (all->count > 0)
        qsort(all->names, all->count, sizeof *all->names, file_names_compare);
    for (size_t i = 0; i < all->count; i++)
        if (kept == 0 || strcmp(all->names[kept - 1], all->names[i]) != 0)
            all->names[kept++] = all->names[i];
    all->count = kept;
}

struct shipped shipped_names(const char *folder)
{
    struct shipped all = {0};
    if (folder != NULL)
        find_names(&all, folder, "");
    sort_and_keep_one_of_each(&all);
    return all;
}

struct shipped shipped_scenarios(const char *group)
{
    struct shipped all = {0};
    if (shipped_wrong_folder() != NULL)
        return all;
    const struct folders folders = folders_of(&all.arena);
    for (size_t i = 0; i < folders.count; i++)
        find_names(&all, arena_format(&all.arena, "%s/%s", folders.paths[i], group), "");
    add_names_inside(&all, group);
    sort_and_keep_one_of_each(&all);
    return all;
}

void shipped_free(struct shipped *all)
{
    arena_free(&all->arena);
    *all = (struct shipped){0};
}
