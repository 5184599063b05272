/* realpath() needs the X/Open part of POSIX. */
#define _XOPEN_SOURCE 700
#include "analysis/base/output.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/claims.h"
#include "analysis/base/leftovers.h"
#include "analysis/base/memory.h"

/* ---- Pipes whose reader has left ------------------------------------------------------------- */

static volatile sig_atomic_t pipe_closed;

static void note_closed_pipe(int)
{
    pipe_closed = 1;
}

static void do_nothing(int)
{
}

/* Programs that we start would inherit SIG_IGN, but they do not inherit a handler. */
void output_allow_closed_pipes(void)
{
    struct sigaction action = {.sa_handler = note_closed_pipe, .sa_flags = SA_RESTART | SA_ONSTACK};
    (void) sigemptyset(&action.sa_mask);
    (void) sigaction(SIGPIPE, &action, NULL);
    action.sa_handler = do_nothing;
    (void) sigaction(SIGXFSZ, &action, NULL);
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

/* ---- Descriptors ----------------------------------------------------------------------------- */

bool output_open_standard_descriptors(void)
{
    for (int number = STDIN_FILENO; number <= STDERR_FILENO; number++)
        if (fcntl(number, F_GETFD) < 0 && open("/dev/null", O_RDWR) != number)
            return false;
    return true;
}

/* The descriptor that the path names, or -1. Behind it can be a file that the shell appends to. */
static int descriptor_named(const char *path)
{
    static const char *const folders[] = {"/dev/fd/", "/proc/self/fd/"};
    if (strcmp(path, "/dev/stdout") == 0)
        return STDOUT_FILENO;
    if (strcmp(path, "/dev/stderr") == 0)
        return STDERR_FILENO;
    for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
        const size_t length = strlen(folders[i]);
        if (strncmp(path, folders[i], length) != 0 || path[length] == '\0')
            continue;
        char *end;
        const unsigned long number = strtoul(path + length, &end, 10);
        return *end == '\0' && number <= INT_MAX ? (int) number : -1;
    }
    return -1;
}

/* Takes over the descriptor, which can be -1. NULL: errno says why. */
static FILE *stream_of(int descriptor)
{
    FILE *stream = descriptor < 0 ? NULL : fdopen(descriptor, "w");
    if (stream == NULL && descriptor >= 0) {
        const int error = errno;
        (void) close(descriptor);
        errno = error;
    }
    return stream;
}

/* ---- Files ----------------------------------------------------------------------------------- */

bool output_exists(const char *path)
{
    struct stat status;
    return lstat(path, &status) == 0;
}

static bool is_written_in_place(const char *path)
{
    struct stat status;
    return descriptor_named(path) >= 0 || (stat(path, &status) == 0 && !S_ISREG(status.st_mode));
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

static size_t temporary_size(const char *path)
{
    return strlen(path) + sizeof ".4294967295.part";
}

/* PATH.part, PATH.1.part, PATH.2.part … */
static void name_temporary(char *name, const char *path, unsigned number)
{
    if (number == 0)
        (void) snprintf(name, temporary_size(path), "%s.part", path);
    else
        (void) snprintf(name, temporary_size(path), "%s.%u.part", path, number);
}

/* Takes the first name that is free. */
static int create_temporary(const char *path, mode_t mode, char *name)
{
    for (unsigned number = 0;; number++) {
        name_temporary(name, path, number);
        if (claims_include(name))
            continue;
        const int file = leftovers_create_file(name, mode);
        if (file >= 0 || errno != EEXIST)
            return file;
    }
}

void output_remove_temporaries(const char *path, bool (*is_unfinished)(const char *temporary))
{
    char *name = memory_array(temporary_size(path), 1);
    /* The first missing name was that of the caller's own file. */
    for (unsigned number = 0, missing = 0; missing < 2; number++) {
        struct stat status;
        name_temporary(name, path, number);
        if (lstat(name, &status) != 0)
            missing++;
        else if (S_ISREG(status.st_mode) && !claims_include(name) && is_unfinished(name))
            (void) unlink(name);
    }
    free(name);
}

/* The file is private until it has the rights of the one that it will replace. Returns errno. */
static int open_temporary(struct output *o)
{
    struct stat old;
    const bool exists = stat(o->path, &old) == 0;
    if (*o->path == '\0')
        return ENOENT;
    o->temporary = memory_array(temporary_size(o->path), 1);
    const int file = create_temporary(o->path, exists ? 0600 : 0666, o->temporary);
    if (file >= 0 && exists)
        copy_rights(file, &old);
    o->file = stream_of(file);
    const int error = errno;
    if (o->file == NULL && file >= 0)
        (void) unlink(o->temporary);
    return error;
}

static int open_in_place(struct output *o)
{
    const int descriptor = descriptor_named(o->path);
    o->file = stream_of(descriptor >= 0 ? fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
                                        : open(o->path, O_WRONLY | O_CLOEXEC));
    return errno;
}

static void forget(struct output *o)
{
    if (o->temporary != NULL)
        leftovers_forget_file(o->temporary);
    free(o->path);
    free(o->temporary);
    *o = (struct output){0};
}

static bool open_file(struct output *o, const char *path, struct failure *failure)
{
    const bool in_place = !o->is_new && is_written_in_place(path);
    char real[PATH_MAX];
    const bool replaces = !o->is_new && !in_place && realpath(path, real) != NULL;
    o->path = memory_text(replaces ? real : path);
    const int error = in_place ? open_in_place(o) : open_temporary(o);
    if (o->file != NULL)
        return true;
    forget(o);
    return failure_set(failure, "%s: %s", path, strerror(memory_check_error(error)));
}

bool output_may_replace(const char *path, unsigned kinds, const char *option,
                        struct failure *failure)
{
    return strcmp(path, "-") == 0 || is_written_in_place(path)
           || output_kinds_may_replace(kinds, path, option != NULL ? option : "the command",
                                       failure);
}

/* Other commands choose their format by these endings. Any other name can be a page's. */
static bool suits_html(const char *path, struct failure *failure)
{
    static const char *const endings[]
        = {".md", ".txt", ".json", ".csv", ".yaml", ".yml", ".svg", ".png", ".pdf"};
    const char *dot = strrchr(path, '.');
    for (size_t i = 0; dot != NULL && i < sizeof endings / sizeof *endings; i++)
        if (strcasecmp(dot, endings[i]) == 0)
            return failure_set_user(
                failure, "%s: this command writes only HTML; use .html instead of %s", path, dot);
    return true;
}

bool output_open(struct output *o, const char *path, enum output_kind kind, struct failure *failure)
{
    *o = (struct output){.kind = kind};
    if (strcmp(path, "-") == 0) {
        o->file = stdout;
        return true;
    }
    return claims_allow_output(path, failure) && output_may_replace(path, kind, NULL, failure)
           && (kind != OUTPUT_HTML || suits_html(path, failure)) && open_file(o, path, failure);
}

bool output_open_new(struct output *o, const char *path, enum output_kind kind,
                     struct failure *failure)
{
    *o = (struct output){.is_new = true, .kind = kind};
    return open_file(o, path, failure);
}

bool output_check(const char *path, struct failure *failure)
{
    struct output o = {0};
    struct stat status;
    if (strcmp(path, "-") == 0)
        return true;
    /* Closing a named pipe ends its reader, and opening a device can have effects. */
    const bool is_special = descriptor_named(path) < 0 && stat(path, &status) == 0
                            && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode);
    if (is_special)
        return access(path, W_OK) == 0 || failure_set(failure, "%s: %s", path, strerror(errno));
    if (!open_file(&o, path, failure))
        return false;
    if (o.temporary != NULL)
        fputc('\n', o.file); /* a full disk still takes an empty file */
    return output_close(&o, false, failure);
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

/* Only a file on a disk can be replaced later, so only that gets a seal. False: errno says why. */
static bool complete(struct output *o)
{
    const bool needs_seal = o->temporary != NULL && !o->is_complete;
    o->is_complete = true;
    if (needs_seal && !output_kind_seal(o->kind, o->file))
        return false;
    return fflush(o->file) == 0 && !ferror(o->file);
}

bool output_flush(struct output *o, struct failure *failure)
{
    if (o->file == NULL || complete(o) || reader_left(o))
        return true;
    return failure_set(failure, "%s: %s", o->path == NULL ? "standard output" : o->path,
                       errno == 0 ? "could not write everything" : strerror(errno));
}

/* link() replaces nothing, whatever other processes do. Some file systems have no links. */
static bool give_name(const struct output *o)
{
    if (o->is_new && link(o->temporary, o->path) == 0) {
        (void) unlink(o->temporary);
        return true;
    }
    if (o->is_new && output_exists(o->path)) {
        errno = EEXIST;
        return false;
    }
    return rename(o->temporary, o->path) == 0;
}

bool output_close(struct output *o, bool keep, struct failure *failure)
{
    if (o->file == stdout || o->file == NULL)
        return true;
    bool good = !ferror(o->file) && complete(o);
    int error = errno;
    if (fclose(o->file) != 0 && good) {
        error = errno;
        good = false;
    }
    good = good || reader_left(o);
    if (good && keep && o->temporary != NULL && !give_name(o)) {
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

bool output_finish_with(struct output *o, const char *text, struct failure *failure)
{
    fputs(text, o->file);
    return output_close(o, true, failure);
}

bool output_flush_stdout(void)
{
    return (fflush(stdout) == 0 && !ferror(stdout)) || pipe_closed;
}
