/* The program, the picture and the messages go through pipes. gnuplot ignores errors when it
 * writes, so it must not write to a disk. Neither gnuplot nor a shell ever reads a file name. */
#include "analysis/plot/gnuplot.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "analysis/base/leftovers.h"
#include "analysis/base/memory.h"
#include "analysis/base/output_kinds.h"
#include "analysis/base/program_path.h"
#include "scenarios/language/text/arena.h"
#include "sim/assert.h"

#define SUDO "sudo "
#define READ_SIZE ((size_t) 65536)
#define MESSAGES_SHOWN 600 /* bytes */

/* Follows each picture of a process that draws several. No SVG contains it, because gnuplot escapes
 * the `<` of a text. */
#define END_MARK "<end of picture>"

/* The descriptors 0 to 2 of gnuplot. */
enum { PROGRAM, PICTURE, MESSAGES, CHANNEL_COUNT };

struct received {
    char *bytes; /* owned; a zero byte follows them */
    size_t size, capacity;
};

struct gnuplot {
    struct leftover_child child;
    bool is_running;
    struct pollfd ours[CHANNEL_COUNT]; /* -1: closed */
    int theirs[CHANNEL_COUNT];
    const char *unsent;
    size_t unsent_size;
    struct received picture, messages;
};

extern char **environ;

/* These variables could change the picture on another machine, so they have fixed values. All other
 * variables stay as they are. Without CAIRO_DEBUG_PDF, cairo 1.18 compresses the date of a PDF,
 * and remove_date() cannot replace it. */
static const char *const fixed_environment[]
    = {"LC_ALL=C.UTF-8", "GNUTERM=dumb", "TZ=UTC0", "CAIRO_DEBUG_PDF=1"};
#define FIXED_COUNT (sizeof fixed_environment / sizeof *fixed_environment)

static bool is_fixed(const char *entry)
{
    for (unsigned i = 0; i < FIXED_COUNT; i++) {
        size_t name = strcspn(fixed_environment[i], "=") + 1;
        if (strncmp(entry, fixed_environment[i], name) == 0)
            return true;
    }
    return false;
}

/* The caller frees the array, but not the texts. */
static char **make_environment(void)
{
    size_t count = 0, kept = 0;
    while (environ[count] != NULL)
        count++;
    char **made = memory_array(count + FIXED_COUNT + 1, sizeof *made);
    for (size_t i = 0; i < count; i++)
        if (!is_fixed(environ[i]))
            made[kept++] = environ[i];
    for (size_t i = 0; i < FIXED_COUNT; i++)
        made[kept++] = (char *) fixed_environment[i];
    made[kept] = NULL;
    return made;
}

static bool is_on_path(const char *name)
{
    char *path = program_on_path(name);
    const bool found = path != NULL;
    free(path);
    return found;
}

/* The command that installs gnuplot for this user, or NULL. An active environment of conda comes
 * first, because it needs no root. */
static const char *installer(void)
{
    static const struct {
        const char *program, *command;
        bool needs_root, needs_environment;
    } installers[] = {
        {"conda", "conda install -c conda-forge gnuplot", false, true},
        {"micromamba", "micromamba install -c conda-forge gnuplot", false, true},
        {"apt-get", SUDO "apt-get install gnuplot-nox", true, false},
        {"dnf", SUDO "dnf install gnuplot", true, false},
        {"brew", "brew install gnuplot", false, false},
        {"conda", "conda install -c conda-forge gnuplot", false, false},
    };
    for (size_t i = 0; i < sizeof installers / sizeof *installers; i++) {
        if (installers[i].needs_environment && getenv("CONDA_PREFIX") == NULL)
            continue;
        const bool omits_sudo = installers[i].needs_root && geteuid() == 0;
        const bool is_allowed = !installers[i].needs_root || omits_sudo || is_on_path("sudo");
        if (is_allowed && is_on_path(installers[i].program))
            return installers[i].command + (omits_sudo ? strlen(SUDO) : 0);
    }
    return NULL;
}

static bool not_started(int error, struct failure *failure)
{
    const char *command = error == ENOENT ? installer() : NULL;
    if (command != NULL)
        return failure_set(failure, "gnuplot is not on the PATH, and plots need it: %s", command);
    if (error == ENOENT)
        return failure_set(failure, "gnuplot is not on the PATH, and plots need it: install the "
                                    "package gnuplot (gnuplot-nox on Debian); conda-forge has one "
                                    "that needs no root");
    return failure_set(failure, "gnuplot could not be started: %s", strerror(error));
}

static void close_end(int *end)
{
    if (*end >= 0)
        (void) close(*end);
    *end = -1;
}

/* This and the following functions return 0 or an errno. The program goes through a socket, because
 * send() raises no SIGPIPE if gnuplot ends early. */
static int open_channels(struct gnuplot *x)
{
    for (int i = 0; i < CHANNEL_COUNT; i++) {
        int ends[2];
        if ((i == PROGRAM ? socketpair(AF_UNIX, SOCK_STREAM, 0, ends) : pipe(ends)) != 0)
            return errno;
        x->ours[i] = (struct pollfd){.fd = ends[0], .events = i == PROGRAM ? POLLOUT : POLLIN};
        x->theirs[i] = ends[1];
        if (fcntl(ends[0], F_SETFD, FD_CLOEXEC) != 0 || fcntl(ends[1], F_SETFD, FD_CLOEXEC) != 0
            || fcntl(ends[0], F_SETFL, O_NONBLOCK) != 0)
            return errno;
    }
    return 0;
}

static int unless_transient(int error)
{
    return error == EINTR || error == EAGAIN ? 0 : error;
}

static int send_some(struct gnuplot *x)
{
    int *end = &x->ours[PROGRAM].fd;
    const ssize_t sent = send(*end, x->unsent, x->unsent_size, MSG_NOSIGNAL);
    const bool has_ended = sent < 0 && (errno == EPIPE || errno == ECONNRESET);
    if (has_ended) {
        close_end(end);
        return 0;
    }
    if (sent < 0)
        return unless_transient(errno);
    x->unsent += sent;
    x->unsent_size -= (size_t) sent;
    return 0;
}

static int receive_some(int *end, struct received *r)
{
    if (r->capacity - r->size <= READ_SIZE) {
        r->capacity = 2 * (r->size + READ_SIZE);
        r->bytes = memory_resize(r->bytes, r->capacity, 1);
    }
    const ssize_t size = read(*end, r->bytes + r->size, READ_SIZE);
    if (size < 0)
        return unless_transient(errno);
    r->size += (size_t) size;
    r->bytes[r->size] = '\0';
    if (size == 0)
        close_end(end);
    return 0;
}

/* Removes END_MARK from the end of the picture. False: it has not arrived. */
static bool take_end_mark(struct received *picture)
{
    static const char line[] = END_MARK "\n";
    const size_t length = sizeof line - 1;
    if (picture->size < length || strcmp(picture->bytes + picture->size - length, line) != 0)
        return false;
    picture->size -= length;
    picture->bytes[picture->size] = '\0';
    return true;
}

static bool has_output(const struct gnuplot *x)
{
    return x->ours[PICTURE].fd >= 0 || x->ours[MESSAGES].fd >= 0;
}

/* Waits until it can send or receive something. gnuplot can fill either pipe before it has read the
 * whole program. */
static int exchange_some(struct gnuplot *x)
{
    struct pollfd ready[CHANNEL_COUNT];
    memcpy(ready, x->ours, sizeof ready);
    if (x->unsent_size == 0)
        ready[PROGRAM].fd = -1;
    if (poll(ready, CHANNEL_COUNT, -1) < 0)
        return unless_transient(errno);
    if (ready[PICTURE].revents != 0)
        return receive_some(&x->ours[PICTURE].fd, &x->picture);
    if (ready[MESSAGES].revents != 0)
        return receive_some(&x->ours[MESSAGES].fd, &x->messages);
    return send_some(x);
}

static int spawn(const struct gnuplot *x, pid_t *child)
{
    char *arguments[] = {(char *) "gnuplot", (char *) "--default-settings", (char *) "-", NULL};
    posix_spawn_file_actions_t actions;
    char **environment = make_environment();
    if (posix_spawn_file_actions_init(&actions) != 0)
        memory_is_out();
    int error = 0;
    for (int i = 0; error == 0 && i < CHANNEL_COUNT; i++)
        error = posix_spawn_file_actions_adddup2(&actions, x->theirs[i], i);
    if (error == 0)
        error = posix_spawnp(child, "gnuplot", &actions, NULL, arguments, environment);
    (void) posix_spawn_file_actions_destroy(&actions);
    free(environment);
    return error;
}

/* Whether gnuplot ended successfully. Then its messages are only remarks, for example about fonts.
 * Otherwise *failure receives the messages. */
static bool ended_well(const char *messages, int status, struct failure *failure)
{
    if (status == 0)
        return true;
    /* POSIX allows a system to report a missing program in this way */
    if (WIFEXITED(status) && WEXITSTATUS(status) == 127)
        return not_started(ENOENT, failure);
    const char *words = messages == NULL ? "" : messages + strspn(messages, " \n\t");
    if (WIFSIGNALED(status))
        return failure_set(failure, "gnuplot was ended by signal %d: %.*s", WTERMSIG(status),
                           MESSAGES_SHOWN, words);
    return failure_set(failure, "gnuplot failed (exit status %d): %.*s", WEXITSTATUS(status),
                       MESSAGES_SHOWN, words);
}

/* cairo writes the time into a PDF. Remove it, so that the same chart always gives the same
 * bytes. */
static void remove_date(char *picture, size_t size)
{
    static const char key[] = "/CreationDate (D:", date[] = "20000101000000";
    const size_t length = sizeof key - 1;
    if (size < 5 || memcmp(picture, "%PDF-", 5) != 0)
        return;
    for (size_t i = 0; i + length < size; i++)
        if (memcmp(picture + i, key, length) == 0)
            for (size_t k = i + length; k < size && isdigit((unsigned char) picture[k]); k++)
                picture[k] = date[(k - i - length) % 14];
}

/* In an SVG, gnuplot's diamond is a turned square, and so 1.4 times as wide as in other formats.
 * The square has its own stroke, so the scale can take the place of that attribute. */
static void shrink_diamonds(char *picture, size_t size)
{
    static const char turned[] = "id='gpPt11' stroke='currentColor' transform='rotate(45)'";
    static const char shrunk[] = SHRUNK_DIAMOND "          ";
    static_assert(sizeof turned == sizeof shrunk, "the picture keeps its size");
    for (size_t i = 0; i + sizeof turned <= size; i++)
        if (memcmp(picture + i, turned, sizeof turned - 1) == 0) {
            memcpy(picture + i, shrunk, sizeof shrunk - 1);
            return;
        }
}

/* gnuplot can stop in the middle of a picture, without a message and with status 0. For example,
 * version 6 writes only the first line of a PDF if no font has a character of the title. */
static bool is_complete(const struct received *picture, enum canvas_medium medium)
{
    static const char *const endings[] = {[MEDIUM_SVG] = "</svg>",
                                          [MEDIUM_PNG] = "IEND\xAE\x42\x60\x82",
                                          [MEDIUM_PDF] = "%%EOF",
                                          [MEDIUM_TERMINAL] = ""};
    const size_t length = strlen(endings[medium]);
    size_t end = picture->size;
    while (end > 0 && (picture->bytes[end - 1] == '\n' || picture->bytes[end - 1] == '\r'))
        end--;
    return end >= length && memcmp(picture->bytes + end - length, endings[medium], length) == 0;
}

static bool hand_over(struct received *picture, enum canvas_medium medium, FILE *to,
                      struct failure *failure)
{
    if (picture->size == 0)
        return failure_set(failure, "gnuplot ended without a plot");
    if (!is_complete(picture, medium))
        return failure_set(
            failure, "gnuplot wrote an incomplete picture of %zu bytes%s", picture->size,
            medium == MEDIUM_SVG ? ""
                                 : "; if no font has a character of a title or name, "
                                   "install one that has it, or write SVG");
    remove_date(picture->bytes, picture->size);
    shrink_diamonds(picture->bytes, picture->size);
    return output_kind_write_picture(picture->bytes, picture->size, to)
           || errno == EPIPE /* the reader of a pipe has left, as in `… | head` */
           || failure_set(failure, "writing the plot: %s", strerror(errno));
}

/* ---- The process ----------------------------------------------------------------------------- */

static void close_ours(struct gnuplot *x)
{
    for (int i = 0; i < CHANNEL_COUNT; i++)
        close_end(&x->ours[i].fd);
}

static bool start(struct gnuplot *x, struct failure *failure)
{
    sim_assert(!x->is_running);
    for (int i = 0; i < CHANNEL_COUNT; i++)
        x->ours[i].fd = x->theirs[i] = -1;
    int error = open_channels(x);
    if (error == 0)
        error = memory_check_error(spawn(x, &x->child.process));
    for (int i = 0; i < CHANNEL_COUNT; i++)
        close_end(&x->theirs[i]);
    if (error != 0) {
        close_ours(x);
        return not_started(error, failure);
    }
    leftovers_add_child(&x->child);
    x->is_running = true;
    return true;
}

/* Sends the rest of the program, receives the rest of the output, and waits for gnuplot's end.
 * `error` is that of an earlier exchange, or 0. */
static bool finish(struct gnuplot *x, int error, struct failure *failure)
{
    sim_assert(x->is_running);
    while (error == 0 && has_output(x)) {
        if (x->unsent_size == 0)
            close_end(&x->ours[PROGRAM].fd);
        error = exchange_some(x);
    }
    close_ours(x);
    x->is_running = false;
    int status;
    const int wait_error = leftovers_await_child(&x->child, &status);
    if (wait_error != 0)
        return failure_set(failure, "waiting for gnuplot: %s", strerror(wait_error));
    if (error != 0)
        return failure_set(failure, "exchanging data with gnuplot: %s", strerror(error));
    return ended_well(x->messages.bytes, status, failure);
}

struct gnuplot *gnuplot_create(void)
{
    return memory_array(1, sizeof(struct gnuplot));
}

bool gnuplot_destroy(struct gnuplot *x, struct failure *failure)
{
    const bool good = !x->is_running || finish(x, 0, failure);
    free(x->picture.bytes);
    free(x->messages.bytes);
    free(x);
    return good;
}

bool gnuplot_draw(const char *program, size_t size, enum canvas_medium medium, FILE *picture,
                  struct failure *failure)
{
    struct gnuplot *x = gnuplot_create();
    x->unsent = program;
    x->unsent_size = size;
    const bool good = start(x, failure) && finish(x, 0, failure)
                      && hand_over(&x->picture, medium, picture, failure);
    return gnuplot_destroy(x, failure) && good;
}

bool gnuplot_draw_svg(struct gnuplot *x, const char *program, FILE *picture,
                      struct failure *failure)
{
    /* Ends the picture, says so, and forgets the program's settings, variables and data. */
    static const char epilogue[]
        = "\nunset output\nreset session\nset print '-'\nprint '" END_MARK "'\n";
    if (!x->is_running && !start(x, failure))
        return false;
    struct arena arena = {};
    x->unsent = arena_format(&arena, "%s%s", program, epilogue);
    x->unsent_size = strlen(x->unsent);
    x->picture.size = 0;
    int error = 0;
    bool is_drawn = false;
    while (error == 0 && !is_drawn && x->ours[PICTURE].fd >= 0) {
        error = exchange_some(x);
        is_drawn = x->unsent_size == 0 && take_end_mark(&x->picture);
    }
    /* Only at its end does gnuplot tell whether its messages are errors. */
    const bool goes_on = is_drawn && is_complete(&x->picture, MEDIUM_SVG);
    const bool good = (goes_on || finish(x, error, failure))
                      && hand_over(&x->picture, MEDIUM_SVG, picture, failure);
    arena_free(&arena);
    return good;
}
