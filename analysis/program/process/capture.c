#include "analysis/program/process/capture.h"

#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/base/leftovers.h"
#include "analysis/base/memory.h"

extern char **environ;

static int spawn(pid_t *process, const char *const *words, int output)
{
    /* posix_spawn() changes no word, but its declaration is older than `const`. */
    const union {
        const char *const *given;
        char *const *taken;
    } list = {.given = words};
    posix_spawn_file_actions_t actions;
    int error = posix_spawn_file_actions_init(&actions);
    if (error != 0)
        return error;
    error = posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
    if (error == 0)
        error = posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    if (error == 0)
        error = posix_spawn(process, words[0], &actions, NULL, list.taken, environ);
    (void) posix_spawn_file_actions_destroy(&actions);
    return error;
}

static void read_text(struct capture *capture, int input)
{
    size_t length = 0;
    ssize_t got = 1;
    while (got > 0 && length < sizeof capture->text - 1) {
        got = read(input, capture->text + length, sizeof capture->text - 1 - length);
        length += got > 0 ? (size_t) got : 0;
    }
    capture->text[length] = '\0';
}

static bool ends_well(struct leftover_child *child)
{
    int status = 0;
    return leftovers_await_child(child, &status) == 0 && WIFEXITED(status)
           && WEXITSTATUS(status) == 0;
}

int capture_run(struct capture *capture, const char *const *words)
{
    int ends[2];
    struct leftover_child child = {0};
    *capture = (struct capture){0};
    if (pipe(ends) != 0)
        return errno;
    (void) fcntl(ends[0], F_SETFD, FD_CLOEXEC);
    (void) fcntl(ends[1], F_SETFD, FD_CLOEXEC);
    const int error = memory_check_error(spawn(&child.process, words, ends[1]));
    (void) close(ends[1]);
    if (error == 0) {
        leftovers_add_child(&child);
        read_text(capture, ends[0]);
    }
    (void) close(ends[0]);
    capture->has_succeeded = error == 0 && ends_well(&child);
    return error;
}
