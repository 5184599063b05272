/* realpath() needs the X/Open part of POSIX. */
#define _XOPEN_SOURCE 700
#include "analysis/base/claims.h"

#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/array.h"

/* A file that does not exist yet has the numbers of its folder, and its name there. */
struct identity {
    bool known; /* false for a device, a pipe, or a file in a missing folder */
    dev_t device;
    ino_t inode;
    const char *name; /* empty if the file exists */
};

struct claim {
    enum claim_use use;
    const char *path, *option;
    struct identity identity;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct arena arena;
static struct claim *claims;
static size_t claim_count;

static bool is_standard(const struct claim *c)
{
    return c->use != CLAIM_DATABASE && strcmp(c->path, "-") == 0;
}

static struct identity identify(const struct claim *c)
{
    struct stat s;
    if ((is_standard(c) ? fstat(c->use == CLAIM_READ ? STDIN_FILENO : STDOUT_FILENO, &s)
                        : stat(c->path, &s))
        == 0)
        return (struct identity){S_ISREG(s.st_mode), s.st_dev, s.st_ino, ""};
    const char *slash = strrchr(c->path, '/'), *name = slash == NULL ? c->path : slash + 1;
    char folder[PATH_MAX];
    const int length = snprintf(folder, sizeof folder, "%.*s.", (int) (name - c->path), c->path);
    if (c->use == CLAIM_READ || length >= (int) sizeof folder || stat(folder, &s) != 0)
        return (struct identity){0};
    return (struct identity){true, s.st_dev, s.st_ino, name};
}

/* An output can appear or change while the command runs, so this looks at it again. */
static bool is_same_file(const struct claim *earlier, const struct claim *c)
{
    const struct identity a = earlier->use == CLAIM_READ ? earlier->identity : identify(earlier),
                          b = c->identity;
    return a.known && b.known && a.device == b.device && a.inode == b.inode
           && strcmp(a.name, b.name) == 0;
}

/* Returns false after *failure if the two claims clash. */
static bool agree(const struct claim *earlier, const struct claim *c, struct failure *failure)
{
    const struct claim *out = c->use != CLAIM_READ ? c : earlier, *other = out == c ? earlier : c;
    /* The shell has opened standard output. Writing to it replaces no input. */
    if (out->use == CLAIM_READ || (other->use == CLAIM_READ && is_standard(out)))
        return true;
    const char *first = other->option != NULL ? other->option : "the command",
               *second = out->option != NULL ? out->option : "the command";
    if (is_standard(out) && is_standard(other) && other->use != CLAIM_READ)
        return failure_set_user(failure,
                                "%s and %s both write to standard output; use only one of them",
                                first, second);
    if (!is_same_file(earlier, c))
        return true;
    if (other->use != CLAIM_READ)
        return failure_set_user(failure,
                                "%s and %s would both write to %s; give each output its own file",
                                first, second, is_standard(out) ? other->path : out->path);
    return failure_set_user(
        failure,
        "%s would write to %s, but this file is an input (%s); give the output another name",
        second, out->path, is_standard(other) ? "standard input" : other->path);
}

/* A claim that clashes is kept, so the output stays refused if a caller ignores the failure. */
static bool add(enum claim_use use, const char *path, const char *option, struct failure *failure)
{
    struct claim c = {.use = use, .path = path, .option = option};
    c.identity = identify(&c);
    bool good = true, repeated = false;
    for (size_t i = 0; i < claim_count; i++) {
        good = agree(&claims[i], &c, failure) && good;
        repeated |= use == CLAIM_READ && claims[i].use == use && is_same_file(&claims[i], &c);
    }
    if (!repeated && (use != CLAIM_READ || c.identity.known)) {
        c.path = arena_format(&arena, "%s", path);
        ARRAY_APPEND(&arena, claims, claim_count, c);
    }
    return good;
}

bool claims_add(enum claim_use use, const char *path, const char *option, struct failure *failure)
{
    static const char *const beside[] = {"-journal", "-wal", "-shm"};
    char real[PATH_MAX];
    (void) pthread_mutex_lock(&lock);
    bool good = add(use, path, option, failure);
    if (use == CLAIM_DATABASE && realpath(path, real) != NULL)
        path = real;
    for (size_t i = 0; good && use == CLAIM_DATABASE && i < sizeof beside / sizeof *beside; i++)
        good = add(use, arena_format(&arena, "%s%s", path, beside[i]), option, failure);
    (void) pthread_mutex_unlock(&lock);
    return good;
}

static bool is_own_claim(const struct claim *c, const char *path)
{
    return c->use == CLAIM_WRITE && strcmp(c->path, path) == 0;
}

bool claims_allow_output(const char *path, struct failure *failure)
{
    struct claim c = {.use = CLAIM_WRITE, .path = path};
    c.identity = identify(&c);
    bool good = true;
    (void) pthread_mutex_lock(&lock);
    for (size_t i = 0; i < claim_count; i++)
        if (is_own_claim(&claims[i], path))
            c.option = claims[i].option;
    for (size_t i = 0; good && i < claim_count; i++)
        good = is_own_claim(&claims[i], path) || agree(&claims[i], &c, failure);
    (void) pthread_mutex_unlock(&lock);
    return good;
}

bool claims_include(const char *path)
{
    struct claim c = {.use = CLAIM_WRITE, .path = path};
    c.identity = identify(&c);
    bool found = false;
    (void) pthread_mutex_lock(&lock);
    for (size_t i = 0; !found && i < claim_count; i++)
        found = is_same_file(&claims[i], &c);
    (void) pthread_mutex_unlock(&lock);
    return found;
}

void claims_end(void)
{
    arena_free(&arena);
    arena = (struct arena){0};
    claims = NULL;
    claim_count = 0;
}
