/* Opens the files that a scenario names. They must be in its folder, because a scenario can come
 * from a stranger, and messages show parts of the file. */
#define _XOPEN_SOURCE 700

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "scenarios/language/read/input_cache.h"
#include "scenarios/language/read/input_supply.h"
#include "scenarios/language/read/inputs.h"
#include "scenarios/language/samples/samples.h"
#include "scenarios/language/text/arena_failure.h"
#include "scenarios/language/text/encoding.h"
#include "scenarios/language/text/limits.h"

/* Opens a regular file inside the folder, without following links. Returns -1 and sets *why if this
 * fails. The function changes `path`. */
static int open_below(const char *folder, char *path, const char **why)
{
    int directory = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) {
        *why = strerror(errno);
        return -1;
    }
    char *part = path;
    for (char *slash; (slash = strchr(part, '/')) != NULL; part = slash + 1) {
        *slash = '\0';
        int next = openat(directory, part, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        *why = strerror(errno);
        close(directory);
        if (next < 0)
            return -1;
        directory = next;
    }
    int file = openat(directory, part, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    *why = strerror(errno);
    close(directory);
    return file;
}

/* Opens a file after resolving its links, which must stay inside the folder. Kubernetes mounts each
 * file of a ConfigMap as a link to `..data/`. */
static int open_inside(struct arena *arena, const char *folder, const char *path, const char **why)
{
    const char *joined = arena_format(arena, "%s/%s", folder, path);
    char *real_folder = realpath(folder, NULL);
    char *real_path = joined != NULL && real_folder != NULL ? realpath(joined, NULL) : NULL;
    if (real_path == NULL && errno == ENOMEM)
        arena_note_failure();
    *why = strerror(errno);
    int file = -1;
    if (real_path != NULL) {
        size_t length = strcmp(real_folder, "/") == 0 ? 0 : strlen(real_folder);
        if (strncmp(real_path, real_folder, length) == 0 && real_path[length] == '/')
            file = open_below(real_folder, real_path + length + 1, why);
        else
            *why = "the link leads out of the scenario's folder";
    }
    free(real_folder);
    free(real_path);
    return file;
}

/* Reads a whole file. Returns NULL and sets *why if this fails. */
static char *read_all(struct arena *arena, int file, size_t *length, char limit[LIMIT_TEXT_MAX],
                      const char **why)
{
    struct stat status;
    if (fstat(file, &status) != 0 || !S_ISREG(status.st_mode)) {
        *why = "not a regular file";
        return NULL;
    }
    if ((uintmax_t) status.st_size > SAMPLE_BYTES_MAX) {
        *why = limit_write(limit, LIMIT_SAMPLES);
        return NULL;
    }
    const size_t size = (size_t) status.st_size;
    char *text = arena_take(arena, size + 1);
    *why = "out of memory";
    for (*length = 0; text != NULL && *length < size;) {
        ssize_t count = read(file, text + *length, size - *length);
        if (count == 0)
            break;
        if (count < 0 && errno != EINTR) {
            *why = strerror(errno);
            return NULL;
        }
        *length += count > 0 ? (size_t) count : 0;
    }
    return text;
}

static bool path_is_inside(const char *path)
{
    if (path[0] == '/' || path[0] == '\0')
        return false;
    for (const char *part = path; part != NULL; part = strchr(part, '/')) {
        part += *part == '/';
        if (strncmp(part, "..", 2) == 0 && (part[2] == '/' || part[2] == '\0'))
            return false;
    }
    return true;
}

static const char *folder_of(struct reader *r, const char *file)
{
    const char *slash = strrchr(file, '/');
    if (slash == NULL)
        return ".";
    return slash == file ? "/" : arena_text(r->arena, file, (size_t) (slash - file));
}

/* Its key in the cache; NULL if there is no memory. */
static const char *key_of(struct reader *r, const char *folder, const char *path)
{
    return folder != NULL ? arena_format(r->arena, "file %s/%s", folder, path) : NULL;
}

static bool exists_beside(struct reader *r, const char *owner, const char *path)
{
    const char *folder = folder_of(r, owner);
    const char *joined = folder != NULL ? arena_format(r->arena, "%s/%s", folder, path) : NULL;
    const char *key = key_of(r, folder, path);
    if (joined == NULL || key == NULL)
        return false;
    if (input_cache_find(key) != NULL)
        return true;
    /* The playground's file system has no access() or stat(). */
    const int file = open(joined, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return errno != ENOENT;
    close(file);
    return true;
}

/* The cache keeps this off the path of most scenarios of a search. */
static void supply_beside(struct reader *r, const char *owner, const char *path)
{
    const char *folder = folder_of(r, owner), *key = key_of(r, folder, path);
    const bool is_needed = key != NULL && input_cache_find(key) == NULL;
    const char *joined = is_needed ? arena_format(r->arena, "%s/%s", folder, path) : NULL;
    if (joined != NULL)
        (void) input_supply(owner, joined);
}

/* The file in whose folder the path lies. Whoever types a path behind `--set` can also mean the
 * current folder, above all for a shipped scenario. */
static const char *owner_of(struct reader *r, const struct yaml *at, const char *path)
{
    static const char here[] = "./";
    const char *owner = input_owner(r, at, path);
    supply_beside(r, owner, path);
    const bool is_typed = yaml_is_from_set(at) && !r->is_stored;
    return is_typed && !exists_beside(r, owner, path) && exists_beside(r, here, path) ? here
                                                                                      : owner;
}

bool decode_input(struct reader *r, const struct input_place *place, enum bad_bytes allowed,
                  struct slice *text)
{
    struct source file = {place->path, place->text, place->length};
    const bool good = encoding_read(r->arena, &file, allowed, r->diagnostics);
    *text = (struct slice){file.text, file.length};
    return good;
}

struct file_request {
    const char *folder, *path;
    const char *why; /* it cannot be read */
    char limit[LIMIT_TEXT_MAX];
};

/* Makes a place with only the text and its digest. */
static const void *load_file(struct arena *arena, void *context)
{
    struct file_request *request = context;
    struct input_place *place = arena_take(arena, sizeof *place);
    const int file
        = place != NULL ? open_inside(arena, request->folder, request->path, &request->why) : -1;
    if (file < 0)
        return NULL;
    place->text = read_all(arena, file, &place->length, request->limit, &request->why);
    close(file);
    if (place->text == NULL)
        return NULL;
    digest_of(place->text, place->length, place->digest);
    return place;
}

const struct input_place *find_input(struct reader *r, const struct yaml *at, const char *path)
{
    if (!path_is_inside(path)) {
        complain(r, at, NULL,
                 "cannot read `%.200s`: the file must be inside the scenario's folder, and its "
                 "path must not contain `..`",
                 path);
        return NULL;
    }
    const struct input_place *copy = use_input_copy(r, path);
    if (copy != NULL)
        return copy;
    const char *owner = owner_of(r, at, path), *folder = folder_of(r, owner);
    const char *key = key_of(r, folder, path);
    if (key == NULL)
        return NULL;
    struct file_request request = {folder, path, .why = "out of memory"};
    const struct input_place *loaded = input_cache_get(r->arena, key, load_file, &request);
    if (loaded == NULL) {
        input_supply_miss();
        const bool is_elsewhere = strcmp(folder, ".") != 0 && !exists_beside(r, owner, path);
        complain(r, at,
                 is_elsewhere
                     ? arena_format(r->arena, "put it into the scenario's folder, %.200s", folder)
                     : NULL,
                 "cannot read `%.200s`: %s", path, request.why);
        return NULL;
    }
    struct input_place place = *loaded;
    place.path = path;
    place.owner = owner;
    return note_input_place(r, at, place);
}

bool read_input_file(struct reader *r, const struct yaml *at, const char *path, struct slice *text)
{
    const struct input_place *place = find_input(r, at, path);
    if (place == NULL)
        return false;
    share_input(r, place, "", NULL, NULL);
    return decode_input(r, place, BAD_BYTES_NONE, text);
}
