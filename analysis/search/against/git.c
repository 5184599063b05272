#include "analysis/search/against/git.h"

#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/base/array.h"
#include "analysis/base/builder.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/memory.h"
#include "scenarios/language/text/ascii.h"

#define NOT_STARTED 127 /* POSIX allows a system to report a missing program by this status */

extern char **environ;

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

/* Git sets the first three variables for a hook, and they are right only in the top folder. With
 * the last one, a needed file of Git LFS would be only a pointer. */
static bool is_passed_on(const char *variable)
{
    static const char *const withheld[]
        = {"GIT_DIR=", "GIT_WORK_TREE=", "GIT_INDEX_FILE=", "GIT_LFS_SKIP_SMUDGE="};
    for (size_t i = 0; i < sizeof withheld / sizeof *withheld; i++)
        if (starts_with(variable, withheld[i]))
            return false;
    return true;
}

static char **environment_of(const struct git *g)
{
    struct words words = {0};
    for (char **v = environ; *v != NULL; v++)
        if (is_passed_on(*v))
            add_word(g->arena, &words, *v);
    if (g->index != NULL)
        add_word(g->arena, &words, arena_format(g->arena, "GIT_INDEX_FILE=%s", g->index));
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

bool git_call(struct git *g, const char *folder, const char *const *arguments)
{
    const char *output = arena_format(g->arena, "%s/output", g->scratch);
    const char *errors = arena_format(g->arena, "%s/errors", g->scratch);
    int status = 0;
    size_t size;
    g->output = g->errors = "";
    g->output_size = 0;
    const int error
        = run_to_files(g, command_of(g->arena, folder, arguments), output, errors, &status);
    if (interrupt_came()) /* Ctrl-C has ended git, too */
        return failure_set(g->failure, "interrupted");
    if (error != 0)
        return failure_set(g->failure, "--against needs `git` for a revision: %s",
                           strerror(memory_check_error(error)));
    g->output = text_of(g, output, &g->output_size);
    g->errors = text_of(g, errors, &size);
    return status == 0 && !g->failure->set;
}

struct git_lines git_lines(const struct git *g)
{
    struct git_lines lines = {0};
    for (const char *at = g->output; at < g->output + g->output_size; at += strlen(at) + 1)
        ARRAY_APPEND(g->arena, lines.all, lines.count, at);
    return lines;
}

static bool is_object_name(const char *text)
{
    return *text != '\0' && text[strspn(text, "0123456789abcdef")] == '\0';
}

/* No other call gets the user's text. The second step is apart, because a revision such as `:/fix`
 * would take the suffix for a part of its pattern. */
const char *git_commit_of(struct git *g, const char *folder, const char *revision)
{
    if (*revision == '-' || !GIT(g, folder, "rev-parse", "--quiet", "--verify", revision)
        || !is_object_name(g->output))
        return NULL;
    const char *peeled = arena_format(g->arena, "%s^{commit}", g->output);
    return GIT(g, folder, "rev-parse", "--quiet", "--verify", peeled) ? g->output : NULL;
}
