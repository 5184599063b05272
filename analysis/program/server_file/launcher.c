#include "analysis/program/server_file/launcher.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/program_path.h"
#include "analysis/program/load.h"
#include "analysis/program/process/child.h"

#ifdef CONCLAVE_NATIVE_FROM_BIN
/* The launcher tries all that it needs before it writes its first line. */
static const char *try_launcher(struct arena *arena, char *const *words)
{
    struct failure failure = {0};
    struct child *c = child_start_launcher(words, &failure);
    const char *missing = NULL;
    if (c == NULL || !child_ask(c, "", 0, PROGRAM_TIMEOUT_DEFAULT, &failure))
        missing = arena_format(arena, "%s",
                               c != NULL && c->printed.length > 0 ? c->printed.at
                                                                  : failure_text(&failure));
    child_free(c);
    failure_clear(&failure);
    return missing;
}

/* NULL: it is in none of these places, and *missing says so. */
static const char *find_folder(struct arena *arena, const char **missing)
{
    static const char *const places[] = {"native", CONCLAVE_NATIVE_FROM_BIN};
    char *own = program_folder();
    const char *from = own != NULL ? own : ".", *folder = NULL;
    for (size_t i = 0; folder == NULL && i < sizeof places / sizeof *places; i++)
        if (access(arena_format(arena, "%s/%s/conclave-launch", from, places[i]), X_OK) == 0)
            folder = arena_format(arena, "%s/%s", from, places[i]);
    if (folder == NULL)
        *missing = arena_format(arena, "conclave-launch is neither in %s/%s nor in %s/%s", from,
                                places[0], from, places[1]);
    free(own);
    return folder;
}

static char *copy_of(struct arena *arena, const char *text)
{
    return arena_text(arena, text, strlen(text));
}

char *const *launcher_find(struct arena *arena, bool is_go, const char **missing)
{
    static bool has_worked[2]; /* by is_go; one trial serves all parts of all server files */
    const char *folder = find_folder(arena, missing);
    char **words = arena_array(arena, 4, sizeof *words);
    if (folder == NULL)
        return NULL;
    words[0] = copy_of(arena, arena_format(arena, "%s/conclave-launch", folder));
    words[1] = copy_of(arena, arena_format(arena, "%s/conclave-native.so", folder));
    words[2] = is_go ? copy_of(arena, "go") : NULL;
    *missing = has_worked[is_go] ? NULL : try_launcher(arena, words);
    has_worked[is_go] = *missing == NULL;
    return *missing == NULL ? words : NULL;
}
#else
char *const *launcher_find(struct arena *, bool, const char **missing)
{
    *missing = "Conclave must be built on Linux for x86-64, with the GNU C library and the headers "
               "of Linux 5.13 or later";
    return NULL;
}
#endif
