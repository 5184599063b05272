#define _XOPEN_SOURCE 700

#include "analysis/runner/bases.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/claims.h"
#include "analysis/base/memory.h"
#include "analysis/base/text.h"
#include "analysis/runner/not_scenario.h"
#include "analysis/runner/shipped.h"
#include "scenarios/language/read/input_supply.h"
#include "scenarios/language/text/encoding.h"

/* Above the limits of the language and of `import`, so that these report theirs. */
#define BASE_BYTES_MAX ((size_t) 16 << 20)

static configuration_reader *importer;
static char other_working_folder[PATH_MAX]; /* a real path, or "" */

void bases_read_configurations_with(configuration_reader *reader)
{
    importer = reader;
}

/* ---- Paths ----------------------------------------------------------------------------------- */

/* NULL: errno says why. */
static const char *real_path(struct arena *arena, const char *path)
{
    char real[PATH_MAX];
    if (realpath(path, real) != NULL)
        return arena_text(arena, real, strlen(real));
    (void) memory_check_error(errno);
    return NULL;
}

/* Both are real paths. */
static bool lies_in(const char *folder, const char *path)
{
    const size_t length = strcmp(folder, "/") == 0 ? 0 : strlen(folder);
    return strncmp(path, folder, length) == 0 && (path[length] == '/' || path[length] == '\0');
}

bool bases_cover(const char *identity, const char *path)
{
    char real[PATH_MAX];
    if (realpath(path, real) != NULL)
        return lies_in(identity, real);
    (void) memory_check_error(errno);
    return false;
}

const char *bases_identity_of(struct arena *arena, const char *path)
{
    return real_path(arena, path);
}

bool bases_cover_identity(const char *identity, const char *other)
{
    return other != NULL && lies_in(identity, other);
}

void bases_add_working_folder(const char *folder)
{
    if (realpath(folder, other_working_folder) == NULL)
        *other_working_folder = '\0';
}

const char *bases_folder_of(struct arena *arena, const char *file)
{
    const char *slash = strrchr(file, '/');
    return arena_format(arena, "%.*s", slash == NULL ? 0 : (int) (slash + 1 - file), file);
}

/* The real path of the file's git checkout. Without one, that of the working folder if it has the
 * base, or else of the file's folder. NULL: errno says why. In a worktree or a submodule, .git is a
 * file. */
static const char *fence_of(struct arena *arena, const char *file, const char *base)
{
    const char *folder = real_path(arena, arena_format(arena, "%s.", bases_folder_of(arena, file)));
    for (size_t length = folder == NULL ? 0 : strlen(folder); length > 1; length--) {
        struct stat status;
        const bool ends_name = folder[length] == '/' || folder[length] == '\0';
        if (ends_name
            && lstat(arena_format(arena, "%.*s/.git", (int) length, folder), &status) == 0)
            return arena_text(arena, folder, length);
    }
    const char *other = other_working_folder;
    if (*other != '\0' && folder != NULL && lies_in(other, folder) && lies_in(other, base))
        return other;
    const char *working = real_path(arena, ".");
    const bool has_base = working != NULL && lies_in(working, base);
    return has_base || folder == NULL ? working : folder;
}

/* "etcd.yml" for "../etcd.yml" in "tests/". Behind a link, that would be another file. */
static const char *shortened(struct arena *arena, const char *folder, const char *path)
{
    size_t length = strlen(folder);
    for (; length > 1 && strncmp(path, "../", 3) == 0; path += 3)
        for (length--; length > 0 && folder[length - 1] != '/';)
            length--;
    return arena_format(arena, "%.*s%s", (int) length, folder, path);
}

/* The path from the working folder. */
static const char *name_of(struct arena *arena, const struct base_request *request)
{
    const char *path = request->path->text;
    const bool is_relative = !request->is_of_command_line && *path != '/';
    const char *folder = is_relative ? bases_folder_of(arena, request->path->source->name) : "";
    const char *whole = arena_format(
        arena, "%s",
        input_supply(request->path->source->name, arena_format(arena, "%s%s", folder, path)));
    const char *brief = shortened(arena, folder, path);
    const char *real = real_path(arena, whole), *real_brief = real_path(arena, brief);
    const bool is_same = real != NULL && real_brief != NULL && strcmp(real, real_brief) == 0;
    const char *name = is_same ? brief : whole;
    return strcmp(name, "-") == 0 ? "./-" : name; /* never standard input */
}

static bool cannot_read(struct reader *r, const struct base *base, const char *path,
                        const char *why)
{
    input_supply_miss();
    complain(r, base->path, NULL, "cannot read the base `%.200s`: %s", path, why);
    return false;
}

bool bases_allow(struct reader *r, const struct base *base, const char *path)
{
    const char *real = real_path(r->arena, path);
    if (real == NULL)
        return cannot_read(r, base, path, strerror(errno));
    if (base->fence == NULL || lies_in(base->fence, real))
        return true;
    input_supply_miss();
    complain(r, base->path, "to use it all the same, add --set extends=FILE",
             "the base `%.200s` must lie in the scenario's git checkout or, without one, below "
             "the scenario's folder or the working folder",
             path);
    return false;
}

/* ---- Files ----------------------------------------------------------------------------------- */

/* Returns why it failed, or NULL. A pipe would block, and a device may never end. */
static const char *read_regular(struct arena *arena, int file, struct source *into)
{
    struct stat status;
    if (fstat(file, &status) != 0 || !S_ISREG(status.st_mode))
        return "not a regular file";
    if ((uintmax_t) status.st_size > BASE_BYTES_MAX)
        return "the file is too large";
    const size_t size = (size_t) status.st_size;
    char *text = arena_take(arena, size + 1);
    into->text = text;
    for (ssize_t count = 1; count != 0 && into->length < size;) {
        count = read(file, text + into->length, size - into->length);
        if (count < 0 && errno != EINTR)
            return strerror(errno);
        into->length += count > 0 ? (size_t) count : 0;
    }
    return NULL;
}

/* Sets base->file, unless the base is a folder. */
static bool open_base(struct reader *r, struct base *base)
{
    struct stat status;
    struct failure failure = {0};
    if (stat(base->name, &status) == 0 && S_ISDIR(status.st_mode))
        return true;
    struct source *source = arena_take(r->arena, sizeof *source);
    source->name = base->name;
    base->file = source;
    const int file = open(base->name, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    const char *why = file < 0 ? strerror(errno) : read_regular(r->arena, file, source);
    if (file >= 0)
        (void) close(file);
    if (why != NULL)
        return cannot_read(r, base, base->name, why);
    if (claims_add(CLAIM_READ, base->name, NULL, &failure))
        return true;
    complain(r, base->path, NULL, "%s", failure_text(&failure));
    failure_clear(&failure);
    return false;
}

static bool read_scenario(struct reader *r, const struct source *file, struct base *into)
{
    struct source *source = arena_take(r->arena, sizeof *source);
    *source = *file;
    if (!encoding_read(r->arena, source, BAD_BYTES_NONE, r->diagnostics))
        return false;
    into->root = yaml_read(r->arena, source, 0, r->diagnostics);
    const bool good = into->root != NULL && need_kind(r, into->root, YAML_MAP, "a mapping of keys");
    if (!good)
        not_scenario_hide_base(source, r->diagnostics);
    return good;
}

void bases_hide(struct bases bases, struct diagnostics *wrong)
{
    for (uint32_t i = 0; i < bases.count; i++)
        if (!bases.all[i].is_configuration)
            not_scenario_hide_base(bases.all[i].root->source, wrong);
}

/* A name that no file has can be that of a shipped scenario. NULL if it is not. */
static const char *shipped_base(struct arena *arena, const struct base *base)
{
    struct stat status;
    if (lstat(base->name, &status) == 0)
        return NULL;
    const char *path = arena_format(arena, "shipped:/%s.yaml", base->path->text);
    return shipped_text(path) != NULL ? path : NULL;
}

/* Only text shows whether it is a scenario or a configuration. False after a diagnostic. */
static bool is_text(struct reader *r, struct source file)
{
    return encoding_read(r->arena, &file, BAD_BYTES_FEW, r->diagnostics);
}

static bool read_base(struct reader *r, const struct base_request *request, struct base *into)
{
    *into = (struct base){.name = name_of(r->arena, request), .path = request->path};
    text_distrust(into->name);
    const char *shipped = shipped_base(r->arena, into);
    if (shipped != NULL) {
        const char *text = shipped_text(shipped);
        into->name = into->identity = shipped;
        return read_scenario(r, &(struct source){shipped, text, strlen(text)}, into);
    }
    into->identity = real_path(r->arena, into->name);
    if (into->identity == NULL)
        return cannot_read(r, into, into->name, strerror(errno));
    if (!request->is_of_command_line) {
        into->fence = fence_of(r->arena, request->path->source->name, into->identity);
        if (into->fence == NULL)
            return cannot_read(r, into, into->name, strerror(errno));
    }
    if (!bases_allow(r, into, into->name) || !open_base(r, into))
        return false;
    if (into->file != NULL && !is_text(r, *into->file))
        return false;
    if (into->file != NULL && not_scenario_seems_base(into->file))
        return read_scenario(r, into->file, into);
    into->is_configuration = true;
    return true;
}

static bool read_configurations(struct reader *r, const struct configuration_request *request,
                                struct bases *bases)
{
    if (importer != NULL)
        return importer(r, request, bases);
    complain(r, request->last.path, "configure with -DCONCLAVE_OPERATE=ON",
             "the base `%.200s` is no scenario, and this build cannot read configurations",
             request->last.path->text);
    return false;
}

const struct base_readers bases_readers = {read_base, read_configurations};
