#include "analysis/search/against/revision.h"

#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/memory.h"
#include "scenarios/language/text/ascii.h"

#define NOT_STARTED 127 /* POSIX allows a system to report a missing program by this status */
#define SUBMODULE_MODE "160000 "
#define NO_FILE "`%s` is no file and no folder"

extern char **environ;

struct git {
    struct arena *arena;
    const char *scratch;
    struct failure *failure;     /* is set only if git cannot run at all */
    const char *output, *errors; /* of the last call */
    size_t output_size;
};

/* ---- Calling git ----------------------------------------------------------------------------- */

/* posix_spawn() changes no word, but its declaration is older than `const`. */
struct words {
    char **all;
    size_t count;
};

static void add_word(struct arena *arena, struct words *words, const char *word)
{
    ARRAY_APPEND(arena, words->all, words->count,
                 word != NULL ? arena_format(arena, "%s", word) : NULL);
}

/* Git sets these variables for a hook, and they are right only in the top folder. */
static char **environment_of(const struct git *g)
{
    struct words words = {0};
    for (char **v = environ; *v != NULL; v++)
        if (!starts_with(*v, "GIT_DIR=") && !starts_with(*v, "GIT_WORK_TREE=")
            && !starts_with(*v, "GIT_INDEX_FILE="))
            add_word(g->arena, &words, *v);
    add_word(g->arena, &words, arena_format(g->arena, "GIT_INDEX_FILE=%s/index", g->scratch));
    add_word(g->arena, &words, NULL);
    return words.all;
}

/* Without these settings, our own index could run hooks, or leave a part in the repository. */
static char **command_of(struct arena *arena, const char *folder, const char *const *arguments)
{
    static const char *const settings[]
        = {"core.hooksPath=/dev/null", "core.fsmonitor=", "core.splitIndex=false",
           "core.sparseCheckout=false"};
    struct words words = {0};
    add_word(arena, &words, "git");
    add_word(arena, &words, "-C");
    add_word(arena, &words, folder);
    for (size_t i = 0; i < sizeof settings / sizeof *settings; i++) {
        add_word(arena, &words, "-c");
        add_word(arena, &words, settings[i]);
    }
    for (; *arguments != NULL; arguments++)
        add_word(arena, &words, *arguments);
    add_word(arena, &words, NULL);
    return words.all;
}

/* Returns 0 or an errno. */
static int run_to_files(const struct git *g, char **command, const char *output, const char *errors,
                        int *status)
{
    const int flags = O_WRONLY | O_CREAT | O_TRUNC;
    posix_spawn_file_actions_t actions;
    struct leftover_child child = {0};
    char **environment = environment_of(g);
    if (posix_spawn_file_actions_init(&actions) != 0)
        memory_is_out();
    int error = posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, output, flags, 0600);
    if (error == 0)
        error = posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, errors, flags, 0600);
    if (error == 0)
        error = posix_spawnp(&child.process, "git", &actions, NULL, command, environment);
    (void) posix_spawn_file_actions_destroy(&actions);
    if (error != 0)
        return error;
    leftovers_add_child(&child);
    error = leftovers_await_child(&child, status);
    return error == 0 && WIFEXITED(*status) && WEXITSTATUS(*status) == NOT_STARTED ? ENOENT : error;
}

/* Without the last newline. */
static const char *text_of(struct git *g, const char *path, size_t *size)
{
    struct builder text;
    char block[4096];
    FILE *out = builder_open(&text, g->arena), *in = fopen(path, "rb");
    for (size_t count; in != NULL && (count = fread(block, 1, sizeof block, in)) > 0;)
        (void) fwrite(block, 1, count, out);
    if (in == NULL || ferror(in))
        failure_set(g->failure, "%s: %s", path, strerror(memory_check_error(errno)));
    if (in != NULL)
        (void) fclose(in);
    const char *whole = builder_close(&text);
    *size = text.size > 0 && whole[text.size - 1] == '\n' ? text.size - 1 : text.size;
    return arena_text(g->arena, whole, *size);
}

/* Whether git has ended with status 0. */
#define GIT(g, folder, ...) call(g, folder, (const char *const[]){__VA_ARGS__, NULL})
static bool call(struct git *g, const char *folder, const char *const *arguments)
{
    const char *output = arena_format(g->arena, "%s/output", g->scratch);
    const char *errors = arena_format(g->arena, "%s/errors", g->scratch);
    int status = 0;
    size_t size;
    const int error
        = run_to_files(g, command_of(g->arena, folder, arguments), output, errors, &status);
    if (error != 0)
        return failure_set(g->failure, "--against needs `git` for a revision: %s",
                           strerror(memory_check_error(error)));
    g->output = text_of(g, output, &g->output_size);
    g->errors = text_of(g, errors, &size);
    return status == 0 && !g->failure->set;
}

/* ---- Finding the commit ---------------------------------------------------------------------- */

static bool is_object_name(const char *text)
{
    return *text != '\0' && text[strspn(text, "0123456789abcdef")] == '\0';
}

/* The full name of the commit, or NULL. No other call gets the user's text. The second step is
 * apart, because a revision such as `:/fix` would take the suffix for a part of its pattern. */
static const char *commit_of(struct git *g, const char *folder, const char *revision)
{
    if (*revision == '-' || !GIT(g, folder, "rev-parse", "--quiet", "--verify", revision)
        || !is_object_name(g->output))
        return NULL;
    const char *peeled = arena_format(g->arena, "%s^{commit}", g->output);
    return GIT(g, folder, "rev-parse", "--quiet", "--verify", peeled) ? g->output : NULL;
}

/* To all other commands of git, the oldest commit of a shallow clone looks like a first commit. Its
 * stored text still names the parents, in the lines after the tree. */
static bool is_first_commit(struct git *g, const char *folder, const char *revision)
{
    const char *commit = commit_of(g, folder, revision);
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

/* ---- Copying --------------------------------------------------------------------------------- */

static bool copy_commit(struct git *g, const char *top, const char *commit, const char *target);

/* Each entry of the index is "MODE OBJECT STAGE\tPATH", and ends with a zero byte. */
static bool copy_submodules(struct git *g, const char *top, const char *target)
{
    const char *end = g->output + g->output_size;
    for (const char *entry = g->output; entry < end; entry += strlen(entry) + 1) {
        const char *tab = strchr(entry, '\t');
        if (!starts_with(entry, SUBMODULE_MODE) || tab == NULL)
            continue;
        const char *object = entry + strlen(SUBMODULE_MODE);
        const char *module = arena_format(g->arena, "%s/%s", top, tab + 1);
        if (access(arena_format(g->arena, "%s/.git", module), F_OK) != 0)
            continue;
        const char *commit
            = commit_of(g, module, arena_text(g->arena, object, strcspn(object, " ")));
        if (commit != NULL
            && !copy_commit(g, module, commit, arena_format(g->arena, "%s/%s", target, tab + 1)))
            return false;
    }
    return !g->failure->set;
}

/* A base can lie anywhere in the repository, so this takes all files. Unlike `git archive`, it
 * gives what a checkout would have: it ignores `export-ignore`, and applies filters. */
static bool copy_commit(struct git *g, const char *top, const char *commit, const char *target)
{
    const char *prefix = arena_format(g->arena, "--prefix=%s/", target);
    if (!GIT(g, top, "read-tree", commit) || !GIT(g, top, "checkout-index", "--all", prefix)
        || !GIT(g, top, "ls-files", "--stage", "-z"))
        return failure_set(g->failure, "git cannot copy the files of %s: %s", commit, g->errors);
    return copy_submodules(g, top, target);
}

/* With this folder, the copy counts as a checkout of its own; see bases.h. */
static bool mark_as_checkout(struct git *g, const char *top)
{
    if (mkdir(top, 0700) == 0 && mkdir(arena_format(g->arena, "%s/.git", top), 0700) == 0)
        return true;
    return failure_set(g->failure, "%s: %s", top, strerror(memory_check_error(errno)));
}

bool revision_copy(struct arena *arena, const char *folder, const char *revision,
                   const char *scratch, struct revision_copy *copy, struct failure *failure)
{
    struct git g = {arena, scratch, failure, .output = "", .errors = ""};
    *copy = (struct revision_copy){0};
    if (!GIT(&g, folder, "rev-parse", "--show-toplevel"))
        return failure_set_user(failure, NO_FILE ", and git finds no repository for %s: %s",
                                revision, folder, g.errors);
    const char *top = g.output, *commit = commit_of(&g, folder, revision);
    if (commit == NULL)
        return precedes_first_commit(&g, folder, revision) || fail_unknown(&g, folder, revision);
    if (!GIT(&g, folder, "rev-parse", "--show-prefix"))
        return failure_set(failure, "git cannot place %s in its repository: %s", folder, g.errors);
    copy->top = arena_format(arena, "%s/revision", scratch);
    copy->folder = arena_format(arena, "%s/%s", copy->top, g.output);
    return mark_as_checkout(&g, copy->top) && copy_commit(&g, top, commit, copy->top);
}
