/* realpath() needs the X/Open part of POSIX. */
#define _XOPEN_SOURCE 700
#include "analysis/base/output.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/claims.h"
#include "analysis/base/interrupt.h"

/* ---- Pipes whose reader has left ------------------------------------------------------------- */

static volatile sig_atomic_t pipe_closed;

static void note_closed_pipe(int signal_number)
{
    (void) signal_number;
    pipe_closed = 1;
}

void output_allow_closed_pipes(void)
{
    struct sigaction action = {.sa_handler = note_closed_pipe, .sa_flags = SA_RESTART | SA_ONSTACK};
    (void) sigemptyset(&action.sa_mask);
    (void) sigaction(SIGPIPE, &action, NULL);
}

void output_end_with_reader(void)
{
    (void) signal(SIGPIPE, SIG_DFL);
}

/* A file on a disk has no reader, so an error there is always a failure. */
static bool reader_left(const struct output *o)
{
    return pipe_closed && o->temporary == NULL;
}

/* ---- Files ----------------------------------------------------------------------------------- */

/* PATH.part, or else the first of PATH.1.part, PATH.2.part … that is free. */
static char *temporary_name(const char *path)
{
    const size_t size = strlen(path) + sizeof ".4294967295.part";
    char *name = malloc(size);
    struct stat status;
    if (name == NULL)
        return NULL;
    (void) snprintf(name, size, "%s.part", path);
    for (unsigned n = 1; lstat(name, &status) == 0 || claims_include(name); n++)
        (void) snprintf(name, size, "%s.%u.part", path, n);
    return name;
}

static bool is_replaceable(const char *path)
{
    struct stat status;
    return stat(path, &status) != 0 || S_ISREG(status.st_mode);
}

/* Only root can keep another user's ownership. A group that cannot be kept must not pass its rights
 * on to our own group, so that one gets the rights of everybody. */
static void copy_rights(int file, const struct stat *old)
{
    mode_t mode = old->st_mode & (S_IRWXU | S_IRWXG | S_IRWXO);
    if (fchown(file, old->st_uid, old->st_gid) != 0 && fchown(file, (uid_t) -1, old->st_gid) != 0)
        mode = (mode & (S_IRWXU | S_IRWXO)) | (mode & S_IRWXO) << 3;
    (void) fchmod(file, mode); /* some file systems have no modes */
}

/* The file is private until it has the rights of the one that it will replace. */
static FILE *open_temporary(const struct output *o)
{
    struct stat old;
    const bool exists = stat(o->path, &old) == 0;
    const int file
        = open(o->temporary, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, exists ? 0600 : 0666);
    if (file < 0)
        return NULL;
    if (exists)
        copy_rights(file, &old);
    FILE *stream = fdopen(file, "w");
    if (stream == NULL) {
        const int error = errno;
        (void) close(file);
        (void) unlink(o->temporary);
        errno = error;
    }
    return stream;
}

static void forget(struct output *o)
{
    if (o->temporary != NULL)
        interrupt_keep(o->temporary);
    free(o->path);
    free(o->temporary);
    *o = (struct output){0};
}

bool output_open(struct output *o, const char *path, struct failure *failure)
{
    *o = (struct output){0};
    if (strcmp(path, "-") == 0) {
        o->file = stdout;
        return true;
    }
    if (!claims_allow_output(path, failure))
        return false;
    bool replace = is_replaceable(path);
    o->path = realpath(path, NULL); /* NULL if the file does not exist yet: then use the name */
    if (o->path == NULL)
        o->path = strdup(path);
    if (o->path != NULL && replace)
        o->temporary = temporary_name(o->path);
    if (o->path == NULL || (replace && o->temporary == NULL)) {
        forget(o);
        return failure_set(failure, "out of memory");
    }
    if (replace)
        interrupt_remove(o->temporary);
    o->file = replace ? open_temporary(o) : fopen(o->path, "w");
    if (o->file != NULL)
        return true;
    failure_set(failure, "%s: %s", path, strerror(errno));
    forget(o);
    return false;
}

const char *output_choose(const char *path, struct failure *failure)
{
    if (path != NULL || !isatty(STDOUT_FILENO))
        return path == NULL ? "-" : path;
    (void) failure_set_user(failure,
                            "cannot show this output in a terminal; write it to a file with "
                            "-o FILE, or into a pipe");
    return NULL;
}

bool output_flush(struct output *o, struct failure *failure)
{
    if (o->file == NULL || (fflush(o->file) == 0 && !ferror(o->file)) || reader_left(o))
        return true;
    return failure_set(failure, "%s: %s", o->path == NULL ? "standard output" : o->path,
                       errno == 0 ? "could not write everything" : strerror(errno));
}

bool output_close(struct output *o, bool keep, struct failure *failure)
{
    if (o->file == stdout || o->file == NULL)
        return true;
    bool good = !ferror(o->file) && fflush(o->file) == 0;
    int error = errno;
    if (fclose(o->file) != 0 && good) {
        error = errno;
        good = false;
    }
    good = good || reader_left(o);
    if (good && keep && o->temporary != NULL && rename(o->temporary, o->path) != 0) {
        error = errno;
        good = false;
    }
    if ((!good || !keep) && o->temporary != NULL)
        (void) unlink(o->temporary);
    if (!good)
        failure_set(failure, "%s: %s", o->path, strerror(error));
    forget(o);
    return good;
}

bool output_flush_stdout(void)
{
    return (fflush(stdout) == 0 && !ferror(stdout)) || pipe_closed;
}
