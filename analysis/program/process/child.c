#include "analysis/program/process/child.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include "analysis/base/interrupt.h"
#include "analysis/base/memory.h"
#include "analysis/base/progress.h"
#include "analysis/patterns/patterns.h"
#include "scenarios/language/text/limits.h"

#define DESCRIPTORS 5 /* of a child: input, output, error, answers; of a launcher, the lifeline */
#define PRINTED_MAX ((size_t) 64 * 1024)
#define SLOW_START_SECONDS 2.0
#define LOOK_MS 100 /* between two looks at signals and at the time */

extern char **environ;

enum { READ, WRITE };

/* ---- Starting -------------------------------------------------------------------------------- */

static void close_end(int *end)
{
    if (*end >= 0)
        (void) close(*end);
    *end = -1;
}

static bool open_pipe(int ends[2])
{
    int made[2];
    if (pipe(made) != 0)
        return false;
    for (int i = 0; i < 2; i++) {
        ends[i] = fcntl(made[i], F_DUPFD_CLOEXEC, DESCRIPTORS);
        (void) close(made[i]);
    }
    return ends[READ] >= 0 && ends[WRITE] >= 0;
}

/* `group` 0: a new process group. Returns 0, or the number of the error. */
static int spawn(pid_t *process, const char *path, char *const *words, pid_t group,
                 const int *descriptors, int count)
{
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    int error = posix_spawnattr_init(&attributes);
    if (error != 0)
        return error;
    (void) posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
    (void) posix_spawnattr_setpgroup(&attributes, group);
    error = posix_spawn_file_actions_init(&actions);
    if (error == 0) {
        for (int i = 0; error == 0 && i < count; i++)
            error = posix_spawn_file_actions_adddup2(&actions, descriptors[i], i);
        if (error == 0)
            error = posix_spawn(process, path, &actions, &attributes, words, environ);
        (void) posix_spawn_file_actions_destroy(&actions);
    }
    (void) posix_spawnattr_destroy(&attributes);
    if (error != 0)
        *process = 0;
    else /* in an emulator, posix_spawn() can return before the process has its group */
        (void) setpgid(*process, group);
    return error;
}

/* `name` becomes the script's $0; it can be NULL. */
static int spawn_shell(pid_t *process, char *script, char *name, pid_t group,
                       const int *descriptors, int count)
{
    char shell[] = "sh", option[] = "-c", *words[] = {shell, option, script, name, NULL};
    return spawn(process, "/bin/sh", words, group, descriptors, count);
}

/* The program's process group must end even if SIGKILL ends us while the program hangs. So its
 * leader watches the lifeline, a pipe that only we can write to. A launcher does that itself; a
 * script gets a guard. We keep the reading end of the events, so that writing to a dead program
 * raises no SIGPIPE. */
static int start_group(struct child *c, char *script, char *name, char *const *launcher)
{
    char guard[] = "read -r nothing; kill -KILL -$$";
    int error;
    if (!open_pipe(c->events) || !open_pipe(c->answers) || !open_pipe(c->prints)
        || !open_pipe(c->lifeline) || fcntl(c->events[WRITE], F_SETFL, O_NONBLOCK) != 0
        || fcntl(c->prints[READ], F_SETFL, O_NONBLOCK) != 0)
        return errno;
    const int descriptors[DESCRIPTORS] = {c->events[READ], c->prints[WRITE], c->prints[WRITE],
                                          c->answers[WRITE], c->lifeline[READ]};
    if (launcher != NULL) {
        error = spawn(&c->process, launcher[0], launcher, 0, descriptors, DESCRIPTORS);
        c->group = c->process;
    } else {
        error = spawn_shell(&c->guard, guard, NULL, 0, &c->lifeline[READ], 1);
        c->group = c->guard;
        if (error == 0)
            error = spawn_shell(&c->process, script, name, c->group, descriptors, DESCRIPTORS - 1);
    }
    close_end(&c->answers[WRITE]);
    close_end(&c->prints[WRITE]);
    close_end(&c->lifeline[READ]);
    return error;
}

static struct child *start(char *script, char *name, char *const *launcher, struct failure *failure)
{
    /* Else another thread's child could inherit a pipe before it is marked to close. */
    static pthread_mutex_t one_at_a_time = PTHREAD_MUTEX_INITIALIZER;
    struct child *c = memory_array(1, sizeof *c);
    *c = (struct child){
        .events = {-1, -1}, .answers = {-1, -1}, .prints = {-1, -1}, .lifeline = {-1, -1}};
    pthread_mutex_lock(&one_at_a_time);
    const int error = start_group(c, script, name, launcher);
    pthread_mutex_unlock(&one_at_a_time);
    if (error == 0)
        return c;
    child_free(c);
    (void) failure_set(failure, "cannot start the program: %s",
                       strerror(memory_check_error(error)));
    return NULL;
}

/* Whether the program can replace the shell. Then we know its process, and the signal that ends it.
 */
static bool is_simple(const char *command)
{
    command += strspn(command, " \t");
    return strpbrk(command, ";&|(\n") == NULL && command[strcspn(command, "= \t")] != '='
           && strncmp(command, "exec ", 5) != 0;
}

struct child *child_start(const char *command, struct failure *failure)
{
    struct bytes script = {0};
    bytes_add_text(&script, is_simple(command) ? "exec " : "");
    bytes_add_text(&script, command);
    struct child *c = start(script.at, NULL, NULL, failure);
    bytes_free(&script);
    return c;
}

/* The shell only searches the PATH, and says why a file cannot start. */
struct child *child_start_file(const char *path, struct failure *failure)
{
    char script[] = "exec \"$0\"", *name = memory_text(path);
    struct child *c = start(script, name, NULL, failure);
    free(name);
    return c;
}

struct child *child_start_launcher(char *const *words, struct failure *failure)
{
    return start(NULL, NULL, words, failure);
}

/* ---- Asking ---------------------------------------------------------------------------------- */

/* Reads as much as a pipe holds, and closes the pipe at its end. */
static void receive(int *end, struct bytes *into)
{
    char piece[64 * 1024];
    const ssize_t got = *end < 0 ? 0 : read(*end, piece, sizeof piece);
    if (got > 0)
        bytes_add(into, piece, (size_t) got);
    else if (got == 0 || (errno != EINTR && errno != EAGAIN))
        close_end(end);
}

static void receive_prints(struct child *c)
{
    struct bytes *b = &c->printed;
    receive(&c->prints[READ], b);
    if (b->length <= (c->is_server ? limit_infos[LIMIT_PROGRAM_LINE].most : PRINTED_MAX))
        return;
    memmove(b->at, b->at + b->length - PRINTED_MAX, PRINTED_MAX + 1);
    memset(b->at, '.', 3);
    b->length = PRINTED_MAX;
}

/* The process stays a zombie until child_free(), so nobody else can get the number of its group. */
static bool has_ended(const struct child *c, siginfo_t *end)
{
    *end = (siginfo_t){0};
    return waitid(P_PID, (id_t) c->process, end, WEXITED | WNOHANG | WNOWAIT) != 0
           || end->si_pid != 0;
}

static bool ends_within_a_second(struct child *c, siginfo_t *end)
{
    bool ended = false;
    for (int waited_ms = 0; !ended && waited_ms < 1000; waited_ms += 2) {
        ended = has_ended(c, end);
        if (!ended)
            (void) poll(NULL, 0, 2);
        receive_prints(c);
    }
    return ended;
}

static bool explain_end(struct child *c, struct failure *failure)
{
    siginfo_t end;
    if (!ends_within_a_second(c, &end))
        return failure_set_user(failure, "closed file descriptor 3");
    c->has_crashed = true;
    if (end.si_code == CLD_KILLED || end.si_code == CLD_DUMPED)
        return failure_set_user(failure, "was ended by signal %d", end.si_status);
    return failure_set_user(failure, "ended with status %d", end.si_status);
}

/* The answers come first in the list. So if poll() sees an answer, it also sees all that the
 * program printed before. Returns the seconds that have passed. */
static double wait_and_receive(struct child *c, bool wants_to_write)
{
    struct pollfd ends[] = {{.fd = c->answers[READ], .events = POLLIN},
                            {.fd = c->prints[READ], .events = POLLIN},
                            {.fd = c->events[WRITE], .events = POLLOUT}};
    const double begun = seconds_now();
    (void) poll(ends, wants_to_write ? 3 : 2, LOOK_MS);
    if (ends[0].revents != 0)
        receive(&c->answers[READ], &c->answer);
    if (ends[1].revents != 0)
        receive_prints(c);
    /* If it took longer, we were stopped ourselves, and the program is not to blame. */
    const double took = seconds_now() - begun;
    return took < LOOK_MS / 1e3 ? took : LOOK_MS / 1e3;
}

static void tell_of_slow_start(struct child *c, double waited)
{
    c->start_seconds = c->starting_node != 0 ? c->start_seconds + waited : 0;
    if (c->start_seconds >= SLOW_START_SECONDS)
        progress_say(progress_current(),
                     "n%u is still starting after %.0f s; each run starts all nodes again",
                     c->starting_node, c->start_seconds);
}

bool child_ask(struct child *c, const char *line, size_t length, double timeout,
               struct failure *failure)
{
    /* A server's line has all that its connections send, which can be several full buffers. */
    const enum limit longest = c->is_server ? LIMIT_SERVER_ANSWER : LIMIT_PROGRAM_LINE;
    char limit[LIMIT_TEXT_MAX], *end = NULL;
    double waited = 0, timeout_after_signal = 0;
    size_t written = 0;
    bool ended = false;
    c->answer.length = c->printed.length = 0;
    c->is_late = false;
    while (end == NULL) {
        if (interrupt_came())
            return failure_set(failure, "interrupted");
        if (c->answers[READ] < 0)
            return explain_end(c, failure);
        if (waited >= timeout && c->is_server && !c->is_late) {
            c->is_late = true;
            (void) kill(-c->group, SIGURG);
            timeout_after_signal = timeout + 1;
        }
        if (waited >= timeout && waited >= timeout_after_signal)
            return failure_set_user(
                failure, "%s within %g s (--program-timeout)",
                c->answer.length > 0 ? "did not end its line" : "did not answer", timeout);
        const ssize_t more
            = written < length ? write(c->events[WRITE], line + written, length - written) : 0;
        written += more > 0 ? (size_t) more : 0;
        const size_t seen = c->answer.length;
        const double took = wait_and_receive(c, written < length);
        waited += took;
        tell_of_slow_start(c, took);
        if (c->answer.length > limit_infos[longest].most)
            return failure_set_user(failure, "wrote too much: %s", limit_write(limit, longest));
        if (c->answer.length > seen)
            end = memchr(c->answer.at + seen, '\n', c->answer.length - seen);
        else if (ended) /* one more look found no last answer */
            return explain_end(c, failure);
        else /* the pipe stays open if a child of the program has inherited it */
            ended = has_ended(c, &(siginfo_t){0});
    }
    if (end != c->answer.at + c->answer.length - 1 || written < length)
        return failure_set_user(failure, "wrote more than one line");
    c->answer.at[--c->answer.length] = '\0';
    return true;
}

bool child_has_answered(const struct child *c, const char *text, size_t length)
{
    return c->answer.length == length && memcmp(c->answer.at, text, length) == 0;
}

bool child_next_line(const struct child *c, struct span *line)
{
    const size_t at
        = line->text == NULL ? 0 : (size_t) (line->text - c->printed.at) + line->length + 1;
    if (at >= c->printed.length)
        return false;
    line->text = c->printed.at + at;
    const char *end = memchr(line->text, '\n', c->printed.length - at);
    line->length = end != NULL ? (size_t) (end - line->text) : c->printed.length - at;
    return true;
}

/* ---- Ending ---------------------------------------------------------------------------------- */

void child_dismiss(struct child *c)
{
    close_end(&c->events[WRITE]);
    (void) ends_within_a_second(c, &(siginfo_t){0});
}

static void end_process(pid_t process)
{
    if (process == 0)
        return;
    (void) kill(process, SIGKILL); /* it may have left its group */
    while (waitpid(process, NULL, 0) < 0 && errno == EINTR)
        continue;
}

/* A server's processes are children of its launcher. We inherit them, and wait for them. So they
 * are gone before we touch their files, and their processor time counts as ours. */
static void end_group_of_server(struct child *c)
{
#ifdef __linux__
    (void) prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif
    (void) kill(-c->group, SIGKILL);
    while (waitpid(-c->group, NULL, 0) > 0 || errno == EINTR)
        continue;
    c->process = c->guard = c->group = 0;
}

void child_free(struct child *c)
{
    if (c == NULL)
        return;
    if (c->is_server)
        end_group_of_server(c);
    if (c->group != 0)
        (void) kill(-c->group, SIGKILL);
    end_process(c->process);
    end_process(c->guard);
    for (int i = 0; i < 2; i++) {
        close_end(&c->events[i]);
        close_end(&c->answers[i]);
        close_end(&c->prints[i]);
        close_end(&c->lifeline[i]);
    }
    bytes_free(&c->answer);
    bytes_free(&c->printed);
    free(c);
}
