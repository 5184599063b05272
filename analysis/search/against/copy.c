#define _XOPEN_SOURCE 700 /* realpath() */

#include "analysis/search/against/copy.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/file_names.h"
#include "analysis/base/memory.h"
#include "analysis/runner/bases.h"
#include "scenarios/language/text/ascii.h"

#define LINK_MODE "120000 "
#define SUBMODULE_MODE "160000 "
#define REDIRECTS_MAX 128u  /* links and `..` on one path */
#define PATHS_PER_CALL 200u /* so that the command line stays short */

struct entry {
    const char *path;   /* from the top of its repository */
    const char *record; /* "MODE OBJECT STAGE\tPATH" */
    bool is_copied;
    bool is_entered;           /* of a submodule: its commit was looked for */
    struct repository *module; /* if it was found */
};

/* The top one, or a submodule. */
struct repository {
    const char *checkout; /* git runs there */
    const char *place;    /* from the top of the copy: "" or "settings/" */
    const char *index;    /* our own, with the files of the commit */
    bool has_other_attributes;
    struct entry *entries; /* sorted by path */
    size_t count;
};

struct fetch_scope {
    enum { ALL_FILES, YAML_FILES, NO_FILES } of_folder;
    unsigned redirects; /* so far */
};

static void fetch(struct revision_copy *c, const char *path, struct fetch_scope scope);

/* ---- Repositories ---------------------------------------------------------------------------- */

static struct repository *open_repository(struct revision_copy *c, const char *checkout,
                                          const char *commit, const char *place)
{
    struct git *g = &c->git, own = *g;
    struct repository *r = arena_take(g->arena, sizeof *r);
    own.index = arena_format(g->arena, "%s/index-%u", g->scratch, c->repository_count++);
    *r = (struct repository){checkout, place, .index = own.index};
    if (!GIT(&own, checkout, "read-tree", commit)
        || !GIT(&own, checkout, "ls-files", "--stage", "-z")) {
        failure_set(g->failure, "git cannot list the files of %s: %s", commit, own.errors);
        return NULL;
    }
    const struct git_lines lines = git_lines(&own);
    r->entries = arena_array(g->arena, lines.count + 1, sizeof *r->entries);
    for (size_t i = 0; i < lines.count; i++) {
        const char *tab = strchr(lines.all[i], '\t');
        if (tab != NULL)
            r->entries[r->count++] = (struct entry){tab + 1, .record = lines.all[i]};
    }
    r->has_other_attributes
        = !GIT(g, checkout, "diff-index", "--quiet", commit, "--", ":(glob)**/.gitattributes");
    return r;
}

/* The first entry whose path is not less; or the end. */
static struct entry *first_from(const struct repository *r, const char *path)
{
    size_t low = 0, high = r->count;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        if (strcmp(r->entries[middle].path, path) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return r->entries + low;
}

static struct entry *entry_at(const struct repository *r, const char *path)
{
    struct entry *e = first_from(r, path);
    return e < r->entries + r->count && strcmp(e->path, path) == 0 ? e : NULL;
}

/* `folder` is "", or ends with a slash. */
static bool lies_in(const struct repository *r, const struct entry *e, const char *folder)
{
    return e < r->entries + r->count && starts_with(e->path, folder);
}

/* ---- Files ----------------------------------------------------------------------------------- */

static bool fail_at(struct revision_copy *c, const char *path)
{
    return failure_set(c->git.failure, "%s: %s", path, strerror(memory_check_error(errno)));
}

static bool make_folder(struct revision_copy *c, const char *path)
{
    const char *whole = arena_format(c->git.arena, "%s/%s", c->top, path);
    return mkdir(whole, 0700) == 0 || errno == EEXIST || fail_at(c, whole);
}

/* Git takes the attributes from its work tree, and else from the index. The checkout is the better
 * work tree while they agree, because a filter can be a script with a relative path. */
static void check_out(struct revision_copy *c, const struct repository *r, struct entry **wanted,
                      size_t count)
{
    struct git own = c->git;
    own.index = r->index;
    const char *target = arena_format(own.arena, "%s/%s", c->top, r->place);
    const char *words[PATHS_PER_CALL + 5]
        = {arena_format(own.arena, "--work-tree=%s",
                        r->has_other_attributes ? target : r->checkout),
           "checkout-index", arena_format(own.arena, "--prefix=%s", target), "--"};
    for (size_t next = 0; next < count && !own.failure->set;) {
        const char **paths = words + 4, **end = paths;
        for (; next < count && end < paths + PATHS_PER_CALL; next++) {
            if (!wanted[next]->is_copied)
                *end++ = wanted[next]->path;
            wanted[next]->is_copied = true;
        }
        *end = NULL;
        if (end > paths && !git_call(&own, r->checkout, words))
            failure_set(own.failure, "git cannot copy the old files: %s", own.errors);
    }
}

/* ---- Links ----------------------------------------------------------------------------------- */

/* The path from the top of `folder`; or NULL. */
static const char *path_below(const char *folder, const char *path)
{
    const size_t length = strlen(folder);
    if (!starts_with(path, folder) || (path[length] != '/' && path[length] != '\0'))
        return NULL;
    return path + length + (path[length] == '/');
}

const char *copy_path_below(const struct revision_copy *copy, const char *path)
{
    return path_below(copy->top, path);
}

const char *copy_translate(const struct revision_copy *copy, const char *path)
{
    char real[PATH_MAX];
    if (*path != '/' || path_below(copy->top, path) != NULL)
        return path;
    const char *rest = path_below(copy->repository->checkout, path);
    if (rest == NULL && realpath(path, real) != NULL)
        rest = path_below(copy->repository->checkout, real);
    return rest != NULL ? arena_format(copy->git.arena, "%s/%s", copy->top, rest) : path;
}

/* The target of a copied link, from the top; NULL if it lies outside. An absolute link into the
 * checkout would lead to the new file, so it is redirected to the copy. */
static const char *target_of(struct revision_copy *c, const char *path)
{
    struct arena *arena = c->git.arena;
    char written[PATH_MAX] = "";
    const char *link = arena_format(arena, "%s/%s", c->top, path);
    if (readlink(link, written, sizeof written - 1) <= 0)
        return NULL;
    if (*written != '/')
        return arena_format(arena, "%s%s", bases_folder_of(arena, path), written);
    const char *target = copy_translate(c, arena_format(arena, "%s", written));
    if (strcmp(target, written) != 0 && (unlink(link) != 0 || symlink(target, link) != 0))
        (void) fail_at(c, link);
    return copy_path_below(c, target);
}

static void follow_link(struct revision_copy *c, const char *link, const char *rest,
                        struct fetch_scope scope)
{
    const char *target = target_of(c, link);
    if (target != NULL && ++scope.redirects <= REDIRECTS_MAX)
        fetch(c, arena_format(c->git.arena, "%s/%s", target, rest), scope);
}

/* ---- Submodules ------------------------------------------------------------------------------ */

static bool has_commit(struct git *g, const char *folder, const char *commit)
{
    return access(arena_format(g->arena, "%s/.git", folder), F_OK) == 0
           && git_commit_of(g, folder, commit) != NULL;
}

/* A submodule can have moved, so any of today's that has the commit will do. NULL: none has it. */
static const char *find_submodule(struct git *g, const char *checkout, const char *path,
                                  const char *commit)
{
    const char *folder = arena_format(g->arena, "%s/%s", checkout, path);
    if (has_commit(g, folder, commit))
        return folder;
    if (!GIT(g, checkout, "ls-files", "--stage", "-z"))
        return NULL;
    const struct git_lines lines = git_lines(g);
    for (size_t i = 0; i < lines.count; i++) {
        const char *tab = strchr(lines.all[i], '\t');
        if (!starts_with(lines.all[i], SUBMODULE_MODE) || tab == NULL)
            continue;
        folder = arena_format(g->arena, "%s/%s", checkout, tab + 1);
        if (has_commit(g, folder, commit))
            return folder;
    }
    return NULL;
}

/* NULL if the clone lacks its commit. */
static struct repository *enter_submodule(struct revision_copy *c, const struct repository *r,
                                          struct entry *e)
{
    if (e->is_entered)
        return e->module;
    e->is_entered = true;
    struct arena *arena = c->git.arena;
    const char *object = e->record + strlen(SUBMODULE_MODE);
    const char *commit = arena_text(arena, object, strcspn(object, " "));
    const char *checkout = find_submodule(&c->git, r->checkout, e->path, commit);
    const char *place = arena_format(arena, "%s%s/", r->place, e->path);
    if (checkout != NULL && make_folder(c, place))
        e->module = open_repository(c, checkout, commit, place);
    return e->module;
}

/* ---- Paths ----------------------------------------------------------------------------------- */

static void fetch_files(struct revision_copy *c, const struct repository *r, struct entry **files,
                        size_t count)
{
    check_out(c, r, files, count);
    for (size_t i = 0; i < count; i++)
        if (starts_with(files[i]->record, LINK_MODE))
            follow_link(c, arena_format(c->git.arena, "%s%s", r->place, files[i]->path), "",
                        (struct fetch_scope){.of_folder = NO_FILES});
}

static bool is_in_hidden_folder(const char *path)
{
    for (const char *slash; (slash = strchr(path, '/')) != NULL; path = slash + 1)
        if (*path == '.')
            return true;
    return false;
}

/* No reader of a folder follows its links to other folders. */
static void fetch_folder(struct revision_copy *c, const struct repository *r, const char *folder,
                         struct fetch_scope scope)
{
    struct arena *arena = c->git.arena;
    struct entry **files = NULL;
    size_t count = 0;
    for (struct entry *e = first_from(r, folder); lies_in(r, e, folder); e++) {
        if (is_in_hidden_folder(e->path + strlen(folder)))
            continue;
        if (starts_with(e->record, SUBMODULE_MODE))
            fetch(c, arena_format(arena, "%s%s", r->place, e->path), scope);
        else if (scope.of_folder == ALL_FILES || file_name_is_yaml(e->path))
            ARRAY_APPEND(arena, files, count, e);
    }
    fetch_files(c, r, files, count);
}

/* Resolves one name after the other, as the file system will do. */
static void fetch(struct revision_copy *c, const char *path, struct fetch_scope scope)
{
    struct arena *arena = c->git.arena;
    const struct repository *r = c->repository;
    const char *here = ""; /* a folder from the top, without links, and with its last slash */
    while (*path != '\0' && !c->git.failure->set) {
        const char *name = arena_text(arena, path, strcspn(path, "/"));
        path += strlen(name) + strspn(path + strlen(name), "/");
        if (*name == '\0' || strcmp(name, ".") == 0)
            continue;
        if (strcmp(name, "..") == 0) {
            if (*here == '\0' || ++scope.redirects > REDIRECTS_MAX)
                return;
            const char *parent = bases_folder_of(arena, arena_text(arena, here, strlen(here) - 1));
            fetch(c, arena_format(arena, "%s%s", parent, path), scope);
            return;
        }
        const char *whole = arena_format(arena, "%s%s", here, name);
        struct entry *e = entry_at(r, whole + strlen(r->place));
        here = arena_format(arena, "%s/", whole);
        if (e == NULL) {
            const char *folder = here + strlen(r->place);
            if (!lies_in(r, first_from(r, folder), folder) || !make_folder(c, here))
                return;
        } else if (!starts_with(e->record, SUBMODULE_MODE)) {
            check_out(c, r, &e, 1);
            if (starts_with(e->record, LINK_MODE))
                follow_link(c, whole, path, scope);
            return;
        } else if ((r = enter_submodule(c, r, e)) == NULL) {
            c->lacking_submodule = whole;
            return;
        }
    }
    if (!c->git.failure->set && scope.of_folder != NO_FILES)
        fetch_folder(c, r, here + strlen(r->place), scope);
}

void copy_fetch(struct revision_copy *copy, const char *path)
{
    fetch(copy, path, (struct fetch_scope){.of_folder = ALL_FILES});
}

void copy_fetch_yaml(struct revision_copy *copy, const char *path)
{
    fetch(copy, path, (struct fetch_scope){.of_folder = YAML_FILES});
}

void copy_fetch_all(struct revision_copy *copy, struct git_lines paths)
{
    struct entry **wanted = NULL;
    size_t count = 0;
    for (size_t i = 0; i < paths.count; i++) {
        struct entry *e = entry_at(copy->repository, paths.all[i]);
        if (e != NULL && !starts_with(e->record, SUBMODULE_MODE))
            ARRAY_APPEND(copy->git.arena, wanted, count, e);
    }
    fetch_files(copy, copy->repository, wanted, count);
}

bool copy_open(struct revision_copy *copy, struct git git, const struct revision *revision)
{
    *copy = (struct revision_copy){git, .top = arena_format(git.arena, "%s/revision", git.scratch)};
    /* With this folder, the copy counts as a checkout of its own; see bases.h. */
    if (make_folder(copy, "") && make_folder(copy, ".git"))
        copy->repository = open_repository(copy, revision->checkout, revision->commit, "");
    return copy->repository != NULL;
}
