#include "analysis/runner/next.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/shell.h"
#include "analysis/runner/load.h"
#include "analysis/runner/shipped.h"

const char *next_name(struct arena *arena, const char *path)
{
    const char *relative = shipped_relative_path(path);
    const char *name = arena_text(arena, relative, strcspn(relative, "."));
    char *found = load_find_shipped(name); /* a file or another place can hide the name */
    const bool is_same = found != NULL && strcmp(found, path) == 0;
    free(found);
    return is_same ? name : path;
}

const char *next_command(struct arena *arena, const char *command, const struct scenario *scenario,
                         const uint64_t *seed, const char *options)
{
    if (strcmp(scenario->file, "-") == 0)
        return NULL;
    const char *name = next_name(arena, scenario->file);
    struct builder b;
    FILE *out = builder_open(&b, arena);
    repeat_write(out, &(struct repeat){scenario, name == scenario->file ? NULL : name, .seed = seed,
                                       .command = command});
    if (*options != '\0')
        fprintf(out, " %s", options);
    return builder_close(&b);
}

const char *next_more_seeds(struct arena *arena, const struct scenario *scenario)
{
    return next_command(arena, "run", scenario, NULL, "--runs 100");
}

const char *next_why_for(struct arena *arena, const struct scenario *scenario, uint64_t seed,
                         const char *expression)
{
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fputs("--for", out);
    shell_put_word(out, expression);
    return next_command(arena, "why", scenario, &seed, builder_close(&b));
}
