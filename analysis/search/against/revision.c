#define _XOPEN_SOURCE 700 /* realpath() */

#include "analysis/search/against/revision.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/base/file_names.h"
#include "analysis/runner/bases.h"
#include "scenarios/language/text/ascii.h"

#define NO_FILE "`%s` is no file and no folder"

/* ---- Finding the commit ---------------------------------------------------------------------- */

/* To all other commands of git, the oldest commit of a shallow clone looks like a first commit. Its
 * stored text still names the parents, in the lines after the tree. */
static bool is_first_commit(struct git *g, const char *folder, const char *revision)
{
    const char *commit = git_commit_of(g, folder, revision);
    if (commit == NULL || !GIT(g, folder, "cat-file", "commit", commit))
        return false;
    return !starts_with(g->output + strcspn(g->output, "\n"), "\nparent ");
}

static bool precedes_first_commit(struct git *g, const char *folder, const char *revision)
{
    static const char *const parents[] = {"^", "~", "^1", "~1"};
    const size_t length = strlen(revision);
    for (size_t i = 0; i < sizeof parents / sizeof *parents; i++) {
        const size_t suffix = strlen(parents[i]);
        if (length > suffix && strcmp(revision + length - suffix, parents[i]) == 0)
            return is_first_commit(g, folder, arena_text(g->arena, revision, length - suffix));
    }
    return false;
}

static bool fail_unknown(struct git *g, const char *folder, const char *revision)
{
    if (GIT(g, folder, "rev-parse", "--is-shallow-repository") && strcmp(g->output, "true") == 0)
        return failure_set_user(g->failure,
                                NO_FILE ", and this shallow clone has no such revision; fetch more "
                                        "commits, as with `git fetch --unshallow`",
                                revision);
    return failure_set_user(g->failure, NO_FILE ", and git knows no such revision", revision);
}

bool revision_find(struct git *g, const char *folder, const char *name, struct revision *revision)
{
    *revision = (struct revision){0};
    if (!GIT(g, folder, "rev-parse", "--show-toplevel"))
        return failure_set_user(g->failure, NO_FILE ", and git finds no repository for %s: %s",
                                name, folder, g->errors);
    revision->checkout = g->output;
    revision->commit = git_commit_of(g, folder, name);
    if (revision->commit == NULL)
        return precedes_first_commit(g, folder, name) || fail_unknown(g, folder, name);
    if (!GIT(g, folder, "rev-parse", "--show-prefix"))
        return failure_set(g->failure, "git cannot place %s in its repository: %s", folder,
                           g->errors);
    revision->folder = g->output;
    return true;
}

/* ---- The checkout ---------------------------------------------------------------------------- */

/* Unlike `git diff`, this command never writes the index. */
bool revision_list_deleted(struct git *g, const struct revision *revision, struct git_lines *paths)
{
    if (!GIT(g, revision->checkout, "diff-index", "--name-only", "-z", "--diff-filter=D",
             "--ignore-submodules", revision->commit, "--"))
        return failure_set(g->failure, "git cannot list the deleted files: %s", g->errors);
    *paths = git_lines(g);
    return true;
}

/* It follows no link at the end of the path, and goes up through the submodules. */
static const char *find_untracked(struct git *g, const char *checkout, const char *path)
{
    const char *parent = bases_folder_of(g->arena, path), *name = path + strlen(parent);
    const char *folder = arena_format(g->arena, "%s.", parent);
    if (!GIT(g, folder, "--literal-pathspecs", "ls-files", "--others", "-z", "--", name))
        return path;
    if (g->output_size > 0)
        return arena_format(g->arena, "%s%s", parent, g->output);
    if (!GIT(g, folder, "rev-parse", "--show-toplevel"))
        return path;
    return strcmp(g->output, checkout) == 0 ? NULL : find_untracked(g, checkout, g->output);
}

const char *revision_find_untracked(struct git *g, const struct revision *revision,
                                    const char *path)
{
    char real[PATH_MAX];
    if (realpath(path, real) == NULL)
        return NULL; /* a shipped scenario */
    if (file_name_is_folder(real)) {
        const char *slash = path[strlen(path) - 1] == '/' ? "" : "/";
        return find_untracked(g, revision->checkout, arena_format(g->arena, "%s%s.", path, slash));
    }
    const char *untracked = find_untracked(g, revision->checkout, path);
    return untracked != NULL
               ? untracked
               : find_untracked(g, revision->checkout, arena_format(g->arena, "%s", real));
}

bool revision_ignores(struct git *g, const char *path)
{
    char real[PATH_MAX];
    return realpath(path, real) != NULL
           && GIT(g, bases_folder_of(g->arena, real), "check-ignore", "--quiet", "--", real);
}
