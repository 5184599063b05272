/* The X/Open part of POSIX defines SA_ONSTACK. */
#define _XOPEN_SOURCE 700
#include "analysis/base/interrupt.h"

#include <signal.h>
#include <stdatomic.h>
#include <stddef.h>
#include <time.h>
#include <unistd.h>

#define FILES_MAX 64 /* files that one command writes at the same time */
#define ECHO_MS 200  /* a signal that follows the first one so soon is a copy of it */

static _Atomic(const char *) unfinished[FILES_MAX];
static atomic_bool caught;
static atomic_int deferrals;
static atomic_int came; /* number of the first signal; 0: none */
static atomic_uint came_at_ms;

void interrupt_remove_now(void)
{
    for (unsigned i = 0; i < FILES_MAX; i++) {
        const char *path = unfinished[i];
        if (path != NULL)
            (void) unlink(path);
    }
}

static void end_by(int signal_number)
{
    interrupt_remove_now();
    (void) signal(signal_number, SIG_DFL);
    (void) raise(signal_number); /* in a handler, the signal arrives when that returns */
}

/* It wraps around, so only differences have a meaning. */
static unsigned now_ms(void)
{
    struct timespec now;
    (void) clock_gettime(CLOCK_MONOTONIC, &now);
    return (unsigned) now.tv_sec * 1000u + (unsigned) (now.tv_nsec / 1000000);
}

static void note(int signal_number)
{
    /* timeout(1) sends its signal twice: to the command and to its process group. So only a later
     * SIGINT ends the program at once. */
    const bool is_urgent = came != 0 && signal_number == SIGINT && now_ms() - came_at_ms > ECHO_MS;
    if (came == 0) {
        came_at_ms = now_ms();
        came = signal_number;
    }
    if (is_urgent || (!caught && deferrals == 0))
        end_by(signal_number);
}

/* Use the alternate stack if a thread has one. The threads of Go's runtime (etcd_raft) have no
 * other stack that is large enough for a handler. */
static void listen_to(int signal_number)
{
    struct sigaction action = {.sa_handler = note, .sa_flags = SA_RESTART | SA_ONSTACK}, before;
    (void) sigemptyset(&action.sa_mask);
    /* A shell script lets its background commands ignore SIGINT, and nohup ignores SIGHUP. */
    if (sigaction(signal_number, NULL, &before) == 0 && before.sa_handler != SIG_IGN)
        (void) sigaction(signal_number, &action, NULL);
}

static void listen(void)
{
    listen_to(SIGINT);
    listen_to(SIGTERM);
    listen_to(SIGHUP);
}

void interrupt_catch(void)
{
    caught = true;
    listen();
}

void interrupt_defer(void)
{
    deferrals++;
    listen();
}

void interrupt_allow(void)
{
    if (--deferrals == 0 && !caught && came != 0)
        end_by(came);
}

bool interrupt_came(void)
{
    return came != 0;
}

void interrupt_end(void)
{
    int signal_number = came;
    if (signal_number == 0)
        return;
    (void) signal(signal_number, SIG_DFL);
    (void) raise(signal_number);
}

static void replace(const char *old, const char *path)
{
    for (unsigned i = 0; i < FILES_MAX; i++)
        if (unfinished[i] == old) {
            unfinished[i] = path;
            return;
        }
}

void interrupt_remove(const char *path)
{
    replace(NULL, path);
    listen();
}

void interrupt_keep(const char *path)
{
    replace(path, NULL);
}
