#include "analysis/operate/logs/read/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/claims.h"
#include "analysis/operate/import/items.h"
#include "analysis/runner/own_files.h"

static int by_name(const void *left, const void *right)
{
    return strcmp(*(const char *const *) left, *(const char *const *) right);
}

static bool fail(const char *path, struct failure *failure)
{
    return errno == ENOMEM ? failure_set(failure, "out of memory")
                           : failure_set_user(failure, "%s: %s", path, strerror(errno));
}

bool path_has_ending(const char *path, const char *endings)
{
    const char *dot = path != NULL ? strrchr(path, '.') : NULL;
    return dot != NULL && is_one_of(dot, endings);
}

/* An earlier command can have left its page, its scenario or its database among the logs. A line of
 * a log can have the keys of a scenario, so a text also needs a fitting name. */
static bool is_output(const char *path)
{
    char start[4096] = "";
    const int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return false;
    const bool is_read = read(file, start, sizeof start - 1) > 0;
    (void) close(file);
    const bool fits = path_has_ending(path, ".md .html .yaml .yml .csv");
    return is_read && (strcmp(start, "SQLite format 3") == 0 || (fits && own_file_kind(start)));
}

static bool read_folder(const char *path, struct paths *files, struct paths *folders,
                        struct arena *arena, struct failure *failure)
{
    DIR *folder = opendir(path);
    if (folder == NULL)
        return fail(path, failure);
    const char *slash = path[strlen(path) - 1] == '/' ? "" : "/";
    for (const struct dirent *entry; errno = 0, (entry = readdir(folder)) != NULL;) {
        const char *name = builder_format(arena, "%s%s%s", path, slash, entry->d_name);
        struct stat status;
        if (*entry->d_name == '.' || arena->failed)
            continue;
        if (lstat(name, &status) == 0 && S_ISDIR(status.st_mode))
            (void) ARRAY_APPEND(arena, folders->list, folders->count, name);
        else if (stat(name, &status) != 0 /* reading tells the error */
                 || (S_ISREG(status.st_mode) && !is_output(name)))
            (void) ARRAY_APPEND(arena, files->list, files->count, name);
    }
    const bool good = errno == 0 || fail(path, failure);
    (void) closedir(folder);
    return good && arena_check(arena, failure);
}

bool folder_expand(struct paths *into, const char *path, struct arena *arena,
                   struct failure *failure)
{
    struct stat status;
    const bool is_folder
        = strcmp(path, "-") != 0 && stat(path, &status) == 0 && S_ISDIR(status.st_mode);
    struct paths folders = {0}, *list = is_folder ? &folders : into;
    if (!ARRAY_APPEND(arena, list->list, list->count, path))
        return arena_check(arena, failure);
    if (!is_folder)
        return true;
    const unsigned first = into->count;
    for (unsigned i = 0; i < folders.count; i++)
        if (!read_folder(folders.list[i], into, &folders, arena, failure))
            return false;
    if (into->count == first)
        return failure_set_user(failure, "%s: this folder has no files", path);
    qsort((void *) (into->list + first), into->count - first, sizeof *into->list, by_name);
    for (unsigned i = first; i < into->count; i++)
        if (!claims_add(CLAIM_READ, into->list[i], NULL, failure))
            return false;
    return true;
}
