#include "analysis/program/server_file/launcher.h"

#include <stdlib.h>
#include <unistd.h>

#include "analysis/base/program_path.h"
#include "analysis/program/load.h"
#include "analysis/program/process/child.h"

static void add_word(FILE *out, const char *word)
{
    fputs(" '", out);
    for (; *word != '\0'; word++)
        if (*word == '\'')
            fputs("'\\''", out);
        else
            fputc(*word, out);
    fputc('\'', out);
}

const char *launcher_script_for(struct arena *arena, const char *const *words)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs("exec", out);
    for (; *words != NULL; words++)
        add_word(out, *words);
    return builder_close(&b);
}

#ifdef CONCLAVE_NATIVE_FROM_BIN
/* The launcher tries all that it needs before it writes its first line. */
static const char *try_launcher(struct arena *arena, const char *script)
{
    struct failure failure = {0};
    struct child *c = child_start(script, &failure);
    const char *missing = NULL;
    if (c == NULL || !child_ask(c, "", 0, PROGRAM_TIMEOUT_DEFAULT, &failure))
        missing = builder_format(arena, "%s",
                                 c != NULL && c->printed.length > 0 ? c->printed.at
                                                                    : failure_text(&failure));
    child_free(c);
    failure_clear(&failure);
    return missing;
}

const char *launcher_script(struct arena *arena, bool is_go, const char **missing)
{
    static const char *const places[] = {"native", CONCLAVE_NATIVE_FROM_BIN};
    char *folder = program_folder();
    const char *from = folder != NULL ? folder : ".", *script = NULL;
    for (size_t i = 0; script == NULL && i < sizeof places / sizeof *places; i++) {
        const char *launcher = builder_format(arena, "%s/%s/conclave-launch", from, places[i]);
        const char *library = builder_format(arena, "%s/%s/conclave-native.so", from, places[i]);
        if (access(launcher, X_OK) == 0)
            script = launcher_script_for(
                arena, (const char *[]){launcher, library, is_go ? "go" : NULL, NULL});
    }
    *missing = script != NULL
                   ? try_launcher(arena, script)
                   : builder_format(arena, "conclave-launch is neither in %s/%s nor in %s/%s", from,
                                    places[0], from, places[1]);
    free(folder);
    return *missing == NULL ? script : NULL;
}
#else
const char *launcher_script(struct arena *arena, bool is_go, const char **missing)
{
    (void) arena;
    (void) is_go;
    *missing = "Conclave must be built on Linux for x86-64, with the GNU C library and the headers "
               "of Linux 5.13 or later";
    return NULL;
}
#endif
