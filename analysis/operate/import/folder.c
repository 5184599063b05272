#include "analysis/operate/import/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/claims.h"
#include "analysis/base/file_names.h"
#include "analysis/base/memory.h"
#include "analysis/operate/import/items.h"
#include "analysis/runner/own_files.h"

#define START_SIZE 4096u

static bool fail(const char *path, struct failure *failure)
{
    return failure_set_user(failure, "%s: %s", path, strerror(memory_check_error(errno)));
}

bool path_has_ending(const char *path, const char *endings)
{
    const char *dot = path != NULL ? strrchr(path, '.') : NULL;
    return dot != NULL && is_one_of(dot, endings);
}

bool path_is_folder(const char *path)
{
    return strcmp(path, "-") != 0 && file_name_is_folder(path);
}

/* Leaves the last byte of `start` alone. Returns the number of bytes; below 0 after an error. */
static ssize_t read_start(const char *path, char start[START_SIZE])
{
    const int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return -1;
    const ssize_t length = read(file, start, START_SIZE - 1);
    (void) close(file);
    return length;
}

/* An earlier command can have left its page, its scenario or its database in the folder. A line of
 * a log can have the keys of a scenario, so a text also needs a fitting name. */
static bool is_output(const char *path)
{
    char start[START_SIZE] = "";
    const bool is_read = read_start(path, start) > 0;
    const bool fits = path_has_ending(path, ".md .html .yaml .yml .csv");
    return is_read && (strcmp(start, "SQLite format 3") == 0 || (fits && own_file_kind(start)));
}

static bool read_folder(const char *path, const char *wanted, struct paths *files,
                        struct paths *folders, struct arena *arena, struct failure *failure)
{
    DIR *folder = opendir(path);
    if (folder == NULL)
        return fail(path, failure);
    const char *slash = path[strlen(path) - 1] == '/' ? "" : "/";
    for (const struct dirent *entry; errno = 0, (entry = readdir(folder)) != NULL;) {
        const char *name = arena_format(arena, "%s%s%s", path, slash, entry->d_name);
        struct stat status;
        const bool is_wanted = wanted != NULL && strcmp(entry->d_name, wanted) == 0;
        if (*entry->d_name == '.' && !is_wanted)
            continue;
        if (!is_wanted && lstat(name, &status) == 0 && S_ISDIR(status.st_mode))
            ARRAY_APPEND(arena, folders->list, folders->count, name);
        else if (stat(name, &status) != 0 /* reading tells the error */
                 || (S_ISREG(status.st_mode) && !is_output(name)))
            ARRAY_APPEND(arena, files->list, files->count, name);
    }
    const bool good = errno == 0 || fail(path, failure);
    (void) closedir(folder);
    return good;
}

bool folder_expand(struct paths *into, const char *path, const char *wanted, struct arena *arena,
                   struct failure *failure)
{
    const bool is_folder = path_is_folder(path);
    struct paths folders = {0}, *list = is_folder ? &folders : into;
    ARRAY_APPEND(arena, list->list, list->count, path);
    if (!is_folder)
        return true;
    const unsigned first = into->count;
    for (unsigned i = 0; i < folders.count; i++)
        if (!read_folder(folders.list[i], wanted, into, &folders, arena, failure))
            return false;
    if (into->count == first)
        return failure_set_user(failure, "%s: this folder has no files of a real system", path);
    qsort((void *) (into->list + first), into->count - first, sizeof *into->list,
          file_names_compare);
    for (unsigned i = first; i < into->count; i++)
        if (!claims_add(CLAIM_READ, into->list[i], NULL, failure))
            return false;
    return true;
}

/* Text in another encoding counts, so that it gets its error and is not skipped. */
static bool begins_like_text(const char *start, size_t length)
{
    char copy[START_SIZE];
    struct encoding_damage damage = {0};
    (void) encoding_repair(memcpy(copy, start, length), length, &damage);
    const bool has_hole
        = damage.nul_places == 1 && damage.control_bytes == 0 && strchr(start, '\n') != NULL;
    return strlen(start) == length || has_hole || encoding_is_other(&damage);
}

bool folder_may_configure(const char *path)
{
    static const char endings[] = ".md .rst .html .csv .prom .log .gz .pem .crt .csr .key .bak "
                                  ".backup .old .orig .save .sample .example .dist .rpmnew "
                                  ".rpmsave .rpmorig .dpkg-dist .dpkg-new .dpkg-old .dpkg-bak "
                                  ".ucf-dist .ucf-new .ucf-old .pacnew .pacsave .apk-new .rej "
                                  ".disabled";
    static const char *const names[] = {"*~", "*.log.#", "*.log-#", "*.bak*#", "README*"};
    char start[START_SIZE] = "";
    struct stat status;
    bool has_other_name = path_has_ending(path, endings);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        has_other_name |= path_matches(names[i], base_name(path));
    if (has_other_name)
        return false;
    const ssize_t length = read_start(path, start);
    if (length < 0 || stat(path, &status) != 0)
        return true; /* reading tells the error */
    const bool is_text = begins_like_text(start, (size_t) length);
    const bool is_blank = strspn(start, " \t\r\n") == (size_t) status.st_size;
    return is_text && !is_blank && (uintmax_t) status.st_size <= IMPORT_BYTES_MAX;
}

bool folder_file_mentions(const char *path, const char *text)
{
    char start[START_SIZE] = "";
    return read_start(path, start) > 0 && strstr(start, text) != NULL;
}
