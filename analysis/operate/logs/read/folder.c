#include "analysis/operate/logs/read/folder.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/claims.h"
#include "analysis/operate/import/items.h"
#include "analysis/runner/own_files.h"

/* ---- Folders --------------------------------------------------------------------------------- */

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

/* ---- Copies, such as a second download of a log ---------------------------------------------- */

/* The logs of two members can begin with a few equal lines, but not with so many bytes. */
#define BLOCK_SIZE 4096u

/* NULL: the file is unreadable, or reading would use it up. zlib's functions accept NULL. */
static gzFile open_file(const char *path, struct arena *arena)
{
    struct stat status;
    if (strcmp(path, "-") == 0 || stat(path, &status) != 0 || !S_ISREG(status.st_mode))
        return NULL;
    errno = 0;
    gzFile file = gzopen(path, "rbe");
    arena->failed |= file == NULL && (errno == 0 || errno == ENOMEM);
    return file;
}

/* A damaged file ends at the damage. */
static size_t read_block(gzFile file, unsigned char block[BLOCK_SIZE], struct arena *arena)
{
    const int count = gzread(file, block, BLOCK_SIZE);
    int error = Z_OK;
    (void) gzerror(file, &error);
    arena->failed |= error == Z_MEM_ERROR;
    return count > 0 ? (size_t) count : 0;
}

/* The length and the checksum of the first block; 0 if there is none. */
static uint64_t fingerprint(const char *path, struct arena *arena)
{
    unsigned char block[BLOCK_SIZE];
    gzFile file = open_file(path, arena);
    const size_t length = read_block(file, block, arena);
    (void) gzclose(file);
    return (uint64_t) length << 32 | crc32(0, block, (unsigned) length);
}

/* Whether `copy` is a prefix or a duplicate of `original`. */
static bool replaces(const char *original, const char *copy, bool wins_tie, struct arena *arena)
{
    unsigned char a[BLOCK_SIZE], b[BLOCK_SIZE];
    gzFile left = open_file(original, arena), right = open_file(copy, arena);
    size_t a_length = 0, b_length = 0;
    bool begins_with = left != NULL && right != NULL;
    do {
        a_length = read_block(left, a, arena);
        b_length = read_block(right, b, arena);
        begins_with = begins_with && a_length >= b_length && memcmp(a, b, b_length) == 0;
    } while (begins_with && b_length == BLOCK_SIZE);
    (void) gzclose(left);
    (void) gzclose(right);
    return begins_with && (a_length > b_length || wins_tie);
}

const bool *copies_find(const char *const *paths, unsigned count, struct arena *arena)
{
    bool *is_copy = arena_array(arena, count, sizeof *is_copy);
    uint64_t *prints = arena_array(arena, count, sizeof *prints);
    if (is_copy == NULL || prints == NULL)
        return NULL;
    for (unsigned i = 0; i < count && count > 1; i++)
        prints[i] = fingerprint(paths[i], arena);
    /* Only a file that is still read can replace another one, even if files grow meanwhile. */
    for (unsigned i = count; i-- > 0;)
        for (unsigned k = 0; k < count && prints[i] != 0 && !is_copy[i]; k++)
            if (k != i && prints[k] == prints[i] && !is_copy[k])
                is_copy[i]
                    = replaces(paths[k], paths[i], strlen(paths[k]) <= strlen(paths[i]), arena);
    return arena->failed ? NULL : is_copy;
}
