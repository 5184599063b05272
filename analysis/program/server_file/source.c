#define _XOPEN_SOURCE 700 /* for realpath() */
#include "analysis/program/server_file/source.h"

#include <errno.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/memory.h"
#include "analysis/program/server_file/shipped.h"

int source_read_whole(const char *path, size_t most, struct bytes *into)
{
    char piece[64 * 1024];
    FILE *file = fopen(path, "rb");
    if (file == NULL)
        return memory_check_error(errno);
    for (size_t got; into->length <= most && (got = fread(piece, 1, sizeof piece, file)) > 0;)
        bytes_add(into, piece, got);
    const int error = ferror(file) ? errno : 0;
    (void) fclose(file);
    if (into->length > most)
        return EFBIG;
    return error;
}

/* A plain name that is not in the working folder can be that of a shipped file. NULL: it is
 * neither, and *failure says so. */
static const char *find_file(struct arena *arena, const char *name, struct failure *failure)
{
    struct shipped_server *all;
    struct stat facts;
    struct names names = {0};
    if (strchr(name, '/') != NULL || lstat(name, &facts) == 0)
        return name;
    const size_t count = shipped_servers(arena, &all);
    for (size_t i = 0; i < count; i++) {
        if (strcmp(all[i].name, name) == 0)
            return all[i].path;
        names_add(&names, all[i].name);
    }
    const char *near = nearest_name(name, strlen(name), names.items, names.count);
    const char *guess = near != NULL ? arena_format(arena, "did you mean `%s`? ", near) : "";
    (void) failure_set_user(failure,
                            "cannot read the server file %s: %s; %s`conclave list servers` "
                            "shows the shipped ones",
                            name, strerror(ENOENT), guess);
    return NULL;
}

static bool read_file(struct server *s, const char *path, struct failure *failure)
{
    struct bytes text = {0};
    int error = source_read_whole(path, SOURCE_FILE_MAX, &text);
    char *absolute = error == 0 ? realpath(path, NULL) : NULL;
    if (error == 0 && absolute == NULL)
        error = memory_check_error(errno);
    if (absolute != NULL) {
        s->folder = arena_format(&s->arena, "%s", dirname(absolute));
        s->source = (struct source){
            path, arena_text(&s->arena, text.length > 0 ? text.at : "", text.length), text.length};
        s->install = shipped_install_line(&s->arena, text.length > 0 ? text.at : "");
    }
    free(absolute);
    bytes_free(&text);
    return error == 0
           || failure_set_user(failure, "cannot read the server file %s: %s", path,
                               strerror(error));
}

const char *source_real_path(struct arena *arena, const char *path)
{
    char *real = realpath(path, NULL);
    if (real == NULL) {
        (void) memory_check_error(errno);
        return NULL;
    }
    const char *kept = arena_format(arena, "%s", real);
    free(real);
    return kept;
}

bool source_load(struct server *s, const char *path, const char *draft, struct failure *failure)
{
    if (draft == NULL)
        return (path = find_file(&s->arena, path, failure)) != NULL && read_file(s, path, failure);
    if ((s->folder = source_real_path(&s->arena, ".")) == NULL)
        return failure_set(failure, "cannot find the working folder: %s", strerror(errno));
    s->source = (struct source){SERVER_DRAFT, arena_format(&s->arena, "%s", draft), strlen(draft)};
    return true;
}

static bool is_runnable(const char *path)
{
    struct stat facts;
    return stat(path, &facts) == 0 && S_ISREG(facts.st_mode) && access(path, X_OK) == 0;
}

const char *source_find_in_path(struct arena *arena, const char *name)
{
    for (const char *at = getenv("PATH"); at != NULL && *at != '\0'; at += strspn(at, ":")) {
        const size_t length = strcspn(at, ":");
        const char *path = arena_format(arena, "%.*s/%s", (int) length, at, name);
        if (*path == '/' && length > 0 && is_runnable(path))
            return path;
        at += length;
    }
    return NULL;
}

const char *source_find_program(const struct server *s, struct arena *arena, const char *name)
{
    const char *near
        = arena_format(arena, "%s/%s", s->beneath != NULL ? s->beneath : s->folder, name);
    if (strchr(name, '/') != NULL || (s->beneath == NULL && is_runnable(near)))
        return *name == '/' ? name : near;
    return source_find_in_path(arena, name);
}
